import Link
import Logging
import NIOCore
import NIOHTTP2
import NIOHTTPTypes
import NIOHTTPTypesHTTP2
import NIOSSL
import NIOTLS

/// Sets up each connection. The TLS handshake selects HTTP/2 or HTTP/1.1, and any request of HTTP/1.1 may upgrade the
/// connection to a WebSocket.
///
/// A WebSocket runs without a task, in handlers on its event loop. HTTP gets a task with its first request. An error
/// closes its own connection only.
struct GatewayChannel {
  let http: HTTPService
  let hub: SessionHub
  let logger: Logger

  func setup(_ channel: any Channel) -> EventLoopFuture<Void> {
    channel.eventLoop.makeCompletedFuture {
      if let refusal = hub.connections.admit(channel) { return try turnAway(channel, because: refusal) }
      try Self.setOptions(of: channel, outboxBytes: hub.settings.outboxBytes)
      let connection = NewConnection(
        channel: channel, firstRequestBy: .now() + TimeAmount(hub.settings.firstRequestWithin))
      if let certificate = hub.settings.certificate {
        try installTLSHandlers(on: connection, certificate: certificate)
      } else {
        try installHTTP1Handlers(on: connection, isSecure: false)
      }
    }
  }

  static func setOptions(of channel: any Channel, outboxBytes: Int) throws {
    let options = channel.syncOptions
    try options?.setOption(.allowRemoteHalfClosure, value: true)
    try options?.setOption(.writeBufferWaterMark, value: .init(low: outboxBytes / 4, high: outboxBytes))
    // Reading little at a time keeps one connection from delaying the others of its loop, and keeps its read buffer
    // small.
    try options?.setOption(.maxMessagesPerRead, value: 1)
    try options?.setOption(
      .recvAllocator,
      value: AdaptiveRecvByteBufferAllocator(minimum: 256, initial: bytesReadFirst, maximum: bytesPerTurn))
  }

  /// Sends the reason for a refusal, if that is cheap.
  private func turnAway(_ channel: any Channel, because refusal: Refusals.Reason) throws {
    // A TLS handshake costs too much for that, except for health checks of a full gateway.
    guard hub.settings.certificate == nil || refusal == .gateway, let problem = refusal.problem else {
      throw Connections.Exceeded()
    }
    hub.connections.tell(channel)
    try channel.syncOptions?.setOption(.allowRemoteHalfClosure, value: true)
    let pipeline = channel.pipeline.syncOperations
    if let certificate = hub.settings.certificate {
      try pipeline.addHandler(NIOSSLServerHandler(context: certificate.value.contextForHTTP1))
    }
    try pipeline.addHandler(
      TurnedAway(problem, application: hub.application, within: TimeAmount(hub.settings.closeWithin)))
  }

  /// A new connection. TLS handshake and first request share one deadline.
  private struct NewConnection: Sendable {
    let channel: any Channel
    let firstRequestBy: NIODeadline

    var pipeline: ChannelPipeline.SynchronousOperations { channel.pipeline.syncOperations }
  }

  private func installTLSHandlers(on connection: NewConnection, certificate: ServerCertificate) throws {
    let negotiation = NIOTypedApplicationProtocolNegotiationHandler<Void> { result, channel in
      channel.eventLoop.makeCompletedFuture {
        if case .negotiated(ApplicationProtocol.http2) = result {
          try installHTTP2Handlers(on: connection)
        } else {
          try installHTTP1Handlers(on: connection, isSecure: true)
        }
      }
    }
    try connection.pipeline.addHandler(NIOSSLServerHandler(context: certificate.value.context))
    try connection.pipeline.addHandler(HandshakeGuard(deadline: connection.firstRequestBy, metrics: hub.metrics))
    try connection.pipeline.addHandler(negotiation)
    negotiation.protocolNegotiationResult.whenFailure { [logger] error in
      logger.trace("connection closed during the TLS handshake", metadata: ["error": "\(error)"])
    }
  }

  private func installHTTP2Handlers(on connection: NewConnection) throws {
    let loop = connection.channel.eventLoop
    let keeper = HTTP2Connection(
      firstRequestBy: connection.firstRequestBy, idle: TimeAmount(hub.settings.idleHTTP))
    let configuration = HTTP2Connection.configuration()
    let handler = NIOHTTP2Handler(
      mode: .server, eventLoop: loop, connectionConfiguration: configuration.connection,
      streamConfiguration: configuration.stream, streamDelegate: keeper.streamDelegate(on: loop)
    ) { stream in
      stream.eventLoop.makeCompletedFuture { try serve(stream) }
    }
    try connection.pipeline.addHandler(
      WriteDeadline(within: TimeAmount(hub.settings.requestWithin), metrics: hub.metrics), position: .first)
    // Stop reading requests while the client does not read its responses.
    try connection.pipeline.addHandler(BackPressureHandler())
    try connection.pipeline.addHandler(handler)
    try connection.pipeline.addHandler(keeper)
  }

  /// Serves one HTTP/2 stream.
  private func serve(_ stream: any Channel) throws {
    try stream.pipeline.syncOperations.addHandler(HTTP2FramePayloadToHTTPServerCodec())
    try stream.pipeline.syncOperations.addHandler(ResponseDeadline(within: TimeAmount(hub.settings.requestWithin)))
    try stream.pipeline.syncOperations.addHandler(WholeRequest(http))
  }

  private func installHTTP1Handlers(on connection: NewConnection, isSecure: Bool) throws {
    let loopContext = hub.loops[hub.loopIndex(of: connection.channel.eventLoop)].onLoop
    let first = FirstRequest(hub: hub, deadline: connection.firstRequestBy, loopContext: loopContext) {
      UpgradeGate(
        hub: hub, http: http, isSecure: isSecure, firstRequestBy: connection.firstRequestBy, loopContext: loopContext,
        logger: logger)
    }
    try connection.pipeline.addHandler(first)
  }

  /// The size of a new connection's read buffer, which it keeps while it waits.
  static let bytesReadFirst = 512

  /// Bytes read from one connection at a time. Fifty requests or three hundred pings fit, at some microseconds each.
  /// Longer messages cost a few more system calls.
  private static let bytesPerTurn = 2048
}

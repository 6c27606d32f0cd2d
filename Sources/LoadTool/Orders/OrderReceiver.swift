import Crypto
import Foundation
import NIOCore
import NIOHTTP1
import NIOPosix

/// Receives webhooks and pushes. All calls must be on one event loop.
final class OrderReceiver {
  private static let maxBodyBytes = 4 << 20
  private static let maxConnections = 4096

  private let board: OrderBoard
  private let key = SymmetricKey(size: .bits256)
  private var channels: [ObjectIdentifier: any Channel] = [:]
  private var subscribers: Set<String> = []
  private var url = ""
  /// What a browser gives to encrypt its pushes. The receiver only counts them.
  let pushKeys = [
    "p256dh": P256.KeyAgreement.PrivateKey().publicKey.x963Representation.base64URL,
    "auth": SymmetricKey(size: .bits128).withUnsafeBytes { Data($0) }.base64URL,
  ]

  init(board: OrderBoard) { self.board = board }

  /// The body of a request for a webhook to this receiver.
  var webhook: [String: String] {
    ["url": url + "/webhook", "secret": "whsec_" + key.withUnsafeBytes { Data($0) }.base64EncodedString()]
  }

  /// A new subscriber, and where its pushes go.
  func subscribe() -> (name: String, endpoint: String) {
    let name = UUID().uuidString
    subscribers.insert(name)
    return (name, "\(url)/push/\(name)")
  }

  /// - Parameter url: at which servers reach the receiver; empty for its address.
  func listen(host: String, port: Int, url: String) -> EventLoopFuture<Void> {
    let bound = NIOLoopBound(self, eventLoop: board.eventLoop)
    return ServerBootstrap(group: board.eventLoop)
      // Each webhook has its own connection. With NIO's defaults a busy driver drops some, and blames the server.
      .serverChannelOption(.backlog, value: 4096)
      .serverChannelOption(.maxMessagesPerRead, value: 32)
      .serverChannelOption(.socketOption(.so_reuseaddr), value: 1)
      .childChannelInitializer { channel in
        channel.eventLoop.makeCompletedFuture {
          guard bound.value.channels.count < Self.maxConnections else { throw ChannelError.operationUnsupported }
          bound.value.keep(channel)
          let pipeline = channel.pipeline.syncOperations
          try pipeline.configureHTTPServerPipeline()
          try pipeline.addHandler(NIOHTTPServerRequestAggregator(maxContentLength: Self.maxBodyBytes))
          try pipeline.addHandler(Answerer(bound.value))
        }
      }
      .bind(host: host, port: port).assumeIsolated().map { channel in
        self.keep(channel)
        self.url = url.isEmpty ? "http://\(host):\(channel.localAddress?.port ?? port)" : url
      }.nonisolated()
  }

  private func keep(_ channel: any Channel) {
    let id = ObjectIdentifier(channel)
    channels[id] = channel
    channel.closeFuture.assumeIsolated().whenComplete { _ in self.channels[id] = nil }
  }

  fileprivate func answer(_ request: NIOHTTPServerRequestFull) -> HTTPResponseStatus {
    let last = request.head.uri.split(separator: "/").last.map(String.init) ?? ""
    if subscribers.contains(last) {
      board.receiverGot(pushFor: last)
      return .created
    }
    guard last == "webhook" else { return .notFound }
    let body = request.body.map { Array($0.readableBytesView) } ?? []
    guard isSigned(request.head.headers, body) else {
      board.retried("webhook with a wrong signature")
      return .unauthorized
    }
    board.receiverGot(webhook: body)
    return .ok
  }

  /// As in Standard Webhooks.
  private func isSigned(_ headers: HTTPHeaders, _ body: [UInt8]) -> Bool {
    func header(_ name: String) -> String { headers.first(name: "webhook-" + name) ?? "" }
    let signed = Array("\(header("id")).\(header("timestamp")).".utf8) + body
    return header("signature").split(separator: " ").contains { signature in
      guard signature.hasPrefix("v1,"), let code = Data(base64Encoded: String(signature.dropFirst(3))) else {
        return false
      }
      return HMAC<SHA256>.isValidAuthenticationCode(code, authenticating: signed, using: key)
    }
  }

  func closeAll() -> EventLoopFuture<Void> { .andAllComplete(Array(channels.values).closeAll(), on: board.eventLoop) }
}

private final class Answerer: ChannelInboundHandler {
  typealias InboundIn = NIOHTTPServerRequestFull
  typealias OutboundOut = HTTPServerResponsePart

  private let receiver: OrderReceiver

  init(_ receiver: OrderReceiver) { self.receiver = receiver }

  func channelRead(context: ChannelHandlerContext, data: NIOAny) {
    let status = receiver.answer(unwrapInboundIn(data))
    let head = HTTPResponseHead(version: .http1_1, status: status, headers: ["content-length": "0"])
    context.write(wrapOutboundOut(.head(head)), promise: nil)
    context.writeAndFlush(wrapOutboundOut(.end(nil)), promise: nil)
  }

  func errorCaught(context: ChannelHandlerContext, error: any Error) { context.close(promise: nil) }
}

import Foundation
import Logging
import NIOCore
import NIOHTTP1
import NIOPosix
import NIOSSL
import NIOWebSocket
import Outgoing
import RoomCore
import TestSupport
import Testing

@testable import Voice

/// What only a real socket shows. Tests/Voice has whole conversations.
@Suite(.timeLimit(.minutes(5)))
struct ConversationTests {
  private enum Manner: Sendable {
    /// Answers the upgrade with 401.
    case refuses
    /// Is ready at once, in a fragmented message, and sends audio back.
    case echoes
    /// Is ready at once, and reads nothing.
    case stalls
    case sendsTooMuch
  }

  private final class Provider: ChannelInboundHandler, Sendable {
    typealias InboundIn = WebSocketFrame

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
      let text = String(buffer: Self.unwrapInboundIn(data).unmaskedData)
      let head = #"{"type":"input_audio_buffer.append","audio""#
      guard text.hasPrefix(head) else { return }
      let echo = #"{"type":"response.output_audio.delta","delta""# + text.dropFirst(head.count)
      context.channel.writeAndFlush(WebSocketFrame(fin: true, opcode: .binary, data: .init(string: echo)), promise: nil)
    }
  }

  private final class Refuser: ChannelInboundHandler, Sendable {
    typealias InboundIn = ByteBuffer

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
      let body = #"{"error":{"message":"Who is sk-0123456789?"}}"#
      let answer = "HTTP/1.1 401 Unauthorized\r\nContent-Length: \(body.utf8.count)\r\n\r\n\(body)"
      context.channel.writeAndFlush(ByteBuffer(string: answer), promise: nil)
    }
  }

  private static func serve(_ channel: any Channel, _ manner: Manner) -> EventLoopFuture<Void> {
    guard manner != .refuses else { return channel.pipeline.addHandler(Refuser()) }
    let upgrader = NIOWebSocketServerUpgrader(
      maxFrameSize: 1 << 20, shouldUpgrade: { channel, _ in channel.eventLoop.makeSucceededFuture([:]) },
      upgradePipelineHandler: { channel, _ in
        let rest = #""session.updated"}"# + String(repeating: " ", count: manner == .sendsTooMuch ? 4 << 20 : 0)
        channel.write(WebSocketFrame(fin: false, opcode: .text, data: .init(string: #"{"type":"#)), promise: nil)
        channel.writeAndFlush(WebSocketFrame(fin: true, opcode: .continuation, data: .init(string: rest)), promise: nil)
        return channel.pipeline.addHandler(Provider()).flatMap {
          channel.setOption(.autoRead, value: manner != .stalls)
        }
      })
    return channel.pipeline.configureHTTPServerPipeline(
      withServerUpgrade: (upgraders: [upgrader], completionHandler: { _ in }))
  }

  /// - Parameters:
  ///   - tls: the server's certificate with its key, which the client trusts, and the name by which it asks for it.
  ///   - react: called for each event; it returns whether to go on.
  private func events(
    with manner: Manner, tls: (file: String, host: String)? = nil,
    _ react: @escaping @Sendable (Conversation, VoiceEvent, any EventLoop) -> Bool
  ) async throws -> [VoiceEvent] {
    let loop = MultiThreadedEventLoopGroup.singleton.next()
    let context = try tls.map { tls in
      try NIOSSLContext(
        configuration: .makeServerConfiguration(
          certificateChain: try NIOSSLCertificate.fromPEMFile(tls.file).map { .certificate($0) },
          privateKey: .privateKey(try NIOSSLPrivateKey(file: tls.file + ".key", format: .pem))))
    }
    let accepted = try await loop.submit { NIOLoopBoundBox([any Channel](), eventLoop: loop) }.get()
    let server = try await ServerBootstrap(group: loop)
      .childChannelInitializer { channel in
        accepted.value.append(channel)
        return loop.makeCompletedFuture {
          if let context { try channel.pipeline.syncOperations.addHandler(NIOSSLServerHandler(context: context)) }
        }.flatMap { Self.serve(channel, manner) }
      }
      .bind(host: "127.0.0.1", port: 0).get()
    var settings = OutgoingSettings()
    settings.authority = tls?.file
    let outgoing = try OutgoingClient(settings: settings, group: loop) { _, port in
      [try SocketAddress(ipAddress: "127.0.0.1", port: port)]
    }
    let url = (tls.map { "wss://\($0.host)" } ?? "ws://127.0.0.1") + ":\(try #require(server.localAddress?.port))"
    let client = VoiceClient(endpoint: try VoiceEndpoint(provider: .openai, url: url), outgoing: outgoing) {
      Timestamp(millis: 0)
    }
    let key = try VoiceKey("sk-0123456789", for: .openai)
    let told = loop.makePromise(of: [VoiceEvent].self)
    loop.execute {
      var (conversation, events) = (Conversation?.none, [VoiceEvent]())
      let logger = Logger(label: "test") { _ in SwiftLogNoOpLogHandler() }
      conversation = Conversation(client, key: key, setup: Dialogue.setup(.openai), on: loop, logger: logger) { event in
        events.append(event)
        guard let running = conversation, !react(running, event, loop) else { return }
        conversation.take()?.close()
        for channel in accepted.value { channel.close(promise: nil) }
        told.succeed(events)
      }
    }
    let events = try await told.futureResult.get()
    try await server.close()
    return events
  }

  private static let ready = VoiceEvent.ready(inputRate: 24_000, outputRate: 24_000)

  @Test("audio arrives unchanged, also after a pause")
  func echo() async throws {
    let samples = ByteBuffer(bytes: (0..<4800).map { UInt8(truncatingIfNeeded: $0) })
    let events = try await events(with: .echoes) { conversation, event, loop in
      guard event == Self.ready else { return false }
      conversation.setPaused(true)
      conversation.send(.audio(samples))
      loop.assumeIsolated().execute { conversation.setPaused(false) }
      return true
    }
    #expect(events == [Self.ready, .audio(samples)])
  }

  @Test("a certificate counts only for its name")
  func certificate() async throws {
    let file = FileManager.default.temporaryDirectory.appendingPathComponent("voice-\(UUID()).pem").path
    defer { for path in [file, file + ".key"] { unlink(path) } }
    try await CertificateAuthority.selfSign("voice.test", for: "DNS:voice.test", certificate: file, key: file + ".key")
    #expect(try await events(with: .echoes, tls: (file, "voice.test")) { _, _, _ in false } == [Self.ready])
    let refused = try await events(with: .echoes, tls: (file, "other.test")) { _, _, _ in false }
    guard case .ended(let failure)? = refused.first else { throw VoiceFailure(.unavailable, "\(refused)") }
    #expect(failure.detail.hasPrefix("TLS has failed"))
  }

  @Test("a refusal is told in the provider's words, without the key")
  func refusal() async throws {
    let events = try await events(with: .refuses) { _, _, _ in false }
    #expect(events == [.ended(VoiceFailure(.keyRefused, "HTTP 401: Who is [key]"))])
  }

  @Test("a message beyond the limit ends the connection")
  func tooMuch() async throws {
    let events = try await events(with: .sendsTooMuch) { _, _, _ in false }
    guard case .ended(let failure)? = events.first else { throw VoiceFailure(.unavailable, "\(events)") }
    #expect(failure.kind == .unavailable)
  }

  @Test("audio does not pile up for a provider that does not read")
  func stall() async throws {
    let events = try await events(with: .stalls) { conversation, event, _ in
      guard event == Self.ready else { return false }
      // Far more than the kernel and the limit hold together.
      for _ in 0..<400 { conversation.send(.audio(ByteBuffer(repeating: 0, count: 64 << 10))) }
      return true
    }
    #expect(events == [Self.ready, .reconnecting])
  }
}

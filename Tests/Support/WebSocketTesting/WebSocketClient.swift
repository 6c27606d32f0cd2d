package import NIOCore
import NIOPosix
import Synchronization
import TestSupport

@testable package import Load

/// The load tool's WebSocket client, for tests on loopback. It answers pings and close frames, and can send invalid frames.
package final class WebSocketClient: Sendable {
  package let upgradeResponse: UpgradeResponse
  private let channel: any Channel
  private let inbox = Inbox()

  /// - Throws: `WebSocketClientError`, `UpgradeExchange.Failure`, `GaveUp`, or the system's error for the connection.
  package init(port: Int, path: String, headers: [(String, String)] = []) async throws {
    let request = UpgradeExchange.request(host: "127.0.0.1", port: port, path: path, headers: headers)
    channel = try await ClientBootstrap(group: MultiThreadedEventLoopGroup.singleton)
      .connectTimeout(TimeAmount(patience))
      .channelOption(.tcpOption(.tcp_nodelay), value: 1)
      .channelInitializer { [inbox] channel in
        channel.eventLoop.makeCompletedFuture {
          try channel.pipeline.syncOperations.addHandler(
            WebSocketChannelHandler(request: request, maxMessageBytes: 16 << 20, receiver: inbox))
        }
      }
      .connect(host: "127.0.0.1", port: port).get()
    upgradeResponse = try await inbox.upgradeResponse()
  }

  /// How the connection ended; nil while it is open or earlier messages have not been read.
  package var closure: WebSocketClosure? { inbox.closure }

  package func send(_ text: String) { send(frame: ClientFrameEncoder().encode(.text, payload: text.utf8)) }

  /// Sends bytes unchanged: an invalid frame, a part of a frame, or anything else.
  package func send(frame: ByteBuffer) { channel.writeAndFlush(frame, promise: nil) }

  /// The next text message; nil when the connection has ended. Only one task at a time may wait here.
  package func next(within timeout: Duration) async throws -> String? {
    guard let message = try await inbox.take(within: timeout) else { return nil }
    return try message.getUTF8ValidatedString(at: message.readerIndex, length: message.readableBytes)
  }

  /// Reads and discards all messages until the connection ends.
  package func waitForClosure(within timeout: Duration) async throws -> WebSocketClosure? {
    let deadline = ContinuousClock.now + timeout
    while try await next(within: deadline - .now) != nil {}
    return closure
  }

  /// Sends a close frame and waits for the server's. Disconnects if there is none within five seconds.
  package func close(code: UInt16? = 1000) async {
    channel.eventLoop.execute { [channel] in
      // A closed channel has no handler.
      let handler = try? channel.pipeline.syncOperations.handler(type: WebSocketChannelHandler<Inbox>.self)
      handler?.sendClose(code: code)
    }
    let expiry = channel.eventLoop.scheduleTask(in: .seconds(5)) { [channel] in channel.close(promise: nil) }
    try? await channel.closeFuture.get()
    expiry.cancel()
  }

  /// Disconnects without a close frame, as when a client's machine loses power.
  package func disconnect() async { try? await channel.close().get() }
}

/// Holds what has arrived until the test reads it.
private final class Inbox: WebSocketReceiver, Sendable {
  private struct State {
    var upgrade: Result<UpgradeResponse, any Error>?
    var messages = CircularBuffer<ByteBuffer>()
    var closure: WebSocketClosure?
  }

  private let state = Mutex(State())
  private let bell = Bell()

  var closure: WebSocketClosure? { state.withLock { $0.messages.isEmpty ? $0.closure : nil } }

  func upgradeResponse() async throws -> UpgradeResponse {
    _ = try await bell.wait(within: patience) { self.state.withLock { $0.upgrade != nil } }
    guard let upgrade = state.withLock({ $0.upgrade }) else { throw GaveUp(what: "the upgrade") }
    return try upgrade.get()
  }

  func take(within timeout: Duration) async throws -> ByteBuffer? {
    let isReady = try await bell.wait(within: timeout) {
      self.state.withLock { !$0.messages.isEmpty || $0.closure != nil }
    }
    guard isReady else { throw GaveUp(what: "a message") }
    return state.withLock { $0.messages.popFirst() }
  }

  func webSocketOpened(_ response: UpgradeResponse) { change { $0.upgrade = .success(response) } }
  func webSocketFailed(_ error: any Error) { change { $0.upgrade = .failure(error) } }
  func webSocketClosed(_ closure: WebSocketClosure) { change { $0.closure = closure } }

  func webSocketReceived(_ event: WebSocketDecoder.Event) {
    if case .text(let payload) = event { change { $0.messages.append(payload) } }
  }

  private func change(_ body: (inout sending State) -> Void) {
    state.withLock { body(&$0) }
    bell.ring()
  }
}

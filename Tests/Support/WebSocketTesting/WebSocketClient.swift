package import NIOCore
import NIOPosix
import Synchronization
import TestSupport

@testable package import Load

/// A WebSocket client for tests. It follows the protocol, but can also send invalid frames.
///
///     let client = WebSocketClient(host: "127.0.0.1", port: 1999, path: "/parties/collaborative_order/lunch")
///     try await client.connect()
///     client.send(#"{"type":"join", …}"#)
///     let reply = try await client.next(within: .seconds(1))
///     await client.close()
///
/// It answers pings and close frames. Only one task at a time may wait in `next`.
package final class WebSocketClient: Sendable {
  package struct Options: Sendable {
    /// Headers of the upgrade request, such as `Origin`, `Authorization` or `Sec-WebSocket-Protocol`.
    package var headers: [(String, String)] = []
    package var connectTimeout: Duration = .seconds(5)
    package var maxMessageBytes = 16 << 20
    package var inboxLimit = 100_000

    package init() {}
  }

  private let host: String
  private let port: Int
  private let path: String
  private let options: Options
  private let eventLoop: any EventLoop
  private let inbox: Inbox
  private let connection = Mutex<Connection?>(nil)

  private struct Connection {
    let channel: any Channel
    let handler: NIOLoopBound<WebSocketChannelHandler<InboxReceiver>>
    let response: UpgradeResponse
  }

  package init(
    host: String = "127.0.0.1", port: Int, path: String, options: Options = Options(), eventLoop: (any EventLoop)? = nil
  ) {
    self.host = host
    self.port = port
    self.path = path
    self.options = options
    self.eventLoop = eventLoop ?? MultiThreadedEventLoopGroup.singleton.next()
    inbox = Inbox(limit: options.inboxLimit)
  }

  /// Connects and upgrades. Call it only once.
  ///
  /// - Throws: `WebSocketClientError`, `UpgradeExchange.Failure`, or the system's error for the connection.
  package func connect() async throws {
    let (eventLoop, inbox, options) = (eventLoop, inbox, options)
    let request = UpgradeExchange.request(host: host, port: port, path: path, headers: options.headers)
    let opened = eventLoop.makePromise(of: (NIOLoopBound<WebSocketChannelHandler<InboxReceiver>>, UpgradeResponse).self)
    let timeout = TimeAmount(options.connectTimeout)
    let bootstrap = ClientBootstrap(group: eventLoop)
      .connectTimeout(timeout)
      .channelOption(.tcpOption(.tcp_nodelay), value: 1)
      .channelInitializer { channel in
        channel.eventLoop.makeCompletedFuture {
          let receiver = InboxReceiver(inbox: inbox, opened: opened)
          let handler = WebSocketChannelHandler(
            request: request, maxMessageBytes: options.maxMessageBytes, receiver: receiver)
          receiver.handler = handler
          try channel.pipeline.syncOperations.addHandler(handler)
        }
      }
    let channel: any Channel
    do {
      channel = try await bootstrap.connect(host: host, port: port).get()
    } catch {
      opened.fail(error)
      throw error
    }
    let expiry = eventLoop.scheduleTask(in: timeout) {
      opened.fail(WebSocketClientError.timedOut)
      channel.close(promise: nil)
    }
    defer { expiry.cancel() }
    let (handler, response) = try await opened.futureResult.get()
    connection.withLock { $0 = Connection(channel: channel, handler: handler, response: response) }
  }

  /// The response to the upgrade request; nil before `connect` has returned.
  package var upgradeResponse: UpgradeResponse? { connection.withLock { $0?.response } }

  /// How the connection ended; nil while it is open or earlier messages have not been read.
  package var closure: WebSocketClosure? { inbox.closure }

  // MARK: Sending

  package func send(_ text: String) {
    send(frame: ClientFrameEncoder().encode(.text, payload: text.utf8))
  }

  package func ping(_ payload: String = "") {
    send(frame: ClientFrameEncoder().encode(.ping, payload: payload.utf8))
  }

  /// Sends bytes unchanged: an invalid frame, a part of a frame, or anything else.
  package func send(frame: ByteBuffer) {
    withHandler { $0.send(frame) }
  }

  // MARK: Receiving

  /// The next text message. Other messages are skipped.
  ///
  /// - Returns: nil when the connection has ended. `closure` then says how.
  /// - Throws: `WebSocketClientError.timedOut` if no message arrives in time, `.inboxFull`, or `CancellationError`.
  package func next(within limit: Duration) async throws -> String? {
    try await inbox.take(within: limit)
  }

  /// Reads and discards all messages until the connection ends.
  package func waitForClosure(within limit: Duration) async throws -> WebSocketClosure? {
    let deadline = ContinuousClock.now.advanced(by: limit)
    while try await next(within: deadline - .now) != nil {}
    return closure
  }

  /// Stops or resumes reading from the socket, to simulate a slow consumer.
  package func setReading(_ isReading: Bool) async throws {
    guard let channel = connection.withLock({ $0?.channel }) else { throw WebSocketClientError.notConnected }
    try await channel.setOption(.autoRead, value: isReading).get()
  }

  // MARK: Closing

  /// Sends a close frame and waits for the server's. Disconnects if there is none within `limit`.
  package func close(code: UInt16? = 1000, reason: String = "", within limit: Duration = .seconds(5)) async {
    guard let channel = connection.withLock({ $0?.channel }) else { return }
    withHandler { $0.sendClose(code: code, reason: reason) }
    let expiry = eventLoop.scheduleTask(in: TimeAmount(limit)) { channel.close(promise: nil) }
    try? await channel.closeFuture.get()
    expiry.cancel()
  }

  /// Disconnects without a close frame, as when a client's machine loses power.
  package func disconnect() async {
    guard let channel = connection.withLock({ $0?.channel }) else { return }
    try? await channel.close().get()
  }

  private func withHandler(_ body: @escaping @Sendable (WebSocketChannelHandler<InboxReceiver>) -> Void) {
    guard let handler = connection.withLock({ $0?.handler }) else { return }
    eventLoop.execute { body(handler.value) }
  }
}

/// Holds the messages that were not read yet.
private final class Inbox: Sendable {
  private struct State {
    var messages: ArraySlice<String> = []
    var closure: WebSocketClosure?
    var isOverfull = false
  }

  private let limit: Int
  private let state = Mutex(State())
  private let bell = Bell()

  init(limit: Int) {
    self.limit = limit
  }

  var closure: WebSocketClosure? {
    state.withLock { $0.messages.isEmpty ? $0.closure : nil }
  }

  func take(within timeout: Duration) async throws -> String? {
    let isReady = try await bell.wait(within: timeout) {
      self.state.withLock { !$0.messages.isEmpty || $0.isOverfull || $0.closure != nil }
    }
    guard isReady else { throw WebSocketClientError.timedOut }
    return try state.withLock { state -> String? in
      if let message = state.messages.popFirst() { return message }
      if state.isOverfull { throw WebSocketClientError.inboxFull }
      precondition(state.closure != nil, "two tasks wait for the messages of one client")
      return nil
    }
  }

  /// - Returns: false if the inbox is full.
  func put(_ message: String) -> Bool {
    defer { bell.ring() }
    return state.withLock { state in
      if state.messages.count < limit { state.messages.append(message) } else { state.isOverfull = true }
      return !state.isOverfull
    }
  }

  func end(_ closure: WebSocketClosure) {
    state.withLock { $0.closure = closure }
    bell.ring()
  }
}

/// Puts the events of a connection into the inbox.
private final class InboxReceiver: WebSocketReceiver {
  private let inbox: Inbox
  private let opened: EventLoopPromise<(NIOLoopBound<WebSocketChannelHandler<InboxReceiver>>, UpgradeResponse)>
  unowned var handler: WebSocketChannelHandler<InboxReceiver>?

  init(
    inbox: Inbox,
    opened: EventLoopPromise<(NIOLoopBound<WebSocketChannelHandler<InboxReceiver>>, UpgradeResponse)>
  ) {
    self.inbox = inbox
    self.opened = opened
  }

  func webSocketOpened(_ response: UpgradeResponse) {
    guard let handler else { return }
    opened.succeed((NIOLoopBound(handler, eventLoop: opened.futureResult.eventLoop), response))
  }

  func webSocketFailed(_ error: any Error) {
    opened.fail(error)
  }

  func webSocketReceived(_ event: WebSocketDecoder.Event) {
    guard case .text(let payload) = event else { return }
    guard let text = try? payload.getUTF8ValidatedString(at: payload.readerIndex, length: payload.readableBytes) else {
      handler?.sendClose(code: 1007, reason: "")
      handler?.disconnect()
      return
    }
    if !inbox.put(text) { handler?.disconnect() }
  }

  func webSocketClosed(_ closure: WebSocketClosure) {
    inbox.end(closure)
  }
}

import DequeModule
import JSONText
package import Logging
package import NIOCore
import NIOWebSocket

/// A conversation with a provider's model.
///
///     let conversation = Conversation(client, key: key, setup: setup, on: loop, logger: logger) { event in … }
///     conversation.send(.audio(samples))
///     conversation.close()
///
/// It belongs to one event loop, which also has its connection, so audio never changes threads. All methods must be
/// called there, and events are told there, never during a call of a method. It only carries out what
/// `ConversationMachine` says.
package final class Conversation {
  private let client: VoiceClient
  private let key: VoiceKey?
  private let loop: any EventLoop
  private let logger: Logger
  /// Both are nil after `close`.
  private var machine: ConversationMachine?
  private var tell: ((VoiceEvent) -> Void)?
  private var untold: Deque<VoiceEvent> = []
  private var socket: ProviderSocket?
  /// What the provider was last sent as the key, and may quote.
  private var secret: String?
  /// Deadlines mostly move away, so the timer is only set anew for an earlier one.
  private var timer: (at: NIODeadline, task: Scheduled<Void>)?
  /// A provider that complains of each message must not fill the log.
  private var linesLeft = 20

  /// Begins to connect. The conversation keeps itself and `tell` until `ended` or `close`.
  ///
  /// - Parameter key: nil for a server that needs none.
  package init(
    _ client: VoiceClient, key: VoiceKey?, setup: ConversationSetup, on loop: any EventLoop, logger: Logger,
    tell: @escaping (VoiceEvent) -> Void
  ) {
    loop.preconditionInEventLoop()
    (self.client, self.key, self.loop, self.logger) = (client, key, loop, logger)
    self.tell = tell
    do throws(JSONError) {
      machine = try ConversationMachine(endpoint: client.endpoint, keyProject: key?.account?.project, setup: setup)
    } catch {
      untold = [.ended(VoiceFailure(.setupRefused, "the declarations are not JSON: \(error)"))]
    }
    machine?.tick(now: .now())
    carryOut()
    tellSoon()
  }

  package func send(_ input: VoiceInput) {
    machine?.send(input, now: .now())
    carryOut()
    tellSoon()
  }

  /// Stops reading from the provider while the listener cannot take more audio. What has been read is still told.
  package func setPaused(_ isPaused: Bool) {
    machine?.setPaused(isPaused, now: .now())
    carryOut()
  }

  /// No event follows.
  package func close() {
    (machine, tell, untold) = (nil, nil, [])
    timer.take()?.task.cancel()
    socket.take()?.close()
  }

  private func carryOut() {
    var hasWritten = false
    for directive in machine?.takeDirectives() ?? [] {
      switch directive {
      case .connect: connect()
      case .send(let message):
        socket?.write(message, as: .text)
        hasWritten = true
      case .ping:
        socket?.write(ByteBuffer(), as: .ping)
        hasWritten = true
      case .setReading(let isReading): socket?.setReading(isReading)
      case .disconnect: socket.take()?.close()
      case .forgetToken: if let account = key?.account { client.forgetToken(of: account) }
      case .tell(.ended(let failure)):
        untold.append(.ended(VoiceFailure(failure.kind, hidingSecrets(in: failure.detail))))
      case .tell(let event): untold.append(event)
      case .log(let text):
        guard linesLeft > 0 else { continue }
        linesLeft -= 1
        logger.notice("trouble with the voice provider", metadata: ["what": "\(hidingSecrets(in: text))"])
      }
    }
    if hasWritten { socket?.flush() }
    guard let deadline = machine?.deadline, deadline < timer?.at ?? .distantFuture else { return }
    timer?.task.cancel()
    let task = loop.assumeIsolated().scheduleTask(deadline: deadline) {
      self.timer = nil
      self.machine?.tick(now: .now())
      self.carryOut()
      self.tellNow()
    }
    timer = (deadline, task)
  }

  private func hidingSecrets(in text: String) -> String {
    VoiceKey.hiding(client.endpoint.secrets + (secret.map { [$0] } ?? []), in: text)
  }

  private func connect() {
    let socket = ProviderSocket(on: loop) { self.happened($0) }
    self.socket = socket
    // After a tick of the loop, so that a failure is not told during a call, and an old connection is closed first.
    loop.flatSubmit { [client, key, loop] in client.secret(of: key, on: loop) }.assumeIsolated().whenComplete {
      result in
      guard self.socket === socket else { return }
      switch result {
      case .success(let secret):
        self.secret = secret
        socket.open(self.client.endpoint.url, headers: self.client.headers(secret: secret), with: self.client.outgoing)
      case .failure(let error):
        self.happened(.failed(error as? ProviderFault ?? ProviderFault(.keyRefused, "it cannot sign: \(error)")))
      }
    }
  }

  private func happened(_ event: ProviderSocket.Event) {
    switch event {
    case .opened: machine?.opened()
    case .message(let message): machine?.received(message, now: .now())
    case .sign: machine?.heard(now: .now())
    case .failed(let fault): machine?.failed(fault, now: .now())
    }
    carryOut()
    tellNow()
  }

  private func tellSoon() {
    if !untold.isEmpty { loop.assumeIsolated().execute { self.tellNow() } }
  }

  private func tellNow() {
    while let event = untold.popFirst(), let tell {
      if case .ended = event { close() }
      tell(event)
    }
  }
}

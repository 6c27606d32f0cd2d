import Foundation
import NIOCore
import NIOWebSocket
import StonepotRules

/// Carries out a `ClientMachine`'s actions. It belongs to one event loop.
final class ClientShell<State: Decodable & Sendable> {
  private let loop: any EventLoop
  private let endpoint: Endpoint
  private let participant: String
  private let tokenProvider: (@Sendable () async throws -> String)?
  /// Goes on while the device sleeps, so that a stale connection is checked soon.
  private let start = ContinuousClock.now
  private var machine: ClientMachine<State>
  private var socket: ClientSocket?
  private var tokenRequest: Task<Void, Never>?
  private var timer: Scheduled<Void>?
  private var senders: [Int: EventLoopPromise<Int64>] = [:]
  private var state: Result<State, Rejection>?
  private var status = ClientStatus.connecting
  var stateReaders: [UUID: AsyncThrowingStream<State, any Error>.Continuation] = [:]
  var statusReaders: [UUID: AsyncStream<ClientStatus>.Continuation] = [:]

  init(
    on loop: any EventLoop, to endpoint: Endpoint, as participant: String, _ options: ClientOptions,
    _ source: StateSource<State>
  ) {
    (self.loop, self.endpoint, self.participant, tokenProvider) = (loop, endpoint, participant, options.token)
    machine = ClientMachine(source: source, opIdPrefix: UUID().uuidString)
  }

  func submit(_ command: OutgoingCommand, id: Int, promise: EventLoopPromise<Int64>) {
    senders[id] = promise
    handle(.submit(command, id: id))
  }

  func handle(_ event: ClientMachine<State>.Event) {
    let (now, lastDeadline) = (ContinuousClock.now - start, machine.deadline)
    for action in machine.handle(event, now: now, jitter: .random(in: 0...1)) { perform(action) }
    guard timer == nil || machine.deadline != lastDeadline else { return }
    timer?.cancel()
    timer = machine.deadline.map { deadline in
      loop.assumeIsolated().scheduleTask(in: TimeAmount(deadline - now)) {
        self.timer = nil
        self.handle(.timer)
      }
    }
  }

  private func perform(_ action: ClientMachine<State>.Action) {
    switch action {
    case .connect(let request): connect(request)
    case .send(let text): socket?.send(ByteBuffer(bytes: text))
    case .ping: socket?.send(ByteBuffer(), as: .ping)
    case .disconnect:
      tokenRequest.take()?.cancel()
      socket.take()?.close()
    case .settle(let settlement): senders.removeValue(forKey: settlement.id)?.completeWith(settlement.outcome.result)
    case .publish(let state):
      self.state = state
      for reader in stateReaders.values { update(reader, withState: true) }
    case .report(let status):
      self.status = status
      for reader in statusReaders.values { update(reader) }
      for reader in stateReaders.values { update(reader, withState: false) }
    }
  }

  func update(_ reader: AsyncThrowingStream<State, any Error>.Continuation, withState: Bool) {
    if withState, let state { reader.yield(with: state.mapError { $0 }) }
    if case .refused(let rejection) = status { reader.finish(throwing: rejection) }
    if status == .closed { reader.finish() }
  }

  func update(_ reader: AsyncStream<ClientStatus>.Continuation) {
    reader.yield(status)
    if machine.deadline == nil { reader.finish() }
  }

  private func connect(_ request: ConnectRequest) {
    let socket = ClientSocket(on: loop) { self.handle(.socket($0)) }
    self.socket = socket
    guard let tokenProvider else {
      return socket.open(endpoint, head: endpoint.head(for: request, participant: participant, token: nil))
    }
    let promise = loop.makePromise(of: String.self)
    tokenRequest = promise.completeWithTask(tokenProvider)
    promise.futureResult.assumeIsolated().whenComplete { [self] result in
      switch result.map({ $0.trimmingCharacters(in: .whitespacesAndNewlines) }) {
      case .failure(let error): socket.end(.failed("the token provider has failed: \(error)"))
      case .success(let token):
        guard (1...Limits.maxTokenBytes).contains(token.utf8.count), token.utf8.allSatisfy({ (33...126).contains($0) })
        else { return socket.end(.refused(Rejection("unauthorized", "the token provider has returned no token"))) }
        socket.open(endpoint, head: endpoint.head(for: request, participant: participant, token: token))
      }
    }
  }
}

extension CommandQueue.Outcome {
  fileprivate var result: Result<Int64, any Error> {
    switch self {
    case .applied(let seq): .success(seq)
    case .rejected(let rejection): .failure(rejection)
    case .cancelled: .failure(CancellationError())
    case .unknown(let error): .failure(error)
    }
  }
}

import JSONText
import StonepotRules

struct Position: Equatable {
  var seq: Int64
  let history: String
}

struct ConnectRequest: Equatable {
  var isFullState: Bool
  /// Where to resume.
  var position: Position?
  /// Whether the last connection has failed before the room's first message.
  var isRetry = false
}

enum SocketEvent {
  case opened, pong
  case received([UInt8])
  case ended(Ending)
}

enum Ending {
  case failed(String)
  case closed(code: UInt16)
  case notUpgraded(status: UInt, body: [UInt8], retryAfter: Duration)
  case refused(Rejection)
}

/// How a client learns a room's state.
enum StateSource<State> {
  /// It applies each event's JSON, and so it can resume.
  case events(@Sendable (inout State, [UInt8]) throws -> Void)
  /// Each change brings the state. An order that nobody has joined sends no first message in that dialect.
  case fullState(mayBeOrder: Bool)
}

/// The client protocol without I/O. It begins with `start`, and gets `timer` when its `deadline` has passed.
struct ClientMachine<State: Decodable> {
  enum Event {
    case start, timer, close
    case submit(OutgoingCommand, id: Int)
    case cancel(id: Int)
    /// Only of the last `connect`, and none after `disconnect`.
    case socket(SocketEvent)
  }

  enum Action {
    case connect(ConnectRequest)
    case send([UInt8])
    case ping, disconnect
    case settle(CommandQueue.Settlement)
    case publish(Result<State, Rejection>)
    case report(ClientStatus)
  }

  private enum Phase {
    case waiting(until: Duration)
    case connecting(until: Duration)
    /// The socket is open, but the room has not spoken.
    case opening(since: Duration)
    case live(quietSince: Duration)
    case pinged(until: Duration)
    case ended(Rejection)
  }

  /// A pause ends when an operator acts, and healthy rooms must then go on by themselves.
  private static var pausedCode: String { "step_paused" }

  private var source: StateSource<State>
  private var queue: CommandQueue
  private var phase = Phase.waiting(until: .zero)
  private var current: (state: State, position: Position)?
  /// Connections that have ended since the room last responded.
  private var failures = 0
  private var hasFailed = false
  /// Why the server may be about to close this connection.
  private var lastError: Rejection?
  private var actions: [Action] = []

  init(source: StateSource<State>, opIdPrefix: String) {
    (self.source, queue) = (source, CommandQueue(prefix: opIdPrefix))
  }

  var deadline: Duration? { phaseDeadline.map { min($0, queue.retryAt ?? $0) } }

  private var phaseDeadline: Duration? {
    switch phase {
    case .waiting(let time), .connecting(let time), .pinged(let time): time
    case .opening(let since): since + (mayBeEmptyOrder ? Limits.emptyOrderDelay : Limits.connectTimeout)
    case .live(let since): since + (queue.awaitsResponse ? Limits.busyPingDelay : Limits.idlePingDelay)
    case .ended: nil
    }
  }

  private var mayBeEmptyOrder: Bool { if case .fullState(mayBeOrder: true) = source { current == nil } else { false } }

  /// - Parameter jitter: a random number from 0 to 1.
  mutating func handle(_ event: Event, now: Duration, jitter: Double) -> [Action] {
    var ending: Ending?
    switch event {
    case .start: connect(now: now)
    case .timer: if let phaseDeadline, now >= phaseDeadline { ending = timedOut(now: now) }
    case .close: end(.closed, Rejection("closed", "the client is closed"))
    case .submit(let command, let id): queue.add(command, id: id)
    case .cancel(let id): queue.cancel(id: id)
    case .socket(.opened): phase = .opening(since: now)
    case .socket(.pong): heard(now: now)
    case .socket(.received(let text)): ending = received(text, now: now)
    case .socket(.ended(let reason)): ending = reason
    }
    if let ending { disconnected(ending, now: now, jitter: jitter) }
    if case .ended(let cause) = phase { queue.failAll(cause) }
    if let message = queue.nextMessage(now: now) { actions.append(.send(message)) }
    return exchange(&actions, with: []) + queue.takeSettlements().map(Action.settle)
  }

  // MARK: - Connection

  private mutating func connect(now: Duration) {
    var request = ConnectRequest(isFullState: true, isRetry: hasFailed)
    if case .events = source { (request.isFullState, request.position) = (false, current?.position) }
    (phase, lastError) = (.connecting(until: now + Limits.connectTimeout), nil)
    actions.append(.connect(request))
  }

  private mutating func timedOut(now: Duration) -> Ending? {
    switch phase {
    case .waiting: connect(now: now)
    case .opening where mayBeEmptyOrder: goLive(at: 0, now: now)
    case .opening:
      // A restored store may have lost the order.
      if case .fullState = source { current = nil }
      return .failed("the room has not responded in time")
    case .connecting: return .failed("connecting has timed out")
    case .live:
      phase = .pinged(until: now + Limits.pongTimeout)
      actions.append(.ping)
    case .pinged: return .failed("the server has not responded to a ping")
    case .ended: break
    }
    return nil
  }

  private mutating func goLive(at head: Int64, now: Duration) {
    (phase, queue.head, failures) = (.live(quietSince: now), head, 0)
    actions.append(.report(.online))
  }

  private mutating func heard(now: Duration) { if queue.head != nil { phase = .live(quietSince: now) } }

  private mutating func disconnected(_ ending: Ending, now: Duration, jitter: Double) {
    var (reason, minDelay) = ("", Duration.zero)
    switch ending {
    case .failed(let cause): reason = cause
    case .refused(let rejection): return refuse(rejection)
    case .closed(let code):
      reason = "the server closed the connection with \(code)"
      if code == 1008, let lastError, lastError.code != Self.pausedCode { return refuse(lastError) }
      // These mean that the same messages would fail again.
      if [1002, 1007, 1009].contains(code) { return refuse(Rejection("closed", reason)) }
    case .notUpgraded(let status, let body, let retryAfter):
      (reason, minDelay) = ("HTTP status \(status)", min(retryAfter, Limits.maxRetryAfter))
      // Without a code it is a proxy's response, which may change.
      guard let problem = try? JSONTree(parsing: body), let code = problem["code"]?.text else { break }
      let message = (problem["detail"] ?? problem["title"])?.text ?? reason
      if (400..<500).contains(status), status != 408, status != 429, code != Self.pausedCode {
        return refuse(Rejection(code, message))
      }
      reason += ", \(code): \(message)"
    }
    let backoff = min(Limits.firstBackoff * (1 << min(failures, 16)), Limits.maxBackoff)
    phase = .waiting(until: now + max(backoff * (1 - jitter / 2), minDelay))
    (failures, hasFailed) = (failures + 1, queue.head == nil)
    queue.disconnected()
    actions += [.disconnect, .report(.offline(reason: reason))]
  }

  private mutating func refuse(_ rejection: Rejection) { end(.refused(rejection), rejection) }

  private mutating func end(_ status: ClientStatus, _ cause: Rejection) {
    if case .ended = phase { return }
    phase = .ended(cause)
    actions += [.disconnect, .report(status)]
  }

  // MARK: - Messages

  private mutating func received(_ text: [UInt8], now: Duration) -> Ending? {
    guard let message = try? IncomingMessage(text), let type = message["type"]?.text else {
      return .failed("the server has sent an invalid message")
    }
    heard(now: now)
    lastError = nil
    if type == "error", let data = message["data"], let code = data["code"]?.text {
      let (error, opId) = (Rejection(code, data["message"]?.text ?? ""), data["opId"]?.text)
      let isRetryable = data["retryable"] == .bool(true)
      if opId == nil, !isRetryable { lastError = error }
      queue.failed(opId, error, isRetryable: isRetryable, now: now)
    }
    guard let seq = message["seq"]?.integer, seq >= 0 else { return nil }
    if queue.head == nil, type == "sync" || type == "resumed" { goLive(at: seq, now: now) }
    queue.head = queue.head.map { max($0, seq) }
    queue.roomChanged(by: message["opId"]?.text, isSync: type == "sync")
    switch (type, source) {
    case ("ack", _): queue.acknowledged(message["opId"]?.text, seq: seq)
    case ("resumed", _): break
    case ("sync", _), (_, .fullState): replaceState(by: message, at: seq)
    case (_, .events(let evolve)): return apply(message, at: seq, with: evolve)
    }
    return nil
  }

  private mutating func replaceState(by message: IncomingMessage, at seq: Int64) {
    do throws(JSONError) {
      guard let json = message.state else { throw JSONError(reason: message["error"]?.text ?? "", offset: 0) }
      let state = try RoomJSON.decode(State.self, from: json)
      current = (state, Position(seq: seq, history: message["history"]?.text ?? ""))
      actions.append(.publish(.success(state)))
    } catch {
      current = nil
      actions.append(.publish(.failure(Rejection("invalid_state", "the state cannot be read: \(error.reason)"))))
    }
  }

  private mutating func apply(
    _ message: IncomingMessage, at seq: Int64, with evolve: (inout State, [UInt8]) throws -> Void
  ) -> Ending? {
    guard var (state, position) = current, seq > position.seq else { return nil }
    guard seq - 1 == position.seq else {
      current = nil
      return .failed("events before \(seq) are missing")
    }
    if let event = message[json: "event"] {
      do {
        try evolve(&state, event)
      } catch {
        // The server has newer rules, whose states may still be readable.
        source = .fullState(mayBeOrder: false)
        return .failed("an event cannot be decoded, so the client asks for whole states: \(error)")
      }
      actions.append(.publish(.success(state)))
    }
    position.seq = seq
    current = (state, position)
    return nil
  }
}

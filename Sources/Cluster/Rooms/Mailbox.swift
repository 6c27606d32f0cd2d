import DequeModule
import RoomCore
import Synchronization

/// A room's queue, in order of arrival.
///
/// Any thread adds to it, and only the room's `run()` takes from it. The number of operations and relayed messages is
/// limited, and more are refused. Everything else (opening and closing sessions, timers, unloading) is always accepted,
/// because losing it would leave the room with wrong information. The number of connections limits it.
final class Mailbox<Logic: RoomLogic>: Sendable {
  enum Mail: Sendable {
    case request(RoomRequest<Logic.Command>, from: any RoomSubscriber)
    indirect case ask(RoomQuestion<Logic.Command>, @Sendable (RoomReply<Logic.State>) -> Void)
    case read(for: ParticipantID?, @Sendable (RoomReading) -> Void)
    case timer
    case passivate
    /// Announce who is connected, after sessions from another owner had time to return.
    case presence
    /// Tell clients that the tenant's settings have changed.
    case settings
    /// Take a turn without a request, to make up for what was paused.
    case wake
    /// Finish earlier requests, then leave memory.
    case stop(isMove: Bool)
    /// Leave memory without further decisions, because another node owns the slot or the store's history has changed.
    case depose
  }

  /// A request, and when it came.
  struct Letter: Sendable {
    let mail: Mail
    let arrivedAt: Timestamp
  }

  private struct State {
    var waiting: Deque<Letter> = []
    /// The number of requests that may be refused.
    var boundedCount = 0
    var boundedBytes = 0
    var isClosed = false
    var reader: UnsafeContinuation<Void, Never>?
    var lastUsed: Timestamp

    mutating func count(_ mails: Int, _ bytes: Int) {
      boundedCount += mails
      boundedBytes += bytes
    }
  }

  enum Offer: Equatable { case taken, full, closed }

  private let state: Mutex<State>
  private let capacity: Int
  private let capacityBytes: Int

  init(capacity: Int, capacityBytes: Int, now: Timestamp) {
    self.capacity = capacity
    self.capacityBytes = capacityBytes
    state = Mutex(State(lastUsed: now))
  }

  func offer(_ mail: Mail, now: Timestamp) -> Offer {
    let (offer, reader) = state.withLock { state -> (Offer, UnsafeContinuation<Void, Never>?) in
      if state.isClosed { return (.closed, nil) }
      if let bytes = mail.boundedBytes {
        guard state.boundedCount < capacity, state.boundedBytes < capacityBytes else { return (.full, nil) }
        state.count(1, bytes)
      }
      if mail.isUse { state.lastUsed = now }
      let letter = Letter(mail: mail, arrivedAt: now)
      if case .depose = mail { state.waiting.prepend(letter) } else { state.waiting.append(letter) }
      return (.taken, state.reader.take())
    }
    reader?.resume()
    return offer
  }

  /// Returns when there is a request. It runs on the caller's executor, so the room does not leave its lane.
  nonisolated(nonsending) func wait() async {
    await withUnsafeContinuation { continuation in
      let isEmpty = state.withLock { state in
        guard state.waiting.isEmpty else { return false }
        precondition(state.reader == nil, "two readers of one mailbox")
        state.reader = continuation
        return true
      }
      if !isEmpty { continuation.resume() }
    }
  }

  /// Takes up to `limit` requests.
  func take(limit: Int) -> [Letter] {
    state.withLock { state in
      var letters: [Letter] = []
      letters.reserveCapacity(min(limit, state.waiting.count))
      while letters.count < limit, let letter = state.waiting.popFirst() {
        if let bytes = letter.mail.boundedBytes { state.count(-1, -bytes) }
        letters.append(letter)
      }
      return letters
    }
  }

  /// Puts requests back at the front, because a turn did not get to them.
  func putBack(_ letters: some Collection<Letter>) {
    if letters.isEmpty { return }
    state.withLock { state in
      state.waiting.insert(contentsOf: letters, at: 0)
      for letter in letters {
        if let bytes = letter.mail.boundedBytes { state.count(1, bytes) }
      }
    }
  }

  /// Accepts nothing more, and returns what was still waiting.
  func close() -> [Mail] {
    state.withLock { state in
      state.isClosed = true
      defer { state.waiting.removeAll() }
      return state.waiting.map(\.mail)
    }
  }

  /// Closes if nothing is waiting.
  func closeIfEmpty() -> Bool {
    state.withLock { state in
      guard state.waiting.isEmpty else { return false }
      state.isClosed = true
      return true
    }
  }

  var lastUsed: Timestamp { state.withLock { $0.lastUsed } }
}

extension Mailbox.Mail {
  /// The request's size if it may be refused; nil if it is always accepted.
  fileprivate var boundedBytes: Int? {
    switch self {
    case .request(.operation(let operation, _, _), _): operation.command.sizeBytes
    case .request(.relay(let text, _, _), _): text.count
    case .ask(let question, _): question.operation?.command.sizeBytes ?? 0
    case .request, .read, .timer, .passivate, .presence, .settings, .wake, .stop, .depose: nil
    }
  }

  var isOperation: Bool {
    switch self {
    case .request(.operation, _): true
    case .ask(let question, _): question.operation != nil
    default: false
    }
  }

  var trace: TraceParent? {
    switch self {
    case .request(.operation(let operation, _, _), _): operation.trace
    case .ask(let question, _): question.operation?.trace
    default: nil
    }
  }

  var isTimer: Bool { if case .timer = self { true } else { false } }

  var isDeposition: Bool { if case .depose = self { true } else { false } }

  /// Whether an unloaded room is loaded for it. Closing a session is not worth it, and a session that wants the state
  /// has been told that the room has gone.
  var isWorthLoading: Bool {
    switch self {
    case .request(.close, _), .request(.relay, _), .request(.resync, _), .passivate, .presence, .settings, .wake, .stop,
      .depose:
      false
    case .request, .ask, .read, .timer: true
    }
  }

  /// Whether it keeps the room in memory.
  fileprivate var isUse: Bool {
    switch self {
    case .request, .ask, .read, .passivate: true
    case .timer, .presence, .settings, .wake, .stop, .depose: false
    }
  }
}

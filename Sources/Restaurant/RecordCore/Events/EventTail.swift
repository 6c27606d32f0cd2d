import Link
import RoomCore
import Synchronization

/// A tenant's latest events, for its streams in this process.
final class EventTail: Sendable {
  enum Ending: Sendable {
    /// The client can continue elsewhere.
    case stop
    /// The same, because this process cannot read the store.
    case storeUnavailable
    /// The store no longer has what streams have sent.
    case gap
  }

  enum Wake: Sendable { case news, pause }

  enum Step {
    case ready(ArraySlice<LoggedEvent>)
    /// The next events are only in the store.
    case behind
    case wait(Latch<Wake>)
    case over(Ending)
  }

  private struct State {
    var streams = 0
    /// All events after the position `start`, up to `last`.
    var recent: ArraySlice<LoggedEvent> = []
    var start: Int64
    var last: EventMark
    /// The last position at the previous pause.
    var aged: Int64 = 0
    var hasNews = false
    var lacksPositions = false
    var isReading = false
    var ending: Ending?
    var latch = Latch<Wake>()

    mutating func forget(through position: Int64) {
      recent = recent.drop { $0.mark.position <= position }
      if recent.isEmpty { recent = [] }
      start = max(start, position)
    }
  }

  private static let mostRecent = 1000

  let tenant: TenantID
  /// Opens with the ending `storeUnavailable`.
  let storeUnavailable = Latch<Void>()
  private let state: Mutex<State>

  init(of tenant: TenantID, at last: EventMark, ending: Ending? = nil) {
    self.tenant = tenant
    state = Mutex(State(start: last.position, last: last, ending: ending))
  }

  var last: EventMark { state.withLock { $0.last } }

  // MARK: For streams

  /// - Returns: whether reading must begin.
  func join() -> Bool {
    let isFirst = state.withLock { state in
      state.streams += 1
      return state.streams == 1
    }
    return isFirst && hearNews()
  }

  /// - Returns: whether no stream is left.
  func leave() -> Bool {
    state.withLock { state in
      state.streams -= 1
      return state.streams == 0
    }
  }

  func step(after position: Int64) -> Step {
    state.withLock { state in
      if let ending = state.ending { return .over(ending) }
      if position < state.start { return .behind }
      guard position < state.last.position else { return .wait(state.latch) }
      let known = state.recent.lastIndex { $0.mark.position <= position }
      return .ready(state.recent[(known.map { $0 + 1 } ?? state.recent.startIndex)...])
    }
  }

  // MARK: For the feed

  /// - Returns: whether reading must begin.
  func hearNews(lacksPositions: Bool = false) -> Bool {
    state.withLock { state in
      if lacksPositions { state.lacksPositions = true }
      defer { (state.hasNews, state.isReading) = (true, true) }
      return !state.isReading
    }
  }

  /// After what to read; nil if reading is done.
  func nextRead() -> (last: EventMark, lacksPositions: Bool)? {
    state.withLock { state in
      state.isReading = state.hasNews && state.ending == nil && state.streams > 0
      defer { (state.hasNews, state.lacksPositions) = (false, false) }
      return state.isReading ? (state.last, state.lacksPositions) : nil
    }
  }

  /// News and reads overtake each other, so the first events may be known already.
  ///
  /// - Returns: false if they do not continue the tail.
  @discardableResult
  func add(_ events: [LoggedEvent], after previous: EventMark, hasMore: Bool = false) -> Bool {
    guard let last = events.last else { return true }
    var fits = false
    wake(.news) { state in
      if hasMore { state.hasNews = true }
      guard let known = ([previous] + events.map(\.mark)).firstIndex(of: state.last) else { return }
      fits = true
      state.recent += events.dropFirst(known)
      state.last = last.mark
      if let old = state.recent.dropLast(Self.mostRecent).last { state.forget(through: old.mark.position) }
    }
    return fits
  }

  /// Also forgets events from before the previous pause. They are read from the store, where erasing reaches them.
  func pause() {
    wake(.pause) { state in
      state.forget(through: state.aged)
      state.aged = state.last.position
    }
  }

  func end(_ ending: Ending) {
    wake(.news) { $0.ending = $0.ending ?? ending }
    if ending == .storeUnavailable { storeUnavailable.open(()) }
  }

  private func wake(_ wake: Wake, _ change: (inout State) -> Void) {
    let latch = state.withLock { state in
      change(&state)
      defer { state.latch = Latch() }
      return state.latch
    }
    latch.open(wake)
  }
}

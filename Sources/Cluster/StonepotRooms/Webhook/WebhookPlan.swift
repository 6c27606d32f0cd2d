import DequeModule
import RoomCore

/// Decides which rooms send their events now. A room sends one at a time, which keeps their order, and rooms take turns.
///
/// The events stay in the store. So a room that does not fit in here can be forgotten: the next scan finds it again.
struct WebhookPlan {
  enum Result: Equatable {
    /// The room had nothing more, or is another node's.
    case done
    case hasMore
    case failed(failures: Int, retryInSeconds: Int)
  }

  struct Turn: Equatable {
    let room: RoomID
    /// Of the room's oldest event.
    var failures = 0
  }

  /// Rooms that send at once. Retries get half of the places, so that receivers that hang leave some.
  static let concurrency = 32
  /// The limit of rooms that wait for a turn, and of those that wait for a retry.
  var maxRooms = 20_000

  /// All rooms in here, and whether each has written an event since its turn began.
  private var isDirty: [RoomID: Bool] = [:]
  private var ready: Deque<Turn> = []
  private var retries: Deque<Turn> = []
  private var paused: [(turn: Turn, secondsLeft: Int)] = []
  private(set) var underWay = 0
  private var retriesUnderWay = 0

  /// Whether a scan should wait, to leave room for new events.
  var isCrowded: Bool { ready.count >= maxRooms / 2 }

  mutating func add(_ room: RoomID) {
    guard isDirty[room] != nil || ready.count < maxRooms else { return }
    if isDirty.updateValue(true, forKey: room) == nil { ready.append(Turn(room: room)) }
  }

  mutating func passSecond() {
    for index in paused.indices { paused[index].secondsLeft -= 1 }
    retries += paused.lazy.filter { $0.secondsLeft <= 0 }.map(\.turn)
    paused.removeAll { $0.secondsLeft <= 0 }
  }

  mutating func next() -> Turn? {
    guard underWay < Self.concurrency,
      let turn = (retriesUnderWay < Self.concurrency / 2 ? retries.popFirst() : nil) ?? ready.popFirst()
    else { return nil }
    underWay += 1
    if turn.failures > 0 { retriesUnderWay += 1 }
    isDirty[turn.room] = false
    return turn
  }

  mutating func finish(_ turn: Turn, _ result: Result) {
    underWay -= 1
    if turn.failures > 0 { retriesUnderWay -= 1 }
    switch result {
    case .failed(let failures, let seconds) where paused.count + retries.count < maxRooms:
      paused.append((Turn(room: turn.room, failures: failures), seconds))
    case .failed: isDirty[turn.room] = nil
    case .done where isDirty[turn.room] == false: isDirty[turn.room] = nil
    case .done, .hasMore: ready.append(Turn(room: turn.room))
    }
  }
}

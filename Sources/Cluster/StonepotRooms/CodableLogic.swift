import Foundation
import JSONText
import RoomCore

/// Runs the rules of a `Room`.
enum CodableLogic<Rules: Room>: RoomLogic {
  struct State {
    var room = Rules()
    var sizeBytes = 0
    /// The last deadline that has fired. One that its events leave in place must not fire each second.
    var firedDeadline: Timestamp?

    /// The state after each command was encoded before its commit, and the initial one at the start.
    var json: [UInt8] {
      do {
        return try RoomJSON.encode(room)
      } catch {
        preconditionFailure("\(Rules.self).evolve has made a state from stored events that cannot be encoded: \(error)")
      }
    }
  }

  struct Event {
    /// Nil if nothing has changed. That is stored, too, so that a retry has no effect later.
    var change: (value: Rules.Event, json: [UInt8])?
    /// The size of the state after the command.
    var stateBytes: Int?
    var firedDeadline: Timestamp?
    /// Why the events of a deadline were dropped.
    var error: String?
  }

  static func initialState(of room: RoomID) -> State { State() }

  static func decide(
    _ command: JSONCommand, by participant: ParticipantID, state: State, context: Void, at moment: Moment
  ) throws(RefusalNotice) -> [Event] {
    let decoded: Rules.Command
    do {
      decoded = try command.decode(as: Rules.Command.self)
    } catch {
      throw RefusalNotice(code: "invalid_message", message: "the command cannot be decoded: \(error.reason)")
    }
    let events: [Rules.Event]
    do {
      events = try state.room.decide(
        decoded, context: CommandContext(participant: participant.value, now: moment.now.date))
    } catch let rejection as StonepotRooms.Rejection {
      throw RefusalNotice(code: rejection.code, message: rejection.message)
    } catch {
      throw RefusalNotice(code: "rejected", message: "\(error)")
    }
    return try encode(events, after: state, maxBytes: RoomJSON.maxBytes)
  }

  /// - Returns: the events as they will be read from the journal, so that a replay gives the same state.
  /// - Throws: if they, or the state after them, cannot be stored.
  private static func encode(_ events: [Rules.Event], after state: State, maxBytes: Int) throws(RefusalNotice)
    -> [Event]
  {
    if events.isEmpty { return [Event()] }
    let changes: [(value: Rules.Event, json: [UInt8])]
    let stateBytes: Int
    do {
      changes = try events.map(RoomJSON.roundTrip)
      stateBytes = try RoomJSON.roundTrip(changes.reduce(into: state.room) { $0.evolve($1.value) }).json.count
    } catch {
      throw RefusalNotice(code: RefusalNotice.unstorable.code, message: "the result cannot be stored as JSON: \(error)")
    }
    guard stateBytes <= max(maxBytes, state.sizeBytes), changes.reduce(0, { $0 + $1.json.count }) <= maxBytes else {
      throw RefusalNotice(
        code: "limit_exceeded",
        message: "a room's state and a command's events must each have at most \(maxBytes) bytes")
    }
    return changes.map { Event(change: $0, stateBytes: stateBytes) }
  }

  static func evolve(_ state: inout State, applying record: Recorded<Event>) {
    if let change = record.event.change { state.room.evolve(change.value) }
    state.sizeBytes = record.event.stateBytes ?? state.sizeBytes
    state.firedDeadline = record.event.firedDeadline ?? state.firedDeadline
    if state.firedDeadline != state.room.deadline.map(Timestamp.init) { state.firedDeadline = nil }
  }

  static func timerDue(_ state: State) -> Timestamp? {
    state.firedDeadline == nil ? state.room.deadline.map(Timestamp.init) : nil
  }

  static func timerEvents(_ state: State, context: Void, at moment: Moment) -> [Event] {
    guard let due = timerDue(state), due <= moment.now else { return [] }
    var events: [Event]
    do {
      // Clients who have filled a room must not keep it from ending.
      events = try encode(state.room.deadlinePassed(), after: state, maxBytes: 2 * RoomJSON.maxBytes)
    } catch {
      events = [Event(error: error.message)]
    }
    events[events.count - 1].firedDeadline = due
    return events
  }

  static func hasEnded(_ state: State) -> Bool { state.room.hasEnded }
  static func changesNothing(_ event: Event) -> Bool { event.change == nil }
  /// Whoever is connected takes part.
  static func includes(_ participant: ParticipantID, in state: State) -> Bool { true }
  static func participants(in state: State) -> [ParticipantID] { [] }
  static func tenant(of state: State) -> TenantID? { nil }
  /// Values take more memory than their JSON.
  static func weightBytes(of state: State) -> Int { 3 * state.sizeBytes }
}

extension CodableLogic.State: StorableObject {
  func writeFields(to writer: inout JSONWriter) {
    writer.field("room", json: json)
    writer.field("firedDeadline", firedDeadline)
  }

  static func read(from object: inout StoredObject) throws(JSONError) -> Self {
    guard let json = try object.json("room") else { throw object.missing("room") }
    return try Self(
      room: RoomJSON.decode(Rules.self, from: json), sizeBytes: json.count,
      firedDeadline: object.optional("firedDeadline"))
  }
}

extension CodableLogic.Event: StorableObject {
  func writeFields(to writer: inout JSONWriter) {
    if let change { writer.field("data", json: change.json) }
    writer.field("stateBytes", stateBytes)
    writer.field("firedDeadline", firedDeadline)
    writer.field("error", error)
  }

  static func read(from object: inout StoredObject) throws(JSONError) -> Self {
    let change = try object.json("data").map { json throws(JSONError) in
      (try RoomJSON.decode(Rules.Event.self, from: json), json)
    }
    return try Self(
      change: change, stateBytes: object.optional("stateBytes"), firedDeadline: object.optional("firedDeadline"),
      error: object.optional("error"))
  }
}

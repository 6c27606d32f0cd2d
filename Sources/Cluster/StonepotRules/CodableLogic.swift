import Foundation
package import JSONText
package import RoomCore

/// Runs the rules of a `Room`.
package enum CodableLogic<Rules: Room>: RoomLogic {
  package struct State: Sendable {
    var room = Rules()
    var sizeBytes = 0
    /// The last deadline that has fired. One that its events leave in place must not fire each second.
    var firedDeadline: Timestamp?
    /// These two are not stored, and only known after a decision of this process.
    var checkedSize: StateSize?
    var repeats: (deadline: Timestamp, count: Int)?

    /// The state after each command was encoded before its commit, and the initial one at the start.
    var json: [UInt8] {
      do {
        return try RoomJSON.encode(room)
      } catch {
        preconditionFailure("\(Rules.self).evolve has made a state from stored events that cannot be encoded: \(error)")
      }
    }

    mutating func apply(_ event: Event) {
      if let change = event.change {
        room.evolve(change.value)
        checkedSize = event.checkedSize
        // The change may have added work for the same time.
        if Rules.repeatsDeadline { firedDeadline = nil }
      }
      sizeBytes = event.stateBytes ?? sizeBytes
      repeats = event.repeats ?? repeats
      firedDeadline = event.firedDeadline ?? firedDeadline
      if firedDeadline != room.deadline.map(Timestamp.init) { firedDeadline = nil }
    }
  }

  package struct Event: Sendable {
    /// Nil if nothing has changed. That is stored, too, so that a retry has no effect later.
    var change: (value: Rules.Event, json: [UInt8])?
    /// The size of the state after the command.
    var stateBytes: Int?
    var firedDeadline: Timestamp?
    /// Why the events of a deadline were dropped.
    var error: String?
    /// For the state. They are not stored.
    var checkedSize: StateSize?
    var repeats: (deadline: Timestamp, count: Int)?
  }

  package static func initialState(of room: RoomID) -> State { State() }

  package static func decide(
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
      let context = CommandContext(participant, at: moment)
      try state.room.checkAccess(context: context)
      events = try state.room.decide(decoded, context: context)
    } catch {
      throw refusal(thrownByRules: error, at: moment)
    }
    return try encode(events, after: state, maxBytes: RoomJSON.maxBytes, at: moment)
  }

  /// - Returns: the events as they will be read from the journal, so that a replay gives the same state.
  /// - Throws: if they, or the state after them, cannot be stored.
  static func encode(_ events: [Rules.Event], after state: State, maxBytes: Int, at moment: Moment)
    throws(RefusalNotice) -> [Event]
  {
    if events.isEmpty { return [Event()] }
    let changes: [(value: Rules.Event, json: [UInt8])]
    let size: StateSize
    do {
      changes = try events.map(RoomJSON.roundTrip)
      let room = changes.reduce(into: state.room) { $0.evolve($1.value) }
      size = try StateSize(of: room, after: state.room, ofSize: state.checkedSize)
    } catch {
      var message = "the result cannot be stored as JSON: \(error)"
      // The error may quote somebody else's secret.
      if CodableEncoder<Rules>.hasViews {
        RulesLog.warnSometimes(message, about: Rules.self, at: moment)
        message = "the result cannot be stored as JSON; the server's log says why"
      }
      throw RefusalNotice(code: RefusalNotice.unstorable.code, message: message)
    }
    let stateBytes = size.totalBytes
    guard stateBytes <= max(maxBytes, state.sizeBytes), changes.reduce(0, { $0 + $1.json.count }) <= maxBytes else {
      throw RefusalNotice(
        code: "limit_exceeded",
        message: "a room's state and a command's events must each have at most \(maxBytes) bytes")
    }
    #if DEBUG
      ReplayCheck.sample(changes, on: state.room, sizeBytes: max(stateBytes, state.sizeBytes), in: moment.room)
    #endif
    return changes.map { Event(change: $0, stateBytes: stateBytes, checkedSize: size) }
  }

  package static func evolve(_ state: inout State, applying record: Recorded<Event>) { state.apply(record.event) }

  package static var reportsEachEvent: Bool { true }

  package static func isReported(_ event: Event, in state: State) -> Bool {
    event.change.map { Rules.isSentToWebhook($0.value) } ?? false
  }

  package static func typeName(of event: Event) -> String { event.change.map { RoomJSON.caseName(in: $0.json) } ?? "" }
  package static func hasEnded(_ state: State) -> Bool { state.room.hasEnded }
  package static func changesNothing(_ event: Event) -> Bool { event.change == nil }
  /// Whoever is connected takes part.
  package static func includes(_ participant: ParticipantID, in state: State) -> Bool { true }
  package static func participants(in state: State) -> [ParticipantID] { [] }
  package static func tenant(of state: State) -> TenantID? { nil }
  /// Values take more memory than their JSON.
  package static func weightBytes(of state: State) -> Int { 3 * state.sizeBytes }
}

extension CodableLogic.State: StorableObject {
  package func writeFields(to writer: inout JSONWriter) {
    writer.field("room", json: json)
    writer.field("firedDeadline", firedDeadline)
  }

  package static func read(from object: inout StoredObject) throws(JSONError) -> Self {
    guard let json = try object.json("room") else { throw object.missing("room") }
    return try Self(
      room: RoomJSON.decodeSnapshot(Rules.self, from: json), sizeBytes: json.count,
      firedDeadline: object.optional("firedDeadline"))
  }
}

extension CodableLogic.Event: StorableObject {
  package func writeFields(to writer: inout JSONWriter) {
    if let change { writer.field("data", json: change.json) }
    writer.field("stateBytes", stateBytes)
    writer.field("firedDeadline", firedDeadline)
    writer.field("error", error)
  }

  package static func read(from object: inout StoredObject) throws(JSONError) -> Self {
    let change = try object.json("data").map { json throws(JSONError) in
      (try RoomJSON.decode(Rules.Event.self, from: json), json)
    }
    return try Self(
      change: change, stateBytes: object.optional("stateBytes"), firedDeadline: object.optional("firedDeadline"),
      error: object.optional("error"))
  }
}

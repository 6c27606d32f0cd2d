public import JSONText

/// A room as a value: its state, its position, its clock and its last operations.
///
/// The actor `Room` applies a turn's operations to it, and rolls it back if they were not committed.
public struct RoomMachine<Logic: RoomLogic>: Sendable {
  public enum Verdict: Sendable {
    /// Events to apply, in order.
    case accepted([Recorded<Logic.Event>])
    /// Accepted earlier, or without effect; the answer is this position.
    case settled(at: SequenceNumber)
    case rejected(Refusal<Logic.Rejection>)
  }

  public let room: RoomID
  public private(set) var state: Logic.State
  /// The position of the last event.
  public private(set) var head: SequenceNumber
  /// See `Moment.lastChange`.
  private var lastChange: SequenceNumber
  /// The time of the last event. Later decisions are never earlier.
  public private(set) var clock: Timestamp
  /// The fingerprint of a command that is refused without asking the rules, because it has crashed them.
  public var quarantinedCommand: UInt64?
  private var window: DedupWindow

  /// The machine's state before a turn.
  public struct Checkpoint: Sendable {
    public let state: Logic.State
    public let head: SequenceNumber
    public let clock: Timestamp
    fileprivate let lastChange: SequenceNumber
  }

  public init(room: RoomID, windowCapacity: Int = DedupWindow.defaultCapacity) {
    self.room = room
    state = Logic.initialState(of: room)
    head = .zero
    lastChange = .zero
    clock = Timestamp(millis: 0)
    window = DedupWindow(capacity: windowCapacity)
  }

  /// Whether the state, or an operation after `position`, shows that the host is a person.
  public func isHostAPerson(after position: SequenceNumber) -> Bool {
    guard let host = Logic.host(of: state) else { return false }
    return Logic.isHostAPerson(in: state, operations: window.operations(of: host, after: position))
  }

  /// Who has sent the first and the last of the operations that the room remembers.
  public var senders: (first: ParticipantID, last: ParticipantID)? { window.senders }

  /// Whether none of the operations that the room remembers is the participant's.
  public func isSpectator(_ participant: ParticipantID) -> Bool { !window.hasOperation(of: participant) }

  /// Decides an operation without changing anything.
  ///
  /// - Parameter isPaused: whether it is refused unless it was applied before, because its kind crashes the rules.
  public func decide(
    _ operation: Operation<Logic.Command>, context: Logic.Context, now: Timestamp, hostAbsence: HostAbsence? = nil,
    isPaused: Bool = false
  ) -> Verdict {
    let cause = Cause(operation: operation.id, fingerprint: operation.fingerprint)
    switch window.check(cause, after: operation.after) {
    case .applied(let sequence): return .settled(at: sequence)
    case .conflict: return .rejected(.operationConflict)
    case .expired: return .rejected(.operationExpired)
    // The sender has seen later positions than this room has, so a deleted room had the same name and may have applied
    // the operation.
    case .new where operation.after.map({ $0 > head }) ?? false: return .rejected(.operationExpired)
    case .new where isEarly(operation): return .rejected(.outOfOrder)
    case .new where cause.fingerprint == quarantinedCommand: return .rejected(.quarantined)
    case .new where isPaused: return .rejected(.paused)
    case .new: break
    }
    let moment = moment(at: now, hostAbsence: hostAbsence)
    do throws(Logic.Rejection) {
      let events = try Logic.decide(
        operation.command, by: operation.id.participant, state: state, context: context, at: moment)
      return events.isEmpty ? .settled(at: head) : .accepted(records(of: events, because: cause, at: moment))
    } catch {
      return .rejected(.logic(error))
    }
  }

  private func isEarly(_ operation: Operation<Logic.Command>) -> Bool {
    operation.follows.map { !window.contains(OperationID(participant: operation.id.participant, value: $0)) } ?? false
  }

  /// The timer's events; empty if it is too early.
  public func decideTimer(context: Logic.Context, now: Timestamp) -> [Recorded<Logic.Event>] {
    let moment = moment(at: now)
    return records(of: Logic.timerEvents(state, context: context, at: moment), because: nil, at: moment)
  }

  public func decidePresence(online: Set<ParticipantID>, now: Timestamp) -> [Recorded<Logic.Event>] {
    let moment = moment(at: now)
    return records(of: Logic.presenceEvents(state, online: online, at: moment), because: nil, at: moment)
  }

  /// Why the rules keep somebody out; nil if they do not.
  public func refusal(of participant: ParticipantID?, now: Timestamp) -> RefusalNotice? {
    Logic.watchesParticipants ? Logic.refusal(of: participant, in: state, at: moment(at: now)) : nil
  }

  private func moment(at now: Timestamp, hostAbsence: HostAbsence? = nil) -> Moment {
    Moment(now: max(now, clock), sequence: head.next, lastChange: lastChange, hostAbsence: hostAbsence, room: room)
  }

  private func records(of events: [Logic.Event], because cause: Cause?, at moment: Moment) -> [Recorded<Logic.Event>] {
    events.indices.map { index in
      Recorded(sequence: moment.sequence.advanced(by: index), at: moment.now, cause: cause, event: events[index])
    }
  }

  /// Applies the next event, from a decision or from the journal.
  public mutating func apply(_ record: Recorded<Logic.Event>) {
    precondition(record.sequence == head.next, "room \(room) at \(head) was given the event \(record.sequence)")
    Logic.evolve(&state, applying: record)
    head = record.sequence
    if !Logic.changesNothing(record.event) { lastChange = head }
    clock = max(clock, record.at)
    if let cause = record.cause { window.record(cause, at: record.sequence) }
  }

  /// The approximate size in memory.
  public var weightBytes: Int { Logic.weightBytes(of: state) + window.weightBytes }

  public var checkpoint: Checkpoint { Checkpoint(state: state, head: head, clock: clock, lastChange: lastChange) }

  /// Undoes all events since the checkpoint.
  public mutating func rollBack(to checkpoint: Checkpoint) {
    state = checkpoint.state
    head = checkpoint.head
    lastChange = checkpoint.lastChange
    clock = checkpoint.clock
    window.forget(after: head)
  }

  /// Forgets old operations. Call it after a commit.
  public mutating func settle() { window.trim() }
}

/// Why an operation was not applied.
public enum Refusal<Rejection: RoomRejection>: Error, Equatable {
  case operationConflict
  case operationExpired
  case outOfOrder
  case quarantined
  case paused
  case logic(Rejection)

  public var code: String {
    switch self {
    case .operationConflict: "operation_conflict"
    case .operationExpired: "operation_expired"
    case .outOfOrder: "out_of_order"
    case .quarantined: "command_quarantined"
    case .paused: RefusalNotice.stepPaused.code
    case .logic(let rejection): rejection.code
    }
  }

  public var message: String {
    switch self {
    case .operationConflict: "opId was used before for another operation"
    case .operationExpired:
      "after is too old, or beyond this room's last position, so nobody can tell whether the operation was applied; "
        + "read the state and decide again"
    case .outOfOrder: "the operation that this one follows has not been applied; send both again, in order"
    case .quarantined: "this command has crashed or stalled the server twice, and is refused in this room"
    case .paused: "this kind of command has crashed the server in several rooms, and is paused"
    case .logic(let rejection): rejection.message
    }
  }
}

// MARK: - Snapshots and journal entries

extension RoomMachine {
  /// The machine's state as JSON.
  public func snapshot(addingFields addFields: (inout JSONWriter) -> Void = { _ in }) -> [UInt8] {
    JSONWriter.object { writer in
      writer.field("seq", head.number)
      writer.field("at", clock.millis)
      writer.key("window")
      window.write(to: &writer)
      writer.field("state", state)
      addFields(&writer)
    }
  }

  /// Restores a machine from a snapshot.
  public init(
    room: RoomID, snapshot: [UInt8], windowCapacity: Int = DedupWindow.defaultCapacity
  ) throws(JSONError) {
    self.init(room: room, windowCapacity: windowCapacity)
    (head, clock, window, state) = try JSONReader.read(snapshot) { reader throws(JSONError) in
      try reader.storedObject { object throws(JSONError) in
        let head: Int64 = try object.optional("seq") ?? 0
        let clock: Timestamp = try object.optional("at") ?? Timestamp(millis: 0)
        let window = try object.value("window") { reader throws(JSONError) in
          try DedupWindow.read(from: &reader, capacity: windowCapacity)
        }
        return (
          SequenceNumber(head), clock, window ?? DedupWindow(capacity: windowCapacity), try object.required("state")
        )
      }
    }
    lastChange = head
  }
}

/// The events of one commit as JSON: `[{"at":…,"participant":"…","operation":"…","fingerprint":"…","event":{…}},…]`.
/// The commit has their positions.
public enum JournalText {
  public static func write<Event: Storable>(_ records: [Recorded<Event>]) -> [UInt8] {
    JSONWriter.bytes(reservingCapacity: 768 + 192 * records.count) { writer in
      writer.beginArray()
      records.span.borrowEach { record in
        writer.beginObject()
        writer.field("at", record.at.millis)
        if let cause = record.cause {
          writer.field("participant", cause.operation.participant.value)
          writer.field("operation", cause.operation.value)
          writer.key("fingerprint")
          writer.hexadecimal(cause.fingerprint)
        }
        writer.field("event", record.event)
        writer.endObject()
      }
      writer.endArray()
    }
  }

  public static func read<Event: Storable>(
    _ text: [UInt8], from first: SequenceNumber
  ) throws(JSONError) -> [Recorded<Event>] {
    var records: [Recorded<Event>] = []
    try JSONReader.read(text) { reader throws(JSONError) in
      try reader.beginArray()
      while try reader.nextElement() {
        records.append(try readRecord(from: &reader, at: first.advanced(by: records.count)))
      }
    }
    return records
  }

  private static func readRecord<Event: Storable>(
    from reader: inout JSONReader, at sequence: SequenceNumber
  ) throws(JSONError) -> Recorded<Event> {
    try reader.storedObject { object throws(JSONError) in
      let at: Timestamp = try object.optional("at") ?? Timestamp(millis: 0)
      let participant: ParticipantID? = try object.optional("participant")
      let (operation, fingerprint): (String?, String?) = (
        try object.optional("operation"), try object.optional("fingerprint")
      )
      var cause: Cause?
      switch (participant, operation, fingerprint) {
      case (let participant?, let operation?, let text?):
        guard let fingerprint = UInt64(text, radix: 16) else {
          throw object.failure("a fingerprint is a hexadecimal number")
        }
        cause = Cause(operation: OperationID(participant: participant, value: operation), fingerprint: fingerprint)
      case (nil, nil, nil): break
      default:
        throw object.failure("a journal record names its participant, operation and fingerprint, or none of them")
      }
      return Recorded(sequence: sequence, at: at, cause: cause, event: try object.required("event"))
    }
  }
}

import JSONText
public import RoomCore
public import Store

extension RoomMachine {
  /// Restores a machine from its snapshot and the journal after it.
  public init(
    room: RoomID, stored: StoredRoom, windowCapacity: Int = DedupWindow.defaultCapacity
  ) throws(RoomFault) {
    try self.init(room: room, snapshot: stored.snapshot, windowCapacity: windowCapacity)
    try replay(stored.journal) { machine, record in machine.apply(record) }
  }

  init(room: RoomID, snapshot: RoomSnapshot?, windowCapacity: Int) throws(RoomFault) {
    self.init(room: room, windowCapacity: windowCapacity)
    guard let snapshot else { return }
    self = try RoomFault.reading { () throws(JSONError) in
      try RoomMachine(room: room, snapshot: snapshot.text, windowCapacity: windowCapacity)
    }
  }

  /// - Parameter apply: must apply the event.
  mutating func replay(
    _ journal: [JournalRow], apply: (inout RoomMachine, Recorded<Logic.Event>) throws(RoomFault) -> Void
  ) throws(RoomFault) {
    for row in journal {
      let records = try RoomFault.reading { () throws(JSONError) -> [Recorded<Logic.Event>] in
        try JournalText.read(row.text, from: row.first)
      }
      for record in records where record.sequence > head {
        guard record.sequence == head.next else { throw .unreadable("the journal has no event \(head.next)") }
        try apply(&self, record)
      }
      // As after each commit, so that the machine remembers the same operations.
      settle()
    }
  }
}

extension StepTracker {
  /// Restores a machine on a node, where a crash is traced to the type of its event. The caller ends the step.
  ///
  /// - Parameter visit: gets the machine after each event.
  func load(
    _ room: RoomID, from stored: StoredRoom, because cause: RoomStep.Cause = .loading, windowCapacity: Int,
    restrictions: Restrictions?, visit: (RoomMachine<Logic>) -> Void = { _ in }
  ) throws(RoomFault) -> RoomMachine<Logic> {
    if restrictions?.isPaused(cause, for: RoomStep.Scope()) == true { throw .paused }
    begin(RoomStep(cause), in: room)
    var machine = try RoomMachine<Logic>(room: room, snapshot: stored.snapshot, windowCapacity: windowCapacity)
    try machine.replay(stored.journal) { machine, record throws(RoomFault) in
      let scope = RoomStep.Scope(lastSender: record.participant, tenant: Logic.tenant(of: machine.state))
      if restrictions?.isPaused(cause, for: scope, type: Logic.typeName(of: record.event)) == true { throw .paused }
      replay(record.event, for: scope) { machine.apply(record) }
      visit(machine)
    }
    // Every turn asks for it, whatever its own step is.
    _ = Logic.timerDue(machine.state)
    return machine
  }
}

extension RoomFault {
  static func reading<Value>(_ body: () throws(JSONError) -> Value) throws(RoomFault) -> Value {
    do throws(JSONError) {
      return try body()
    } catch {
      throw .unreadable("\(error)")
    }
  }
}

public enum RoomFault: Error {
  case store(StoreError)
  case unreadable(String)
  /// By the circuit breaker.
  case paused

  public var message: String {
    switch self {
    case .store(let error): error.message
    case .unreadable(let reason): "the stored room cannot be read: \(reason)"
    case .paused: "loading has crashed nodes in several rooms, and is paused"
    }
  }
}

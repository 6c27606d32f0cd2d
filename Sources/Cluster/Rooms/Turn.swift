import RoomCore

/// One turn of a room: the events to commit, and the output to send after the commit.
struct Turn<Logic: RoomLogic> {
  enum Target {
    case everyone
    case one(any RoomSubscriber)
  }

  let now: Timestamp
  /// The tenant whose settings were loaded before the turn.
  let tenant: TenantID?
  /// The tenant's settings for the current operation.
  var context: Logic.Context?
  /// Set if this turn repeats a failed one without changing anything. The timer is left for the next search. Operations
  /// that were applied earlier are acknowledged as usual.
  let lost: Lost?
  var records: [Recorded<Logic.Event>] = []
  /// Events to report, each with the state right after it. If reports have the state, only ends and the last one are
  /// kept, because its state includes the others.
  private(set) var reported: [(record: Recorded<Logic.Event>, state: Logic.State, trace: TraceParent?)] = []
  /// When the room's timer should fire after this turn.
  var timerDue: Timestamp?
  var timerWasDue = false
  var readings: [(@Sendable (RoomReading) -> Void, RoomReading)] = []
  private(set) var replies: [(@Sendable (RoomReply<Logic.State>) -> Void, RoomReply<Logic.State>)] = []
  var catchUps: [CatchUp<Logic>] = []
  var mayPassivate = false
  /// Who counts as the creator, if the room begins with this turn.
  var creator: CreationLimits.Creator?
  var isLast = false
  /// Whether another node will have the room next.
  var isMove = false
  /// The size of broadcasts and states so far.
  private(set) var saidBytes = 0
  /// The encoded state per dialect, until it changes.
  private var syncs: [Dialect: [UInt8]?] = [:]
  private var outputs: [(target: Target, item: RoomOutput.Item)] = []
  /// Sent after everything else, because one between two broadcasts would keep them from being sent as one buffer.
  private var acknowledgements: [(subscriber: any RoomSubscriber, item: RoomOutput.Item)] = []
  /// The number of answered operations per session, for subscribers that keep operations.
  private var settled: [(subscriber: any RoomSubscriber, session: SessionNumber, count: Int)] = []
  private(set) var subscribers: [any RoomSubscriber] = []
  /// Whether a client has seen a later position than this room has. Then another node may own the room.
  var isInDoubt = false
  var trace: TurnTrace?

  struct Lost {
    /// The answer for the operations' senders.
    let notice: RefusalNotice
    /// The operations that the failed turn had accepted. They all get the same refusal, because another reason may only
    /// result from a missing operation.
    let operations: Set<OperationID>
  }

  init(now: Timestamp, tenant: TenantID? = nil, lost: Lost? = nil) {
    self.now = now
    self.tenant = tenant
    self.lost = lost
  }

  /// The same turn, to be decided again without changing anything.
  func again(because notice: RefusalNotice, at now: Timestamp) -> Turn {
    let operations = Set(records.compactMap { $0.cause?.operation })
    return Turn(now: now, tenant: tenant, lost: Lost(notice: notice, operations: operations))
  }

  var saysAnything: Bool { !subscribers.isEmpty || !readings.isEmpty || !replies.isEmpty }

  mutating func report(_ record: Recorded<Logic.Event>, _ state: Logic.State) {
    if !Logic.reportsEachEvent, let last = reported.last, !Logic.hasEnded(last.state) { reported.removeLast() }
    reported.append((record, state, trace?.cause))
  }

  var reports: [RoomReport] {
    reported.map { record, state, trace in
      Logic.reportsEachEvent
        ? RoomReport(sequence: record.sequence, text: JournalText.write([record]))
        : RoomReport(record, state, trace: trace)
    }
  }

  mutating func reply(
    _ reply: RoomReply<Logic.State>, through answer: @escaping @Sendable (RoomReply<Logic.State>) -> Void
  ) {
    if case .stands(_, let state) = reply { saidBytes += Logic.weightBytes(of: state) }
    replies.append((answer, reply))
  }

  /// Drops the encoded states after a change.
  mutating func stateChanged() {
    syncs.removeAll(keepingCapacity: true)
  }

  /// The encoded state, created once until the state changes.
  mutating func sync(in dialect: Dialect, make: () -> [UInt8]?) -> [UInt8]? {
    let text = syncs[dialect] ?? make()
    syncs[dialect] = .some(text)
    saidBytes += text?.count ?? 0
    return text
  }

  /// Adds a text to `saidBytes`.
  mutating func counting(_ text: [UInt8]) -> [UInt8] {
    saidBytes += text.count
    return text
  }

  /// Sends the acknowledgements so far before whatever follows.
  mutating func flushAcknowledgements() {
    outputs += acknowledgements.map { (.one($0.subscriber), $0.item) }
    acknowledgements.removeAll()
  }

  mutating func say(_ item: RoomOutput.Item, to subscriber: any RoomSubscriber) {
    remember(subscriber)
    outputs.append((.one(subscriber), item))
  }

  mutating func acknowledge(_ item: RoomOutput.Item, to subscriber: any RoomSubscriber) {
    remember(subscriber)
    acknowledgements.append((subscriber, item))
  }

  mutating func settle(_ session: SessionNumber, of subscriber: any RoomSubscriber) {
    guard subscriber.keepsOperations else { return }
    if let index = settled.firstIndex(where: { $0.session == session && $0.subscriber === subscriber }) {
      settled[index].count += 1
    } else {
      remember(subscriber)
      settled.append((subscriber, session, 1))
    }
  }

  mutating func announce(
    _ sequence: SequenceNumber, full: [UInt8]?, delta: [UInt8]?, among table: SessionTable
  ) {
    if full == nil && delta == nil { return }
    saidBytes += (full?.count ?? 0) + (delta?.count ?? 0)
    sayToEveryone(.broadcast(at: sequence, full: full, delta: delta), among: table)
  }

  mutating func sayToEveryone(_ item: RoomOutput.Item, among table: SessionTable) {
    for subscriber in table.subscribers { remember(subscriber) }
    outputs.append((.everyone, item))
  }

  private mutating func remember(_ subscriber: any RoomSubscriber) {
    if !subscribers.contains(where: { $0 === subscriber }) { subscribers.append(subscriber) }
  }

  /// The items for one subscriber, in order.
  func items(for subscriber: any RoomSubscriber) -> [RoomOutput.Item] {
    var items: [RoomOutput.Item] = []
    items.reserveCapacity(outputs.count + acknowledgements.count)
    for output in outputs {
      switch output.target {
      case .everyone: items.append(output.item)
      case .one(let target): if target === subscriber { items.append(output.item) }
      }
    }
    for acknowledgement in acknowledgements where acknowledgement.subscriber === subscriber {
      items.append(acknowledgement.item)
    }
    for entry in settled where entry.subscriber === subscriber {
      items.append(.to(entry.session, .settled(entry.count)))
    }
    return items
  }
}

/// A client that resumes: the events after `since` up to `head` must be read for it.
struct CatchUp<Logic: RoomLogic>: Sendable {
  let session: SessionNumber
  let participant: ParticipantID?
  let subscriber: any RoomSubscriber
  let since: SequenceNumber
  let head: SequenceNumber
  /// The state at `head`. For dialect `delta` only its constant fields are used.
  let state: Logic.State
}

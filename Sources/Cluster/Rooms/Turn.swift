import RoomCore

/// One turn of a room: the events to commit, and the output to send after the commit.
struct Turn<Logic: RoomLogic> {
  var now: Timestamp
  /// The tenant whose settings were loaded before the turn.
  var tenant: TenantID?
  /// The tenant's settings for the current operation.
  private(set) var context: Logic.Context?
  /// Whose settings those are.
  private var contextTenant: TenantID?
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
  private var syncs: (full: [UInt8]?, delta: [UInt8]?)
  private var outputs: [RoomOutput.Item] = []
  /// Which of them are for one subscriber only, in order.
  private var targets: [(index: Int, subscriber: any RoomSubscriber)] = []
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

  /// Looks the settings up only once, because all event loops share their lock.
  mutating func useContext(of tenant: TenantID?, from contexts: TenantContexts<Logic.Context>) {
    if context == nil || contextTenant != tenant { (context, contextTenant) = (contexts.known(tenant), tenant) }
  }

  mutating func reserveCapacity(forRequests count: Int) {
    records.reserveCapacity(count)
    outputs.reserveCapacity(count)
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
    syncs = (nil, nil)
  }

  /// The encoded state, created once until the state changes.
  mutating func sync(in dialect: Dialect, make: () -> [UInt8]?) -> [UInt8]? {
    let text = (dialect == .full ? syncs.full : syncs.delta) ?? make()
    if dialect == .full { syncs.full = text } else { syncs.delta = text }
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
    for (subscriber, item) in acknowledgements { say(item, to: subscriber) }
    acknowledgements.removeAll()
  }

  mutating func say(_ item: RoomOutput.Item, to subscriber: any RoomSubscriber) {
    remember(subscriber)
    targets.append((outputs.count, subscriber))
    outputs.append(item)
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
    _ sequence: SequenceNumber, full: [UInt8]?, delta: [UInt8]?, among all: [any RoomSubscriber]
  ) {
    if full == nil && delta == nil { return }
    saidBytes += (full?.count ?? 0) + (delta?.count ?? 0)
    sayToEveryone(.broadcast(at: sequence, full: full, delta: delta), among: all)
  }

  mutating func sayToEveryone(_ item: RoomOutput.Item, among all: [any RoomSubscriber]) {
    if subscribers.isEmpty {
      subscribers = all
    } else {
      for subscriber in all { remember(subscriber) }
    }
    outputs.append(item)
  }

  private mutating func remember(_ subscriber: any RoomSubscriber) {
    if !subscribers.contains(where: { $0 === subscriber }) { subscribers.append(subscriber) }
  }

  /// The items for one subscriber, in order.
  func items(for subscriber: any RoomSubscriber) -> [RoomOutput.Item] {
    var items = outputs
    if subscribers.count > 1, !targets.isEmpty {
      var foreign = targets.filter { $0.subscriber !== subscriber }[...]
      items = []
      for index in outputs.indices {
        if foreign.first?.index == index { foreign.removeFirst() } else { items.append(outputs[index]) }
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

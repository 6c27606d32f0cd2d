public import Logging
import Metrics
public import RoomCore
public import Store
import Synchronization

/// The rooms of this node. It loads a room when it is needed, and removes it when it has left memory.
///
/// An unused room only takes space in the store.
public final class RoomRegistry<Encoder: RoomEncoder>: Sendable {
  public typealias Logic = Encoder.Logic

  private struct Warm {
    let room: Room<Encoder>
    let task: Task<Void, Never>
  }

  struct State {
    fileprivate var encoder: Encoder { didSet { environment = nil } }
    /// Made for the first room.
    fileprivate var environment: RoomEnvironment<Encoder>?
    /// Replaced rooms that are still saving their snapshots.
    fileprivate var leaving: [ObjectIdentifier: Task<Void, Never>] = [:]
    /// Rooms that are being deleted from the store.
    var deletions: [RoomID: Task<Void, Never>] = [:]
    /// Where the last search for ended rooms stopped; nil if it reached the end.
    var lastCleaned: RoomID?
    /// Where the last search for due timers stopped; nil if it reached the end.
    var lastDue: DueTimer?
    /// When this node has last claimed slots.
    fileprivate var claimedAt: Timestamp
    var isStopping = false
  }

  let state: Mutex<State>
  /// Changed only under the lock of `state`. A request for a loaded room does not need that lock.
  private let warm = RoomTable<Warm>()
  let store: any RoomStore
  let settings: RoomSettings
  let time: any TimeSource
  private let lanes: [(lane: any RoomLane, steps: StepTracker<Logic>)]
  let quarantine: Quarantine
  let ownership: SlotOwnership
  private let witness: any OwnershipWitness
  private let contexts: TenantContexts<Logic.Context>
  private let reported: ReportListener
  let logger: Logger
  let metrics = RoomMetrics()
  let memory: MemoryBudget
  private let creations: CreationLimits
  /// When idle rooms were last unloaded because of memory, in milliseconds.
  let relievedAt = Atomic<Int64>(.min)
  /// The clock at the last check, in milliseconds.
  let lookedAt = Atomic<Int64>(.min)
  private let warmMeter = Meter(label: "stonepot_rooms_warm")

  /// - Parameters:
  ///   - crashes: nil if no room is ever quarantined.
  ///   - contexts: the tenants' settings, read at each decision.
  public init(
    store: any RoomStore, encoder: Encoder, settings: RoomSettings, time: any TimeSource, lanes: [any RoomLane],
    ownership: SlotOwnership, witness: any OwnershipWitness = SoleOwner(), crashes: (any CrashStore)? = nil,
    logger: Logger, reported: @escaping ReportListener = { _, _, _ in },
    contexts: TenantContexts<Logic.Context>
  ) {
    precondition(!lanes.isEmpty, "rooms need a lane to run on")
    self.store = store
    state = Mutex(State(encoder: encoder, claimedAt: time.now()))
    self.settings = settings
    self.time = time
    self.lanes = lanes.map { ($0, StepTracker()) }
    quarantine = Quarantine(store: crashes, build: settings.build, time: time, logger: logger)
    self.ownership = ownership
    self.witness = witness
    self.contexts = contexts
    self.reported = reported
    self.logger = logger
    memory = MemoryBudget(limitBytes: settings.memoryBytes)
    creations = CreationLimits(
      perAddressAndHour: settings.addressRoomsPerHour, perTenantAndHour: settings.tenantRoomsPerHour)
  }

  /// Sends a request to its room, which is loaded if necessary. The requests of one session stay in order.
  public func send(
    _ request: RoomRequest<Logic.Command>, to id: RoomID, from subscriber: any RoomSubscriber
  ) -> Admission {
    switch offer(.request(request, from: subscriber), to: id) {
    case .taken: return .taken
    case .full:
      metrics.overloads.increment()
      return .full
    case .ended(let ending):
      subscriber.deliver(RoomOutput(epoch: .zero, items: [.ended(ending)]))
      return .taken
    }
  }

  /// Whether the room is in memory, or could be loaded.
  public func canOpen(_ id: RoomID) -> Bool {
    guard memory.isExhausted else { return true }
    relieveMemory()
    return warm[id] != nil
  }

  /// Whether this node owns the room's slot.
  public func serves(_ id: RoomID) -> Bool { ownership.epoch(of: Slot(of: id)) != nil }

  /// What the lane with this index is doing; nil if it does not run a room's rules. For any thread.
  public func runningStep(onLane index: Int) -> RunningStep? { lanes[index].steps.running }

  func lane(of id: RoomID) -> (lane: any RoomLane, steps: StepTracker<Logic>) {
    lanes[Slot(of: id).lane(among: lanes.count)]
  }

  /// Reads the room's state once.
  public func read(_ id: RoomID, for reader: ParticipantID? = nil) async -> RoomReading {
    await withUnsafeContinuation { continuation in read(id, for: reader) { continuation.resume(returning: $0) } }
  }

  /// The same with a callback, which is called on the room's executor or immediately.
  public func read(_ id: RoomID, for reader: ParticipantID?, answer: @escaping @Sendable (RoomReading) -> Void) {
    switch offer(.read(for: reader, answer), to: id) {
    case .taken: break
    case .ended(.crowded): answer(.crowded)
    case .full, .ended: answer(.unavailable)
    }
  }

  /// Asks a room from outside of a session. The room is loaded if necessary. The callback is called on its executor or
  /// immediately.
  public func ask(
    _ question: RoomQuestion<Logic.Command>, of id: RoomID, answer: @escaping @Sendable (RoomReply<Logic.State>) -> Void
  ) {
    switch offer(.ask(question, answer), to: id) {
    case .taken: break
    case .full:
      metrics.overloads.increment()
      answer(.refused(.overloaded))
    case .ended(.crowded): answer(.refused(.crowded))
    case .ended: answer(.unavailable)
    }
  }

  public func ask(_ question: RoomQuestion<Logic.Command>, of id: RoomID) async -> RoomReply<Logic.State> {
    await withUnsafeContinuation { continuation in ask(question, of: id) { continuation.resume(returning: $0) } }
  }

  public var warmCount: Int { warm.count }

  /// The number of rooms with clients.
  public var busyCount: Int { busyRooms.count }

  private var busyRooms: [Room<Encoder>] { warmRooms.filter { $0.idleWeight.load(ordering: .relaxed) == 0 } }

  var warmRooms: [Room<Encoder>] { warm.values().map { $0.room } }

  /// Runs `body`, which deletes the room, unless it is in memory. If the room is requested meanwhile, it is loaded
  /// afterwards.
  func deleteWhileCold(_ id: RoomID, _ body: @escaping @Sendable () async -> Void) async {
    let task = state.withLock { state -> Task<Void, Never>? in
      guard !state.isStopping, warm[id] == nil, state.deletions[id] == nil else { return nil }
      let task = Task {
        await body()
        self.state.withLock { $0.deletions[id] = nil }
      }
      state.deletions[id] = task
      return task
    }
    await task?.value
  }

  enum Offer {
    case taken
    case full
    /// No room can take the request, nor its session.
    case ended(RoomEnding)
  }

  func offer(_ mail: Mailbox<Logic>.Mail, to id: RoomID) -> Offer {
    guard mail.isWorthLoading else { return offerIfWarm(mail, to: id) }
    var known: Room<Encoder>?
    while true {
      do throws(RoomEnding) {
        let room = try room(id, replacing: known, for: mail)
        switch room.mailbox.offer(mail, now: time.now()) {
        case .taken: return .taken
        case .full: return .full
        case .closed: known = room
        }
      } catch {
        if error == .crowded {
          metrics.refusedRoom(because: .memory)
          relieveMemory()
        }
        return .ended(error)
      }
    }
  }

  private func offerIfWarm(_ mail: Mailbox<Logic>.Mail, to id: RoomID) -> Offer {
    warm[id]?.room.mailbox.offer(mail, now: time.now()) == .full ? .full : .taken
  }

  /// The loaded room, or a new one.
  ///
  /// - Parameters:
  ///   - closed: a room that accepts nothing more. It may still be saving its snapshot, but all its commits are in the
  ///     store, so the next one can begin.
  ///   - mail: the request. Timers are served even if there is no memory for clients.
  private func room(
    _ id: RoomID, replacing closed: Room<Encoder>?, for mail: Mailbox<Logic>.Mail
  ) throws(RoomEnding) -> Room<Encoder> {
    if let room = warm[id]?.room, room !== closed { return room }
    return try state.withLock { state throws(RoomEnding) in
      if let known = warm[id] {
        if known.room !== closed { return known.room }
        state.leaving[ObjectIdentifier(known.room)] = known.task
      }
      let slot = Slot(of: id)
      guard !state.isStopping, let epoch = ownership.epoch(of: slot) else { throw .moved }
      guard !memory.isExhausted || mail.isTimer else { throw .crowded }
      let (lane, steps) = lane(of: id)
      let room = Room(id: id, epoch: epoch, lane: lane, steps: steps, environment: environment(&state))
      let (deletion, claimedAt) = (state.deletions[id], state.claimedAt)
      let task = Task(executorPreference: lane) {
        await deletion?.value
        await room.run(slotsClaimedAt: claimedAt)
      }
      warm[id] = Warm(room: room, task: task)
      warmMeter.set(warm.count)
      return room
    }
  }

  private func environment(_ state: inout State) -> RoomEnvironment<Encoder> {
    if let environment = state.environment { return environment }
    let environment = RoomEnvironment(
      store: store, encoder: state.encoder, settings: settings, time: time, contexts: contexts, logger: logger,
      metrics: metrics,
      memory: memory, creations: creations, witness: witness,
      quarantine: quarantine, reported: reported,
      deposed: { [weak self] slot, epoch in self?.depose(slot, epoch) },
      retired: { [weak self] room in self?.forget(room) })
    state.environment = environment
    return environment
  }

  /// The store's history id, for rooms that are loaded now.
  public var history: String { state.withLock { $0.encoder.history } }

  /// The store has a new history. All loaded rooms end without writing, and are loaded again when they are needed, with
  /// the new encoder.
  public func beginAnew(with encoder: Encoder) {
    let outdated = state.withLock { state in
      state.encoder = encoder
      return warmRooms
    }
    for room in outdated { _ = room.mailbox.offer(.depose, now: time.now()) }
  }

  /// The tenants of rooms with clients.
  public var busyTenants: Set<TenantID> { Set(busyRooms.compactMap { room in room.tenant.withLock { $0 } }) }

  /// Tells clients of a tenant's rooms that its settings have changed.
  public func announceSettings(of tenant: TenantID) {
    for room in busyRooms where room.tenant.withLock({ $0 == tenant }) {
      _ = room.mailbox.offer(.settings, now: time.now())
    }
  }

  // MARK: - Slots that come and go

  /// This node has claimed the slots at new epochs. Rooms of earlier epochs end.
  public func gain(_ claimed: [Slot: Epoch]) {
    quarantine.invalidate()
    state.withLock { $0.claimedAt = time.now() }
    ownership.gain(claimed)
    let rooms = rooms(in: claimed.keys)
    let outdated = rooms.filter { room in claimed[room.slot].map { $0 > room.epoch } ?? false }
    for room in outdated { _ = room.mailbox.offer(.depose, now: time.now()) }
  }

  /// Another node owns the slot, so its rooms must not serve any more.
  public func depose(_ slot: Slot, _ epoch: Epoch) {
    ownership.lose(slot, at: epoch)
    for room in rooms(in: [slot]) where room.epoch <= epoch { _ = room.mailbox.offer(.depose, now: time.now()) }
  }

  /// Under the lock, so that a room is included that is being created at an old epoch.
  private func rooms(in slots: some Sequence<Slot>) -> [Room<Encoder>] {
    state.withLock { _ in warm.values(in: slots).map { $0.room } }
  }

  /// Hands slots off: their rooms finish accepted requests, save a snapshot if much would be replayed, and end. Nothing
  /// is written for these slots after this returns.
  public func handOff(_ slots: Set<Slot>) async -> HandedOff {
    var given: [Slot: Epoch] = [:]
    for slot in slots { given[slot] = ownership.epoch(of: slot) }
    for (slot, epoch) in given { ownership.lose(slot, at: epoch) }
    let (rooms, leaving) = state.withLock { state in
      (warm.values(in: given.keys), Array(state.leaving.values))
    }
    await finish(rooms, leaving, isMove: true)
    return HandedOff(epochs: given, roomCount: rooms.count)
  }

  /// Ends rooms in order and waits for them, and for those that were already ending.
  private func finish(_ rooms: [Warm], _ leaving: [Task<Void, Never>], isMove: Bool) async {
    for warm in rooms { _ = warm.room.mailbox.offer(.stop(isMove: isMove), now: time.now()) }
    for warm in rooms { await warm.task.value }
    for task in leaving { await task.value }
  }

  private func forget(_ room: Room<Encoder>) {
    state.withLock { state in
      state.leaving[ObjectIdentifier(room)] = nil
      if warm[room.id]?.room === room { warm[room.id] = nil }
      warmMeter.set(warm.count)
    }
  }

  /// Ends all rooms in order. Nothing is served afterwards.
  public func stop() async {
    let (rooms, leaving) = state.withLock { state in
      state.isStopping = true
      return (warm.values(), Array(state.leaving.values))
    }
    await finish(rooms, leaving, isMove: false)
  }
}

/// The result of a hand-off.
public struct HandedOff: Sendable {
  /// The epoch of each slot.
  public let epochs: [Slot: Epoch]
  /// The number of rooms in memory, which other nodes may have to load.
  public let roomCount: Int
}

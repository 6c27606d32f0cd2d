import Logging
import Metrics
public import RoomCore
import Store
import Synchronization

/// A loaded room: the only writer of its journal, and the only one who knows its state.
///
/// Everything happens in `run()`, one turn after the other. A turn takes requests from the mailbox, decides each and
/// applies the results, commits all events at once, and only then sends its output: broadcasts, acknowledgements,
/// refusals, states and readings. So nobody ever sees what is not on disk. If a turn is not committed, the machine is
/// rolled back, or loaded again if the journal's state is unknown, and the turn is decided again without changing
/// anything.
///
/// The actor is pinned to an executor, in the product an event loop, which makes its turns as cheap as function calls.
public actor Room<Encoder: RoomEncoder> {
  public typealias Logic = Encoder.Logic
  typealias Machine = RoomMachine<Logic>
  typealias Mail = Mailbox<Logic>.Mail
  typealias Letter = Mailbox<Logic>.Letter

  nonisolated public let id: RoomID
  nonisolated let mailbox: Mailbox<Logic>
  nonisolated private let executor: UnownedSerialExecutor
  nonisolated public var unownedExecutor: UnownedSerialExecutor { executor }

  nonisolated let slot: Slot
  nonisolated let epoch: Epoch
  let environment: RoomEnvironment<Encoder>
  /// Keeps the executor alive.
  private let lane: any RoomLane
  /// Told before each call of the rules.
  let steps: StepTracker<Logic>

  var sessions = SessionTable()
  /// As of the current turn; nil in a healthy cluster.
  private(set) var restrictions: Restrictions?
  /// Copies of the rules' own, which take a lock, and only ever change to false.
  private(set) var hasAccessCheck = Logic.hasAccessCheck
  private var followsPresence = Logic.followsPresence
  /// Clients that wait for the next check of their access to missed events; nil while no check runs.
  var uncheckedCatchUps: [CatchUp<Logic>]?
  /// The current turn, which is empty while the room waits. Not a local variable, for the reason given at `takeTurn`.
  private var turn: Turn<Logic>
  private var machine: Machine
  private var undo: Undo?
  /// The tenant that the room is about to get.
  var nextTenant: TenantID?
  /// The room's timer in the store.
  private var armed: Timestamp?
  private var isTimerChecked = false
  private var snapshotAt: SequenceNumber = .zero
  /// After a failed snapshot, the next attempt waits for as many events as usual.
  private var snapshotTriedAt: SequenceNumber = .zero
  private var isSavingSnapshot = false
  /// The size that the room has last reported to the memory budget.
  private var weight = MemoryBudget.emptyRoomBytes
  /// The memory that unloading would free; 0 while the room has clients.
  nonisolated let idleWeight = Atomic<Int>(0)
  /// When to announce who is connected, in milliseconds since 1970; 0 if that is done.
  nonisolated let presenceDue = Atomic<Int64>(0)
  /// The order's tenant, once it is known.
  nonisolated let tenant = Mutex<TenantID?>(nil)
  private var isTenantKnown = false
  /// Set when the room is asked to leave memory early, until it has decided to stay.
  nonisolated let isAskedToLeave = Atomic<Bool>(false)

  /// What is needed to roll back and repeat a turn. A class, because a waiting room needs no space for it.
  private final class Undo {
    let letters: [Letter]
    let machine: Machine.Checkpoint
    let sessions: SessionTable

    init(letters: [Letter], machine: Machine.Checkpoint, sessions: SessionTable) {
      self.letters = letters
      self.machine = machine
      self.sessions = sessions
    }
  }

  init(id: RoomID, epoch: Epoch, lane: any RoomLane, steps: StepTracker<Logic>, environment: RoomEnvironment<Encoder>) {
    self.id = id
    self.slot = Slot(of: id)
    self.epoch = epoch
    self.lane = lane
    self.steps = steps
    self.environment = environment
    executor = lane.asUnownedSerialExecutor()
    let now = environment.time.now()
    mailbox = Mailbox(
      capacity: environment.settings.mailboxCapacity, capacityBytes: environment.settings.mailboxBytes, now: now)
    environment.memory.change(by: weight)
    machine = Machine(room: id, windowCapacity: environment.settings.dedupCapacity)
    turn = Turn(now: now)
  }

  /// Loads the room and serves it until it is stopped, is idle, or must not continue.
  func run(slotsClaimedAt claimedAt: Timestamp) async {
    guard await loadOrEnd(refusal: .storeUnavailable) else { return }
    if Logic.watchesParticipants, machine.head > .zero {
      sessions.isPresenceChanged = true
      // The previous owner's sessions may be on their way.
      if environment.time.now() < claimedAt.advanced(by: environment.settings.presenceAfterMove) { presenceIsDue() }
    }
    repeat { await mailbox.wait() } while await takeTurn()
  }

  /// A waiting task keeps this function's memory. So synchronous work is in functions that are not inlined. Their
  /// variables would take 3 KB in each waiting room.
  ///
  /// - Returns: whether the room continues.
  private func takeTurn() async -> Bool {
    if !lookUpSettings() { await environment.contexts.fetch(tenantAtHand) }
    guard beginTurn() else {
      end(.moved, refusal: .storeUnavailable)
      return false
    }
    var isProven = false
    if !turn.records.isEmpty {
      switch conclude(await commitTurn()) {
      case .committed: isProven = true
      case .refused(let notice, let isJournalKnown):
        guard await repeatTurn(because: notice, isJournalKnown: isJournalKnown) else { return false }
      case .deposed:
        putBackTurn()
        depose()
        return false
      }
    }
    if !isProven, await !mayAnswer() { return false }
    tellResults(isProven: isProven)
    if lacksTimer() || turn.timerWasDue, await !keepTimer() {
      depose()
      return false
    }
    prepareForRest()
    if wantsToLeave, await retire() { return false }
    resetTurn()
    return true
  }

  @inline(never)
  private func tellResults(isProven: Bool) {
    machine.settle()
    if !isTenantKnown, let name = Logic.tenant(of: machine.state) {
      self.tenant.withLock { $0 = name }
      isTenantKnown = true
    }
    publish()
    turn.trace?.end()
    if isProven { timeOperations() }
    undo = nil
  }

  @inline(never)
  private func prepareForRest() {
    saveSnapshotIfDue()
    weigh()
  }

  @inline(never)
  private func resetTurn() { turn = Turn(now: turn.now) }

  // MARK: - Deciding

  /// The tenant whose settings the next turn needs.
  private var tenantAtHand: TenantID? { Logic.tenant(of: machine.state) ?? nextTenant }

  /// - Returns: false if the tenant's settings must be loaded first.
  @inline(never)
  private func lookUpSettings() -> Bool {
    turn.tenant = tenantAtHand
    turn.useContext(of: turn.tenant, from: environment.contexts)
    return turn.context != nil
  }

  /// - Returns: false if the room must not continue.
  @inline(never)
  private func beginTurn() -> Bool {
    var letters = mailbox.take(limit: environment.settings.turnLimit)
    if letters.contains(where: { $0.mail.isDeposition }) {
      mailbox.putBack(letters)
      return false
    }
    setRestrictions(environment.quarantine.restrictions(of: id))
    hasAccessCheck = hasAccessCheck && Logic.hasAccessCheck
    followsPresence = followsPresence && Logic.followsPresence
    let (machineBefore, sessionsBefore) = (machine.checkpoint, sessions)
    turn.now = max(environment.time.now(), machine.clock)
    let undecided = decide(letters, on: &machine, in: &turn)
    mailbox.putBack(undecided)
    letters.removeLast(undecided.count)
    undo = Undo(letters: letters, machine: machineBefore, sessions: sessionsBefore)
    return true
  }

  /// Other rooms' crashes and operators change them at any time.
  private func setRestrictions(_ current: Restrictions?) {
    restrictions = current
    machine.quarantinedCommand = restrictions?.status?.command
  }

  /// Repeats a turn that was not committed.
  ///
  /// - Returns: whether the room continues.
  @inline(never)
  private func repeatTurn(because notice: RefusalNotice, isJournalKnown: Bool) async -> Bool {
    if isJournalKnown {
      if let creator = turn.creator { environment.creations.giveBack(creator) }
    } else if await !loadOrEnd(refusal: notice) {
      return false
    }
    decideAgain(because: notice, isJournalKnown: isJournalKnown)
    return true
  }

  /// Decides a turn that was not committed again, without changing anything.
  @inline(never)
  private func decideAgain(because notice: RefusalNotice, isJournalKnown: Bool) {
    guard let undo else { preconditionFailure("there is no turn to decide again") }
    sessions = undo.sessions
    turn = turn.again(because: notice, at: max(environment.time.now(), turn.now))
    if isJournalKnown {
      machine.rollBack(to: undo.machine)
    } else if machine.head != undo.machine.head {
      tellEveryoneTheState()
    }
    let undecided = decide(undo.letters, on: &machine, in: &turn)
    mailbox.putBack(undecided)
    self.undo = Undo(
      letters: undo.letters.dropLast(undecided.count), machine: undo.machine, sessions: undo.sessions)
  }

  private func weigh() {
    let before = weight
    weight =
      MemoryBudget.emptyRoomBytes + machine.weightBytes + sessions.entries.count * MemoryBudget.sessionBytes
    if weight != before { environment.memory.change(by: weight - before) }
    if turn.mayPassivate { isAskedToLeave.store(false, ordering: .relaxed) }
    idleWeight.store(sessions.isEmpty ? weight : 0, ordering: .relaxed)
  }

  @inline(never)
  private func putBackTurn() {
    guard let undo = undo.take() else { preconditionFailure("there is no turn to put back") }
    turn.trace?.end(failure: "abandoned")
    sessions = undo.sessions
    mailbox.putBack(undo.letters)
  }

  // MARK: - Loading

  /// - Parameter refusal: the answer to operations if loading fails.
  /// - Returns: whether the machine is loaded.
  private func loadOrEnd(refusal: RefusalNotice) async -> Bool {
    do throws(StoreError) {
      try await environment.quarantine.refresh()
      guard !environment.quarantine.isSetAside(id) else {
        // The stalls may end, so clients are to retry.
        endInQuarantine(environment.quarantine.hasOnlyStalled(id) ? nil : .roomQuarantined)
        return false
      }
      switch adopt(try await environment.store.load(id)) {
      case nil: return true
      case .paused: endInQuarantine(.stepPaused)
      case let fault?: end(because: fault, refusal: refusal)
      }
    } catch {
      end(because: .store(error), refusal: refusal)
    }
    return false
  }

  /// - Returns: why the machine cannot be restored; nil if it is.
  @inline(never)
  private func adopt(_ stored: StoredRoom?) -> RoomFault? {
    environment.metrics.loads.increment()
    let capacity = environment.settings.dedupCapacity
    let restrictions = environment.quarantine.restrictions(of: id)
    defer { steps.end() }
    do throws(RoomFault) {
      machine =
        if let stored {
          try steps.load(id, from: stored, windowCapacity: capacity, restrictions: restrictions)
        } else {
          Machine(room: id, windowCapacity: capacity)
        }
      if hasAccessCheck { sessions.accessLog = try AccessLog(of: stored?.snapshot) }
    } catch {
      return error
    }
    setRestrictions(restrictions)
    beginWatching(Logic.host(of: machine.state))
    armed = stored?.timer
    snapshotAt = stored?.snapshot?.sequence ?? .zero
    snapshotTriedAt = snapshotAt
    return nil
  }

  @inline(never)
  private func end(because fault: RoomFault, refusal: RefusalNotice) {
    environment.logger.error("room cannot be loaded", metadata: ["room": "\(id)", "reason": "\(fault.message)"])
    if undo != nil { putBackTurn() }
    end(.unavailable, refusal: refusal)
  }

  /// Refuses all requests. Sessions that were open before are told to open again, and are refused then.
  ///
  /// - Parameter notice: nil if clients are to retry.
  @inline(never)
  private func endInQuarantine(_ notice: RefusalNotice?) {
    if undo != nil { putBackTurn() }
    guard let notice else { return end(.unavailable) }
    for mail in mailbox.close() {
      switch mail {
      case .request(.open(let opening), let subscriber):
        subscriber.deliver(RoomOutput(epoch: epoch, items: [.to(opening.session, .refused(notice))]))
      case .read(_, let answer): answer(.refused(notice))
      case .ask(_, let answer): answer(.refused(notice))
      case .request, .timer, .passivate, .presence, .settings, .wake, .stop, .depose: break
      }
    }
    end(.unavailable)
  }

  // MARK: - Committing

  private enum TurnOutcome {
    case committed
    /// The turn's events are not in the journal, or that is unknown.
    case refused(RefusalNotice, isJournalKnown: Bool)
    /// Another node owns the slot.
    case deposed
  }

  /// Calls the store directly from the room's executor, without the common thread pool that a nonisolated function
  /// would use.
  private func commitTurn() async -> CommitOutcome {
    await withUnsafeContinuation { continuation in submitTurn { continuation.resume(returning: $0) } }
  }

  @inline(never)
  private func submitTurn(_ completion: @escaping @Sendable (CommitOutcome) -> Void) {
    let first = turn.records[0]
    let commit = RoomCommit(
      room: id, slot: slot, epoch: epoch, first: first.sequence, count: turn.records.count,
      text: JournalText.write(turn.records), at: first.at, timer: timerChange(to: turn.timerDue), reports: turn.reports,
      lane: lane)
    turn.trace?.beginCommit(ofEvents: turn.records.count)
    environment.store.commit(commit, completion: completion)
  }

  /// Whether a turn without a commit may send its output. A commit proves that this node owns the slot. Without one,
  /// another node may have changed the state while this one was cut off or stopped.
  private func mayAnswer() async -> Bool {
    guard turn.saysAnything, turn.isInDoubt || !environment.witness.isFresh else { return true }
    switch await environment.witness.confirm(slot, at: epoch) {
    case true?: return true
    case false?:
      putBackTurn()
      depose()
    case nil:
      putBackTurn()
      end(.unavailable)
    }
    return false
  }

  @inline(never)
  private func conclude(_ outcome: CommitOutcome) -> TurnOutcome {
    turn.trace?.endCommit(outcome)
    switch outcome {
    case .committed:
      switch timerChange(to: turn.timerDue) {
      case .keep: break
      case .set(let due): armed = due
      case .clear: armed = nil
      }
      if let last = turn.reported.last {
        let isBeginning =
          !Logic.reportsEachEvent && turn.records[0].sequence == SequenceNumber.zero.next && !Logic.hasEnded(last.state)
        environment.reported(id, Logic.tenant(of: last.state), isBeginning)
      }
      if Logic.beginsUnreported(turn.records[0].event) {
        environment.noteUnreported(id, of: Logic.tenant(of: machine.state), at: turn.now)
      }
      return .committed
    case .stale: return .deposed
    case .conflict:
      environment.logger.error("the journal was changed by another process", metadata: ["room": "\(id)"])
      return .refused(.outcomeUnknown, isJournalKnown: false)
    case .failed(let error):
      environment.logger.warning("commit failed", metadata: ["room": "\(id)", "reason": "\(error.message)"])
      return .refused(error.concernsContent ? .unstorable : .storeUnavailable, isJournalKnown: true)
    case .unknown(let error):
      environment.logger.warning(
        "result of a commit unknown", metadata: ["room": "\(id)", "reason": "\(error.message)"])
      return .refused(.outcomeUnknown, isJournalKnown: false)
    }
  }

  // MARK: - Publishing

  /// Sessions have come from another owner. Announces who is connected when the others had time to return.
  func presenceIsDue() {
    let due = environment.time.now().advanced(by: environment.settings.presenceAfterMove).millis
    if presenceDue.load(ordering: .relaxed) == 0 { presenceDue.store(due, ordering: .relaxed) }
  }

  var isPresenceDue: Bool { presenceDue.load(ordering: .relaxed) != 0 }

  private func publish() {
    for subscriber in turn.subscribers {
      let items = turn.items(for: subscriber)
      if !items.isEmpty { subscriber.deliver(RoomOutput(epoch: epoch, items: items)) }
    }
    for (answer, reading) in turn.readings { answer(reading) }
    for (answer, reply) in turn.replies {
      // A reply to another process encodes the state.
      steps.begin(machine.step(.reading), in: id)
      answer(reply)
      steps.end()
    }
    for catchUp in turn.catchUps { begin(catchUp, committed: turn.records) }
    environment.metrics.events.increment(by: turn.records.count)
  }

  /// Measures how long the turn's operations took, from their arrival until everybody was told.
  private func timeOperations() {
    guard let undo else { return }
    let now = environment.time.now()
    for letter in undo.letters where letter.mail.isOperation {
      environment.metrics.operations.recordMilliseconds(max(0, now.millis - letter.arrivedAt.millis))
    }
  }

  /// The journal has changed unexpectedly, so all clients get the full state.
  private func tellEveryoneTheState() {
    steps.begin(machine.step(.reading), in: id)
    for session in sessions.numbers where !closeIfRevoked(session, on: machine, in: &turn) {
      resync(session, on: machine, in: &turn)
    }
  }

  // MARK: - Timers and snapshots

  /// The timer in the store may be too early. It is only written when the room wants an earlier one, so an order whose
  /// idle limit moves with each change does not write it each time.
  private func timerChange(to due: Timestamp?) -> TimerChange {
    guard let due else { return armed == nil ? .keep : .clear }
    if let armed, armed <= due { return .keep }
    return .set(due)
  }

  /// When the room is to be woken: for its rules' timer, or to tell them who is left if this node has gone by then.
  func timerDue(of machine: Machine, at now: Timestamp) -> Timestamp? {
    let due = Logic.timerDue(machine.state)
    guard followsPresence, machine.head > .zero, !sessions.online.isEmpty || sessions.isPresenceChanged else {
      return due
    }
    let timeout = now.advanced(by: environment.settings.presenceTimeout)
    return min(due ?? timeout, timeout)
  }

  /// A turn without a commit may need a timer: the first, because a later version of the rules may want one that the
  /// stored room does not have, and one in which somebody has joined.
  private func lacksTimer() -> Bool {
    if isTimerChecked, !followsPresence { return false }
    isTimerChecked = true
    return if machine.head > .zero, case .set = timerChange(to: turn.timerDue) { true } else { false }
  }

  /// - Returns: whether this node still owns the slot.
  private func keepTimer() async -> Bool {
    let due = turn.timerDue
    guard due != armed else { return true }
    do throws(StoreError) {
      guard try await environment.store.setTimer(due, of: id, slot: slot, epoch: epoch) else { return false }
      armed = due
    } catch {
      environment.logger.warning("timer not moved", metadata: ["room": "\(id)", "reason": "\(error.message)"])
      // The timer may have been written after all, so the next commit must write it again.
      armed = Timestamp(millis: .max)
    }
    return true
  }

  private func saveSnapshotIfDue() {
    let interval = Int64(environment.settings.snapshotInterval)
    guard !isSavingSnapshot, machine.head.number - snapshotTriedAt.number >= interval, let snapshot = snapshot() else {
      return
    }
    isSavingSnapshot = true
    snapshotTriedAt = machine.head
    Task {
      await self.save(snapshot)
      self.isSavingSnapshot = false
    }
  }

  private func save(_ snapshot: RoomSnapshot) async {
    do throws(StoreError) {
      if try await environment.store.saveSnapshot(snapshot, slot: slot, epoch: epoch) {
        snapshotAt = max(snapshotAt, snapshot.sequence)
        environment.metrics.snapshots.increment()
      } else {
        environment.deposed(slot, epoch)
      }
    } catch {
      environment.logger.warning("snapshot not saved", metadata: ["room": "\(id)", "reason": "\(error.message)"])
    }
  }

  // MARK: - Ending

  /// Nothing has happened in the room and nobody is in it.
  private var isVacant: Bool { machine.head == .zero && sessions.isEmpty }

  private var wantsToLeave: Bool { turn.isLast || (turn.mayPassivate && sessions.isEmpty) || isVacant }

  /// Leaves memory, unless a new request has arrived. A stopping room leaves in any case.
  private func retire() async -> Bool {
    guard turn.isLast || mailbox.closeIfEmpty() else { return false }
    endWatching()
    if turn.isLast {
      refuseWaiting(.moved, .storeUnavailable)
      dismissSessions(.moved)
    }
    let unsaved = machine.head.number - snapshotAt.number
    if unsaved > (turn.isMove ? environment.settings.replayedAfterMove : 0), let snapshot = snapshot() {
      await save(snapshot)
    }
    leave()
    return true
  }

  /// - Returns: nil while snapshots are paused.
  private func snapshot() -> RoomSnapshot? {
    if isPaused(.snapshot, on: machine) { return nil }
    steps.begin(machine.step(.snapshot), in: id)
    defer { steps.end() }
    let text = machine.snapshot { [sessions, head = machine.head] in sessions.accessLog.writeFields(to: &$0, at: head) }
    return RoomSnapshot(room: id, sequence: machine.head, text: text)
  }

  /// Ends the room because another node owns the slot.
  private func depose() {
    environment.deposed(slot, epoch)
    end(.moved)
  }

  @inline(never)
  private func end(_ ending: RoomEnding, refusal: RefusalNotice = .storeUnavailable) {
    endWatching()
    refuseWaiting(ending, refusal)
    dismissSessions(ending)
    leave()
  }

  private func leave() {
    environment.memory.change(by: -weight)
    idleWeight.store(0, ordering: .relaxed)
    environment.retired(self)
  }

  private func dismissSessions(_ ending: RoomEnding) {
    for subscriber in sessions.subscribers {
      subscriber.deliver(RoomOutput(epoch: epoch, items: [.ended(ending)]))
    }
  }

  /// Closes the mailbox and answers the remaining requests.
  private func refuseWaiting(_ ending: RoomEnding, _ refusal: RefusalNotice) {
    for mail in mailbox.close() {
      if ending == .unavailable, mail.isOperation { environment.metrics.failures.increment() }
      switch mail {
      // The session sends it to the next owner.
      case .request(.operation, let subscriber) where subscriber.keepsOperations: break
      case .request(.operation(_, let session, let opId), let subscriber):
        let text = environment.encoder.refusal(refusal.naming(opId), now: environment.time.now())
        subscriber.deliver(RoomOutput(epoch: epoch, items: [.to(session, .message(text))]))
      case .request(.open, let subscriber):
        subscriber.deliver(RoomOutput(epoch: epoch, items: [.ended(ending)]))
      case .read(_, let answer): answer(.unavailable)
      case .ask(_, let answer): answer(.unavailable)
      case .request, .timer, .passivate, .presence, .settings, .wake, .stop, .depose: break
      }
    }
  }
}

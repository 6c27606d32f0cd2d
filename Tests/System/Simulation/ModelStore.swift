import Ordering
import RoomCore
import Store
import TestSupport

/// A model of the store: journals, snapshots, timers, slots with epochs, and heartbeats. Each call takes effect at one
/// moment. It also checks the rules that the cluster must keep, and reports violations.
final class ModelStore: @unchecked Sendable {
  // Unchecked, because only the scheduler's thread uses it.

  struct Weather {
    var delay: ClosedRange<Int64> = 300_000...2_000_000
    /// Percentage of calls that fail without effect. A call whose answer is lost has taken effect.
    var failurePercent = 0
    var lostAnswerPercent = 0
    /// Processes that cannot reach the store.
    var unreachable: Set<String> = []
    /// Those whose packets are dropped, so that they wait for the whole timeout.
    var silenced: Set<String> = []
    /// Nodes that get no connection for commits from a full server.
    var withoutWriter: Set<String> = []
    /// Processes for which each way takes this much longer.
    var distance: [String: Int64] = [:]
  }

  struct Room {
    let slot: Slot
    var journal: [JournalRow] = []
    var events: [Recorded<OrderEvent>] = []
    var snapshot: RoomSnapshot?
    var timer: Timestamp?
    /// The positions of each operation's events.
    var causes: [OperationID: [SequenceNumber]] = [:]
    /// How often each dish was added.
    var dishes: [String: Int] = [:]

    var head: SequenceNumber { journal.last?.last ?? .zero }
  }

  let scheduler: Scheduler
  var weather = Weather()
  var mutant: Mutant?
  private(set) var history = "simulated"
  var featureLevel = FeatureLevel.current
  private(set) var slots = Slot.all.map { SlotRecord(slot: $0, epoch: .zero, owner: nil) }
  private(set) var rooms: [RoomID: Room] = [:]
  var crashes: [RoomCrash] = []
  private var heartbeats: [NodeID: (address: String, pid: Int32, at: Int64)] = [:]
  private var chance: SplitMix64
  /// The store whose heartbeats a copy uses, with `Mutant.copyPassesAsLive`.
  private var original: ModelStore?

  /// Commits that were refused because their epoch was outdated.
  private(set) var fenced = 0
  private(set) var commits = 0
  private(set) var claims = 0
  private(set) var refusedClaims = 0
  /// The node that has written at each epoch of a slot.
  private var writers: [Slot: [Epoch: NodeID]] = [:]
  var violation: (String) -> Void = { _ in }

  init(seed: UInt64, scheduler: Scheduler) {
    chance = SplitMix64(seed: seed)
    self.scheduler = scheduler
  }

  /// A backup, with the same history. Nobody checks its rules.
  func copy() -> ModelStore {
    let copy = ModelStore(seed: chance.next(), scheduler: scheduler)
    (copy.slots, copy.rooms, copy.heartbeats, copy.history) = (slots, rooms, heartbeats, history)
    copy.original = mutant == .copyPassesAsLive ? self : original
    return copy
  }

  /// A failover to a standby that lacks the latest commits.
  func rollBack(to standby: ModelStore) {
    (slots, rooms, heartbeats, writers) = (standby.slots, standby.rooms, standby.heartbeats, [:])
    history += "-promoted"
  }

  func delay(for life: Life) -> Int64 {
    Int64.random(in: weather.delay, using: &chance) + weather.distance[life.name, default: 0]
  }

  func happens(_ percent: Int) -> Bool { percent > 0 && chance.chance(percent, in: 100) }

  // MARK: - Ownership

  func claim(_ wanted: [SlotClaim], for node: NodeID) -> [Slot: Epoch] {
    var won: [Slot: Epoch] = [:]
    for claim in wanted {
      let row = slots[claim.slot.number]
      guard row.epoch == claim.expected else {
        refusedClaims += 1
        continue
      }
      let epoch = mutant == .claimWithoutBump && row.epoch > .zero ? row.epoch : row.epoch.next
      slots[claim.slot.number] = SlotRecord(slot: row.slot, epoch: epoch, owner: node)
      won[claim.slot] = epoch
      claims += 1
    }
    return won
  }

  func release(_ given: [Slot: Epoch]) {
    for (slot, epoch) in given where slots[slot.number].epoch == epoch {
      slots[slot.number] = SlotRecord(slot: slot, epoch: epoch, owner: nil)
    }
  }

  func isCurrent(_ slot: Slot, _ epoch: Epoch) -> Bool {
    slots[slot.number].epoch == epoch || mutant == .epochNotChecked
  }

  // MARK: - Heartbeats

  func beat(_ node: NodeID, address: String, pid: Int32) {
    (original ?? self).heartbeats[node] = (address, pid, scheduler.now)
  }
  func forget(_ node: NodeID) { heartbeats[node] = nil }

  /// As imprecise as a store may be.
  func nodes(punctualWithin limit: Duration) -> [NodeRecord] {
    if let original { return original.nodes(punctualWithin: limit) }
    let ages = heartbeats.mapValues { Duration.nanoseconds(scheduler.now - $0.at) }
    let oldestPunctual = ages.values.filter { $0 < limit }.max() ?? .zero
    return heartbeats.sorted { $0.key.name < $1.key.name }.map { node, beat in
      NodeRecord(
        node: node, address: beat.address, pid: beat.pid, age: max(ages[node] ?? .zero, oldestPunctual),
        writtenAt: beat.at / 1000)
    }
  }

  // MARK: - Rooms

  func commit(_ commit: RoomCommit, by node: NodeID) -> CommitOutcome {
    var room = rooms[commit.room] ?? Room(slot: commit.slot)
    let row = JournalRow(
      first: commit.first, count: commit.count, epoch: commit.epoch, at: commit.at, text: commit.text)
    guard isCurrent(commit.slot, commit.epoch) else {
      fenced += 1
      return .stale
    }
    guard commit.first == room.head.next else {
      return room.journal.last == row ? .committed : .conflict
    }
    check(commit, by: node)
    room.journal.append(row)
    add(commit, to: &room)
    switch commit.timer {
    case .keep: break
    case .set(let due): room.timer = due
    case .clear: room.timer = nil
    }
    rooms[commit.room] = room
    commits += 1
    return .committed
  }

  /// Single writer: only the owner of a slot writes, and each epoch has one owner.
  private func check(_ commit: RoomCommit, by node: NodeID) {
    let row = slots[commit.slot.number]
    if row.epoch != commit.epoch || (row.owner != nil && row.owner != node) {
      violation(
        "\(node.name) writes to \(commit.room) at \(commit.epoch), which is \(row.owner?.name ?? "nobody")'s at \(row.epoch)"
      )
    }
    let writer = writers[commit.slot]?[commit.epoch]
    if let writer, writer != node { violation("\(writer.name) and \(node.name) both write at \(commit.epoch)") }
    writers[commit.slot, default: [:]][commit.epoch] = node
  }

  /// Exactly once: no operation has events in two commits.
  private func add(_ commit: RoomCommit, to room: inout Room) {
    do {
      let records: [Recorded<OrderEvent>] = try JournalText.read(commit.text, from: commit.first)
      var new: [OperationID: [SequenceNumber]] = [:]
      for record in records {
        room.events.append(record)
        if case .itemAdded(let item, _) = record.event { room.dishes[item.dishName, default: 0] += 1 }
        if let cause = record.cause { new[cause.operation, default: []].append(record.sequence) }
      }
      for (operation, positions) in new {
        if let earlier = room.causes[operation] {
          violation("\(operation) is applied at \(earlier) and at \(positions) of \(commit.room)")
        }
        room.causes[operation] = positions
      }
    } catch {
      violation("the journal of \(commit.room) cannot be read: \(error)")
    }
  }

  func load(_ id: RoomID) -> StoredRoom? {
    guard let room = rooms[id] else { return nil }
    if mutant == .dedupForgotten {
      return StoredRoom(snapshot: nil, journal: room.journal.map(Self.withoutCauses), timer: room.timer)
    }
    let rows = room.journal.filter { $0.last > (room.snapshot?.sequence ?? .zero) }
    return StoredRoom(snapshot: room.snapshot, journal: rows, timer: room.timer)
  }

  private static func withoutCauses(_ row: JournalRow) -> JournalRow {
    do {
      let records: [Recorded<OrderEvent>] = try JournalText.read(row.text, from: row.first)
      let bare = records.map { Recorded(sequence: $0.sequence, at: $0.at, cause: nil, event: $0.event) }
      return JournalRow(
        first: row.first, count: row.count, epoch: row.epoch, at: row.at, text: JournalText.write(bare))
    } catch {
      preconditionFailure("a journal that was read before cannot be read: \(error)")
    }
  }

  func journal(of id: RoomID, after: SequenceNumber, through: SequenceNumber) -> [JournalRow] {
    rooms[id]?.journal.filter { $0.last > after && $0.first <= through } ?? []
  }

  func saveSnapshot(_ snapshot: RoomSnapshot, _ slot: Slot, _ epoch: Epoch) throws(StoreError) -> Bool {
    guard isCurrent(slot, epoch) else { return false }
    guard let room = rooms[snapshot.room], room.slot == slot, room.head >= snapshot.sequence else {
      throw .refused("the room ends before the snapshot")
    }
    if snapshot.sequence > (room.snapshot?.sequence ?? .zero) { rooms[snapshot.room]?.snapshot = snapshot }
    return true
  }

  func dueTimers(at now: Timestamp, in owned: [Slot: Epoch], after: DueTimer?, limit: Int) -> [DueTimer] {
    let due = rooms.compactMap { id, room -> DueTimer? in
      guard let timer = room.timer, timer <= now, let epoch = owned[room.slot], isCurrent(room.slot, epoch) else {
        return nil
      }
      return DueTimer(room: id, due: timer)
    }
    let sorted = due.sorted { ($0.due, $0.room) < ($1.due, $1.room) }
    return Array(
      sorted.filter { timer in after.map { ($0.due, $0.room) < (timer.due, timer.room) } ?? true }.prefix(limit))
  }

  func setTimer(_ due: Timestamp?, of id: RoomID, _ slot: Slot, _ epoch: Epoch) throws(StoreError) -> Bool {
    guard isCurrent(slot, epoch) else { return false }
    guard rooms[id] != nil else { throw .refused("there is no room \(id)") }
    rooms[id]?.timer = due
    return true
  }
}

/// The store as one process reaches it. Sent requests arrive even if the process ends. Answers wait while it is paused.
final class StoreClient: RoomStore, CrashStore, @unchecked Sendable {
  // Unchecked, because only the scheduler's thread uses it.
  var identity: StoreIdentity { StoreIdentity(cluster: "simulation", history: history) }
  var historyChanged: (String) -> Void = { _ in }
  private var history: String
  private let store: ModelStore
  private let life: Life
  private let node: NodeID
  /// When the last commit arrives. Commits keep their order.
  private var arrivesAt: Int64 = 0
  private var firstCrashes: [RoomCrash]?

  init(_ store: ModelStore, for node: NodeID, life: Life) {
    self.store = store
    self.node = node
    self.life = life
    history = store.history
  }

  var statistics: StoreStatistics {
    var statistics = StoreStatistics()
    statistics.featureLevel = store.featureLevel.rawValue
    return statistics
  }

  /// A request to the old primary fails, and the process learns the new history when it connects again.
  private func hasFailedOver(since known: String) -> Bool {
    guard known != store.history else { return false }
    scheduler.onLoop(of: life) { [self] in
      guard history != store.history else { return }
      history = store.history
      historyChanged(history)
    }
    return true
  }

  private var scheduler: Scheduler { store.scheduler }
  private var isSilenced: Bool { store.weather.silenced.contains(life.name) }
  private var isCutOff: Bool { isSilenced || store.weather.unreachable.contains(life.name) }
  private var hasWriter: Bool { !store.weather.withoutWriter.contains(life.name) }
  private var timeout: Int64 { isSilenced ? 5_000_000_000 : 500_000_000 }

  private func requireWriter() throws(StoreError) {
    guard hasWriter || store.mutant == .heartbeatWithoutWriter else { throw .unavailable("the server is full") }
  }

  private func ask<Answer>(_ body: @escaping () throws(StoreError) -> Answer) async throws(StoreError) -> Answer {
    let result = await withUnsafeContinuation {
      (continuation: UnsafeContinuation<Boxed<Result<Answer, StoreError>>, Never>) in
      let fails = isCutOff || store.happens(store.weather.failurePercent)
      let (there, back) = (store.delay(for: life), store.delay(for: life))
      scheduler.after(fails ? timeout : there) { [self, history] in
        let fails = fails || hasFailedOver(since: history)
        let answer: Result<Answer, StoreError>
        let isLost = !fails && (isCutOff || store.happens(store.weather.lostAnswerPercent))
        if fails {
          answer = .failure(.unavailable("it cannot be reached"))
        } else {
          let done = Result { () throws(StoreError) in try body() }
          answer = isLost ? .failure(.unavailable("its answer was lost")) : done
        }
        let boxed = Boxed(answer)
        scheduler.after(isLost ? timeout : back, as: life) { continuation.resume(returning: boxed) }
      }
    }
    return try result.value.get()
  }

  /// Unchecked, because only one thread has the value at a time.
  private struct Boxed<Value>: @unchecked Sendable {
    let value: Value
    init(_ value: Value) { self.value = value }
  }

  func commit(_ commit: RoomCommit, completion: @escaping @Sendable (CommitOutcome) -> Void) {
    if life.hasEnded { return }
    let fails = isCutOff || !hasWriter || store.happens(store.weather.failurePercent)
    arrivesAt = max(arrivesAt, scheduler.now + (fails ? timeout : store.delay(for: life)))
    if store.mutant == .ackBeforeCommit { commit.lane.post { completion(.committed) } }
    scheduler.after(arrivesAt - scheduler.now) { [self, history] in
      let fails = fails || hasFailedOver(since: history)
      let isLost = !fails && (isCutOff || store.happens(store.weather.lostAnswerPercent))
      let outcome: CommitOutcome =
        if fails {
          .failed(.unavailable("it cannot be reached"))
        } else {
          store.commit(commit, by: node)
        }
      let told: CommitOutcome =
        if !isLost {
          outcome
        } else if store.mutant == .unknownIsFailure {
          .failed(.unavailable("its answer was lost"))
        } else {
          .unknown(.unavailable("its answer was lost"))
        }
      guard store.mutant != .ackBeforeCommit else { return }
      scheduler.after(isLost ? timeout : store.delay(for: life), as: life) {
        commit.lane.post { completion(told) }
      }
    }
  }

  func crashes() async throws -> [RoomCrash] {
    let crashes = try await ask { [store] () throws(StoreError) in store.crashes }
    firstCrashes = firstCrashes ?? crashes
    return store.mutant == .crashesReadOnce ? firstCrashes ?? [] : crashes
  }

  func save(_ crash: RoomCrash) async throws { preconditionFailure("the cluster stands in for the crash reporter") }
  func deleteCrashes(of room: RoomID, on node: NodeID?) async throws { preconditionFailure("no room is released") }

  func claim(_ claims: [SlotClaim], for node: NodeID) async throws(StoreError) -> [Slot: Epoch] {
    try requireWriter()
    return try await ask { [store] () throws(StoreError) in store.claim(claims, for: node) }
  }

  func release(_ slots: [Slot: Epoch]) async throws(StoreError) {
    try await ask { [store] () throws(StoreError) in store.release(slots) }
  }

  func slots() async throws(StoreError) -> [SlotRecord] {
    if store.mutant == .gossipOnlyRouting, VirtualCluster.gatewayNames.contains(life.name) { return [] }
    return try await ask { [store] () throws(StoreError) in store.slots }
  }

  func beat(_ node: NodeID, address: String, pid: Int32) async throws(StoreError) {
    try requireWriter()
    try await ask { [store] () throws(StoreError) in store.beat(node, address: address, pid: pid) }
  }

  func nodes(punctualWithin limit: Duration) async throws(StoreError) -> [NodeRecord] {
    try await ask { [store] () throws(StoreError) in store.nodes(punctualWithin: limit) }
  }

  func forget(_ node: NodeID) async throws(StoreError) {
    try await ask { [store] () throws(StoreError) in store.forget(node) }
  }

  func load(_ room: RoomID) async throws(StoreError) -> StoredRoom? {
    try await ask { [store] () throws(StoreError) in store.load(room) }
  }

  func journal(
    of room: RoomID, after: SequenceNumber, through: SequenceNumber
  ) async throws(StoreError) -> [JournalRow]? {
    try await ask { [store] () throws(StoreError) in store.journal(of: room, after: after, through: through) }
  }

  func saveSnapshot(_ snapshot: RoomSnapshot, slot: Slot, epoch: Epoch) async throws(StoreError) -> Bool {
    try await ask { [store] () throws(StoreError) in try store.saveSnapshot(snapshot, slot, epoch) }
  }

  func dueTimers(
    at now: Timestamp, in slots: [Slot: Epoch], after: DueTimer?, limit: Int
  ) async throws(StoreError) -> [DueTimer] {
    try await ask { [store] () throws(StoreError) in store.dueTimers(at: now, in: slots, after: after, limit: limit) }
  }

  func setTimer(_ due: Timestamp?, of room: RoomID, slot: Slot, epoch: Epoch) async throws(StoreError) -> Bool {
    try await ask { [store] () throws(StoreError) in try store.setTimer(due, of: room, slot, epoch) }
  }

  // MARK: - What nodes do not ask for in a simulated minute

  func trimJournal(before time: Timestamp, in slots: [Slot: Epoch], limit: Int) async throws(StoreError) -> Int { 0 }

  func deleteRoom(
    _ room: RoomID, endingAt head: SequenceNumber, slot: Slot, epoch: Epoch
  ) async throws(StoreError) -> Bool { throw .refused("nothing is deleted in a simulation") }

  func rooms(in slots: Set<Slot>, after: RoomID?, limit: Int) async throws(StoreError) -> [RoomSummary] { [] }

  func importRoom(_ room: RoomID, _ content: StoredRoom, timer: Timestamp?) async throws(StoreError) {
    throw .refused("nothing is imported in a simulation")
  }

  func checkHealth() async throws(StoreError) {}
  func close() async {}
}

public import RoomCore
internal import Synchronization

/// A store in a PostgreSQL database, for several machines.
///
/// One thread writes commits (`PostgresWriter`), and a few others do everything else (`PostgresSessions`), each with
/// its own connection. A read is one statement that begins after the call, so it sees everything committed before.
///
/// A confirmed commit is on the server's disk, and on those of its synchronous standbys. A failover to another standby
/// loses commits, so list it in `synchronous_standby_names`. The store detects such a loss (`PostgresHistory`), but
/// cannot repair it.
public final class PostgresStore: RoomStore {
  private let settings: PostgresConfiguration
  private let writer: PostgresWriter
  private var sessions: PostgresSessions { writer.sessions }
  private let roster = PostgresRoster()
  private let nodeReader = PostgresNodes()
  private let clock: PostgresClock?
  private let tasks: [Task<Void, Never>]

  private init(_ settings: PostgresConfiguration, _ writer: PostgresWriter) {
    self.settings = settings
    self.writer = writer
    let clock = settings.clock.map { PostgresClock($0, logger: settings.logger) }
    self.clock = clock
    guard let markInterval = settings.markInterval else {
      tasks = []
      return
    }
    let (sessions, history) = (writer.sessions, writer.history)
    tasks = [
      sessions.repeating(every: markInterval) { try history.mark(on: $0) },
      sessions.repeating(every: settings.pingInterval, after: settings.pingInterval) { connection in
        try clock?.compare(on: connection)
        try PostgresDeadSessions.endStalled(on: connection, settings)
      },
      // After a long outage, running processes must first have found their marks again.
      sessions.repeating(every: .seconds(86400), after: .seconds(60)) { connection in
        try PostgresMark.deleteOld(on: connection)
        try PostgresHeartbeats.deleteOld(on: connection)
      },
    ]
  }

  deinit {
    for task in tasks { task.cancel() }
    writer.stop()
    sessions.stop()
  }

  /// Connects, and creates the schema if necessary. Several processes may do so at once.
  ///
  /// - Throws: `.refused` if the server is a standby, or the store belongs to another cluster or a newer program.
  public static func open(_ configuration: PostgresConfiguration) async throws(StoreError) -> PostgresStore {
    let store = PostgresStore(configuration, try await PostgresWriter.open(configuration).get())
    if let clock = store.clock { try await store.sessions.call(.urgentWrite) { try clock.compare(on: $0) } }
    return store
  }

  /// May change while the store is open: see `PostgresConfiguration.historyChanged`.
  public var identity: StoreIdentity { writer.history.identity }

  public var statistics: StoreStatistics {
    var statistics = writer.counters.values.withLock { $0 }
    (statistics.queueDepth, statistics.queueBytes) = writer.depth
    statistics.readDepth = sessions.depth
    statistics.connectionWaits = sessions.waits
    statistics.commitFailure = writer.failure
    statistics.clockOffset = clock?.offset
    statistics.featureLevel = roster.featureLevel.load(ordering: .relaxed)
    writer.history.report(to: &statistics)
    return statistics
  }

  public func close() async {
    for task in tasks { task.cancel() }
    await writer.close()
    await sessions.close()
  }

  /// Runs `body` on a connection from the pool.
  func records<Value: Sendable>(
    _ kind: PostgresSessions.Kind, for workload: StoreWorkload = .shared,
    _ body: @escaping @Sendable (PostgresConnection, PostgresHistory) throws -> Value
  ) async throws(StoreError) -> Value {
    let history = writer.history
    return try await sessions.call(kind, for: workload) { try body($0, history) }
  }

  /// The tables whose sequences would give out ids that are taken. Opening the store for writing repairs them.
  public func tablesWithLaggingSequences() async throws(StoreError) -> [String] {
    try await sessions.call(.load) { try PostgresSequences.behind(on: $0) }
  }

  /// Whether a node or gateway of another release has used the store within this time.
  package func isUsedByOtherRelease(within age: Duration) async throws(StoreError) -> Bool {
    try await sessions.call(.load) { try PostgresMark.isAnyOfOtherRelease(within: age, on: $0) }
  }

  // MARK: Ownership

  public func claim(_ claims: [SlotClaim], for node: NodeID) async throws(StoreError) -> [Slot: Epoch] {
    if let failure = writer.failure { throw failure }
    let history = writer.history
    return try await sessions.call(.urgentWrite) { connection in
      let won = try PostgresWrites.claim(claims, for: node, on: connection)
      // If it were lost, another node could get the same epoch.
      if !won.isEmpty { try history.written(on: connection, preventsFailback: false) }
      return won
    }
  }

  public func release(_ slots: [Slot: Epoch]) async throws(StoreError) {
    try await sessions.call(.urgentWrite) { try PostgresWrites.release(slots, on: $0) }
  }

  public func slots() async throws(StoreError) -> [SlotRecord] {
    try await sessions.call(.urgentRead) { [roster] in try roster.slots(from: $0) }
  }

  // MARK: Nodes

  public func beat(_ node: NodeID, address: String, pid: Int32) async throws(StoreError) {
    if let failure = writer.failure { throw failure }
    try await sessions.call(.urgentWrite) { try PostgresNodes.beat(node, address: address, pid: pid, on: $0) }
  }

  public func nodes(punctualWithin limit: Duration) async throws(StoreError) -> [NodeRecord] {
    try await sessions.call(.urgentRead) { [roster, nodeReader] in
      try roster.legacyNodes(punctualWithin: limit, from: $0) ?? nodeReader.nodes(punctualWithin: limit, from: $0)
    }
  }

  public func forget(_ node: NodeID) async throws(StoreError) {
    try await sessions.call(.urgentWrite) { try PostgresNodes.forget(node, on: $0) }
  }

  // MARK: Rooms

  public func commit(_ commit: RoomCommit, completion: @escaping @Sendable (CommitOutcome) -> Void) {
    writer.submit(commit, completion: completion)
  }

  public func load(_ room: RoomID) async throws(StoreError) -> StoredRoom? {
    try await sessions.call(.load, for: .roomLoads) { try PostgresReads.load(room, from: $0) }
  }

  public func journal(
    of room: RoomID, after: SequenceNumber, through: SequenceNumber
  ) async throws(StoreError) -> [JournalRow]? {
    try await sessions.call(.journal) { try PostgresReads.journal(of: room, after: after, through: through, from: $0) }
  }

  public func saveSnapshot(
    _ snapshot: RoomSnapshot, slot: Slot, epoch: Epoch
  ) async throws(StoreError) -> Bool {
    try checkSize(snapshot.text)
    return try await sessions.call(.write) {
      try PostgresWrites.save(snapshot, slot: slot, epoch: epoch, on: $0)
    }
  }

  public func trimJournal(
    before time: Timestamp, in slots: [Slot: Epoch], limit: Int
  ) async throws(StoreError) -> Int {
    var deleted = 0
    while deleted < limit {
      let most = min(limit - deleted, Self.rowsPerDelete)
      let count = try await sessions.call(.write) {
        try PostgresWrites.trim(before: time, in: slots, limit: most, on: $0)
      }
      deleted += count
      if count < most { break }
    }
    return deleted
  }

  /// Deletes in small steps, so that claims do not wait for long.
  private static let rowsPerDelete = 500

  public func deleteRoom(
    _ room: RoomID, endingAt head: SequenceNumber, slot: Slot, epoch: Epoch
  ) async throws(StoreError) -> Bool {
    try await sessions.call(.write) {
      try PostgresWrites.delete(room, endingAt: head, slot: slot, epoch: epoch, on: $0)
    }
  }

  // MARK: Timers

  public func dueTimers(
    at now: Timestamp, in slots: [Slot: Epoch], after: DueTimer?, limit: Int
  ) async throws(StoreError) -> [DueTimer] {
    try await sessions.call(.load) {
      try PostgresReads.dueTimers(at: now, in: slots, after: after, limit: limit, from: $0)
    }
  }

  public func setTimer(
    _ due: Timestamp?, of room: RoomID, slot: Slot, epoch: Epoch
  ) async throws(StoreError) -> Bool {
    try await sessions.call(.write) {
      try PostgresWrites.set(timer: due, of: room, slot: slot, epoch: epoch, on: $0)
    }
  }

  // MARK: Looking in

  public func rooms(in slots: Set<Slot>, after: RoomID?, limit: Int) async throws(StoreError) -> [RoomSummary] {
    try await sessions.call(.load) { try PostgresReads.rooms(in: slots, after: after, limit: limit, from: $0) }
  }

  public func importRoom(
    _ room: RoomID, _ content: StoredRoom, timer: Timestamp?
  ) async throws(StoreError) {
    if let problem = content.problem {
      throw .refused("room \(room) cannot be imported: \(problem)")
    }
    if let snapshot = content.snapshot { try checkSize(snapshot.text) }
    for row in content.journal { try checkSize(row.text) }
    try await sessions.call(.write) { try PostgresWrites.importRoom(room, content, timer: timer, on: $0) }
  }

  public func checkHealth() async throws(StoreError) {
    try await sessions.call(.urgentWrite) { try PostgresWrites.writeProbe(on: $0) }
  }

  public func checkConnection() async throws(StoreError) {
    try await sessions.call(.urgentRead) { _ = try $0.run("SELECT 1") }
  }

  private func checkSize(_ text: [UInt8]) throws(StoreError) {
    guard text.count <= settings.maxTextBytes else {
      throw .refused("the store cannot hold this: \(text.count) bytes in one text")
    }
  }
}

extension PostgresSessions {
  fileprivate func repeating(
    every interval: Duration, after delay: Duration = .zero,
    _ body: @escaping @Sendable (PostgresConnection) throws -> Void
  ) -> Task<Void, Never> {
    Task {
      do { try await Task.sleep(for: delay) } catch { return }
      await ContinuousClock().repeatEvery(interval) {
        do throws(StoreError) {
          try await self.call(.urgentWrite, body)
        } catch {
          // The last result still counts. Other calls report that the store is unavailable.
        }
      }
    }
  }
}

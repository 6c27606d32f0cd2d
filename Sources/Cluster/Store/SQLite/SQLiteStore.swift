internal import Dispatch
public import RoomCore
internal import Synchronization

/// A store in one SQLite file, for one process or several on the same machine.
///
/// One thread writes (`SQLiteWriter`), and up to four others read (`SQLiteReaders`). Each read is a transaction that
/// begins after the call, so it sees everything committed before.
///
/// It only uses the files `PATH`, `PATH-wal`, `PATH-shm` and the lock `PATH.lock`. They must be on a local disk,
/// because the write-ahead log does not work over a network file system.
public final class SQLiteStore: RoomStore {
  public let identity: StoreIdentity
  private let access: Access
  private let knownSlots = Mutex<SQLiteReads.Slots?>(nil)

  private enum Access {
    case writer(SQLiteWriter)
    case readOnly(SQLiteReaders)
  }

  private init(identity: StoreIdentity, access: Access) {
    self.identity = identity
    self.access = access
  }

  deinit {
    switch access {
    case .writer(let writer): writer.stop()
    case .readOnly(let readers): readers.stop()
    }
  }

  /// Opens the file, or creates it.
  ///
  /// - Throws: `.refused` if another process uses it, or it belongs to another cluster or a newer program.
  public static func open(_ configuration: SQLiteConfiguration) async throws(StoreError) -> SQLiteStore {
    try SQLiteFile.refuseFolder(configuration.path)
    guard configuration.mode == .readOnly else {
      let (writer, identity) = try await SQLiteWriter.open(configuration).get()
      return SQLiteStore(identity: identity, access: .writer(writer))
    }
    let identity: Result<StoreIdentity, StoreError> = await withUnsafeContinuation { continuation in
      DispatchQueue.global().async {
        let identity = Result { () throws(StoreError) in
          try LogCheck.run(configuration.path, cluster: configuration.cluster)
          let connection = try SQLiteFile.open(configuration)
          do {
            return try SQLiteFile.identity(connection.pointer, configuration)
          } catch {
            throw StoreError(error)
          }
        }
        continuation.resume(returning: identity)
      }
    }
    let readers = SQLiteReaders(configuration)
    readers.start()
    return SQLiteStore(identity: try identity.get(), access: .readOnly(readers))
  }

  public var statistics: StoreStatistics {
    var statistics = StoreStatistics()
    switch access {
    case .writer(let writer): statistics = writer.statistics
    case .readOnly(let readers): statistics.readDepth = readers.depth
    }
    if let level = knownSlots.withLock({ $0?.featureLevel }) { statistics.featureLevel = level }
    return statistics
  }

  /// Reads a pragma of the writing connection, for tests.
  func writerPragma(_ name: StaticString) async throws(StoreError) -> Int64 {
    try await write { try SQLiteFile.number("PRAGMA \(name)", on: $0.connection) }
  }

  public func close() async {
    switch access {
    case .writer(let writer):
      await writer.close()
    case .readOnly(let readers):
      await withUnsafeContinuation { continuation in
        DispatchQueue.global().async {
          readers.close()
          continuation.resume()
        }
      }
    }
  }

  // MARK: Ownership

  public func claim(_ claims: [SlotClaim], for node: NodeID) async throws(StoreError) -> [Slot: Epoch] {
    try await write { try $0.claim(claims, for: node) }
  }

  public func release(_ slots: [Slot: Epoch]) async throws(StoreError) {
    try await write { session in
      for (slot, epoch) in slots { try session.release(slot, epoch) }
    }
  }

  public func slots() async throws(StoreError) -> [SlotRecord] {
    let known = knownSlots.withLock { $0 }
    let slots = try await read { try SQLiteReads.slots(unlessStill: known, from: $0) }
    knownSlots.withLock { $0 = slots }
    return slots.records
  }

  // MARK: Nodes

  public func beat(_ node: NodeID, address: String, pid: Int32) async throws(StoreError) {
    try await write { try $0.beat(node, address: address, pid: pid) }
  }

  public func nodes(punctualWithin limit: Duration) async throws(StoreError) -> [NodeRecord] {
    try await read { try SQLiteReads.nodes(from: $0) }
  }

  public func forget(_ node: NodeID) async throws(StoreError) {
    try await write { try $0.forget(node) }
  }

  // MARK: Rooms

  public func commit(_ commit: RoomCommit, completion: @escaping @Sendable (CommitOutcome) -> Void) {
    switch access {
    case .writer(let writer): writer.submit(commit, completion: completion)
    case .readOnly: commit.lane.post { completion(.failed(Self.readOnlyRefusal)) }
    }
  }

  public func load(_ room: RoomID) async throws(StoreError) -> StoredRoom? {
    try await read { try SQLiteReads.load(room, from: $0) }
  }

  public func journal(
    of room: RoomID, after: SequenceNumber, through: SequenceNumber
  ) async throws(StoreError) -> [JournalRow]? {
    try await read(.journal) { try SQLiteReads.journal(of: room, after: after, through: through, from: $0) }
  }

  public func saveSnapshot(
    _ snapshot: RoomSnapshot, slot: Slot, epoch: Epoch
  ) async throws(StoreError) -> Bool {
    try await write(bytes: snapshot.text.count) { session in
      guard try session.isPresent(slot, epoch) else { return false }
      let known = try Self.room(snapshot.room, in: slot, session)
      guard snapshot.sequence.number <= known.head else {
        throw StoreError.refused(
          "the snapshot of room \(snapshot.room) at \(snapshot.sequence) lies beyond the journal, which ends at "
            + "\(known.head)")
      }
      try session.save(snapshot, room: known.id)
      return true
    }
  }

  public func trimJournal(
    before time: Timestamp, in slots: [Slot: Epoch], limit: Int
  ) async throws(StoreError) -> Int {
    // A reader finds the rows, because that may take long, and the writer checks them again.
    let rows = try await read { try SQLiteReads.trimmable(before: time, in: slots, limit: limit, from: $0) }
    var deleted = 0
    var rest = rows[...]
    while !rest.isEmpty {
      let some = Array(rest.prefix(Self.rowsPerDelete))
      rest = rest.dropFirst(Self.rowsPerDelete)
      deleted += try await write { session in
        var count = 0
        var rooms: Set<Int64> = []
        for row in some {
          guard let epoch = slots[row.slot], try session.isPresent(row.slot, epoch) else { continue }
          if try session.delete(row) {
            count += 1
            rooms.insert(row.room)
          }
        }
        for room in rooms { try session.noteOldest(of: room) }
        return count
      }
    }
    return deleted
  }

  /// Deletes in small steps, so that commits do not wait for long.
  private static let rowsPerDelete = 500

  public func deleteRoom(
    _ room: RoomID, endingAt head: SequenceNumber, slot: Slot, epoch: Epoch
  ) async throws(StoreError) -> Bool {
    try await write { session in
      guard try session.isPresent(slot, epoch) else { return false }
      let known = try Self.room(room, in: slot, session)
      guard known.head == head.number else {
        throw StoreError.refused("room \(room) ends at \(known.head), not at \(head)")
      }
      try session.delete(room, known)
      return true
    }
  }

  // MARK: Timers

  public func dueTimers(
    at now: Timestamp, in slots: [Slot: Epoch], after: DueTimer?, limit: Int
  ) async throws(StoreError) -> [DueTimer] {
    try await read { try SQLiteReads.dueTimers(at: now, in: slots, after: after, limit: limit, from: $0) }
  }

  public func setTimer(
    _ due: Timestamp?, of room: RoomID, slot: Slot, epoch: Epoch
  ) async throws(StoreError) -> Bool {
    try await write { session in
      guard try session.isPresent(slot, epoch) else { return false }
      let known = try Self.room(room, in: slot, session)
      try session.set(timer: due, room: known.id, slot: slot)
      return true
    }
  }

  // MARK: Looking in

  public func rooms(in slots: Set<Slot>, after: RoomID?, limit: Int) async throws(StoreError) -> [RoomSummary] {
    try await read { try SQLiteReads.rooms(in: slots, after: after, limit: limit, from: $0) }
  }

  public func importRoom(
    _ room: RoomID, _ content: StoredRoom, timer: Timestamp?
  ) async throws(StoreError) {
    if let problem = content.problem {
      throw .refused("room \(room) cannot be imported: \(problem)")
    }
    let bytes = content.journal.reduce(content.snapshot?.text.count ?? 0) { $0 + $1.text.count }
    try await write(bytes: bytes) { session in
      guard try session.room(room) == nil else { throw StoreError.refused("room \(room) already exists") }
      let slot = Slot(of: room)
      let id = try session.makeRoom(room, slot: slot).id
      // Epochs from another store may be higher than this slot's present one, and the epochs of a room's rows must not
      // decrease.
      let present = try session.epoch(of: slot)
      for row in content.journal { try session.insert(row.clamped(to: present), room: id, slot: slot) }
      if let snapshot = content.snapshot { try session.save(snapshot, room: id) }
      if let timer { try session.set(timer: timer, room: id, slot: slot) }
    }
  }

  public func checkHealth() async throws(StoreError) {
    try await write { try $0.writeProbe() }
  }

  // MARK: Getting there

  private static let readOnlyRefusal = StoreError.refused("the store was opened for reading only")

  /// The room's id. Throws if it does not exist or is in another slot than the caller's.
  private static func room(
    _ room: RoomID, in slot: Slot, _ session: SQLiteSession
  ) throws -> SQLiteSession.KnownRoom {
    guard let known = try session.room(room) else { throw StoreError.refused("there is no room \(room)") }
    guard known.slot == slot.number else {
      throw StoreError.refused("room \(room) is in slot \(known.slot), not \(slot)")
    }
    return known
  }

  func write<Value: Sendable>(
    bytes: Int = 0, _ body: @escaping @Sendable (SQLiteSession) throws -> Value
  ) async throws(StoreError) -> Value {
    switch access {
    case .writer(let writer): try await writer.write(bytes: bytes, body)
    case .readOnly: throw Self.readOnlyRefusal
    }
  }

  func read<Value: Sendable>(
    _ kind: SQLiteReaders.Kind = .load, for workload: StoreWorkload = .shared,
    _ body: @escaping @Sendable (SQLiteConnection) throws -> Value
  ) async throws(StoreError) -> Value {
    switch access {
    case .readOnly(let readers):
      guard let result = await readers.read(kind, for: workload, body) else { throw .closed }
      return try result.get()
    case .writer(let writer):
      if let result = await writer.readers.read(kind, for: workload, body) { return try result.get() }
      // Any write makes the writer reconnect, or reports why it cannot.
      try await writer.write { _ in }
      guard let result = await writer.readers.read(kind, for: workload, body) else {
        throw writer.isClosing ? .closed : .unavailable("the connection is being opened again")
      }
      return try result.get()
    }
  }
}

extension JournalRow {
  fileprivate func clamped(to present: Epoch) -> JournalRow {
    JournalRow(first: first, count: count, epoch: min(epoch, present), at: at, text: text)
  }
}

internal import RoomCore
internal import Synchronization

/// Reads slots and heartbeats, which every node does several times a second, without fetching what it knows.
///
/// Each row comes with a hash of its content. Nothing is fetched if the remembered rows have the same sum of hashes as the
/// table. That needs no help from writers, so it also notices claims of earlier versions, and changes that a failover has taken
/// back. The remembered rows may be of any age, so concurrent reads need no order.
///
/// Each claim and release also replaces a token. Once no earlier version is left, unchanged tokens save hashing the slots.
final class PostgresRoster: Sendable {
  private struct Slots {
    var records = Slot.all.map { SlotRecord(slot: $0, epoch: .zero, owner: nil) }
    /// No row has a negative one.
    var hashes = [Int64](repeating: -1, count: Slot.count)
    /// Read before the rows.
    var tokens: String?
    var hashedAt = ContinuousClock.now
  }

  private struct Heartbeat {
    let record: NodeRecord
    let isPunctual: Bool
    let hash: Int64
  }

  private let slots = Mutex(Slots())
  private let heartbeats = Mutex<[Heartbeat]>([])
  /// As of the last read of the slots.
  let featureLevel = Atomic(0)

  /// 48 bits, so that sums do not overflow.
  private static func hash(of text: String, seed: String) -> String {
    "(hashtextextended(\(text), \(seed)) & \(Int64(1) << 48 - 1))"
  }

  // MARK: Slots

  private static let slotHash = hash(of: "coalesce(owner, '')", seed: "epoch * \(Slot.count) + slot + 1")
  private static let slotSum = PostgresStatement("slot_sum", "SELECT sum(\(slotHash))::int8 FROM slots")
  private static let changedSlots = PostgresStatement(
    "changed_slots", "SELECT slot, epoch, owner, \(slotHash) FROM slots WHERE \(slotHash) <> ($1::int8[])[slot + 1]")

  private static let tokenRows = "meta WHERE key LIKE '\(CopiedSchema.slotTokenPrefix)%'"

  /// Common table expressions for a statement that changes slots. Unlike a counter, a token makes no writer wait for
  /// another, and does not return after a failover.
  static let replaceToken = """
    old_tokens AS (DELETE FROM meta WHERE key IN (SELECT key FROM \(tokenRows) FOR UPDATE SKIP LOCKED)),
    new_token AS (INSERT INTO meta VALUES ('\(CopiedSchema.slotTokenPrefix)' || random() || clock_timestamp(), ''))
    """

  private static let readTokens = PostgresStatement(
    "slot_tokens", "SELECT string_agg(key, ''), (\(FeatureLevel.query)) FROM \(tokenRows)")

  /// Finds changes that have left no token, such as an operator's own SQL.
  private static let hashInterval = Duration.seconds(10)

  func slots(from connection: PostgresConnection) throws -> [SlotRecord] {
    var known = slots.withLock { $0 }
    let (row, now) = (try connection.run(Self.readTokens), connection.clock.now)
    featureLevel.store(row.int(0, 1), ordering: .relaxed)
    let tokens = row.int(0, 1) >= FeatureLevel.sharedEventBodies.rawValue ? row.asText(0) : nil
    if tokens != nil, tokens == known.tokens, now < known.hashedAt + Self.hashInterval { return known.records }
    (known.tokens, known.hashedAt) = (tokens, now)
    if try connection.run(Self.slotSum).int64(0, 0) != known.hashes.reduce(0, +) {
      try Self.update(&known, from: connection)
    }
    slots.withLock { $0 = known }
    return known.records
  }

  private static func update(_ known: inout Slots, from connection: PostgresConnection) throws {
    var parameters = PostgresParameters()
    parameters.add(known.hashes)
    let result = try connection.run(Self.changedSlots, parameters)
    for row in result.rows {
      let slot = Slot(result.int(row, 0))
      known.records[slot.number] = SlotRecord(
        slot: slot, epoch: Epoch(result.int64(row, 1)),
        owner: result.isNull(row, 2) ? nil : NodeID(result.string(row, 2)))
      known.hashes[slot.number] = result.int64(row, 3)
    }
  }

  // MARK: Heartbeats

  /// All ages are measured at the same moment. `$1` is the greatest age that is punctual. In a subquery its value
  /// cannot make a plan look cheaper, so the server keeps one.
  private static let beats = """
    (SELECT *, \(PostgresSchema.micros("heartbeat")) AS written,
       heartbeat > (SELECT statement_timestamp() - $1::int8 * interval '1 millisecond') AS is_punctual FROM nodes) AS beats
    """
  /// The time of a punctual heartbeat is left out, because it changes all the time.
  private static let beatHash = hash(
    of: "concat_ws(' ', node, address, pid)", seed: "CASE WHEN is_punctual THEN 0 ELSE written END")
  private static let nowAndLevel = "\(PostgresHeartbeats.now), (\(FeatureLevel.query))"
  private static let beatSum = PostgresStatement(
    "beat_sum", "SELECT sum(\(beatHash))::int8, min(written) FILTER (WHERE is_punctual), \(nowAndLevel) FROM \(beats)")
  private static let allBeats = PostgresStatement(
    "all_beats",
    "SELECT node, address, pid, written, is_punctual::int4, \(beatHash), \(nowAndLevel) FROM \(beats) ORDER BY node")

  /// As `RoomStore.nodes(punctualWithin:)`; nil if the store has the level for `PostgresNodes`.
  func legacyNodes(punctualWithin limit: Duration, from connection: PostgresConnection) throws -> [NodeRecord]? {
    let parameters = [RecordValue.integer(limit.clampedMillis)]
    if limit > .zero {
      let known = heartbeats.withLock { $0 }
      guard let sum = try connection.runLegacy(Self.beatSum, parameters) else { return nil }
      if sum.int64(0, 0) == known.reduce(0, { $0 &+ $1.hash }) {
        return known.map { beat in
          let age = sum.int64(0, 2) - (beat.isPunctual ? sum.int64(0, 1) : beat.record.writtenAt)
          return NodeRecord(
            node: beat.record.node, address: beat.record.address, pid: beat.record.pid, age: .microseconds(max(0, age)),
            writtenAt: beat.record.writtenAt)
        }
      }
    }
    guard let result = try connection.runLegacy(Self.allBeats, parameters) else { return nil }
    let read = result.rows.map { row in
      Heartbeat(
        record: NodeRecord(
          node: NodeID(result.string(row, 0)), address: result.string(row, 1),
          pid: Int32(truncatingIfNeeded: result.int64(row, 2)),
          age: .microseconds(max(0, result.int64(row, 6) - result.int64(row, 3))), writtenAt: result.int64(row, 3)),
        isPunctual: result.bool(row, 4), hash: result.int64(row, 5))
    }
    heartbeats.withLock { $0 = read }
    return read.map(\.record)
  }
}

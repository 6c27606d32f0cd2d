internal import RoomCore
internal import Synchronization

/// Reads slots and heartbeats, which every node does several times a second, without fetching what it knows.
///
/// Each row comes with a hash of its content. A read first asks for the sum of all hashes, and is done if the rows
/// that it remembers have the same sum. No writer has to mark its changes. So this also notices claims of earlier
/// versions, and changes that a failover has taken back. The remembered rows may be of any age, so concurrent reads
/// need no order.
final class PostgresRoster: Sendable {
  private struct Slots {
    var records = Slot.all.map { SlotRecord(slot: $0, epoch: .zero, owner: nil) }
    /// No row has a negative one.
    var hashes = [Int64](repeating: -1, count: Slot.count)
  }

  private struct Heartbeat {
    let record: NodeRecord
    let isPunctual: Bool
    let hash: Int64
  }

  private let slots = Mutex(Slots())
  private let heartbeats = Mutex<[Heartbeat]>([])

  /// 48 bits, so that sums do not overflow.
  private static func hash(of text: String, seed: String) -> String {
    "(hashtextextended(\(text), \(seed)) & \(Int64(1) << 48 - 1))"
  }

  // MARK: Slots

  private static let slotHash = hash(of: "coalesce(owner, '')", seed: "epoch * \(Slot.count) + slot + 1")
  private static let slotSum = PostgresStatement("slot_sum", "SELECT sum(\(slotHash))::int8 FROM slots")
  private static let changedSlots = PostgresStatement(
    "changed_slots", "SELECT slot, epoch, owner, \(slotHash) FROM slots WHERE \(slotHash) <> ($1::int8[])[slot + 1]")

  func slots(from connection: PostgresConnection) throws -> [SlotRecord] {
    var known = slots.withLock { $0 }
    if try connection.run(Self.slotSum).int64(0, 0) == known.hashes.reduce(0, +) { return known.records }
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
    slots.withLock { $0 = known }
    return known.records
  }

  // MARK: Heartbeats

  /// All ages are measured at the same moment. `$1` is the greatest age that is punctual.
  private static let beats = """
    (SELECT *, \(PostgresSchema.micros("heartbeat")) AS written,
       heartbeat > statement_timestamp() - $1::int8 * interval '1 millisecond' AS is_punctual FROM nodes) AS beats
    """
  /// The time of a punctual heartbeat is left out, because it changes all the time.
  private static let beatHash = hash(
    of: "concat_ws(' ', node, address, pid)", seed: "CASE WHEN is_punctual THEN 0 ELSE written END")
  private static let now = PostgresSchema.micros("statement_timestamp()")
  private static let beatSum = PostgresStatement(
    "beat_sum", "SELECT sum(\(beatHash))::int8, min(written) FILTER (WHERE is_punctual), \(now) FROM \(beats)")
  private static let allBeats = PostgresStatement(
    "all_beats",
    "SELECT node, address, pid, written, is_punctual::int4, \(beatHash), \(now) FROM \(beats) ORDER BY node")

  /// As `RoomStore.nodes(punctualWithin:)`.
  func nodes(punctualWithin limit: Duration, from connection: PostgresConnection) throws -> [NodeRecord] {
    let parameters = PostgresParameters([.integer(Int64(limit.clampedMillis))])
    if limit > .zero {
      let known = heartbeats.withLock { $0 }
      let sum = try connection.run(Self.beatSum, parameters)
      if sum.int64(0, 0) == known.reduce(0, { $0 &+ $1.hash }) {
        return known.map { beat in
          let age = sum.int64(0, 2) - (beat.isPunctual ? sum.int64(0, 1) : beat.record.writtenAt)
          return NodeRecord(
            node: beat.record.node, address: beat.record.address, pid: beat.record.pid, age: .microseconds(max(0, age)),
            writtenAt: beat.record.writtenAt)
        }
      }
    }
    let result = try connection.run(Self.allBeats, parameters)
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

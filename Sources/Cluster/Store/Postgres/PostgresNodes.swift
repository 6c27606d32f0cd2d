internal import RoomCore
internal import Synchronization

/// Writes and reads nodes' heartbeats, from `FeatureLevel.heartbeatTable` on.
///
/// `nodes` says who exists, and `PostgresHeartbeats` when each has written. A node that comes, goes or returns from a silence
/// also inserts a *change*. Without one, a reader knows who writes, and if the oldest of their heartbeats is punctual, all
/// are. So it usually reads one row.
final class PostgresNodes: Sendable {
  private typealias Table = PostgresHeartbeats

  /// A heartbeat after a longer gap is a change.
  private static let maxGap = Duration.seconds(5)
  /// For how long readers watch a heartbeat or a change. A write that becomes visible too late for that has taken more
  /// than `maxGap`, so the next one is a change.
  private static let window = maxGap * 2
  /// Finds what an operator's own SQL has changed.
  private static let reloadInterval = Duration.seconds(600)

  // MARK: Writing

  private static let addChange = "INSERT INTO heartbeats SELECT '\(Table.Kind.change)', '', \(PostgresMark.now)"
  private static let lastBeat = Table.latest(of: .node, named: "node")
  private static let registeredAt = PostgresSchema.micros("heartbeat")

  /// One heartbeat a day counts as a change, and each change deletes expired nodes.
  private static let beat = PostgresStatement(
    "beat",
    """
    WITH \(Table.replace(.node)), changed AS (
      INSERT INTO nodes (node, address, pid, heartbeat) SELECT $1, $2::text, $3::int8, clock_timestamp()
      WHERE NOT EXISTS (
        SELECT FROM old, new, nodes WHERE new.at - old.at BETWEEN 0 AND \(maxGap.clampedMillis)000
          AND node = $1 AND address = $2 AND pid = $3 AND heartbeat > now() - interval '1 day')
      ON CONFLICT (node) DO UPDATE SET address = excluded.address, pid = excluded.pid, heartbeat = excluded.heartbeat
      RETURNING node
    ), expired AS (
      DELETE FROM nodes WHERE EXISTS (SELECT FROM changed) AND node <> $1
        AND coalesce(\(lastBeat), \(registeredAt)) < \(Table.ago(Table.retention))
      RETURNING \(Table.latest("ctid", of: .node, named: "node")) AS id
    ), deleted AS (DELETE FROM heartbeats WHERE ctid = ANY (ARRAY(SELECT id FROM expired)))
    \(addChange) FROM changed ON CONFLICT DO NOTHING
    """)

  private static let legacyBeat = PostgresStatement(
    "beat",
    """
    WITH old AS (
      DELETE FROM nodes WHERE heartbeat < clock_timestamp() - interval '7 days' AND node <> $1
        AND (\(FeatureLevel.query)) < \(FeatureLevel.heartbeatTable.rawValue))
    INSERT INTO nodes (node, address, pid, heartbeat) VALUES ($1, $2, $3::int8, clock_timestamp())
    ON CONFLICT (node) DO UPDATE SET address = excluded.address, pid = excluded.pid, heartbeat = excluded.heartbeat
    RETURNING (\(FeatureLevel.query))
    """)

  static func beat(_ node: NodeID, address: String, pid: Int32, on connection: PostgresConnection) throws {
    let values: [RecordValue] = [.text(node.name), .text(address), .integer(Int64(pid))]
    if try connection.runLegacy(legacyBeat, values) != nil { return }
    try Table.run(beat, values, locking: node.name, on: connection)
  }

  private static let deleteNode = "WITH gone AS (DELETE FROM nodes WHERE node = $1)"
  private static let legacyForget = PostgresStatement("forget", "\(deleteNode) \(FeatureLevel.query)")
  private static let forget = PostgresStatement(
    "forget",
    """
    \(deleteNode), deleted AS (DELETE FROM heartbeats WHERE ctid = \(Table.latest("ctid", of: .node, named: "$1")))
    \(addChange) ON CONFLICT DO NOTHING
    """)

  static func forget(_ node: NodeID, on connection: PostgresConnection) throws {
    if try connection.runLegacy(legacyForget, [.text(node.name)]) != nil { return }
    try Table.run(forget, [.text(node.name)], locking: node.name, on: connection)
  }

  // MARK: Reading

  /// The result of an earlier read. Any one will do, so concurrent reads need no order.
  private struct Known {
    struct Node {
      let id: NodeID
      let address: String
      let pid: Int32
      var writtenAt: Int64
      var isWatched = false
    }

    let timeline: PostgresTimeline
    let loadedAt: ContinuousClock.Instant
    var nodes: [Node]
    /// By the store's clock, like `oldest`.
    var readAt: Int64
    /// The number of changes since `windowStart`.
    var changes: Int64
    /// No watched heartbeat is older.
    var oldest: Int64 = 0

    var windowStart: Int64 { readAt - window.clampedMillis * 1000 }

    func age(of time: Int64) -> Duration { .microseconds(max(0, readAt - time)) }
    func isPunctual(within limit: Duration) -> Bool { age(of: oldest) < min(limit, window) }

    /// Call it when all times are exact.
    mutating func watchRecent() {
      for index in nodes.indices { nodes[index].isWatched = nodes[index].writtenAt > windowStart }
      oldest = nodes.filter(\.isWatched).map(\.writtenAt).min() ?? windowStart
    }

    func records(isExact: Bool) -> [NodeRecord] {
      nodes.map {
        NodeRecord(
          node: $0.id, address: $0.address, pid: $0.pid, age: age(of: $0.isWatched && !isExact ? oldest : $0.writtenAt),
          writtenAt: $0.writtenAt)
      }
    }
  }

  private let known = Mutex<Known?>(nil)

  /// Counted, because changes may commit in another order than that of their times.
  private static func changes(since time: String) -> String {
    "(SELECT count(*) FROM heartbeats WHERE kind = '\(Table.Kind.change)' AND name = '' AND at > \(time))"
  }

  private static let header = "(SELECT \(Table.now)), \(changes(since: Table.ago(window)))"
  private static let allNodes = PostgresStatement(
    "all_nodes", "SELECT \(header), node, address, pid, \(lastBeat), \(registeredAt) FROM nodes ORDER BY node")
  private static let watchedBeats = PostgresStatement(
    "watched_beats",
    """
    SELECT \(header), \(changes(since: "$1")), name, at FROM heartbeats
    WHERE \(Table.isNodeByTime) AND at >= $2 ORDER BY at LIMIT $3
    """)

  /// As `RoomStore.nodes(punctualWithin:)`.
  func nodes(punctualWithin limit: Duration, from connection: PostgresConnection) throws -> [NodeRecord] {
    // A new connection may lead to a server that has lost writes.
    guard var next = known.withLock({ $0 }), next.timeline == connection.timeline,
      next.loadedAt > max(connection.openedAt, connection.clock.now - Self.reloadInterval)
    else { return try load(from: connection) }
    if next.isPunctual(within: limit) {
      guard try Self.readWatched(&next, maxRows: 1, from: connection) != nil else { return try load(from: connection) }
      if next.isPunctual(within: limit) {
        known.withLock { $0 = next }
        return next.records(isExact: false)
      }
    }
    guard let times = try Self.readWatched(&next, maxRows: .max, from: connection),
      next.nodes.allSatisfy({ !$0.isWatched || times[$0.id] != nil })
    else { return try load(from: connection) }
    for (index, node) in next.nodes.enumerated() { next.nodes[index].writtenAt = times[node.id] ?? node.writtenAt }
    next.watchRecent()
    known.withLock { $0 = next }
    return next.records(isExact: true)
  }

  /// - Returns: the oldest heartbeats; nil after a change, or if the store's clock has gone back.
  private static func readWatched(
    _ known: inout Known, maxRows: Int64, from connection: PostgresConnection
  ) throws -> [NodeID: Int64]? {
    let values = [known.windowStart, known.oldest, maxRows].map(RecordValue.integer)
    let result = try Table.run(watchedBeats, values, on: connection)
    guard result.count > 0, result.int64(0, 0) >= known.readAt, result.int64(0, 2) == known.changes else { return nil }
    (known.readAt, known.changes, known.oldest) = (result.int64(0, 0), result.int64(0, 1), result.int64(0, 4))
    return result.rows.reduce(into: [:]) { $0[NodeID(result.string($1, 3))] = result.int64($1, 4) }
  }

  private func load(from connection: PostgresConnection) throws -> [NodeRecord] {
    let loadedAt = connection.clock.now
    let result = try Table.run(Self.allNodes, on: connection)
    guard result.count > 0 else { return [] }
    let nodes = result.rows.map { row in
      Known.Node(
        id: NodeID(result.string(row, 2)), address: result.string(row, 3),
        pid: Int32(truncatingIfNeeded: result.int64(row, 4)), writtenAt: result.optional(row, 5) ?? result.int64(row, 6)
      )
    }
    var loaded = Known(
      timeline: connection.timeline, loadedAt: loadedAt, nodes: nodes, readAt: result.int64(0, 0),
      changes: result.int64(0, 1))
    loaded.watchRecent()
    // A heartbeat from before the level was raised is not in the index by time.
    let isIndexed = zip(result.rows, loaded.nodes).allSatisfy { !$1.isWatched || !result.isNull($0, 5) }
    known.withLock { $0 = isIndexed ? loaded : nil }
    return loaded.records(isExact: true)
  }
}

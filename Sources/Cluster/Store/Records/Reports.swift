public import RoomCore

/// A stored report that is not processed yet.
public struct StoredReport: Sendable, Equatable {
  /// The row's number. Later reports have higher ones.
  public let number: Int64
  public let room: RoomID
  public let sequence: SequenceNumber
  public let at: Timestamp
  public let text: [UInt8]

  fileprivate static let rooms = RowList.select("$1", "name text")

  fileprivate init(_ row: RecordRow) throws {
    (number, room, sequence, at) = try (row["id"], row["room"], SequenceNumber(row["sequence"]), row["at"])
    text = Array((try row["text"] as String).utf8)
  }
}

extension RecordTransaction {
  /// The oldest reports of some rooms, in order.
  public func reports(of rooms: [RoomID], limit: Int) throws -> [StoredReport] {
    // `+ 0` keeps the planner from scanning the whole backlog in the order of ids.
    let sql = """
      SELECT id, room, sequence, at, text FROM outbox WHERE room \(indexedIn(StoredReport.rooms)) ORDER BY id + 0 LIMIT $2
      """
    return try run(sql, RowList(rooms.map { [$0] }).text, limit).map(StoredReport.init)
  }

  /// Removes a report. Call this in the transaction that processes it, so that it takes effect once.
  public func remove(_ report: StoredReport) throws {
    try run("DELETE FROM outbox WHERE id = $1", report.number)
  }

  /// A room's next reports: at most 64, and none after the one that exceeds 256 KiB. The cost does not grow with its backlog.
  package func oldestReports(of room: RoomID) throws -> [StoredReport] {
    // With `room = $1` the planner may scan all rooms' reports in the order of ids.
    let sql = """
      SELECT id, room, sequence, at, text FROM (
        SELECT *, sum(length(text)) OVER (ORDER BY id) - length(text) AS earlier
        FROM (SELECT * FROM outbox WHERE room >= $1 AND room <= $1 ORDER BY room, id LIMIT 64) AS oldest
      ) AS counted WHERE earlier < 262144 ORDER BY id
      """
    return try run(sql, room).map(StoredReport.init)
  }

  /// Removes a report, and the earlier ones of its room.
  package func removeReports(through last: StoredReport) throws {
    try run("DELETE FROM outbox WHERE room = $1 AND id <= $2", last.room, last.number)
  }

  /// Rooms with reports, by name.
  package func roomsWithReports(after: RoomID?, limit: Int) throws -> [RoomID] {
    try values(
      RoomID.self, "SELECT DISTINCT room FROM outbox WHERE room > $1 ORDER BY room LIMIT $2", after?.name ?? "", limit)
  }

  /// The number of reports, counted up to 10 000, and the time of the oldest.
  package func reportBacklog() throws -> (waiting: Int, oldestDue: Timestamp?) {
    let rows = try run("SELECT count(*) AS n, min(at) AS at FROM (SELECT at FROM outbox ORDER BY id LIMIT 10000) AS o")
    return try rows.first.map { try ($0["n"], $0["at"]) } ?? (0, nil)
  }

  /// Rooms with reports, longest waiting first, each with the number and the time of one report.
  ///
  /// - Parameter after: a number from an earlier call, to continue after it.
  public func reportingRooms(after: Int64 = 0, limit: Int) throws -> [(room: RoomID, number: Int64, at: Timestamp)] {
    try run("SELECT room, id, at FROM outbox WHERE id > $1 ORDER BY id LIMIT $2", after, limit)
      .map { try ($0["room"], $0["id"], $0["at"]) }
  }
}

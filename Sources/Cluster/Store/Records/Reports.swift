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

  /// Rooms with reports, longest waiting first, each with the number and the time of one report.
  ///
  /// - Parameter after: a number from an earlier call, to continue after it.
  public func reportingRooms(after: Int64 = 0, limit: Int) throws -> [(room: RoomID, number: Int64, at: Timestamp)] {
    try run("SELECT room, id, at FROM outbox WHERE id > $1 ORDER BY id LIMIT $2", after, limit)
      .map { try ($0["room"], $0["id"], $0["at"]) }
  }
}

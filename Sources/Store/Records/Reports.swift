public import RoomCore

/// A stored report that is not processed yet.
public struct StoredReport: Sendable, Equatable {
  /// The row's number. Later reports have higher ones.
  public let number: Int64
  public let sequence: SequenceNumber
  public let at: Timestamp
  public let text: [UInt8]
}

extension RecordTransaction {
  /// A room's reports, in order.
  public func reports(of room: RoomID, limit: Int) throws -> [StoredReport] {
    try run("SELECT id, sequence, at, text FROM outbox WHERE room = $1 ORDER BY id LIMIT $2", room, limit).map { row in
      try StoredReport(
        number: row["id"], sequence: SequenceNumber(row["sequence"]), at: row["at"],
        text: Array((row["text"] as String).utf8))
    }
  }

  /// Removes a report. Call this in the transaction that processes it, so that it takes effect once.
  public func remove(_ report: StoredReport) throws {
    try run("DELETE FROM outbox WHERE id = $1", report.number)
  }

  /// Rooms with reports, longest waiting first, each with the number of one report.
  ///
  /// - Parameter after: a number from an earlier call, to continue after it.
  public func reportingRooms(after: Int64 = 0, limit: Int) throws -> [(room: RoomID, number: Int64)] {
    try run("SELECT room, id FROM outbox WHERE id > $1 ORDER BY id LIMIT $2", after, limit)
      .map { try ($0["room"], $0["id"]) }
  }
}

public import RoomCore

/// A stored report that is not processed yet.
public struct StoredReport: Sendable, Equatable {
  /// The row's number. Later reports have higher ones.
  public let number: Int64
  public let room: RoomID
  public let sequence: SequenceNumber
  public let at: Timestamp
  public let text: [UInt8]

  /// How many rooms' reports can be read at once.
  public static let mostRooms = 20

  fileprivate static let select = "SELECT id, room, sequence, at, text FROM outbox"
  fileprivate static let ofRooms = """
    \(select) WHERE room IN (\((2...mostRooms + 1).map { "$\($0)" }.joined(separator: ", "))) ORDER BY room, id LIMIT $1
    """

  fileprivate init(_ row: RecordRow) throws {
    (number, room, sequence, at) = try (row["id"], row["room"], SequenceNumber(row["sequence"]), row["at"])
    text = Array((try row["text"] as String).utf8)
  }
}

extension RecordTransaction {
  /// A room's reports, in order.
  public func reports(of room: RoomID, limit: Int) throws -> [StoredReport] {
    try run("\(StoredReport.select) WHERE room = $1 ORDER BY id LIMIT $2", room, limit).map(StoredReport.init)
  }

  /// The reports of up to `StoredReport.mostRooms` rooms, in order. The limit leaves out later reports of some rooms.
  public func reports(of rooms: some Collection<RoomID>, limit: Int) throws -> [StoredReport] {
    let names = rooms.map(\.name) + repeatElement("", count: StoredReport.mostRooms - rooms.count)
    return try run(StoredReport.ofRooms, with: [limit] + names).map(StoredReport.init).sorted { $0.number < $1.number }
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

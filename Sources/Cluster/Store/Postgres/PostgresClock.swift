internal import Logging
internal import RoomCore
internal import Synchronization

/// Compares a `CheckedClock` with the server's, and leaves the result for processes that start later.
final class PostgresClock: Sendable {
  /// When a process last agreed with the server's clock.
  static let key = CopiedSchema.notePrefix + "clock"
  private static let legacyTime = "(SELECT value::int8 FROM meta WHERE key = '\(key)')"
  private static let legacyRead = PostgresStatement(
    "read_clock", "SELECT \(PostgresMark.now) / 1000, \(legacyTime) / 1000, (\(FeatureLevel.query))")
  private static let read = PostgresStatement(
    "read_clock",
    "SELECT \(PostgresMark.now) / 1000, coalesce(\(PostgresHeartbeats.latest(of: .note, named: "'\(key)'")), \(legacyTime)) / 1000"
  )

  private let clock: CheckedClock
  private let logger: Logger?
  private let last = Mutex((verdict: CheckedClock.Verdict.agreed, offset: Duration.zero))

  init(_ clock: CheckedClock, logger: Logger?) {
    self.clock = clock
    self.logger = logger
  }

  /// How far the system's clock is ahead of the server's.
  var offset: Duration { last.withLock { $0.offset } }

  func compare(on connection: PostgresConnection) throws(PostgresFailure) {
    let legacy = try connection.runLegacy(Self.legacyRead)
    let row = if let legacy { legacy } else { try PostgresHeartbeats.run(Self.read, on: connection) }
    let (now, agreedAt) = (Timestamp(millis: row.int64(0, 0)), row.optional(0, 1).map(Timestamp.init(millis:)))
    let (verdict, offset) = clock.compare(with: now, agreedAt: agreedAt)
    if last.withLock({ exchange(&$0, with: (verdict, offset)) }).verdict != verdict { log(verdict, offset) }
    if verdict == .agreed, agreedAt.map({ CheckedClock.agree(now, $0) }) != true {
      guard connection.usesHeartbeatTable else { return try PostgresMark.touch(Self.key, on: connection) }
      try PostgresHeartbeats.touch(note: Self.key, on: connection)
    } else if verdict == .storeIsWrong, agreedAt != nil {
      try connection.run("DELETE FROM meta WHERE key = '\(Self.key)'")
      if connection.usesHeartbeatTable { try PostgresHeartbeats.delete(note: Self.key, on: connection) }
    }
  }

  private func log(_ verdict: CheckedClock.Verdict, _ offset: Duration) {
    let difference =
      "clock skew: this machine is \(abs(offset.components.seconds)) s \(offset > .zero ? "ahead of" : "behind") PostgreSQL"
    switch verdict {
    case .agreed: logger?.notice("this machine's clock agrees with PostgreSQL's again")
    case .systemIsWrong: logger?.warning("\(difference), so this process uses PostgreSQL's time: check NTP here")
    case .storeIsWrong: logger?.warning("\(difference), whose clock has jumped: check NTP there")
    case .unknown: logger?.warning("\(difference), and this process uses its own time: check NTP on both")
    }
  }
}

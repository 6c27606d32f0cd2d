internal import CPostgres
internal import Foundation
internal import RoomCore

/// A connection, used by one thread at a time. It blocks that thread, but never longer than a statement's timeout.
///
/// libpq's own blocking calls would wait for ever for a server that hangs while its kernel still answers. So statements
/// are sent asynchronously, and the socket is polled for the answer.
final class PostgresConnection {
  let pointer: OpaquePointer
  var prepared: Set<String> = []
  /// Only in a pipeline.
  var unanswered: [Unanswered] = []
  let recordStatements = RecordStatements()
  let clock = ContinuousClock()
  /// The timeout for a statement.
  var answerTimeout: Duration
  /// The server's timeline when the connection was opened.
  var timeline = PostgresTimeline()
  var server = PostgresServerInfo()
  /// Set by `PostgresStandby`.
  var mayWrite = false
  /// When the present call was given this connection.
  var callBeganAt = ContinuousClock.now
  /// Whether the last statement outside of a pipeline has changed or returned a row.
  private(set) var hasAffectedRows = false

  /// Whether this connection has seen `FeatureLevel.heartbeatTable`.
  var usesHeartbeatTable = false
  let openedAt: ContinuousClock.Instant

  /// - Parameter host: nil for the first that accepts the connection.
  init(_ settings: PostgresConfiguration, host: PostgresConnector.Host? = nil) throws(PostgresFailure) {
    answerTimeout = settings.answerTimeout
    pointer = try settings.connector.connect(settings, to: host)
    openedAt = .now
    PQsetnonblocking(pointer, 1)
    PQsetNoticeProcessor(pointer, { _, _ in }, nil)
  }

  deinit { PQfinish(pointer) }

  /// The server process of this connection, as reported when it was opened. A pooler reports something else.
  var process: Int32 { PQbackendPID(pointer) }

  /// From 0 to below 1, different for each connection.
  var share: Double { Double(process.magnitude % 16) / 16 }

  /// Whether the connection is still open, as far as the kernel knows.
  var isSound: Bool {
    guard PQstatus(pointer) == CONNECTION_OK else { return false }
    var poller = pollfd(fd: PQsocket(pointer), events: Int16(POLLIN), revents: 0)
    while poll(&poller, 1, 0) > 0 {
      // Unexpected data: a notice, or the reason for the end and then the end.
      guard PQconsumeInput(pointer) == 1, PQstatus(pointer) == CONNECTION_OK else { return false }
    }
    return true
  }

  // MARK: Statements

  /// Runs statements without parameters, for setup and transaction control.
  ///
  /// - Returns: the rows of the last one, as text.
  @discardableResult
  func run(_ sql: String) throws(PostgresFailure) -> PostgresResult {
    try send { PQsendQuery(pointer, sql) }
  }

  /// Runs a prepared statement.
  func run(
    _ statement: PostgresStatement, _ parameters: PostgresParameters = PostgresParameters()
  ) throws(PostgresFailure) -> PostgresResult {
    if !prepared.contains(statement.name) {
      _ = try send { PQsendPrepare(pointer, statement.name, statement.sql, 0, nil) }
      prepared.insert(statement.name)
    }
    return try send { send(statement, parameters) }
  }

  /// - Returns: 0 if libpq refuses it.
  func send(_ statement: PostgresStatement, _ parameters: PostgresParameters) -> Int32 {
    let count = parameters.places.count
    let lengths = parameters.places.map { Int32($0?.count ?? 0) }
    let formats = [Int32](repeating: 1, count: count)
    return parameters.bytes.withUnsafeBytes { bytes in
      // An empty buffer may have no address, which libpq would treat as NULL.
      let empty: StaticString = ""
      let start = bytes.baseAddress ?? UnsafeRawPointer(empty.utf8Start)
      let values = parameters.places.map { place in
        place.map { (start + $0.lowerBound).assumingMemoryBound(to: CChar.self) }
      }
      return PQsendQueryPrepared(pointer, statement.name, Int32(count), values, lengths, formats, 1)
    }
  }

  /// Runs `body` in a transaction, which is rolled back if it throws.
  func transaction<Value>(_ begin: String = "BEGIN", _ body: () throws -> Value) throws -> Value {
    try run(begin)
    let value: Value
    do {
      value = try body()
    } catch {
      if let failure = error as? PostgresFailure, failure.isConnectionLost { throw failure }
      try run("ROLLBACK")
      throw error
    }
    try run("COMMIT")
    return value
  }

  // MARK: Waiting

  func send(_ statement: () -> Int32) throws(PostgresFailure) -> PostgresResult {
    let deadline = clock.now + answerTimeout
    guard statement() == 1 else { throw lost }
    try flush(until: deadline)
    var last: PostgresResult?
    var failure: PostgresFailure?
    while let result = try nextResult(until: deadline) {
      switch PQresultStatus(result) {
      case PGRES_COMMAND_OK, PGRES_TUPLES_OK:
        hasAffectedRows = strcmp(PQcmdTuples(result), "0") != 0
        last = PostgresResult(result)
      default:
        failure = failure ?? self.failure(result)
        PQclear(result)
      }
    }
    if PQstatus(pointer) != CONNECTION_OK { throw .lost(failure?.message ?? lost.message) }
    if let failure { throw failure }
    guard let last else { throw .lost("the server did not answer") }
    return last
  }

  func flush(until deadline: ContinuousClock.Instant) throws(PostgresFailure) {
    // While the server's buffer is full its output must be read, or both sides wait for each other.
    while true {
      let rest = PQflush(pointer)
      guard rest >= 0 else { throw lost }
      if rest == 0 { return }
      if try wait(for: Int16(POLLIN | POLLOUT), until: deadline) & Int16(POLLIN) != 0 { try consume() }
    }
  }

  /// - Returns: nil at the end of a statement's results.
  func nextResult(until deadline: ContinuousClock.Instant) throws(PostgresFailure) -> OpaquePointer? {
    // Older versions of libpq leave the rest of a TLS record above 8 KB inside OpenSSL, where `poll` does not see it. So
    // they read again as soon as the socket is empty, and from time to time in case that read has begun another record.
    let isEncrypted = PQsslInUse(pointer) == 1
    var maxWaitMillis = isEncrypted ? Self.tlsPollMillis : .max
    while PQisBusy(pointer) == 1 {
      let events = try wait(for: Int16(POLLIN), until: deadline, maxMillis: maxWaitMillis)
      try consume()
      if isEncrypted { maxWaitMillis = events == 0 ? Self.tlsPollMillis : 0 }
    }
    return PQgetResult(pointer)
  }

  private static let tlsPollMillis: Int32 = 50

  private func consume() throws(PostgresFailure) {
    guard PQconsumeInput(pointer) == 1 else { throw lost }
  }

  /// - Returns: the events that have occurred; none after `maxMillis`.
  private func wait(
    for events: Int16, until deadline: ContinuousClock.Instant, maxMillis: Int32 = .max
  ) throws(PostgresFailure) -> Int16 {
    let left = deadline - clock.now
    guard left > .zero else { throw .lost("the server did not answer within \(answerTimeout)") }
    var poller = pollfd(fd: PQsocket(pointer), events: events, revents: 0)
    // Rounded up, so that the last poll does not return immediately.
    let count = poll(&poller, 1, min(maxMillis, Int32(clamping: left.clampedMillis + 1)))
    guard count >= 0 || errno == EINTR else { throw .lost(String(cString: strerror(errno))) }
    return count > 0 ? poller.revents : 0
  }

  /// The connection's last error.
  var lost: PostgresFailure { .lost(Self.message(of: pointer)) }

  func failure(_ result: OpaquePointer) -> PostgresFailure {
    func field(_ name: Character) -> String? {
      PQresultErrorField(result, Int32(name.asciiValue ?? 0)).map { String(cString: $0) }
    }
    let message = field("M") ?? Self.message(of: pointer)
    return PostgresFailure(
      state: field("C") ?? "", message: message, isConnectionLost: PQstatus(pointer) != CONNECTION_OK)
  }

  static func message(of pointer: OpaquePointer) -> String {
    let text = String(cString: PQerrorMessage(pointer))
    return text.split(separator: "\n").map { $0.drop { $0 == " " || $0 == "\t" } }.joined(separator: "; ")
  }
}

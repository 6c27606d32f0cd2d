public import Logging

/// How a SQLite store is opened.
public struct SQLiteConfiguration: Sendable {
  /// Who else may have the file open.
  public enum Mode: Sendable {
    /// Only this process writes. Another writer is refused.
    case exclusive
    /// Several processes of a cluster on one machine write, one at a time (`FileLock.withWriteAccess`).
    case shared
    /// Only reads, even while a server runs: takes no lock and never writes.
    case readOnly
  }

  public var path: String
  /// Must be the name with which the file was created.
  public var cluster: String
  /// The history id for a new file: a random string.
  public var history: String
  public var mode: Mode
  public var records: [RecordMigration] = []
  /// For the progress of migrations.
  public var logger: Logger?

  public var bounds = GroupBounds()
  /// The maximum size of a commit or snapshot, 64 MiB by default.
  public var maxTextBytes: Int32 = 64 << 20
  /// How long to wait for another process's write lock, 5 s by default. Longer: tolerates a slow process. Shorter:
  /// tells clients of a frozen one sooner.
  public var busyTimeout = Duration.seconds(5)
  /// Connections for reading, 4 by default. Each has up to 2 MiB of page cache.
  public var readers = 4
  /// How many reads may run or wait, 65 536 by default. Further ones fail and may be repeated. Each takes about 1 KiB
  /// while it waits.
  public var readQueue = 65_536
  /// The same for reads of missed events, 1024 by default. Rooms that are loaded must not wait too long behind clients
  /// that could get the full state instead.
  public var journalReadQueue = 1024

  /// Replaces COMMIT in tests. It gets the real one and returns an SQLite result code.
  public var commitFault: (@Sendable (_ commit: () -> Int32) -> Int32)?
  /// Runs before each read, for tests.
  public var beforeRead: (@Sendable () -> Void)?
  /// Runs on each new writing connection, for tests.
  public var setUpSQL: String?
  /// Additional schema steps for tests.
  public var extraMigrations: [(number: Int, sql: String)] = []

  public init(path: String, cluster: String = "stonepot", history: String, mode: Mode = .exclusive) {
    self.path = path
    self.cluster = cluster
    self.history = history
    self.mode = mode
  }

  var migrations: [SchemaStep] {
    SQLiteSchema.migrations + extraMigrations.map { SchemaStep(number: $0.number, sql: $0.sql) }
  }
}

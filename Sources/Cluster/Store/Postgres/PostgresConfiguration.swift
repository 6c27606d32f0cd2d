public import Logging

/// How a PostgreSQL store is opened.
public struct PostgresConfiguration: Sendable {
  /// A URL for libpq: `postgres://user@host:port/database?…`, or `postgres:///database?host=/directory` for a socket.
  /// Its parameters override the keepalives and timeouts here. With several hosts, add `target_session_attrs=primary`.
  public var url: String
  /// Must be the name with which the store was created.
  public var cluster: String
  /// The history id for a new store, and for a new history: a random string. If more than one is needed, a number is
  /// appended.
  public var history: String
  /// Whether to create or upgrade the schema, and to start a new history if necessary. False for programs that only
  /// read.
  public var migrates = true
  /// Called on a thread of the store when the history changes while it is open. Clients and loaded rooms may have later
  /// positions than the store. From then on the store has the given identity.
  public var historyChanged: (@Sendable (StoreIdentity) -> Void)?
  /// How often the process leaves a `PostgresMark` and looks at the history id; nil, the default, for programs that only
  /// run briefly. Shorter: hears of a new history sooner. Longer: fewer writes. Only with it does the process end
  /// stalled sessions, and go on comparing its clock.
  public var markInterval: Duration?
  /// Compared with the server's clock.
  public var clock: CheckedClock?
  /// Whether the connection for commits is kept open and checked while it is idle. False for processes without rooms.
  public var commitsRooms = false

  /// Only commits wait for the writer, and one statement is one transaction.
  public var bounds = GroupBounds()
  /// The maximum size of a commit or snapshot, 64 MiB by default.
  public var maxTextBytes = 64 << 20
  /// How long a commit with an unknown result is repeated, 10 s by default. Its room waits for that long. Longer:
  /// survives a restart or failover. Shorter: tells clients sooner.
  public var patience = Duration.seconds(10)
  /// The timeout for a statement, 5 s by default; then the connection is closed. Longer: tolerates a slow disk.
  /// Shorter: notices a dead server sooner.
  public var answerTimeout = Duration.seconds(5)
  /// The timeout for each response while connecting, 3 s by default. It counts in whole seconds, at least two.
  public var connectTimeout = Duration.seconds(3)
  /// How long a process waits for the others to find a new server, 8 s by default: they may first have to give up a
  /// statement and a connection. Shorter: a new history although nothing was lost. Longer: a later start.
  public var failoverTimeout = Duration.seconds(8)
  /// How long a statement may wait for a lock, 2 s by default. Claims wait for commits in progress, which are short.
  public var lockTimeout = Duration.seconds(2)
  /// After how long the server ends a session whose process is silent, 15 s by default. Longer: those of a vanished
  /// process fill the server for longer. Shorter: more pings.
  public var idleTimeout = Duration.seconds(15)
  /// How long the first connection waits for a host name while no server that is in use has accepted it, 30 s by default.
  /// Shorter: a command fails with a slow DNS server. Longer: a name that hangs delays the start.
  public var firstLookupTimeout = Duration.seconds(30)
  /// Connections for everything except commits, 4 by default. Each costs a server process.
  public var sessions = 4
  /// How many calls may run or wait on these, 65 536 by default. Further calls fail and may be repeated.
  public var callQueue = 65_536
  /// The same for reads of missed events, 1024 by default. Rooms that are loaded must not wait too long behind clients
  /// that could get the full state instead.
  public var journalReadQueue = 1024

  public var records: [RecordMigration] = []
  /// Rows in one transaction of a backfill, 1000 by default. More: faster. Fewer: writers wait less for those rows.
  public var backfillRows = 1000
  /// For the progress of migrations, and for what the server does not support.
  public var logger: Logger?
  /// Additional schema steps for tests.
  public var extraMigrations: [(number: Int, sql: String)] = []

  /// Shared by all copies, and so by all connections of a store.
  var connector = PostgresConnector()

  public init(url: String, cluster: String = "stonepot", history: String) {
    self.url = url
    self.cluster = cluster
    self.history = history
  }

  /// Of this process's `PostgresMark`.
  var markKey: String { CopiedSchema.markPrefix + history + PostgresMark.levelSuffix }

  var pingInterval: Duration { idleTimeout / 3 }

  var migrations: [SchemaStep] {
    PostgresSchema.migrations + extraMigrations.map { SchemaStep(number: $0.number, sql: $0.sql) }
  }
}

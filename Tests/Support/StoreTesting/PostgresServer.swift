internal import CPostgres
internal import Foundation
package import Store
internal import Synchronization
internal import TestSupport

/// A PostgreSQL server for tests, from the system's packages. It has its own directory and listens only on a socket
/// there. Its data survives a crash of the server, but not of the machine: tests only stop servers.
///
/// A shell watches the server. It waits for the end of a stream that only this process can write to. When this process
/// ends, for any reason, the shell stops the server and deletes the directory.
package final class PostgresServer: Sendable {
  package struct Failure: Error, CustomStringConvertible {
    package let description: String
  }

  /// The server that most tests of a process share.
  package static func shared() async throws -> PostgresServer { try await sharedStart.value }

  private static let sharedStart = Task { try await PostgresServer() }

  /// Holds the socket, and the data in a subfolder.
  package let directory: String
  private let commands = Pipe()
  private let databases = Atomic<Int>(0)
  /// Databases that no test uses any more.
  private let released = Mutex<Set<String>>([])

  /// Creates and starts a server.
  ///
  /// - Parameter primary: if given, the new server is its hot standby.
  package init(standbyOf primary: PostgresServer? = nil) async throws {
    directory = FileManager.default.temporaryDirectory.path + "/stonepot-pg-\(UUID().uuidString)"
    // Detached, so that Ctrl-C stops the tests but not the shell.
    _ = try Subprocess(
      ["/bin/sh", "-c", Self.minder, "postgres-minder", directory, Self.programs(), primary?.directory ?? ""],
      input: commands.fileHandleForReading.fileDescriptor, output: STDOUT_FILENO, isDetached: true)
    try await waitUntilItAnswers()
  }

  /// The folder of the newest installed server.
  private static func programs() throws -> String {
    let root = "/usr/lib/postgresql"
    let versions =
      FileManager.default.fileExists(atPath: root) ? try FileManager.default.contentsOfDirectory(atPath: root) : []
    let found = versions.compactMap { Int($0) }.sorted().last { version in
      FileManager.default.isExecutableFile(atPath: "\(root)/\(version)/bin/postgres")
    }
    guard let found else {
      throw Failure(description: "there is no PostgreSQL server under \(root); install the package postgresql")
    }
    return "\(root)/\(found)/bin"
  }

  /// `$1` is the directory, `$2` the programs' folder, `$3` the primary's directory if there is one.
  private static let minder = """
    umask 077
    as=
    mkdir "$1" || exit 1
    if [ "$(id -u)" = 0 ]; then
      chown nobody "$1"
      as="setpriv --reuid=nobody --regid=nogroup --clear-groups"
    fi
    cd "$1" || exit 1
    if [ -n "$3" ]; then
      $as "$2/pg_basebackup" -D data -h "$3" -U stonepot -R -X stream --checkpoint=fast > log 2>&1 < /dev/null
    else
      $as "$2/initdb" -D data -U stonepot -A trust -E UTF8 --locale=C --no-sync --no-instructions > log 2>&1 < /dev/null
    fi
    start() {
      $as "$2/postgres" -D data -k "$1" -c listen_addresses= -c max_connections=300 -c shared_buffers=32MB \\
        -c fsync=off -c autovacuum=off -c log_min_messages=error -c track_activity_query_size=16384 >> log 2>&1 < /dev/null &
      server=$!
    }
    start "$1" "$2"
    while read -r command; do
      case $command in
      stop) kill -QUIT $server; wait $server; server= ;;
      start) start "$1" "$2" ;;
      snapshot) $as "$2/pg_basebackup" -D next -h "$1" -U stonepot -N -c fast >> log 2>&1 < /dev/null; touch done ;;
      upgrade)
        kill -INT $server; wait $server
        $as "$2/initdb" -D next -U stonepot -A trust -E UTF8 --locale=C --no-sync >> log 2>&1 < /dev/null
        $as "$2/pg_upgrade" -b "$2" -B "$2" -d data -D next -U stonepot -p 5433 -P 5433 -N >> log 2>&1 < /dev/null
        mv data old && mv next data; start "$1" "$2"; touch done ;;
      restore) kill -QUIT $server; wait $server; mv data old && mv next data; start "$1" "$2"; touch done ;;
      esac
    done
    if [ -n "$server" ]; then kill -CONT $server; kill -QUIT $server; wait $server; fi
    cd / && rm -rf "$1"
    """

  // MARK: Use

  /// With a long connect timeout, because the machine may be busy.
  package func url(of database: String) -> String {
    "postgres:///\(database)?host=\(directory)&user=stonepot&connect_timeout=100"
  }

  /// The URL of a new, empty database, which exists until the server stops.
  package func makeDatabase() throws -> String { url(of: try makeNamedDatabase()) }

  fileprivate func makeNamedDatabase(from template: String? = nil) throws -> String {
    let connection = try RawPostgres(url(of: "postgres"))
    try deleteReleased(connection)
    let name = "test_\(databases.add(1, ordering: .relaxed).newValue)"
    try connection.query("CREATE DATABASE \(name) TEMPLATE \(template ?? "template0") STRATEGY FILE_COPY")
    return name
  }

  fileprivate func release(_ name: String) { released.withLock { _ = $0.insert(name) } }

  /// Skips databases to which a store is still connected.
  private func deleteReleased(_ connection: RawPostgres) throws {
    let names = released.withLock { names in
      defer { names = [] }
      return names
    }
    guard !names.isEmpty else { return }
    let used = names.intersection(try connection.query("SELECT DISTINCT datname FROM pg_stat_activity"))
    released.withLock { $0.formUnion(used) }
    for name in names.subtracting(used) { try connection.query("DROP DATABASE \(name) WITH (FORCE)") }
  }

  /// Kills the server, and waits until nobody can connect.
  package func stop() async {
    say("stop")
    // Ends early if the test is cancelled.
    while isAnswering, (try? await Task.sleep(for: .milliseconds(2))) != nil {}
  }

  package func start() async throws {
    say("start")
    try await waitUntilItAnswers()
  }

  package enum Maintenance: String {
    /// Copies the server's files.
    case snapshot
    /// Kills the server, and starts it on that copy.
    case restore
    /// Shuts the server down, and replaces it by one that `pg_upgrade` has made.
    case upgrade
  }

  package func perform(_ maintenance: Maintenance) async throws {
    say(maintenance.rawValue)
    try await eventually("the \(maintenance)") { unlink(directory + "/done") == 0 }
    try await waitUntilItAnswers()
  }

  private func say(_ command: String) { commands.fileHandleForWriting.write(Data("\(command)\n".utf8)) }

  private var isAnswering: Bool { PQping(url(of: "postgres")) == PQPING_OK }

  private func waitUntilItAnswers() async throws {
    do {
      try await eventually("PostgreSQL to answer") { isAnswering }
    } catch is GaveUp {
      let log = FileManager.default.contents(atPath: directory + "/log").map { String(decoding: $0, as: UTF8.self) }
      throw Failure(description: "PostgreSQL does not answer: \(log ?? "it wrote no log")")
    }
  }
}

/// A database for one test, deleted after this value is released.
///
/// Hundreds of databases kept until the server stops would be gigabytes, which the disk would write and then take
/// minutes to delete.
package final class TestDatabase: Sendable {
  private let server: PostgresServer
  private let name: String

  package init(on server: PostgresServer, template: TestDatabase? = nil) throws {
    self.server = server
    name = try server.makeNamedDatabase(from: template?.name)
  }

  deinit { server.release(name) }

  package var url: String { server.url(of: name) }
}

extension PostgresConfiguration {
  /// With timeouts so long that none ends a test.
  package static func patient(_ url: String, history: String = "history") -> Self {
    var configuration = Self(url: url, history: history)
    configuration.patience = .seconds(100)
    configuration.answerTimeout = .seconds(100)
    configuration.lockTimeout = .seconds(100)
    configuration.failoverTimeout = .seconds(100)
    configuration.idleTimeout = .seconds(3000)
    return configuration
  }
}

/// A plain connection, like psql's.
package final class RawPostgres {
  private let connection: OpaquePointer

  package init(_ url: String) throws {
    guard let connection = PQconnectdb(url), PQstatus(connection) == CONNECTION_OK else {
      throw RawError(message: "connect \(url)")
    }
    self.connection = connection
    PQsetNoticeProcessor(connection, { _, _ in }, nil)
    try query("SET search_path = stonepot, public")
  }

  /// Runs a statement as the beginning of a pipeline whose rest never arrives.
  package func beginPipeline(_ sql: String) throws {
    guard PQenterPipelineMode(connection) == 1, PQsendQueryParams(connection, sql, 0, nil, nil, nil, nil, 0) == 1,
      PQflush(connection) == 0
    else { throw RawError(message: String(cString: PQerrorMessage(connection))) }
  }

  deinit { PQfinish(connection) }

  /// The first column of each row, as text.
  @discardableResult
  package func query(_ sql: String) throws -> [String] {
    let result = PQexec(connection, sql)
    defer { PQclear(result) }
    guard [PGRES_COMMAND_OK, PGRES_TUPLES_OK].contains(PQresultStatus(result)) else {
      throw RawError(message: String(cString: PQerrorMessage(connection)))
    }
    return (0..<PQntuples(result)).map { row in
      PQgetisnull(result, row, 0) == 1 ? "NULL" : String(cString: PQgetvalue(result, row, 0))
    }
  }
}

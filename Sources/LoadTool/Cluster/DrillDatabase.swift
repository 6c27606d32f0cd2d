import CPostgres
import Foundation
import NIOCore
import NIOPosix

/// A temporary database on an operator's PostgreSQL server. A schema would not do: every release uses the one named
/// `stonepot`, and advisory locks span a database.
struct DrillDatabase: Sendable {
  /// What the manual asks for five processes. A leak then does not fill the server, unless the role is a superuser.
  private static let maxConnections = 50

  private let serverURL: String
  private let name = "stonepot_drill_" + UUID().uuidString.lowercased().replacing("-", with: "")
  /// libpq's, as they were in effect.
  private var parameters: [String: String] = [:]
  /// Has the password, which must not be in a command line. One from `.pgpass` would not match this database or a proxy.
  let environment: [String: String]
  /// The server that has responded, of those in the URL.
  let address: SocketAddress

  static func create(at url: String) async throws -> Self {
    try await withConnection(to: url) { connection in
      let database = try Self(url, connection)
      try execute(
        "CREATE DATABASE \(database.name) TEMPLATE template0 ENCODING 'UTF8' LOCALE 'C' CONNECTION LIMIT \(maxConnections)",
        on: connection, orFail: "the drill cannot create a database of its own, for which the role needs CREATEDB")
      return database
    }
  }

  func drop() async throws {
    do {
      try await Self.withConnection(to: serverURL) {
        // It waits 5 s for the sessions of the killed processes.
        try Self.execute("DROP DATABASE \(name)", on: $0, orFail: "PostgreSQL refuses")
      }
    } catch {
      throw DrillError("the database \(name) is left, and you must drop it: \(error)")
    }
  }

  func url(proxy: (host: String, port: Int)? = nil) -> String {
    var parameters = parameters
    if let proxy {
      // `host` stays for the check of the server's certificate.
      (parameters["hostaddr"], parameters["port"]) = (proxy.host, "\(proxy.port)")
    }
    let query = parameters.sorted(by: <).map { "\($0)=" + $1.utf8.map(Self.percentEncoded).joined() }
    return "postgres:///\(name)?" + query.joined(separator: "&")
  }

  private static func percentEncoded(_ byte: UInt8) -> String {
    byte < 128 && isalnum(Int32(byte)) != 0 ? String(UnicodeScalar(byte)) : String(format: "%%%02X", byte)
  }

  private init(_ url: String, _ connection: OpaquePointer?) throws {
    serverURL = url
    let options = PQconninfoParse(url, nil)
    defer { PQconninfoFree(options) }
    var option = options
    while let keyword = option?.pointee.keyword {
      parameters[String(cString: keyword)] = option?.pointee.val.map { String(cString: $0) }
      option = option?.successor()
    }
    let inEffect = ["host": PQhost, "hostaddr": PQhostaddr, "port": PQport, "user": PQuser, "password": PQpass]
    for (keyword, read) in inEffect { parameters[keyword] = read(connection).map { String(cString: $0) } }
    parameters = parameters.filter { $0.key != "dbname" && !$0.value.isEmpty }
    environment = parameters.removeValue(forKey: "password").map { ["PGPASSWORD": $0] } ?? [:]
    let port = parameters["port"].flatMap { Int($0) } ?? 5432
    if let host = parameters["hostaddr"] {
      address = try SocketAddress(ipAddress: host, port: port)
    } else {
      address = try SocketAddress(unixDomainSocketPath: "\(parameters["host"] ?? "")/.s.PGSQL.\(port)")
    }
  }

  /// Runs to its end also in a cancelled task.
  private static func withConnection<Value: Sendable>(
    to url: String, _ body: @escaping @Sendable (OpaquePointer?) throws -> Value
  ) async throws -> Value {
    try await NIOThreadPool.singleton.runIfActive(eventLoop: MultiThreadedEventLoopGroup.singleton.next()) {
      // libpq's own message would quote the password.
      guard let options = PQconninfoParse(url, nil) else { throw DrillError("--store is no valid URL of PostgreSQL") }
      PQconninfoFree(options)
      let copy = { (text: String) in UnsafePointer<CChar>(strdup(text)) as UnsafePointer? }
      let keywords = ["connect_timeout", "target_session_attrs", "dbname"].map(copy)
      let values = ["10", "primary", url].map(copy)
      defer { for text in keywords + values { free(UnsafeMutablePointer(mutating: text)) } }
      let connection = PQconnectdbParams(keywords + [nil], values + [nil], 1)
      defer { PQfinish(connection) }
      guard PQstatus(connection) == CONNECTION_OK else { throw error("PostgreSQL cannot be reached", connection) }
      return try body(connection)
    }.get()
  }

  private static func execute(_ statement: String, on connection: OpaquePointer?, orFail message: String) throws {
    let result = PQexec(connection, statement)
    defer { PQclear(result) }
    guard PQresultStatus(result) == PGRES_COMMAND_OK else { throw error(message, connection) }
  }

  private static func error(_ message: String, _ connection: OpaquePointer?) -> DrillError {
    let reason = String(cString: PQerrorMessage(connection)).split(whereSeparator: \.isWhitespace)
    return DrillError("\(message): \(reason.joined(separator: " "))")
  }
}

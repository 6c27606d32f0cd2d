internal import Foundation
internal import TestSupport

/// PgBouncer in front of a server, on a socket in its own directory. It stops when this value is released.
package final class Pooler: Sendable {
  private static let path = "/usr/sbin/pgbouncer"

  package static var isInstalled: Bool { FileManager.default.isExecutableFile(atPath: path) }

  private let file: TemporaryFile
  private let program: ChildProcess

  /// - Parameter mode: `session` or `transaction`.
  package init(before server: PostgresServer, mode: String) async throws {
    file = try TemporaryFile()
    let settings = """
      [databases]
      * = host=\(server.directory) user=stonepot
      [pgbouncer]
      listen_addr =
      unix_socket_dir = \(file.directory)
      auth_type = any
      pool_mode = \(mode)
      """
    let path = file.directory + "/pgbouncer.ini"
    try settings.write(toFile: path, atomically: true, encoding: .utf8)
    // PgBouncer does not run as root, so another user needs access.
    for path in [file.directory, path] { chmod(path, 0o755) }
    let isRoot = getuid() == 0
    if isRoot, let nobody = getpwnam("nobody") { chown(file.directory, nobody.pointee.pw_uid, nobody.pointee.pw_gid) }
    program = try ChildProcess(Self.path, ["-q"] + (isRoot ? ["-u", "nobody"] : []) + [path])
    let url = url(of: "postgres")
    try await eventually("PgBouncer") { (try? RawPostgres(url)) != nil }
  }

  package func url(of database: String) -> String {
    "postgres:///\(database)?host=\(file.directory)&port=6432&user=stonepot&connect_timeout=100"
  }
}

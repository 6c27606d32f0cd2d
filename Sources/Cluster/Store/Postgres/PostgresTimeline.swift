/// A server and its timeline number, which increases when a standby is promoted or an archive is restored.
///
/// Numbers can only be compared between copies of one server. `pg_upgrade` creates a new server, which starts at 1.
struct PostgresTimeline: Sendable, Hashable {
  /// The server's system identifier, which its standbys and backups share; empty if the role may not read it.
  var system = ""
  var number: Int64 = 0

  /// Whether a server with this timeline may replace one with `other`, so that it is not the old one.
  func mayFollow(_ other: PostgresTimeline) -> Bool { system != other.system || number >= other.number }
}

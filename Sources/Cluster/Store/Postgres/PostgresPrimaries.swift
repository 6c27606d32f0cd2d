internal import Logging
internal import RoomCore

/// Chooses among the hosts of the URL if more than one accepts writes. libpq takes the first.
///
/// A standby that is promoted beside a working primary must not draw the cluster over connection by connection, and an old
/// primary that comes back must not hide the new one. So the server that is in use wins. If both are, the later timeline
/// wins, so that the split ends.
enum PostgresPrimaries {
  /// - Parameter present: the timeline that the process uses; nil for its first connection.
  /// - Returns: another server than `found`, if that is the cluster's.
  static func preferred(
    to found: PostgresDatabase.Opened, present: PostgresTimeline?, _ settings: PostgresConfiguration
  ) throws(PostgresFailure) -> PostgresDatabase.Opened? {
    let timeline = found.greeting.timeline
    guard settings.migrates, timeline != present, case let hosts = try PostgresLogin(settings).hosts, hosts.count > 1
    else {
      return nil
    }
    let isOldPrimary = present.map { !timeline.mayFollow($0) } ?? false
    if !isOldPrimary, try isInUse(found, settings) { return nil }
    for host in hosts {
      do {
        // A starting process chooses once. A running one has looked up its server before.
        if present == nil { try settings.connector.awaitLookup(of: host, timeout: settings.firstLookupTimeout) }
        let other = try PostgresDatabase.connect(settings, host: host, isFirst: present == nil)
        let its = other.greeting.timeline
        guard its.system == timeline.system, its != timeline, its == present ?? its else { continue }
        if !isOldPrimary {
          guard try isInUse(other, settings) else { continue }
          // It cannot confirm this if its synchronous standby is the one that was promoted.
          try PostgresStandby.admitWrite(on: other.connection)
          try PostgresWrites.writeProbe(on: other.connection)
        }
        settings.logger?.warning(
          """
          split brain: two database servers accept writes. This process keeps to the one on timeline \(its.number); stop the \
          one on timeline \(timeline.number)
          """)
        return other
      } catch {
        settings.logger?.debug(
          "a host of the store is no primary", metadata: ["reason": "\(StoreError(postgres: error))"])
      }
    }
    return nil
  }

  private static func isInUse(
    _ opened: PostgresDatabase.Opened, _ settings: PostgresConfiguration
  ) throws(PostgresFailure) -> Bool {
    guard opened.greeting.isNoted else { return false }
    return try PostgresMark.isAny(within: settings.answerTimeout, on: opened.connection)
  }
}

import JSONText
package import Logging
package import RecordCore
package import RoomCore
package import Store

/// Raises the store's feature level when the last process of an older release has gone, unless an operator holds it.
///
/// Each process rewrites its stats every two seconds. So the older ones have gone when their rows stay as they are, which
/// takes no comparison of clocks.
package struct UpgradeWatch: Sendable {
  /// When each level was reached. Only a backup from before that time opens in the previous release.
  static let migration = RecordMigration(
    number: 34, level: .rollback, sql: "CREATE TABLE feature_levels (level int8 PRIMARY KEY, raised_at int8 NOT NULL);")

  private static let interval = Duration.seconds(10)
  /// A minute, which is longer than a process takes to stop.
  private static let quietChecks = 6

  private let directory: Directory
  private let isAlone: Bool
  private var older: [ProcessStats] = []
  private var unchangedChecks = 0
  private var hasLoggedHold = false

  /// - Parameter isAlone: whether no other process can have the store open.
  package init(_ directory: Directory, isAlone: Bool) {
    self.directory = directory
    self.isAlone = isAlone
  }

  /// Returns when the store has this program's level, or the task is cancelled.
  package func run(clock: some Clock<Duration>, logger: Logger) async {
    var watch = self
    while true {
      do {
        if try await watch.check(logger: logger) { return }
      } catch {
        // Older processes could not write either.
        watch.unchangedChecks = 0
        logger.warning("the store's feature level cannot be checked", metadata: ["reason": "\(error)"])
      }
      do { try await clock.sleep(for: Self.interval) } catch { return }
    }
  }

  /// - Returns: whether the store has this program's level.
  mutating func check(logger: Logger) async throws -> Bool {
    if try await directory.store.readWithOneStatement({ try $0.supports(.current) }) { return true }
    let found = try await directory.processes.stats().filter { try $0.featureLevel < FeatureLevel.current.rawValue }
    unchangedChecks = found == older ? unchangedChecks + 1 : 0
    older = found
    guard isAlone || unchangedChecks >= Self.quietChecks else { return false }
    // An older backup may have been restored since this process has migrated the store.
    guard try await directory.store.recordsVersion() >= DirectorySchema.migrations.count else { return false }
    let now = directory.now()
    let isRaised = try await directory.store.writeRecords { records in
      guard try records.raiseFeatureLevel() else { return false }
      try records.run(
        "INSERT INTO feature_levels (level, raised_at) VALUES ($1, $2) ON CONFLICT (level) DO NOTHING",
        FeatureLevel.current.rawValue, now)
      return true
    }
    guard isRaised else {
      if !exchange(&hasLoggedHold, with: true) {
        logger.notice("the feature level is held, so the previous release can start: stonepot store finalize ends that")
      }
      return false
    }
    logger.notice("the upgrade is complete: no older process uses the store, and none can any more")
    return true
  }
}

extension RecordTransaction {
  /// When the store got this program's feature level; nil if it has not, or was created with it.
  package func upgradeTime() throws -> Timestamp? {
    guard try supports(.current) else { return nil }
    return try first(
      Timestamp.self, "SELECT raised_at FROM feature_levels WHERE level = $1", FeatureLevel.current.rawValue)
  }
}

extension ProcessStats {
  fileprivate var featureLevel: Int {
    get throws(JSONError) {
      try JSONReader.read(Array(text.utf8)) { reader throws(JSONError) in
        try reader.storedObject { object throws(JSONError) in
          try object.optional("featureLevel") ?? FeatureLevel.initial.rawValue
        }
      }
    }
  }
}

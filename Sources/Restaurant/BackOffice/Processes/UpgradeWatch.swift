import JSONText
package import Logging
package import RecordCore
import RoomCore
import Store

/// Raises the store's feature level when the last process of an older release has gone.
///
/// No older process can start on a migrated store, and each that runs rewrites its stats every two seconds. So they have
/// gone when their rows stay as they are, which takes no comparison of clocks.
package struct UpgradeWatch: Sendable {
  private static let interval = Duration.seconds(10)
  /// A minute, which is longer than a process takes to stop.
  private static let quietChecks = 6

  private let directory: Directory
  private let isAlone: Bool
  private var older: [ProcessStats] = []
  private var unchangedChecks = 0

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
    try await directory.store.writeRecords { try $0.raiseFeatureLevel() }
    logger.notice("the upgrade is complete: no older process uses the store, and none can any more")
    return true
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

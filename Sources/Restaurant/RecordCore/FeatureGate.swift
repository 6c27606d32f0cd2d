import RecordTypes
package import Store
import Synchronization

extension RecordTransaction {
  /// For a change that a process of an earlier release would misread or overwrite.
  ///
  /// - Throws: `upgrade_pending`.
  package func require(_ level: FeatureLevel) throws {
    guard try supports(level) else {
      throw RecordRejection(
        .upgradePending, "upgrade in progress: retry a minute after all servers are upgraded and any hold is removed")
    }
  }
}

/// Remembers that the store supports a feature level. Levels are never lowered.
final class FeatureLevelCache: Sendable {
  private let level: FeatureLevel
  private let isReached = Atomic(false)

  init(_ level: FeatureLevel) { self.level = level }

  func isSupported(by records: any RecordTransaction) throws -> Bool {
    if !isReached.load(ordering: .relaxed), try records.supports(level) { isReached.store(true, ordering: .relaxed) }
    return isReached.load(ordering: .relaxed)
  }
}

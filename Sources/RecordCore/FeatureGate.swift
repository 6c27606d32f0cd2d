import RecordTypes
package import Store

extension RecordTransaction {
  /// For a change that a process of an earlier release would misread or overwrite.
  ///
  /// - Throws: `upgrade_pending`.
  package func require(_ level: FeatureLevel) throws {
    guard try supports(level) else {
      throw RecordRejection(.upgradePending, "upgrade in progress: retry a minute after all servers are upgraded")
    }
  }
}

/// How the cluster served the load before the first fault.
package struct SteadyState: Sendable, Codable, Equatable {
  /// With more slow operations than this, a drill's timings are not those of its faults.
  private static let saturatedPercent = 1.0

  package var seconds: Double
  package var latencyMillis: Ranked
  package var slowPercent: Double
  package var isSaturated: Bool

  /// Only operations count that were slow, or not, before the fault could reach them. Nil if there are none.
  init?(_ operations: [DrillTimes.Operation], from start: UInt64, toFault fault: UInt64) {
    let latencies = operations.filter { !$0.isRefused && $0.due + DrillVerdict.slow < fault }
      .map { min($0.acknowledged ?? fault, fault) - $0.due }
    guard !latencies.isEmpty else { return nil }
    let percent = 100 * Double(latencies.count { $0 > DrillVerdict.slow }) / Double(latencies.count)
    (seconds, latencyMillis) = (rounded(Double(fault - start) / 1e9), Ranked(millisOf: latencies))
    (slowPercent, isSaturated) = (rounded(percent), percent > Self.saturatedPercent)
  }
}

extension DrillVerdict.Mark {
  /// How long no operation may be slow for a recovery to count.
  static let normalService: UInt64 = 2_000_000_000

  /// - Parameters:
  ///   - slow: the operations that took longer than `DrillVerdict.slow`, by when they were due.
  ///   - loadEnd: when the last operation could be due.
  init(
    _ mark: FaultReport.Mark, before later: ArraySlice<FaultReport.Mark>, slow: [DrillTimes.Operation], start: UInt64,
    loadEnd: UInt64
  ) {
    let nextMark = later.first?.time ?? .max
    let nextFault = later.first { !$0.isHealing }?.time ?? .max
    var (slowUntil, slowTime) = (mark.time, UInt64(0))
    for operation in slow.prefix(while: { $0.due < nextMark && $0.due + DrillVerdict.slow < nextFault }) {
      guard let acknowledged = operation.acknowledged, acknowledged > slowUntil else { continue }
      slowTime += acknowledged - max(slowUntil, operation.due)
      slowUntil = acknowledged
    }
    // A later mark's recovery begins where this one's ends, so only the last must be followed by normal service.
    let isRecovered = later.isEmpty ? slowUntil + Self.normalService <= loadEnd : slowUntil < nextMark
    self.init(
      text: mark.text, isHealing: mark.isHealing, second: rounded(Double(mark.time - start) / 1e9),
      recoverySeconds: rounded(Double(slowUntil - mark.time) / 1e9), slowSeconds: rounded(Double(slowTime) / 1e9),
      isRecovered: isRecovered || slowTime == 0)
  }
}

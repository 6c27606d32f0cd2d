/// How the rate of arrivals changes during a run.
package enum LoadShape: String, Codable, Sendable {
  case constant
  /// Rises evenly from the base rate to the peak.
  case ramp
  /// The peak in the middle third, and the base rate before and after it.
  case spike

  /// When an arrival is due that the base rate would have at `time`. Both are fractions of the run.
  ///
  /// - Parameter peak: as a multiple of the base rate.
  func warp(_ time: Double, peak: Double) -> Double {
    switch self {
    case .constant: time
    // Solves time = t + (peak - 1) t² / 2.
    case .ramp: 2 * time / (1 + (1 + 2 * (peak - 1) * time).squareRoot())
    case .spike: time - min(max(0, time - 1 / 3), peak / 3) * (1 - 1 / peak)
    }
  }
}

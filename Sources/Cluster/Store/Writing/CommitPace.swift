internal import RoomCore

/// Decides when the writing thread pauses, so that the commits of several rooms share a transaction.
///
/// A slow disk groups commits by itself. On a fast one each commit would wake the thread and wait for the disk alone. The
/// thread pauses only while different rooms keep coming in quick succession. So a quiet store is not delayed, and neither are a
/// few clients who each wait for one answer before they send the next operation.
struct CommitPace {
  /// From the beginning of one transaction to that of the next.
  static let interval = Duration.milliseconds(1)
  private static let maxGap = interval * 3 / 2

  private var lastBegan: ContinuousClock.Instant?
  private var lastSlots: [Slot] = []
  /// Rises with each transaction that a pause could have saved, and falls faster with each other one. So pausing
  /// begins after eight such transactions in a row, and ends after three others at the latest.
  private var score = 0

  /// - Parameter slots: those of the transaction's commits. They stand for their rooms.
  /// - Returns: when the next transaction should begin; nil: at once.
  mutating func next(afterTransactionOf slots: [Slot], began: ContinuousClock.Instant) -> ContinuousClock.Instant? {
    guard let first = slots.first else { return nil }
    let isSoon = lastBegan.map { began - $0 < Self.maxGap } ?? false
    score = isSoon && !lastSlots.contains(first) ? min(score + 1, 16) : max(score - 4, 0)
    (lastBegan, lastSlots) = (began, slots)
    return score >= 8 ? began + Self.interval : nil
  }
}

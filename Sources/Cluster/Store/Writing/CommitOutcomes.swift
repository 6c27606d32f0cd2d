internal import RoomCore
internal import Synchronization

typealias CommitCompletion = @Sendable (CommitOutcome) -> Void

/// The results of one transaction's commits, delivered with one call per lane.
struct CommitOutcomes {
  private var lanes: [(lane: any CompletionLane, told: [(CommitCompletion, CommitOutcome)])] = []
  /// Counters for these results.
  private(set) var counted = StoreStatistics()

  mutating func add(_ outcome: CommitOutcome, of commit: RoomCommit, _ completion: @escaping CommitCompletion) {
    counted.count(outcome, bytes: commit.text.count)
    let place = lanes.firstIndex { $0.lane === commit.lane } ?? lanes.count
    if place == lanes.count { lanes.append((commit.lane, [])) }
    lanes[place].told.append((completion, outcome))
  }

  /// Updates the counters, then delivers the results, so that a caller already finds itself counted.
  func tell(counting counters: borrowing Mutex<StoreStatistics>) {
    counters.withLock { $0.add(counted) }
    for (lane, told) in lanes {
      lane.post {
        for (completion, outcome) in told { completion(outcome) }
      }
    }
  }
}

extension StoreStatistics {
  /// Counts a committed transaction.
  mutating func count(transactionOf commits: Int, took elapsed: Duration) {
    transactions += 1
    largestGroup = max(largestGroup, commits)
    lastTransactionNanoseconds = elapsed.clampedNanoseconds
    totalTransactionNanoseconds += elapsed.clampedNanoseconds
  }

  fileprivate mutating func count(_ outcome: CommitOutcome, bytes: Int) {
    switch outcome {
    case .committed:
      committed += 1
      committedBytes += bytes
    case .stale: stale += 1
    case .conflict: conflicts += 1
    case .failed: failed += 1
    case .unknown: unknown += 1
    }
  }

  fileprivate mutating func add(_ other: StoreStatistics) {
    committed += other.committed
    committedBytes += other.committedBytes
    stale += other.stale
    conflicts += other.conflicts
    failed += other.failed
    unknown += other.unknown
  }
}

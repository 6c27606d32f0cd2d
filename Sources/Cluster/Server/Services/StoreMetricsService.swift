import Metrics
import RoomCore
import ServiceLifecycle
import Store

/// Copies the store's counters into the metrics every second.
struct StoreMetricsService: Service {
  let store: any RoomStore
  /// False in a gateway. Its transactions have no times, and would lower the cluster's mean.
  let commitsRooms: Bool

  func run() async throws {
    await cancelWhenGracefulShutdown {
      var counted = StoreStatistics()
      await ContinuousClock().repeatEvery(.seconds(1)) {
        let statistics = store.statistics
        statistics.recordCalls(since: counted)
        if commitsRooms { statistics.recordCommits(since: counted) }
        counted = statistics
      }
    }
  }
}

extension StoreStatistics {
  /// - Parameter counted: the values already counted.
  fileprivate func recordCalls(since counted: StoreStatistics) {
    Counter(label: "stonepot_store_calls_total").increment(by: connectionWaits.count - counted.connectionWaits.count)
    FloatingPointCounter(label: "stonepot_store_connection_wait_seconds_total")
      .increment(by: (connectionWaits.total - counted.connectionWaits.total) / .seconds(1))
    Meter(label: "stonepot_store_read_depth").set(readDepth)
    Counter(label: "stonepot_store_lost_commits_total").increment(by: historyChanges - counted.historyChanges)
    Meter(label: "stonepot_store_two_primaries").set(hasTwoPrimaries ? 1 : 0)
    Meter(label: "stonepot_clock_offset_seconds").set((clockOffset ?? .zero) / .seconds(1))
  }

  fileprivate func recordCommits(since counted: StoreStatistics) {
    func count(_ label: String, _ value: KeyPath<StoreStatistics, Int>) {
      Counter(label: label).increment(by: self[keyPath: value] - counted[keyPath: value])
    }
    count("stonepot_store_transactions_total", \.transactions)
    count("stonepot_store_transactions_failed_total", \.failedTransactions)
    count("stonepot_store_commits_total", \.committed)
    count("stonepot_store_commits_stale_total", \.stale)
    count("stonepot_store_commits_conflicting_total", \.conflicts)
    count("stonepot_store_commits_failed_total", \.failed)
    count("stonepot_store_commits_unknown_total", \.unknown)
    count("stonepot_store_committed_bytes_total", \.committedBytes)
    count("stonepot_store_reconnects_total", \.reconnects)
    let nanoseconds = totalTransactionNanoseconds - counted.totalTransactionNanoseconds
    FloatingPointCounter(label: "stonepot_store_transaction_seconds_total").increment(by: Double(nanoseconds) / 1e9)
    Meter(label: "stonepot_store_queue_depth").set(queueDepth)
    Meter(label: "stonepot_store_queue_bytes").set(queueBytes)
    Meter(label: "stonepot_store_largest_group").set(largestGroup)
    Meter(label: "stonepot_store_last_transaction_seconds").set(Double(lastTransactionNanoseconds) / 1e9)
  }
}

import Metrics
package import RoomCore

package struct DeliveryMetrics: Sendable {
  private let delivered, retried, failed, gone, lostLeases: Counter
  private let underWay, waiting, oldestDue: Meter

  /// - Parameter item: what is delivered, as in `stonepot_webhook_attempts_total`.
  package init(of item: String) {
    func attempts(_ outcome: String) -> Counter {
      Counter(label: "stonepot_\(item)_attempts_total", dimensions: [("outcome", outcome)])
    }
    delivered = attempts("delivered")
    retried = attempts("retry")
    failed = attempts("failed")
    gone = attempts("gone")
    lostLeases = Counter(label: "stonepot_\(item)_leases_lost_total")
    underWay = Meter(label: "stonepot_\(item)_attempts_under_way")
    waiting = Meter(label: "stonepot_\(item)_deliveries_waiting")
    oldestDue = Meter(label: "stonepot_\(item)_oldest_due_seconds")
  }

  package func count(_ verdict: DeliveryVerdict) {
    switch verdict {
    case .delivered: delivered.increment()
    case .retry: retried.increment()
    case .failed: failed.increment()
    case .gone: gone.increment()
    }
  }

  /// An attempt took longer than its lease, so another worker sends the same event.
  func countLostLease() { lostLeases.increment() }

  package func underWay(_ count: Int) { underWay.set(count) }

  package func backlog(_ backlog: (waiting: Int, oldestDue: Timestamp?), at now: Timestamp) {
    waiting.set(backlog.waiting)
    oldestDue.set(Double(max(0, now.millis - (backlog.oldestDue ?? now).millis)) / 1000)
  }
}

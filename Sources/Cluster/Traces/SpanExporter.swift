import JSONText
package import Logging
import Metrics
import Synchronization
import Tracing

/// Keeps ended spans, and sends them to a collector in batches. Whoever ends a span never waits for the collector:
/// when the queue is full, the span is dropped.
package final class SpanExporter: Sendable {
  /// What has become of a request to the collector.
  package enum Outcome: Sendable {
    case answered(status: Int, retryAfter: Duration? = nil, body: [UInt8] = [])
    case unanswered(reason: String)
  }

  package static let interval = Duration.seconds(1)
  /// The most spans that wait, at about 1 KB each. More: a longer outage of the collector loses nothing.
  package static let capacity = 8192
  /// The most spans in one request, at about 500 bytes each.
  private static let batchLimit = 512
  /// Source: https://opentelemetry.io/docs/specs/otlp/#retryable-response-codes
  private static let retryableStatuses = [429, 502, 503, 504]

  private static let maxRetryAfter = Duration.seconds(300)

  private let resource: SpanAttributes
  private let send: @Sendable ([UInt8]) async -> Outcome
  private let logger: Logger
  private let waiting = Mutex<[SpanRecord]>([])
  private let isFailing = Atomic(false)
  private let consecutiveFailures = Atomic(0)
  private let exported = Counter(label: "stonepot_spans_exported_total")
  private let dropped = Counter(label: "stonepot_spans_dropped_total")

  /// - Parameters:
  ///   - resource: the attributes of this process.
  ///   - send: posts a body of JSON to the collector.
  package init(resource: [String: String], logger: Logger, send: @escaping @Sendable ([UInt8]) async -> Outcome) {
    self.resource = SpanAttributes(resource.mapValues { .string($0) })
    self.logger = logger
    self.send = send
  }

  func add(_ span: SpanRecord) {
    let isTaken = waiting.withLock { waiting in
      guard waiting.count < Self.capacity else { return false }
      waiting.append(span)
      return true
    }
    if !isTaken { dropped.increment() }
  }

  /// Sends what waits now. If the collector may take it later, it stays for the next call. Calls must not overlap.
  ///
  /// - Returns: the pause before the next call.
  @discardableResult
  package func flush() async -> Duration {
    var left = waiting.withLock { $0.count }
    while left > 0, !Task.isCancelled {
      let batch = waiting.withLock { Array($0.prefix(Self.batchLimit)) }
      switch await send(JSONWriter.exportRequest(batch, of: resource)) {
      case .answered(200..<300, _, let body): recordExport(batch.count, PartialSuccess(response: body))
      case .answered(let status, let retryAfter, _):
        warn("the collector answers with \(status)")
        if Self.retryableStatuses.contains(status) {
          return max(nextBackoff(), min(retryAfter ?? .zero, Self.maxRetryAfter))
        }
        dropped.increment(by: batch.count)
      case .unanswered(let reason):
        warn(reason)
        return nextBackoff()
      }
      consecutiveFailures.store(0, ordering: .relaxed)
      waiting.withLock { $0.removeFirst(batch.count) }
      left -= batch.count
    }
    return Self.interval
  }

  /// Doubles with each failure, up to 16 intervals.
  private func nextBackoff() -> Duration {
    Self.interval * (1 << min(consecutiveFailures.add(1, ordering: .relaxed).oldValue, 4))
  }

  private func recordExport(_ sent: Int, _ partial: PartialSuccess) {
    let rejected = min(max(0, partial.rejectedSpans), sent)
    exported.increment(by: sent - rejected)
    dropped.increment(by: rejected)
    guard rejected == 0 else {
      return warn("the collector rejected \(rejected) spans: \(partial.message.debugDescription)")
    }
    if isFailing.exchange(false, ordering: .relaxed) { logger.notice("spans are exported again") }
  }

  /// Once for each outage.
  private func warn(_ reason: String) {
    guard !Task.isCancelled, !isFailing.exchange(true, ordering: .relaxed) else { return }
    logger.warning("spans cannot be exported", metadata: ["reason": "\(reason)"])
  }
}

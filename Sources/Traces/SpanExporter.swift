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
    case answered(status: Int)
    case unanswered(reason: String)
  }

  /// The most spans that wait, at about 1 KB each. More: a longer outage of the collector loses nothing.
  package static let capacity = 8192
  /// The most spans in one request, at about 500 bytes each.
  private static let batchLimit = 512
  /// Source: https://opentelemetry.io/docs/specs/otlp/#retryable-response-codes
  private static let retryableStatuses = [429, 502, 503, 504]

  private let resource: SpanAttributes
  private let send: @Sendable ([UInt8]) async -> Outcome
  private let logger: Logger
  private let waiting = Mutex<[SpanRecord]>([])
  private let isFailing = Atomic(false)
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
  package func flush() async {
    var left = waiting.withLock { $0.count }
    while left > 0, !Task.isCancelled {
      let batch = waiting.withLock { Array($0.prefix(Self.batchLimit)) }
      switch await send(JSONWriter.exportRequest(batch, of: resource)) {
      case .answered(200..<300):
        exported.increment(by: batch.count)
        if isFailing.exchange(false, ordering: .relaxed) { logger.notice("spans are exported again") }
      case .answered(let status):
        warn("the collector answers with \(status)")
        if Self.retryableStatuses.contains(status) { return }
        dropped.increment(by: batch.count)
      case .unanswered(let reason): return warn(reason)
      }
      waiting.withLock { $0.removeFirst(batch.count) }
      left -= batch.count
    }
  }

  /// Once for each outage.
  private func warn(_ reason: String) {
    guard !Task.isCancelled, !isFailing.exchange(true, ordering: .relaxed) else { return }
    logger.warning("spans cannot be exported", metadata: ["reason": "\(reason)"])
  }
}

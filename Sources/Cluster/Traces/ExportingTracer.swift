import RoomCore
import Synchronization
package import Tracing

/// The tracer behind `InstrumentationSystem`. It records each span that is started, and hands it to the exporter at
/// its end. Events and links are not recorded.
package struct ExportingTracer: Tracer {
  private let exporter: SpanExporter
  private let chance: @Sendable () -> UInt64

  /// - Parameter chance: 64 random bits, for ids.
  package init(exporter: SpanExporter, chance: @escaping @Sendable () -> UInt64) {
    self.exporter = exporter
    self.chance = chance
  }

  /// Makes it the process's tracer. Must be called at most once.
  package func install() { InstrumentationSystem.bootstrap(self) }

  package func startSpan<Instant: TracerInstant>(
    _ operationName: String, context: @autoclosure () -> InstrumentationContext, ofKind kind: SpanKind,
    at instant: @autoclosure () -> Instant, function: String, file fileID: String, line: UInt
  ) -> RecordingSpan {
    var context = context()
    let parent = context.traceParent
    let trace = parent?.traceID ?? UInt128(chance()) << 64 | UInt128(max(1, chance()))
    guard let id = TraceParent(traceID: trace, spanID: max(1, chance())) else { preconditionFailure("an id is 0") }
    context.traceParent = id
    let record = SpanRecord(
      id: id, parent: parent, name: operationName, kind: kind, startNanos: instant().nanosecondsSinceEpoch)
    return RecordingSpan(record, context: context, exporter: exporter)
  }

  package func extract<Carrier, Extract: Extractor>(
    _ carrier: Carrier, into context: inout InstrumentationContext, using extractor: Extract
  ) where Extract.Carrier == Carrier {
    context.traceParent = extractor.extract(key: "traceparent", from: carrier).flatMap { TraceParent($0) }
  }

  package func inject<Carrier, Inject: Injector>(
    _ context: InstrumentationContext, into carrier: inout Carrier, using injector: Inject
  ) where Inject.Carrier == Carrier {
    if let parent = context.traceParent { injector.inject(parent.text, forKey: "traceparent", into: &carrier) }
  }

  /// The protocol's flush cannot wait. `SpanExporter.flush` does.
  package func forceFlush() {}
}

package final class RecordingSpan: Span {
  package let context: InstrumentationContext
  private let exporter: SpanExporter
  /// Nil after the end.
  private let record: Mutex<SpanRecord?>

  fileprivate init(_ record: SpanRecord, context: InstrumentationContext, exporter: SpanExporter) {
    self.record = Mutex(record)
    self.context = context
    self.exporter = exporter
  }

  package var isRecording: Bool { record.withLock { $0 != nil } }

  package var operationName: String {
    get { record.withLock { $0?.name ?? "" } }
    set { record.withLock { $0?.name = newValue } }
  }

  package var attributes: SpanAttributes {
    get { record.withLock { $0?.attributes ?? [:] } }
    set { record.withLock { $0?.attributes = newValue } }
  }

  package func setStatus(_ status: SpanStatus) { record.withLock { $0?.hasFailed = status.code == .error } }

  /// Only the error's type, because its text may quote what people have entered.
  package func recordError<Instant: TracerInstant>(
    _ error: any Error, attributes: SpanAttributes, at instant: @autoclosure () -> Instant
  ) {
    self.attributes["error.type"] = "\(type(of: error))"
  }

  package func addEvent(_ event: SpanEvent) {}
  package func addLink(_ link: SpanLink) {}

  package func end<Instant: TracerInstant>(at instant: @autoclosure () -> Instant) {
    guard var ended = record.withLock({ $0.take() }) else { return }
    // The clock may have been set back.
    ended.endNanos = max(ended.startNanos, instant().nanosecondsSinceEpoch)
    exporter.add(ended)
  }
}

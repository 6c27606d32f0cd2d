package import RoomCore
package import Tracing

/// A span of the process's tracer, with a `TraceParent` for its children.
///
///     let span = operation.trace.map { TraceSpan("room turn", parent: $0) }
///     defer { span?.end() }
///
/// Work that is not traced has no parent, and so gets no span: it costs one test for nil.
///
/// Spans leave the system. Their names and attributes must hold nothing that a client wrote, no text of an error, no
/// path or URL, and no name of a room, which may let its holder join.
package final class TraceSpan: Sendable {
  private let span: any Span

  /// - Parameter parent: nil to begin a trace. Ask a `TraceSampler` first.
  package init(_ name: String, kind: SpanKind, parent: TraceParent?) {
    var context = InstrumentationContext.topLevel
    context.traceParent = parent
    span = InstrumentationSystem.tracer.startSpan(name, context: context, ofKind: kind)
  }

  /// A span for work inside this process.
  package convenience init(_ name: String, parent: TraceParent) { self.init(name, kind: .internal, parent: parent) }

  /// For work that was given up on the way, as by a transaction that is repeated.
  deinit {
    if span.isRecording { end(failing: "abandoned") }
  }

  /// The parent of its children. Nil in a process without a tracer, and after the end: a task that a request has
  /// started inherits the request's span, and may outlive it by hours.
  package var asParent: TraceParent? { span.isRecording ? span.context.traceParent : nil }

  package func set(_ name: String, _ value: String) { span.attributes[name] = value }
  package func set(_ name: String, _ value: Int) { span.attributes[name] = value }

  /// - Parameter type: one of a few fixed words.
  package func fail(_ type: String) {
    set("error.type", type)
    span.setStatus(SpanStatus(code: .error))
  }

  /// Notes the error's type, without its text.
  package func fail(_ error: any Error) { fail("\(type(of: error))") }

  /// Only the first call counts.
  package func end() { span.end() }

  /// - Parameter type: as for `fail`; nil if the work has succeeded.
  package func end(failing type: String?) {
    if let type { fail(type) }
    end()
  }

  /// Runs `body` with this span as `TraceParent.current`, also on a thread without tasks. The span goes on.
  package func enter<Value>(_ body: () throws -> Value) rethrows -> Value {
    try InstrumentationContext.$current.withValue(context, operation: body)
  }

  /// Runs `body` with this span as `TraceParent.current`, and ends the span.
  package func run<Value>(
    isolation: isolated (any Actor)? = #isolation, _ body: () async throws -> Value
  ) async rethrows -> Value {
    defer { end() }
    do {
      return try await InstrumentationContext.withValue(context, isolation: isolation, operation: body)
    } catch {
      fail(error)
      throw error
    }
  }

  private var context: InstrumentationContext {
    var context = span.context
    context[RunningKey.self] = self
    return context
  }
}

extension TraceParent {
  /// The span that this task or thread works for; nil if its work is not traced.
  package static var current: TraceParent? { InstrumentationContext.current?[RunningKey.self]?.asParent }
}

private enum RunningKey: InstrumentationContextKey {
  typealias Value = TraceSpan
}

private enum ParentKey: InstrumentationContextKey {
  typealias Value = TraceParent
}

extension InstrumentationContext {
  var traceParent: TraceParent? {
    get { self[ParentKey.self] }
    set { self[ParentKey.self] = newValue }
  }
}

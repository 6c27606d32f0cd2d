package import RoomCore
package import Tracing

/// A span of the process's tracer, with a `TraceParent` for its children.
///
///     let span = operation.trace.map { TraceSpan("room turn", parent: $0) }
///     defer { span?.end() }
///
/// Work that is not traced has no parent, and so gets no span: it costs one test for nil. In a process without a tracer
/// a span records nothing, and passes its parent on.
///
/// Spans leave the system. Their names and attributes must hold nothing that a client wrote, no text of an error, no
/// path or URL, and no name of a room, which lets its holder join.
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

  /// The parent of its children.
  package var asParent: TraceParent? { span.context.traceParent }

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

  /// Runs `body` with this span as `TraceParent.current`, and ends the span.
  package func run<Value>(_ body: () throws -> Value) rethrows -> Value {
    defer { end() }
    do {
      return try InstrumentationContext.$current.withValue(span.context, operation: body)
    } catch {
      fail(error)
      throw error
    }
  }

  /// Runs `body` with this span as `TraceParent.current`, and ends the span.
  package func run<Value>(
    isolation: isolated (any Actor)? = #isolation, _ body: () async throws -> Value
  ) async rethrows -> Value {
    defer { end() }
    do {
      return try await InstrumentationContext.withValue(span.context, isolation: isolation, operation: body)
    } catch {
      fail(error)
      throw error
    }
  }
}

extension TraceParent {
  /// The span that this task or thread works for; nil if its work is not traced.
  package static var current: TraceParent? { InstrumentationContext.current?.traceParent }

  /// Runs `body` with `parent` as `current`, also on a thread without tasks.
  package static func with<Value>(_ parent: TraceParent?, _ body: () throws -> Value) rethrows -> Value {
    guard let parent else { return try body() }
    var context = InstrumentationContext.topLevel
    context.traceParent = parent
    return try InstrumentationContext.$current.withValue(context, operation: body)
  }
}

extension InstrumentationContext {
  private enum ParentKey: InstrumentationContextKey {
    typealias Value = TraceParent
  }

  var traceParent: TraceParent? {
    get { self[ParentKey.self] }
    set { self[ParentKey.self] = newValue }
  }
}

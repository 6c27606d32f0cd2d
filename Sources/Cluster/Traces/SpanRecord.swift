import JSONText
import RoomCore
import Tracing

/// What is exported of a span.
struct SpanRecord: Sendable {
  let id: TraceParent
  let parent: TraceParent?
  var name: String
  let kind: SpanKind
  /// Since 1970.
  let startNanos: UInt64
  var endNanos: UInt64 = 0
  var attributes: SpanAttributes = [:]
  var hasFailed = false
}

/// OTLP's JSON encoding: https://opentelemetry.io/docs/specs/otlp/#json-protobuf-encoding
///
/// Ids are hexadecimal, enumerations are numbers, and numbers of 64 bits are strings.
extension JSONWriter {
  /// An `ExportTraceServiceRequest`.
  static func exportRequest(_ spans: [SpanRecord], of resource: SpanAttributes) -> [UInt8] {
    object { request in
      request.objects("resourceSpans", [resource]) { process, resource in
        process.object("resource") { $0.attributes(resource) }
        process.objects("scopeSpans", [spans]) { scope, spans in
          scope.object("scope") { $0.field("name", word: "stonepot") }
          scope.objects("spans", spans) { $0.span($1) }
        }
      }
    }
  }

  private mutating func span(_ span: SpanRecord) {
    field("traceId", span.id.traceText)
    field("spanId", span.id.spanText)
    if let parent = span.parent { field("parentSpanId", parent.spanText) }
    field("name", span.name)
    field("kind", span.kind.number)
    field("startTimeUnixNano", "\(span.startNanos)")
    field("endTimeUnixNano", "\(span.endNanos)")
    attributes(span.attributes)
    if span.hasFailed { object("status") { $0.field("code", 2) } }
  }

  /// Strings, integers and flags. Nothing here sets another kind.
  private mutating func attributes(_ attributes: SpanAttributes) {
    var all: [(key: String, value: SpanAttribute)] = []
    // swift-format-ignore: ReplaceForEachWithForLoop
    attributes.forEach { all.append(($0, $1)) }
    objects("attributes", all.sorted { $0.key < $1.key }) { writer, attribute in
      writer.field("key", attribute.key)
      writer.object("value") { value in
        switch attribute.value {
        case .string(let text): value.field("stringValue", text)
        case .int64(let number): value.field("intValue", "\(number)")
        case .bool(let flag): value.field("boolValue", flag)
        default: break
        }
      }
    }
  }
}

extension SpanKind {
  fileprivate var number: Int {
    switch self {
    case .internal: 1
    case .server: 2
    case .client: 3
    case .producer: 4
    case .consumer: 5
    }
  }
}

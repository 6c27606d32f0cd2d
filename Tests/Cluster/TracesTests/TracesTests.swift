import Logging
import RoomCore
import Synchronization
import Testing
import Tracing

@testable import Traces

private let ids = "4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7"

/// W3C Trace Context, section 3.2.
struct TraceParentTests {
  @Test(arguments: [
    ("00-\(ids)-01", "01"), ("00-\(ids)-00", "00"), ("00-\(ids)-03", "01"), ("00-\(ids)-02", "00"),
    ("01-\(ids)-01", "01"), ("cc-\(ids)-01-later", "01"),
  ])
  func isReadAndWrittenAsVersionZero(text: String, flags: String) {
    #expect(TraceParent(text)?.text == "00-\(ids)-\(flags)")
  }

  @Test(arguments: [
    "", "00-\(ids)", "00-\(ids)-1", "00-\(ids)-01-", "00-\(ids)-01 ", "ff-\(ids)-01", "01-\(ids)-01x", "00-\(ids)-+1",
    "00_\(ids)-01", "00-\(ids.uppercased())-01", "00-\(ids)-é", "00-\(ids)-01, 00-\(ids)-01",
    "00-00000000000000000000000000000000-00f067aa0ba902b7-01",
    "00-4bf92f3577b34da6a3ce929d0e0e4736-0000000000000000-01",
  ])
  func isRefused(text: String) {
    #expect(TraceParent(text) == nil)
  }
}

struct TraceSamplerTests {
  @Test func followsTheParentAndElseTheRatio() {
    let sampler = TraceSampler(ratio: 0.5, perSecond: 10) { 0.5 }
    #expect(sampler.samples(TraceParent("00-\(ids)-01"), now: 0))
    #expect(!sampler.samples(nil, now: 0))
    let eager = TraceSampler(ratio: 0.6, perSecond: 10) { 0.5 }
    #expect(!eager.samples(TraceParent("00-\(ids)-00"), now: 0))
    #expect(eager.samples(nil, now: 0))
  }

  @Test func parentsNeitherFloodNorCrowdOut() {
    let sampler = TraceSampler(ratio: 1, perSecond: 10) { 0 }
    let parent = TraceParent("00-\(ids)-01")
    #expect((0..<100).count { _ in sampler.samples(parent, now: 0) } == 10)
    #expect((0..<100).count { _ in sampler.samples(nil, now: 0) } == 10)
    #expect(sampler.samples(parent, now: 1_000_000_000))
  }
}

struct SpanExporterTests {
  /// Answers with these statuses, and then with 200.
  private final class Collector: Sendable {
    let bodies = Mutex<[String]>([])
    let statuses: [Int]
    let retryAfter: Duration?

    init(_ statuses: [Int] = [], retryAfter: Duration? = nil) {
      (self.statuses, self.retryAfter) = (statuses, retryAfter)
    }

    /// The number of spans in each request.
    var counts: [Int] { bodies.withLock { $0.map { $0.utf8.count { $0 == UInt8(ascii: "~") } } } }

    func exporter(withSpans count: Int) -> SpanExporter {
      let logger = Logger(label: "test") { _ in SwiftLogNoOpLogHandler() }
      let exporter = SpanExporter(resource: ["service.name": "stonepot"], logger: logger) { body in
        self.bodies.withLock { bodies in
          defer { bodies.append(String(decoding: body, as: UTF8.self)) }
          return .answered(status: self.statuses.dropFirst(bodies.count).first ?? 200, retryAfter: self.retryAfter)
        }
      }
      let tracer = ExportingTracer(exporter: exporter) { 7 }
      for _ in 0..<count { tracer.startSpan("~").end() }
      return exporter
    }
  }

  @Test func aSpanIsSentOnceAndWithoutTheTextOfItsError() async {
    struct Mistake: Error { let phone = "9876543210" }
    let collector = Collector()
    let exporter = collector.exporter(withSpans: 0)
    withTracer(ExportingTracer(exporter: exporter) { 7 }) {
      let span = TraceSpan("work", kind: .server, parent: TraceParent("00-\(ids)-01"))
      span.set("count", 3)
      #expect(span.enter { TraceParent.current?.spanID } == 7)
      span.fail(Mistake())
      span.end()
      span.end()
    }
    await exporter.flush()
    let bodies = collector.bodies.withLock { $0 }.map { $0.replacing(/Nano":"[0-9]{19}"/, with: #"Nano":"""#) }
    let expected = """
      {"resourceSpans":[{"resource":{"attributes":[{"key":"service.name","value":{"stringValue":"stonepot"}}]},\
      "scopeSpans":[{"scope":{"name":"stonepot"},"spans":[{"traceId":"4bf92f3577b34da6a3ce929d0e0e4736",\
      "spanId":"0000000000000007","parentSpanId":"00f067aa0ba902b7","name":"work","kind":2,\
      "startTimeUnixNano":"","endTimeUnixNano":"","attributes":[{"key":"count","value":{"intValue":"3"}},\
      {"key":"error.type","value":{"stringValue":"Mistake"}}],"status":{"code":2}}]}]}]}
      """
    #expect(bodies == [expected])
  }

  @Test func aTaskThatOutlivesItsSpanIsNotTraced() async {
    let (ended, end) = AsyncStream<Void>.makeStream()
    let task = withTracer(ExportingTracer(exporter: Collector().exporter(withSpans: 0)) { 7 }) {
      let span = TraceSpan("work", kind: .server, parent: nil)
      defer { span.end() }
      return span.enter {
        Task {
          for await _ in ended {}
          return TraceParent.current
        }
      }
    }
    end.finish()
    #expect(await task.value == nil)
  }

  @Test func aBatchIsRepeatedOnlyIfThatMayHelp() async {
    let collector = Collector([503, 400])
    let exporter = collector.exporter(withSpans: 513)
    await exporter.flush()
    #expect(collector.counts == [512])
    await exporter.flush()
    await exporter.flush()
    #expect(collector.counts == [512, 512, 1])
  }

  @Test(arguments: [(nil, [1, 2, 4, 8, 16, 16, 1]), (3, [3, 3, 4, 1]), (86400, [300, 1])] as [(Int?, [Int])])
  func retriesBackOff(retryAfter: Int?, pauses: [Int]) async {
    let statuses = Array(repeating: 429, count: pauses.count - 1)
    let exporter = Collector(statuses, retryAfter: retryAfter.map { .seconds($0) }).exporter(withSpans: 1)
    for seconds in pauses { #expect(await exporter.flush() == .seconds(seconds)) }
  }

  @Test(arguments: [
    ("", 0), ("<html>", 0), (#"{"partialSuccess":{}}"#, 0), (#"{"a":[],"partialSuccess":{"rejectedSpans":2}}"#, 2),
    (#"{"partialSuccess":{"rejectedSpans":"3","errorMessage":"trunc"#, 3),
  ])
  func rejectedSpansAreRead(response: String, count: Int) {
    #expect(PartialSuccess(response: Array(response.utf8)).rejectedSpans == count)
  }

  @Test func theQueueIsBounded() async {
    let collector = Collector()
    await collector.exporter(withSpans: SpanExporter.capacity + 1).flush()
    #expect(collector.counts.reduce(0, +) == SpanExporter.capacity)
  }
}

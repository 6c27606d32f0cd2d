import Foundation
import Load
import RecordsTesting
import StoreTesting
import TestSupport
import Testing

@testable import RestaurantAPITests

@Suite("Traces", .timeLimit(.minutes(10)))
struct TraceTests {
  private static let caller = "00f067aa0ba902b7"
  private static let phone = "9876543210"

  private static func trace(_ number: Int) -> String { String(repeating: "\(number)", count: 32) }
  private static func parent(_ number: Int, flags: String = "01") -> String { "00-\(trace(number))-\(caller)-\(flags)" }

  /// The spans that a collector has got.
  private struct Collected {
    let text: String
    var spans: [(service: String, span: JSON)] = []

    init(by receiver: Receiver) throws {
      let bodies = receiver.requests(at: "/v1/traces").map { String(decoding: $0.body, as: UTF8.self) }
      text = bodies.joined()
      for body in bodies {
        let process = try JSON(parsing: body)["resourceSpans"][0]
        let name = process["resource"]["attributes"].elements.first { $0["key"] == "service.name" }
        spans += process["scopeSpans"][0]["spans"].elements.map { (name?["value"]["stringValue"].string ?? "", $0) }
      }
    }

    /// For each span of a trace, the way to it from the caller's span.
    func paths(in trace: Int, below parent: String = caller) -> Set<String> {
      var paths: Set<String> = []
      for (service, span) in spans
      where span["traceId"].string == TraceTests.trace(trace) && span["parentSpanId"].string == parent {
        let name = "\(service.dropFirst("stonepot-".count)): \(span["name"].string ?? "")"
        paths.insert(name)
        for path in self.paths(in: trace, below: span["spanId"].string ?? "") { paths.insert("\(name) > \(path)") }
      }
      return paths
    }
  }

  @Test("a trace follows a request or an operation through the processes, and holds nothing private")
  func throughACluster() async throws {
    try await withPrograms { directory async throws in
      let receiver = try await Receiver.start()
      let cluster = try await ProcessCluster(
        in: directory, on: .sqlite, count: 1, command: "node",
        arguments: [
          "--trace-endpoint", receiver.url(""), "--trace-ratio", "0", "--trace-headers", "X-Key=a%20b",
          "--webhook-private-addresses",
        ], hasRecords: true)
      let connection = try await RawConnection.open(cluster.gateway.port)
      func post(_ path: String, _ body: String, parent: String? = nil) async throws -> String {
        let response = try await connection.call(
          "POST /v1/tenants/test/\(path)", body, headers: parent.map { ["traceparent: \($0)"] } ?? [])
        #expect((200...201).contains(response.status), "\(path): \(response.body)")
        return try JSON(parsing: response.body)["id"].string ?? ""
      }
      _ = try await post("webhooks", #"{"url":"\#(receiver.url("/hidden-hook"))"}"#)
      let who = #""phone":"\#(Self.phone)""#
      _ = try await post("customers", #"{\#(who),"name":"Asha"}"#, parent: Self.parent(4))
      let circle = try await post("circles", #"{"name":"Home","type":"family","owner":"\#(Self.phone)"}"#, parent: "x")
      let order = try await post(
        "circles/\(circle)/collaborative-orders", "{\(who)}", parent: Self.parent(9, flags: "00"))
      _ = try await post(
        "collaborative-orders/\(order)/items", #"{\#(who),"dishName":"Dal","dishType":"veg","quantity":1,"price":12}"#,
        parent: Self.parent(1))

      let client = try await RoomClient.joined(
        cluster.gateway.port, RoomClient.path + "hidden-room", as: "asha", headers: [("traceparent", Self.parent(2))])
      client.send("add_item", as: "asha", data: RoomClient.dish("Dal") + #","traceparent":{"a":1}"#)
      client.send("finalize", as: "asha", data: #"{},"traceparent":"\#(Self.parent(3))""#, opId: "last")
      _ = try await client.next("ack")
      func hook(_ type: String) -> Receiver.Request? {
        receiver.requests(at: "/hidden-hook").first { String(decoding: $0.body, as: UTF8.self).contains(type) }
      }
      try await eventually("the webhooks") {
        hook(#""order.created""#) != nil && hook(#""collaborative_order.started""#) != nil
      }
      try await cluster.stop()
      try await receiver.stop()

      let collected = try Collected(by: receiver)
      let commit = "node: room turn > node: store commit"
      let items = "gateway: POST /v1/tenants/{tenant}/collaborative-orders/{order}/items"
      #expect(collected.paths(in: 1).contains("\(items) > gateway: ask room > \(commit)"))
      #expect(collected.paths(in: 2).contains("gateway: operation join > \(commit)"))
      #expect(collected.paths(in: 2).contains("gateway: operation add_item > \(commit)"))
      #expect(collected.paths(in: 3).contains("gateway: operation finalize > \(commit)"))
      let report = "gateway: operation finalize > node: room turn > node: process report"
      #expect(collected.paths(in: 3).isSuperset(of: ["\(report) > node: place orders", "\(report) > node: POST"]))
      #expect(
        collected.paths(in: 4).contains("gateway: POST /v1/tenants/{tenant}/customers > gateway: records transaction"))
      let requests = collected.spans.map(\.span).filter { $0["name"] == "POST" }
      let sent = try #require(hook(#""order.created""#)?.headers["traceparent"])
      #expect(requests.contains { sent == "00-\(Self.trace(3))-\($0["spanId"].string ?? "")-01" })
      let untraced = try #require(hook(#""collaborative_order.started""#))
      #expect(untraced.headers["traceparent"] == nil)
      #expect(Set(collected.spans.map { $0.span["traceId"].string }) == Set([1, 2, 3, 4].map(Self.trace)))
      #expect(receiver.requests(at: "/v1/traces").allSatisfy { $0.headers["x-key"] == "a b" })
      for secret in [Self.phone, "Asha", "asha", "Dal", "hidden", order, "127.0.0.1"] {
        #expect(!collected.text.contains(secret), "\(secret)")
      }
    }
  }
}

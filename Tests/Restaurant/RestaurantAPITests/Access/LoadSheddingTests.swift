import Load
import NIOCore
import TestSupport
import Testing

@testable import Gateway
@testable import RestaurantAPI

@Suite("Load shedding", .timeLimit(.minutes(10)))
struct LoadSheddingTests {
  @Test(
    "a gateway sheds load while many recent requests were slow",
    arguments: [
      ([(50, 99)], 0, false), ([(50, 110)], 499, true), ([(50, 110)], 500, false), ([(50, 30), (1, 9000)], 0, false),
      ([(2, 9000)], 0, true), ([(50, 9000), (4, 5)], 0, true), ([(50, 9000), (6, 5)], 0, false),
    ] as [([(Int, Int64)], Int64, Bool)])
  func overload(requests: [(Int, Int64)], millisLater: Int64, isOverloaded: Bool) {
    let shedder = LoadShedder(target: .milliseconds(100))
    var now = NIODeadline.distantPast + .hours(1)
    for millis in requests.flatMap({ repeatElement($1, count: $0) }) {
      now = now + .milliseconds(100)
      shedder.record(from: now - .milliseconds(millis), to: now)
    }
    #expect(shedder.isOverloaded(at: now + .milliseconds(millisLater)) == isOverloaded)
  }

  @Test("an overloaded server refuses new parties, and admits invited and seated guests")
  func refusals() async throws {
    // Any latency is too high.
    try await withServer {
      $0.api.shedLatency = .microseconds(1)
    } _: { server async throws in
      let connection = try await RawConnection.open(server.port)
      let call = Caller(connection: connection)
      func body(_ invitation: JSON) throws -> String {
        #"{"guest":"a secret of Asha's browser","code":"\#(try #require(invitation["url"].string?.split(separator: "#").last))"}"#
      }
      func awaitRefusal(_ next: () async throws -> String) async throws {
        while true {
          let response = try await connection.call("POST /v1/guests", next())
          if response.status == 200 { continue }
          #expect(response.status == 503 && response.body.contains(#""code":"overloaded""#))
          return
        }
      }
      let begin = #"{"guest":"a secret of Ravi's browser","tenantId":"test"}"#
      _ = try await call("PATCH /v1/tenants/test/payment-settings", #"{"ways":["till"]}"#)
      let seated = try body(await call("PUT /v1/tenants/test/tables/0", status: 201))
      let entry = try await call("POST /v1/guests", seated)
      let (id, room) = (try #require(entry["participantId"].string), try #require(entry["sessionId"].string))
      let asha = try await RoomClient.joined(server.port, "/parties/collaborative_order/\(room)?v=2", as: id)
      try await awaitRefusal { begin }
      #expect(try await call("POST /v1/guests", seated)["sessionId"] == .string(room))

      asha.add("Dal", as: id, opId: "dal")
      asha.send("finalize", as: id)
      _ = try await asha.next("order_finalized")
      var table = 0
      try await awaitRefusal {
        table += 1
        return try body(await call("PUT /v1/tenants/test/tables/\(table)", status: 201))
      }
      #expect(try await call("POST /v1/guests", seated)["sessionId"] == .string("\(room):2"))
    }
  }

  @Test("the driver counts refused parties, also in merged reports, and the others finish")
  func driver() async throws {
    try await withServer {
      $0.api.shedLatency = .microseconds(1)
      $0.api.requestsPerSecond = nil
      $0.api.ordersPerAddress = nil
    } _: { server async throws in
      var scenario = OrderScenario(roomPrefix: "shed")
      (scenario.ordersPerSecond, scenario.measuredSeconds, scenario.tableShare, scenario.patienceSeconds) = (
        20, 2, 0, 120
      )
      let runner = LoadRunner(.orders(scenario), target: LoadTarget(host: "127.0.0.1", port: server.port))
      var report = try await runner.run()
      // A busy machine may admit all parties before it has measured one.
      while report.orders?.shed == 0 { report = try await runner.run() }
      let orders = try #require(report.orders)
      #expect(report.objections == [] && orders.shed + orders.served == 40)
      #expect(report.headline.contains("; \(orders.shed) parties were refused by load shedding. Offered "))

      var second = report
      second.startedAt += 1
      let merged = try #require(try LoadReport(merging: [report, second]).orders)
      #expect(merged.shed + merged.served == 80 && merged.timeline.reduce(0) { $0 + $1.shed + $1.shown } == 80)
      #expect(Set(merged.stepMillis.keys) == Set(orders.stepMillis.keys))
    }
  }
}

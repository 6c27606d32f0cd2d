import Gateway
import Load
import RestaurantAPI
import Store
import Testing

@Suite("Limits for guests and customers over HTTP", .timeLimit(.minutes(10)))
struct GuestLimitTests {
  private static let begin = #"{"guest":"a secret of Asha's browser","tenantId":"test"}"#

  @Test("visitors of one address start few orders, also with tokens, and can still follow invitations")
  func addresses() async throws {
    let tokens = try await RoomTokens(secret: "a secret of at least 32 bytes, as it must be")
    let secret = "the operators' token of these tests"
    let operators = try AdminToken(secret)
    try await withServer {
      $0.gateway.tokens = tokens
      $0.gateway.adminToken = operators
      $0.api.ordersPerAddress = 2
    } _: { server async throws in
      let call = Caller(connection: try await RawConnection.open(server.port))
      _ = try await call.bearing(secret)("PUT /v1/tenants/test", #"{"name":"Test","guests":"anybody"}"#, status: 201)
      _ = try await call("POST /v1/guests", Self.begin)
      let url = try await call("POST /v1/guests", Self.begin)["invitation"]["url"].string
      #expect(try await call("POST /v1/guests", Self.begin, status: 409)["code"] == "too_many_orders")
      let code = try #require(url?.split(separator: "#").last)
      _ = try await call("POST /v1/guests", #"{"guest":"a secret of Ravi's browser","code":"\#(code)"}"#)
    }
  }

  @Test("a table's code starts few orders")
  func tables() async throws {
    try await withServer {
      $0.api.ordersPerTable = 1
    } _: { server async throws in
      let call = Caller(connection: try await RawConnection.open(server.port))
      let url = try await call("PUT /v1/tenants/test/tables/12", status: 201)["url"].string
      let code = try #require(url?.split(separator: "#").last)
      let scan = #"{"guest":"a secret of Asha's browser","code":"\#(code)"}"#
      for _ in 0..<2 {
        let entry = try await call("POST /v1/guests", scan)
        let (id, room) = (try #require(entry["participantId"].string), try #require(entry["sessionId"].string))
        let asha = try await RoomClient.joined(server.port, "/parties/collaborative_order/\(room)?v=2", as: id)
        asha.send("cancel", as: id)
        _ = try await asha.next("order_cancelled")
      }
      #expect(try await call("POST /v1/guests", scan, status: 409)["code"] == "too_many_orders")
    }
  }

  @Test("a customer's own requests are counted, and the tenant's are not")
  func customers() async throws {
    try await withServer { server async throws in
      let tenant = Caller(connection: try await RawConnection.open(server.port))
      _ = try await tenant("POST /v1/tenants/test/customers", #"{"phone":"9876543210","name":"Asha"}"#, status: 201)
      let link = try await tenant("POST /v1/tenants/test/customers/9876543210/links", status: 201)
      let code = String(try #require(link["url"].string?.split(separator: "#").last))
      let asha = tenant.bearing(code)
      let (circle, body) = ("POST /v1/me/circles", #"{"name":"Home","type":"family","owner":"9876543210"}"#)
      for _ in 0..<20 { _ = try await asha(circle, body, status: 201) }
      let refusal = try await asha(circle, body, status: 409)
      #expect(refusal["detail"] == "a customer has at most 20 new circles per day: try again in 24 hours")
      var page = tenant.bearing("the-secret-of-a-browser")
      page.headers.append("Stonepot-Customer-Link: \(code)")
      #expect(try await page("POST /v1/restaurants/test/circles", body, status: 409)["detail"] == refusal["detail"])
      let id = try #require(try await tenant("POST /v1/tenants/test/circles", body, status: 201)["id"].string)
      for number in 10..<60 { _ = try await asha("\(circle)/\(id)/members", #"{"phone":"91234567\#(number)"}"#) }
      #expect(
        try await asha("\(circle)/\(id)/members", #"{"phone":"9123456760"}"#, status: 409)["code"]
          == "too_many_invitations")
    }
  }

  @Test("all who have no part in a bill share one count of its changes")
  func bills() async throws {
    try await withServer { server async throws in
      let call = Caller(connection: try await RawConnection.open(server.port))
      _ = try await call("PATCH /v1/tenants/test/payment-settings", #"{"ways":["till"]}"#)
      let asha = try await RoomClient.joined(server.port, as: "asha")
      asha.add("Dal", as: "asha")
      asha.send("finalize", as: "asha")
      _ = try await asha.next("order_finalized")
      // Only a table's bill takes a tip, but a refused change counts, too.
      for guest in ["a", "b", "asha"] {
        _ = try await call("POST /v1/rooms/room/bill/tip?participantId=\(guest)", #"{"amount":1}"#, status: 409)
      }
      let counts = try await server.sqlite.readRecords { try $0.values(Int.self, "SELECT used FROM allowances") }
      #expect(counts.sorted() == [1, 2])
    }
  }

  @Test("a Host that is longer than any name is refused", arguments: [(261, 200), (262, 400)])
  func hosts(length: Int, status: Int) async throws {
    try await withServer { server async throws in
      let connection = try await RawConnection.open(server.port)
      connection.send("GET /healthz HTTP/1.1\r\nHost: \(String(repeating: "h", count: length))\r\n\r\n")
      #expect(try await connection.response().status == status)
    }
  }
}

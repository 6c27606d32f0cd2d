import Foundation
import Load
import Testing

/// What customers can do with a link to their own records.
@Suite("A customer's own records", .timeLimit(.minutes(10)))
struct OwnRecordTests {
  /// Runs a test with two customers, Asha and Ravi.
  private func withCustomers(
    _ body: @escaping @Sendable (TestServer, _ tenant: Caller, _ asha: Caller, _ ravi: Caller) async throws -> Void
  ) async throws {
    try await withServer { server async throws in
      let call = Caller(connection: try await RawConnection.open(server.port))
      func link(_ phone: String, _ name: String) async throws -> Caller {
        _ = try await call(
          "POST /v1/tenants/test/customers", #"{"phone":"\#(phone)","name":"\#(name)"}"#, status: 201)
        let link = try await call("POST /v1/tenants/test/customers/\(phone)/links", status: 201)
        let parts = try #require(link["url"].string).split(separator: "#")
        #expect(parts[0].hasSuffix("/at/test/me"))
        return call.bearing(String(parts[1]))
      }
      try await body(server, call, try await link("9876543210", "Asha"), try await link("9876543211", "Ravi"))
    }
  }

  @Test("customers create a circle, others accept, and all see the orders that one of them has placed")
  func circles() async throws {
    try await withCustomers { server, tenant, asha, ravi async throws in
      #expect(try await asha("GET /v1/me")["name"] == "Asha")
      let circle = try await asha("POST /v1/me/circles", #"{"name":"Home","type":"family"}"#, status: 201)
      let path = "/v1/me/circles/\(try #require(circle["id"].string))"
      let invited = try await asha("POST \(path)/members", #"{"phone":"9876543211"}"#)["members"][1]
      #expect(invited["name"] == .missing && invited["phone"] == "********11")
      #expect(try await ravi("GET /v1/me/circles")["circles"].elements.map { $0["name"] } == ["Home"])
      let members = try await ravi("POST \(path)/accept")["members"].elements
      #expect(members.map { $0["name"] } == ["Asha", "Ravi"] && members[1]["isYou"] == true)
      #expect(members.allSatisfy { $0["phone"] == .missing })

      func enter(_ customer: Caller) async throws -> (client: RoomClient, id: String) {
        let entry = try await customer("POST \(path)/order")
        let room = "/parties/collaborative_order/\(try #require(entry["sessionId"].string))?v=2"
        return (try await RoomClient.open(server.port, room), try #require(entry["participantId"].string))
      }
      let (first, second) = (try await enter(asha), try await enter(ravi))
      for (place, dish) in [(first, "Dal"), (second, "Naan")] {
        let item = #"{"dishName":"\#(dish)","dishType":"veg","quantity":1,"price":100}"#
        place.client.send("add_item", as: place.id, data: item)
        while try await first.client.next("item_added")["data"]["item"]["dishName"] != .string(dish) {}
      }
      first.client.send("finalize", as: first.id)
      _ = try await first.client.next("order_finalized")
      while try await ravi("GET /v1/me/orders")["orders"].elements.isEmpty {
        try await Task.sleep(for: .milliseconds(50))
      }
      for one in [asha, ravi] {
        let orders = try await one("GET /v1/me/orders")["orders"].elements
        #expect(orders.map { $0["items"].elements.map { $0["dishName"] } } == [["Dal", "Naan"]])
      }
      _ = try await ravi("DELETE \(path)", status: 204)
      #expect(try await ravi("GET /v1/me/circles")["circles"].elements.isEmpty)
      // The circle belongs to her and has no other members any more.
      _ = try await asha("DELETE \(path)", status: 204)
      #expect(try await asha("GET /v1/me/circles")["circles"].elements.isEmpty)
    }
  }

  @Test("a link does not open other customers' records, and a forged link opens nothing")
  func others() async throws {
    try await withCustomers { _, tenant, asha, ravi async throws in
      let circle = try await asha("POST /v1/me/circles", #"{"name":"Home","type":"family"}"#, status: 201)
      let path = "/v1/me/circles/\(try #require(circle["id"].string))"
      for request in ["POST \(path)/accept", "DELETE \(path)", "POST \(path)/order"] {
        #expect(try await ravi(request, status: 403)["code"] == "not_member")
      }
      #expect(try await ravi("POST \(path)/members", #"{"phone":"9876543212"}"#, status: 403)["code"] == "not_member")
      #expect(try await tenant("GET /v1/me", status: 401)["code"] == "unauthorized")
      let code = String(try #require(asha.headers.first?.split(separator: " ").last))
      for wrong in ["x", "\(code)x", "A\(code)", String(code.dropLast()), code.replacing(".", with: "..")] {
        #expect(try await tenant.bearing(wrong)("GET /v1/me", status: 401)["code"] == "unauthorized")
      }
      _ = try await tenant("DELETE /v1/tenants/test/customers/9876543210", status: 204)
      #expect(try await asha("GET /v1/me", status: 401)["code"] == "unauthorized")
    }
  }
}

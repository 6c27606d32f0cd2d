import Load
import Testing

@Suite("Unknown fields over HTTP", .timeLimit(.minutes(10)))
struct UnknownFieldRouteTests {
  private static let base = "/v1/tenants/t"
  private static let header = "stonepot-ignored-fields"

  @Test("a response names them as text of bounded length, and a strict request changes nothing")
  func naming() async throws {
    try await withServer { server async throws in
      let connection = try await RawConnection.open(server.port)
      let (route, customer) = ("POST \(Self.base)/customers", #""phone":"9876543210","name":"Asha""#)
      let body = #"{\#(customer),"deliveryAddress":{"city":"Pune","street2":""},"a,\r\né":1}"#
      for preference in ["handling=strict", #"wait=5, Handling = "strict"; x"#] {
        #expect(try await connection.call(route, body, headers: ["Prefer: \(preference)"]).status == 422)
      }
      let created = try await connection.call(route, body, headers: ["Prefer: handling=lenient"])
      #expect(created.status == 201)
      #expect(created.header(Self.header) == "deliveryAddress.street2, a%2C%0D%0A%C3%A9")
      #expect(try await connection.call(route, "{\(customer)}").header(Self.header) == nil)
      let many = (0..<100).map { #""\#($0)\#(String(repeating: "🍲", count: 200))":1"# }.joined(separator: ",")
      let long = try #require(try await connection.call(route, "{\(customer),\(many)}").header(Self.header))
      #expect((1...1500).contains(long.utf8.count))
    }
  }

  @Test("a note does not change the sender's price, and the dish is added once")
  func noteWithOption() async throws {
    try await withServer { server async throws in
      let call = Caller(connection: try await RawConnection.open(server.port))
      let dal = #"{"id":"d","name":"Dal","type":"veg","price":90,"options":[{"name":"ghee","price":10}]}"#
      _ = try await call("PUT \(Self.base)/menu", #"{"dishes":[\#(dal)]}"#, status: 201)
      _ = try await call("POST \(Self.base)/customers", #"{"phone":"9876543210","name":"Asha"}"#, status: 201)
      let home = #"{"name":"Home","type":"family","owner":"9876543210"}"#
      let circle = try #require(try await call("POST \(Self.base)/circles", home, status: 201)["id"].string)
      let order = try await call(
        "POST \(Self.base)/circles/\(circle)/collaborative-orders", #"{"phone":"9876543210"}"#, status: 201)
      let path = "\(Self.base)/collaborative-orders/\(try #require(order["id"].string))"
      for note in ["mild", "ghee", "ghee"] {
        let item = #"{"phone":"9876543210","dishName":"Dal","dishType":"veg","price":90,"notes":"\#(note)"}"#
        let response = try await call.connection.call("POST \(path)/items", item, headers: ["Idempotency-Key: \(note)"])
        #expect(response.status == 200 && response.header(Self.header) == nil, "\(response.body)")
      }
      #expect(
        try await call("GET \(path)")["items"].elements.map { $0["customization"].string } == ["» mild", "» ghee"])
    }
  }
}

import Load
import Store
import Testing

@Suite("A restaurant's country", .timeLimit(.minutes(10)))
struct CountryRouteTests {
  @Test("numbers are read and dialled as in the country, and customers are found after it has changed")
  func phones() async throws {
    try await withServer { server async throws in
      let connection = try await RawConnection.open(server.port)
      let (settings, customers) = ("PATCH /v1/tenants/inn/settings", "POST /v1/tenants/inn/customers")
      #expect(try await connection.call(settings, #"{"country":"USA"}"#).status == 422)
      _ = try await connection.call(settings, #"{"timeZone":"America/New_York"}"#)
      for phone in ["1-202-555-0143", "+44 7700 900123"] {
        _ = try await connection.call(customers, #"{"phone":"\#(phone)","name":"Guest"}"#)
      }
      let link = try await connection.call("\(customers)/2025550143/links", "{}")
      #expect(try JSON(parsing: link.body)["internationalPhone"].string == "+12025550143")

      #expect(try await connection.call(settings, #"{"country":"GB"}"#).status == 200)
      for phone in ["2025550143", "+447700900123"] {
        #expect(try await connection.get("/v1/tenants/inn/customers/\(phone)").status == 200)
      }
    }
  }

  private static let inn = "/v1/tenants/inn"
  private static let order =
    #"{"phone":"+919876543210","orderType":"takeaway","items":[{"dishName":"Dal","quantity":1,"price":90}]}"#

  /// Stores Tara as ten digits, as releases before 0.4.0 did in every country.
  private func withTara(in zone: String, _ body: (Caller, TestServer) async throws -> Void) async throws {
    try await withServer { server async throws in
      let call = Caller(connection: try await RawConnection.open(server.port))
      _ = try await call(
        "PUT \(Self.inn)/menu", #"{"dishes":[{"id":"dal","name":"Dal","type":"veg","price":90}]}"#, status: 201)
      _ = try await call("POST \(Self.inn)/customers", #"{"phone":"+919876543210","name":"Tara"}"#, status: 201)
      _ = try await call("PATCH \(Self.inn)/settings", #"{"timeZone":"\#(zone)"}"#)
      try await body(call, server)
    }
  }

  @Test(
    "outside India a customer who was stored without +91 is found, served and erased",
    arguments: ["Asia/Dubai", "Europe/Berlin", "America/New_York"])
  func customerFromIndia(zone: String) async throws {
    try await withTara(in: zone) { call, _ in
      for phone in ["+919876543210", "0091 98765 43210", "919876543210"] {
        let saved = try await call("POST \(Self.inn)/customers", #"{"phone":"\#(phone)","name":"Tara"}"#)
        #expect(saved["customer"]["phone"] == "9876543210")
      }
      for route in ["orders", "counter-orders"] {
        #expect(try await call("POST \(Self.inn)/\(route)", Self.order, status: 201)["customerId"] == "inn_9876543210")
      }
      let export = try await call("GET \(Self.inn)/customers/+919876543210/export")
      #expect(export["orders"].elements.count == 2 && export["contacts"].elements.count == 1)

      _ = try await call("DELETE \(Self.inn)/customers/+919876543210", status: 204)
      _ = try await call("GET \(Self.inn)/customers/9876543210", status: 404)
      #expect(try await !call.connection.get("\(Self.inn)/orders?status=pending").body.contains("9876543210"))
      let new = try await call("POST \(Self.inn)/customers", #"{"phone":"+919876543210","name":"T"}"#, status: 201)
      #expect(new["customer"]["phone"] == "+919876543210")
      _ = try await call("POST \(Self.inn)/customers", #"{"phone":"9876543210","name":"T"}"#, status: 201)
      #expect(try await call("GET \(Self.inn)/customers/9876543210/export")["contacts"].elements.isEmpty)
    }
  }

  @Test("ten digits with the calling code are one customer, also one who was stored so", arguments: [false, true])
  func callingCodeWithoutPlus(isStored: Bool) async throws {
    try await withTara(in: "UTC") { call, _ in
      func save(_ phone: String, status: Int = 200) async throws -> String? {
        let body = #"{"phone":"\#(phone)","name":"Wei"}"#
        return try await call("POST \(Self.inn)/customers", body, status: status)["customer"]["phone"].string
      }
      if isStored { _ = try await save("6581234567", status: 201) }
      _ = try await call("PATCH \(Self.inn)/settings", #"{"country":"SG"}"#)
      if !isStored { _ = try await save("6581234567", status: 201) }
      let stored = isStored ? "6581234567" : "+6581234567"
      for phone in ["6581234567", "8123 4567", "65 8123 4567", "+6581234567"] {
        #expect(try await save(phone) == stored)
        let order = Self.order.replacing("+919876543210", with: phone)
        let placed = try await call("POST \(Self.inn)/counter-orders", order, status: 201)
        #expect(placed["customerId"].string == "inn_\(stored)")
      }
      _ = try await call("DELETE \(Self.inn)/customers/6581234567", status: 204)
      #expect(try await !call.connection.get("\(Self.inn)/orders?status=pending").body.contains("81234567"))
    }
  }

  @Test("her orders follow to a new number, also to the one with +91", arguments: ["+919876543210", "+447700900123"])
  func newNumber(phone: String) async throws {
    try await withTara(in: "Asia/Dubai") { call, _ in
      _ = try await call("POST \(Self.inn)/counter-orders", Self.order, status: 201)
      _ = try await call("PUT \(Self.inn)/customers/9876543210/phone", #"{"phone":"\#(phone)"}"#)
      let export = try await call("GET \(Self.inn)/customers/\(phone)/export")
      #expect(export["customer"]["phone"].string == phone && export["contacts"][0]["phone"].string == phone)
      #expect(export["orders"][0]["contact"]["phone"].string == phone)
    }
  }

  @Test(
    "a second record is erased, too, unless it may be a local customer's",
    arguments: [
      ("Asia/Dubai", "T. Rao", "+919876543210", 0), ("Asia/Dubai", "T. Rao", "9876543210", 0),
      ("America/New_York", "tara", "+919876543210", 0), ("America/New_York", "Bob", "+919876543210", 1),
    ])
  func secondRecord(zone: String, name: String, erased: String, left: Int) async throws {
    try await withTara(in: zone) { call, server in
      _ = try await call("PUT \(Self.inn)/customers/9876543210/phone", #"{"phone":"+919876543210"}"#)
      _ = try await call("POST \(Self.inn)/customers", #"{"phone":"9876543210","name":"\#(name)"}"#, status: 201)
      _ = try await call("POST \(Self.inn)/counter-orders", Self.order, status: 201)
      _ = try await call("DELETE \(Self.inn)/customers/\(erased)", status: 204)
      let found = try await call("POST \(Self.inn)/customers/search", #"{"text":"9876543210"}"#)
      #expect(found["customers"].elements.count == left)
      let sql = "SELECT id FROM events WHERE data LIKE '%Tara%'"
      #expect(try await server.sqlite.readRecords { try $0.execute(sql, []).count } == 0)
    }
  }
}

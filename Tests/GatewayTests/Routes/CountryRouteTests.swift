import Load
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
}

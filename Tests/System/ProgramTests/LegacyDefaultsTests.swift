import BackOffice
import Load
import Store
import TestSupport
import Testing

@testable import RestaurantAPITests

@Suite("A server on a store of 0.2.0", .timeLimit(.minutes(10)))
struct LegacyDefaultsTests {
  private func createOldStore(_ file: String) async throws {
    var configuration = SQLiteConfiguration(path: file, history: "h")
    configuration.records = Array(DirectorySchema.migrations.prefix(10))
    let store = try await SQLiteStore.open(configuration)
    _ = try await store.writeRecords {
      try $0.run(
        "INSERT INTO menus (tenant, currency, dishes, updated_at, version) VALUES ('test', 'INR/2', '[]', 1, 1)")
    }
    await store.close()
  }

  @Test("a retry finds the order that 0.2.0 has placed without its note", arguments: [true, false])
  func retryWithNote(isOldStore: Bool) async throws {
    try await withPrograms { directory async throws in
      let file = directory.file("rooms.sqlite")
      if isOldStore { try await createOldStore(file) }
      let server = try await ServingProcess.start(file, [])
      let connection = try await RawConnection.open(server.port)
      _ = try await connection.call("POST /v1/tenants/t/customers", #"{"phone":"9876543210","name":"Asha"}"#)
      for (field, status) in [("memo", 201), ("notes", isOldStore ? 201 : 422), ("customization", 422)] {
        let item = #"{"dishName":"Dal","quantity":1,"price":90,"\#(field)":"mild"}"#
        let order = #"{"phone":"9876543210","orderType":"takeaway","items":[\#(item)]}"#
        let response = try await connection.call("POST /v1/tenants/t/orders", order, headers: ["Idempotency-Key: a"])
        #expect(response.status == status, "\(response.body)")
        #expect(response.header("stonepot-ignored-fields") == (status == 201 ? "items.\(field)" : nil))
      }
      let orders = try JSON(parsing: try await connection.get("/v1/tenants/t/orders?status=pending").body)
      #expect(orders["orders"].elements.count == 1)
    }
  }

  @Test(
    "a busy counter and a busy customer meet no quota unless the operator asks for it",
    arguments: [([], 200, 201), (["--table-rooms", "30"], 409, 201), (["--guest-quotas", "on"], 409, 409)])
  func quotas(options: [String], tableStatus: Int, circleStatus: Int) async throws {
    try await withPrograms { directory async throws in
      let file = directory.file("rooms.sqlite")
      try await createOldStore(file)
      let server = try await ServingProcess.start(file, ["--key-rate", "off"] + options)
      let call = Caller(connection: try await RawConnection.open(server.port))
      #expect(try await call.connection.get("/at/test/desk").body.contains(#""defaultTablesPay":"eachRound""#))
      let table = try await call("PUT /v1/tenants/test/tables/12", status: 201)
      let code = try #require(table["url"].string?.split(separator: "#").last)
      let scan = #"{"guest":"a secret of Asha's browser","code":"\#(code)"}"#
      for _ in 0...30 {
        let entry = try await call("POST /v1/guests", scan)
        let (id, room) = (try #require(entry["participantId"].string), try #require(entry["sessionId"].string))
        let guest = try await RoomClient.joined(server.port, "\(RoomClient.path)\(room)?v=2", as: id)
        guest.send("cancel", as: id)
        _ = try await guest.next("order_cancelled")
      }
      _ = try await call("POST /v1/guests", scan, status: tableStatus)

      _ = try await call("POST /v1/tenants/test/customers", #"{"phone":"9876543210","name":"Asha"}"#, status: 201)
      let link = try await call("POST /v1/tenants/test/customers/9876543210/links", status: 201)
      let asha = call.bearing(String(try #require(link["url"].string?.split(separator: "#").last)))
      for count in 1...21 {
        _ = try await asha(
          "POST /v1/me/circles", #"{"name":"Home","type":"family"}"#, status: count <= 20 ? 201 : circleStatus)
      }
    }
  }
}

import Foundation
import Load
import TestSupport
import Testing

@testable import RestaurantAPITests

@Suite("The audit of rooms against the records", .timeLimit(.minutes(10)))
struct AuditTests {
  private static func audit(_ file: String) async throws -> ChildProcess.Result {
    try await ChildProcess.run(["rooms", "audit", "--store", "sqlite:\(file)"])
  }

  @Test(
    "an order that a token without tenant begins is a mistake if the tenant has records: clients, log and audit say so",
    arguments: [true, false])
  func unreportedOrders(hasRecords: Bool) async throws {
    try await withPrograms { directory async throws in
      let (file, secret) = (directory.file("rooms.sqlite"), "a secret of thirty-two bytes, or more")
      let options = ["--auth", "token", "--token-secret", secret, "--admin-token", secret]
      let server = try await ServingProcess.start(file, options)
      let call = Caller(connection: try await RawConnection.open(server.port)).bearing(secret)
      if hasRecords { _ = try await call("PUT /v1/tenants/test", #"{"name":"Test"}"#, status: 201) }
      let token = ForgedToken(header: #"{"alg":"HS256","typ":"JWT"}"#).signed(secret: secret.utf8)
      let path = RoomClient.path + "room?token=" + token
      let watcher = try await RoomClient.open(server.port, path + "&v=2")
      _ = try await watcher.next("sync")
      let asha = try await RoomClient.joined(server.port, path, as: "asha")
      asha.add("Dal", as: "asha")
      asha.send("finalize", as: "asha")
      for message in [try await watcher.next("order_created"), try await asha.next("order_finalized")] {
        #expect(message["data"]["warning"]["code"].string == (hasRecords ? "token_without_tenant" : nil))
      }
      let metrics = try await call.connection.get("/metrics").body
      #expect(metrics.contains("stonepot_orders_unreported_total \(hasRecords ? 1 : 0)\n"))
      if hasRecords { _ = try await server.child.errorLine { $0.contains("will not reach its kitchen") } }
      let result = try await Self.audit(file)
      #expect(result.exit == .code(hasRecords ? 1 : 0), "\(result.output)\(result.errors)")
      #expect(result.output.contains("had no claim tenant") == hasRecords)
    }
  }

  @Test("rooms imported without their records are findings, not an error")
  func importedRooms() async throws {
    try await withPrograms { directory async throws in
      let (file, new) = (directory.file("rooms.sqlite"), directory.file("new.sqlite"))
      let server = try await ServingProcess.start(file)
      let asha = try await RoomClient.joined(server.port, as: "asha")
      asha.add("Dal", as: "asha")
      asha.send("finalize", as: "asha")
      _ = try await asha.next("order_finalized")
      try await eventually("the records to follow") { try await Self.audit(file).exit == .code(0) }
      let exported = try await ChildProcess.run(["rooms", "export", "--store", "sqlite:\(file)"])
      let lines = directory.file("rooms.jsonl")
      try exported.output.write(toFile: lines, atomically: true, encoding: .utf8)
      #expect(try await ChildProcess.run(["rooms", "import", lines, "--store", "sqlite:\(new)"]).exit == .code(0))
      let result = try await Self.audit(new)
      #expect(result.exit == .code(1) && result.output.contains("the records do not know of it"), "\(result.errors)")
    }
  }

  @Test("a manager's discount is no finding")
  func discount() async throws {
    try await withPrograms { directory async throws in
      let file = directory.file("rooms.sqlite")
      let server = try await ServingProcess.start(file)
      let call = Caller(connection: try await RawConnection.open(server.port))
      let asha = try await RoomClient.joined(server.port, as: "asha")
      asha.add("Dal", as: "asha")
      asha.send("finalize", as: "asha")
      let orders = "/v1/tenants/\(try await asha.next("order_finalized")["data"]["tenantId"].string ?? "test")/orders"
      try await eventually("the records to follow") { try await Self.audit(file).exit == .code(0) }
      let id = try #require(try await call("GET \(orders)?status=pending")["orders"][0]["id"].string)
      _ = try await call("PUT \(orders)/\(id)/discount", #"{"percent":10,"reason":"Long wait"}"#)
      let result = try await Self.audit(file)
      #expect(result.exit == .code(0), "\(result.output)\(result.errors)")
    }
  }
}

import Foundation
import TestSupport
import Testing

@Suite("The audit of rooms against the records", .timeLimit(.minutes(10)))
struct AuditTests {
  private static func audit(_ file: String) async throws -> ChildProcess.Result {
    try await ChildProcess.run(["rooms", "audit", "--store", "sqlite:\(file)"])
  }

  @Test("an order whose tenant is not confirmed by its token is not expected in the records")
  func unreportedOrders() async throws {
    try await withPrograms { directory async throws in
      let (file, secret) = (directory.file("rooms.sqlite"), "a secret of thirty-two bytes, or more")
      let server = try await ServingProcess.start(file, ["--auth", "token", "--token-secret", secret])
      let token = ForgedToken(header: #"{"alg":"HS256","typ":"JWT"}"#).signed(secret: secret.utf8)
      let asha = try await RoomClient.joined(server.port, RoomClient.path + "room?token=" + token, as: "asha")
      asha.add("Dal", as: "asha")
      asha.send("finalize", as: "asha")
      _ = try await asha.next("order_finalized")
      let result = try await Self.audit(file)
      #expect(result.exit == .code(0) && result.output.contains("findings: 0"), "\(result.output)\(result.errors)")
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
}

import Foundation
import Load
import StoreTesting
import TestSupport
import Testing

@Suite("An operator's mistakes", .timeLimit(.minutes(10)))
struct MistakeTests {
  private func start(_ command: String, store: String, _ more: String...) async throws -> ServingProcess {
    let port = try await FreePorts.find(1)[0]
    let arguments = ["--store", store, "--peer-listen", "127.0.0.1:\(port)", "--peer-secret", ProcessCluster.secret]
    return try await ServingProcess(
      ChildProcess(ChildProcess.stonepot, [command, "--listen", "127.0.0.1:0"] + arguments + more))
  }

  @Test("a namesake on a copy of the store says so, and replaces nobody")
  func copy() async throws {
    try await withPrograms { directory async throws in
      let cluster = try await ProcessCluster(in: directory, on: .sqlite, count: 1)
      let copy = directory.file("copy.sqlite")
      _ = try RawDatabase(directory.file("rooms.sqlite")).query("VACUUM INTO '\(copy)'")
      let stray = try await start("node", store: "sqlite:\(copy)", "--name", "node-0", "--join", cluster.peers)
      let probe = try await RawConnection.open(stray.port)
      _ = try await stray.child.errorLine { $0.contains("is a copy of the one used by node-0") }
      try await eventually("the stray to be unready") { try await probe.get("/readyz").body.contains("is a copy") }
      try await eventually("the gateway to notice") { try await cluster.gatewayMetric("stonepot_foreign_peers") == 1 }
      try await cluster.awaitShares(asSeenBy: cluster.gateway)
      _ = try await RoomClient.joined(cluster.gateway.port, RoomClient.path + "room?v=2", as: "asha")
      #expect(try RawDatabase(copy).query("SELECT name FROM rooms") == [])
      #expect(!cluster.nodes[0].child.hasExited)
    }
  }

  @Test("a gateway without nodes is not ready, finds a moved node in the store, and reports its other settings")
  func moved() async throws {
    try await withPrograms { directory async throws in
      let cluster = try await ProcessCluster(in: directory, on: .postgres, count: 1, hasRecords: true)
      let probe = try await RawConnection.open(cluster.gateway.port)
      try await cluster.befall(.killed, node: 0)
      try await eventually("no readiness") { try await probe.get("/readyz").body != "ready\n" }
      #expect(try JSON(parsing: try await probe.get("/v1/cluster").body)["unownedSlots"] == 1024)
      let node = try await start("node", store: cluster.store, "--name", "node-0", "--currency", "EUR/2")
      defer { node.child.kill(SIGKILL) }
      try await eventually("readiness") { try await probe.get("/readyz").body == "ready\n" }
      try await eventually("a warning") {
        try await probe.get("/v1/cluster").body.contains(#"["--currency differs from that of node-0"]"#)
      }
    }
  }
}

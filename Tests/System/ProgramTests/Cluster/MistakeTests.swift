import Foundation
import Load
import StoreTesting
import TestSupport
import Testing

@testable import RestaurantAPITests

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

  @Test("a node is not ready while its peer address leads elsewhere")
  func unreachable() async throws {
    try await withPrograms { directory async throws in
      let cluster = try await ProcessCluster(in: directory, on: .postgres, count: 1)
      let address = "127.0.0.1:\(try await FreePorts.find(1)[0])"
      let node = try await start("node", store: cluster.store, "--peer-address", address, "--join", cluster.peers)
      defer { node.child.kill(SIGKILL) }
      let probe = try await RawConnection.open(node.port)
      try await eventually("the peer to be verified") { try await probe.get("/v1/cluster").body.contains("node-0") }
      #expect(try await probe.get("/readyz").body.contains("have not reached this one"))
      #expect(try await probe.get("/metrics").body.contains(#"stonepot_not_ready{cause="unreachable"} 1"#))
    }
  }

  @Test("a gateway may stay ready without the store, but only if the nodes have lost it too")
  func storeOutage() async throws {
    try await withPrograms { directory async throws in
      let server = try await PostgresServer()
      let (url, admin) = (try server.makeDatabase(), try RawPostgres(server.url(of: "postgres")))
      try admin.query("CREATE ROLE gateway LOGIN IN ROLE stonepot")
      let node = try await start("node", store: url)
      let gateway = try await start(
        "gateway", store: url.replacing("user=stonepot", with: "user=gateway"), "--ready-in-store-outage", "--join",
        "127.0.0.1:\(try await FreePorts.find(1)[0])")
      defer { for process in [node, gateway] { process.child.kill(SIGKILL) } }
      let probe = try await RawConnection.open(gateway.port)
      try await eventually("readiness") { try await probe.get("/readyz").status == 200 }
      try admin.query("ALTER ROLE gateway NOLOGIN")
      try admin.query("SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename = 'gateway'")
      try await eventually("no readiness") { try await probe.get("/readyz").body == "the store does not answer\n" }
      await server.stop()
      try await eventually("readiness") { try await probe.get("/readyz").status == 200 }
      #expect(try await probe.get("/metrics").body.contains(#"stonepot_not_ready{cause="store"} 1"#))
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

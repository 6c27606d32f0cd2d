import Foundation
import Load
import StoreTesting
import TestSupport
import Testing
import WebSocketTesting

@testable import RestaurantAPITests

/// What a process does while it cannot serve yet.
@Suite("Starting", .timeLimit(.minutes(10)))
struct StartTests {
  /// Starts a process that waits. Returns it with the port on which it already answers.
  private func waiting(
    _ command: String, _ arguments: [String], for what: String
  ) async throws -> (child: ChildProcess, port: Int) {
    let child = try ChildProcess(
      ChildProcess.stonepot, [command, "--listen", "127.0.0.1:0"] + arguments)
    let line = try await child.errorLine { $0.contains("waiting for \(what); until then") }
    let port = try #require(line.firstMatch(of: /port (\d+)/)?.output.1)
    return (child, try #require(Int(port)))
  }

  @Test("without a store the process is alive, says what it waits for, and serves when the store is there")
  func storeComes() async throws {
    let database = try await PostgresServer()
    let url = try database.makeDatabase()
    await database.stop()
    try await withPrograms { _ async throws in
      let (child, port) = try await waiting("serve", ["--store", url], for: "the store")
      let probe = try await RawConnection.open(port)
      #expect(try await probe.get("/healthz").status == 200)
      let readiness = try await probe.get("/readyz")
      #expect(readiness.status == 503)
      #expect(readiness.body == "waiting for the store\n")
      #expect(try await probe.get("/metrics").status == 200)
      let early = try await probe.get("/v1/tenants/spice-garden/menu")
      #expect(early.status == 503)
      #expect(early.header("retry-after") == "1")
      #expect(try await refusal(port, RoomClient.path + "room")?.status == 503)

      try await database.start()
      let server = try await ServingProcess(child)
      let asha = try await RoomClient.joined(server.port, as: "asha")
      await asha.socket.close()
      child.kill(SIGTERM)
      #expect(await child.exit == .code(0))
    }
  }

  @Test("a gateway that has lost its store is not ready, answers with 503, keeps its WebSockets, and recovers")
  func storeGoes() async throws {
    let database = try await PostgresServer()
    let url = try database.makeDatabase()
    try await withPrograms { directory async throws in
      // The gateway has a role of its own, so that it can be cut off alone.
      try RawPostgres(url).query("CREATE ROLE gateway LOGIN SUPERUSER")
      let own = url.replacing("user=stonepot", with: "user=gateway")
      let ports = try await FreePorts.find(2).map { "127.0.0.1:\($0)" }
      let node = try await ServingProcess(
        ChildProcess(
          ChildProcess.stonepot, ["node", "--listen", "127.0.0.1:0", "--store", url, "--peer-listen", ports[0]]))
      defer { node.child.kill(SIGKILL) }
      let arguments = ["--listen", "127.0.0.1:0", "--store", own, "--peer-listen", ports[1], "--join", ports[0]]
      let gateway = try await ServingProcess(try ChildProcess(ChildProcess.stonepot, ["gateway"] + arguments))
      let probe = try await RawConnection.open(gateway.port)
      try await eventually("the gateway to be ready") { try await probe.get("/readyz").status == 200 }
      let asha = try await RoomClient.joined(gateway.port, as: "asha")

      try RawPostgres(url).query("ALTER ROLE gateway NOLOGIN")
      try await eventually("its connections to end") {
        try RawPostgres(url).query("SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename = 'gateway'")
          .isEmpty
      }
      let readiness = try await probe.get("/readyz")
      #expect(readiness.status == 503 && readiness.body == "the store does not answer\n")
      #expect(try await probe.get("/healthz").status == 200)
      for path in ["/", "/at/test/", "/at/test/desk", "/v1/tenants/test/menu", "/v1/restaurants/test/times"] {
        let response = try await probe.get(path)
        #expect(response.status == 503 && response.header("retry-after") == "1", "\(path)")
      }
      asha.add("Dal", as: "asha")
      _ = try await asha.next("item_added")

      try RawPostgres(url).query("ALTER ROLE gateway LOGIN")
      try await eventually("the gateway to be ready again") { try await probe.get("/readyz").status == 200 }
    }
    await database.stop()
  }

  @Test(
    "a waiting process exits when it gets a signal",
    arguments: [("serve", []), ("node", ["--peer-listen", "127.0.0.1:0"])])
  func stopping(command: String, options: [String]) async throws {
    try await withPrograms { directory async throws in
      let url = "postgres:///none?host=\(directory.path)"
      let (child, _) = try await waiting(command, ["--store", url] + options, for: "the store")
      child.kill(SIGTERM)
      let result = try await child.result()
      #expect(result.exit == .code(0), "\(result.errors)")
    }
  }

  @Test("a gateway without a node is alive, and says that it waits for one")
  func gateway() async throws {
    try await withPrograms { _ async throws in
      let options = ["--peer-listen", "127.0.0.1:0", "--join", "127.0.0.1:1"]
      let (child, port) = try await waiting("gateway", options, for: "a node")
      let probe = try await RawConnection.open(port)
      #expect(try await probe.get("/healthz").status == 200)
      #expect(try await probe.get("/readyz").body == "waiting for a node\n")
      child.kill(SIGTERM)
      #expect(await child.exit == .code(0))
    }
  }

  @Test("a permanent error ends the process, with the reason")
  func noStore() async throws {
    let database = try await PostgresServer.shared()
    try await withPrograms { directory async throws in
      let file = directory.file("notes.sqlite")
      try "These are notes, and no store at all.".write(toFile: file, atomically: true, encoding: .utf8)
      for (store, reason) in [
        (database.url(of: "nobodys"), "nobodys"),
        (database.url(of: "postgres").replacing("user=stonepot", with: "user=stranger"), "stranger"),
        ("postgres:///x?sslmode=perhaps", "perhaps"), ("sqlite:\(file)", "notes.sqlite"),
        ("sqlite:\(directory.path)", "cannot be opened"),
      ] {
        let result = try await ChildProcess.run(["serve", "--listen", "127.0.0.1:0", "--store", store])
        #expect(result.exit == .code(1), "\(store): \(result.errors)")
        #expect(result.errors.contains(reason), "\(store): \(result.errors)")
      }
    }
  }

  @Test("only messages at or above --log-level are logged", arguments: [("error", false), ("info", true)])
  func logLevel(level: String, tellsSettings: Bool) async throws {
    try await withPrograms { directory async throws in
      let result = try await ChildProcess.run(["serve", "--log-level", level, "--store", "sqlite:\(directory.path)"])
      #expect(result.exit == .code(1))
      #expect(result.errors.contains("settings: ") == tellsSettings, "\(result.errors)")
    }
  }

  // MARK: Descriptors

  /// Starts the server from a shell that has set its own limits.
  private func limited(_ limits: String, _ store: String) async throws -> ServingProcess {
    let command = "\(limits); exec \"$0\" serve --listen 127.0.0.1:0 --address-limits off --store \"sqlite:$1\""
    return try await ServingProcess(try ChildProcess("/bin/sh", ["-c", command, ChildProcess.stonepot, store]))
  }

  @Test("the soft limit of descriptors is raised to the hard limit")
  func softLimit() async throws {
    try await withPrograms { directory async throws in
      let server = try await limited("ulimit -Sn 300; ulimit -Hn 900", directory.file("rooms.sqlite"))
      let limits = try String(contentsOfFile: "/proc/\(server.child.pid)/limits", encoding: .utf8)
      #expect(limits.contains(/Max open files +900 +900/), "\(limits)")
      server.child.kill(SIGTERM)
      #expect(await server.child.exit == .code(0))
    }
  }

  @Test("on a terminal a first start has only the given settings, no warning, and the addresses to open")
  func onTerminal() async throws {
    try await withPrograms { directory async throws in
      let serve = "'\(ChildProcess.stonepot)' serve --listen 127.0.0.1:0 --store 'sqlite:\(directory.file("a"))'"
      let child = try ChildProcess("/bin/sh", ["-c", #"ulimit -n 900; exec script -qec "$0" /dev/null >&2"#, serve])
      let settings = try await child.errorLine { $0.contains("settings:") }
      #expect(settings.contains("listen=") && !settings.contains("auth="))
      let last = try await child.errorLine { $0.contains("warning") || $0.contains("/desk") }
      #expect(last.contains("the order page is at http://127.0.0.1:"))
    }
  }

  @Test("with more clients than descriptors, the process still answers health checks")
  func fullTable() async throws {
    try await withPrograms { directory async throws in
      let server = try await limited("ulimit -n 300", directory.file("rooms.sqlite"))
      var clients: [RawConnection] = []
      for _ in 0..<200 { clients.append(try await RawConnection.open(server.port)) }
      #expect(try await RawConnection.open(server.port).get("/healthz").status == 200)
      for client in clients { await client.close() }
      server.child.kill(SIGTERM)
      #expect(await server.child.exit == .code(0))
    }
  }
}

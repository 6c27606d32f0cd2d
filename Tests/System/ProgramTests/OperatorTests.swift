import Foundation
import Load
import Membership
import RoomCore
import StonepotVersion
import StoreTesting
import TestSupport
import Testing
import WebSocketTesting

@testable import Gateway
@testable import RestaurantAPITests
@testable import Server
@testable import stonepot

@Suite("What operators see", .timeLimit(.minutes(10)))
struct OperatorTests {
  private static let token = "a token of the tests"

  @Test("a code is valid until its end, and only as it was signed with the same token")
  func codes() throws {
    let (token, other) = (try AdminToken(Self.token), try AdminToken(Self.token + "!"))
    let end = Timestamp(millis: 1_800_000_000_000)
    let before = end.advanced(by: .seconds(-1))
    let code = token.code(until: end)
    let later = code.replacing("1800000000", with: "1800000001")
    let cases: [(text: String, now: Timestamp, isGood: Bool)] = [
      (Self.token, end, true), (code, before, true), (code, end, false), (other.code(until: end), before, false),
      (later, before, false), (code + "A", before, false), (String(code.dropLast()), before, false),
      (code.replacing("spo_", with: "spk_"), before, false), ("spo_1800000000_", before, false), ("", before, false),
    ]
    #expect(later != code)
    for (text, now, isGood) in cases { #expect(token.matches(text, at: now) == isGood, "\(text) at \(now)") }
  }

  @Test("the p99 of each of the last 15 minutes is kept")
  func latencyHistory() {
    let cell = HistogramCell()
    var history = LatencyHistory()
    func record(millis: Int64?, atSecond second: Int) -> [Int] {
      if let millis { cell.recordNanoseconds(millis * 1_000_000) }
      history.record(cell.counts, at: .zero + .seconds(second))
      return history.p99Millis
    }
    #expect(record(millis: nil, atSecond: 0) == [0])
    #expect(record(millis: 50, atSecond: 2) == [50])
    #expect(record(millis: nil, atSecond: 60) == [50, 0])
    #expect(record(millis: 3, atSecond: 62) == [50, 3])
    #expect(record(millis: nil, atSecond: 900) == [3] + repeatElement(0, count: 14))
  }

  @Test("the admin token's file is read again, and an invalid one changes nothing")
  func rotation() async throws {
    try await withPrograms { directory async throws in
      let (file, next) = (directory.file("admin.token"), "the next token of the tests")
      try Self.token.write(toFile: file, atomically: true, encoding: .utf8)
      let server = try await ServingProcess.start(directory.file("rooms.sqlite"), ["--admin-token-file", file])
      let connection = try await RawConnection.open(server.port)
      for (text, log, valid) in [("short", "was not replaced", Self.token), ("\(next)\r\n", "was replaced", next)] {
        try text.write(toFile: file, atomically: true, encoding: .utf8)
        server.child.kill(SIGHUP)
        _ = try await server.child.errorLine { $0.contains("the admin token \(log)") }
        for token in [Self.token, next] {
          let response = try await connection.call("GET /v1/cluster/rooms", headers: ["Authorization: Bearer \(token)"])
          #expect(response.status == (token == valid ? 200 : 401))
        }
      }
    }
  }

  @Test("the metrics token reads metrics, and nothing else")
  func metricsToken() async throws {
    try await withPrograms { directory async throws in
      let (file, token) = (directory.file("metrics.token"), "the token of Prometheus")
      try token.write(toFile: file, atomically: true, encoding: .utf8)
      let server = try await ServingProcess.start(
        directory.file("rooms.sqlite"),
        ["--monitoring", "operators", "--admin-token", Self.token, "--metrics-token-file", file])
      let connection = try await RawConnection.open(server.port)
      for (path, bearer, status) in [
        ("/metrics", token, 200), ("/metrics", Self.token, 200), ("/metrics", "another", 401),
        ("/v1/cluster", token, 401), ("/v1/cluster/rooms", token, 401),
      ] {
        let headers = ["Authorization: Bearer \(bearer)", "X-Forwarded-For: 192.0.2.1"]
        #expect(try await connection.get(path, headers: headers).status == status, "\(path) with \(bearer)")
      }
    }
  }

  @Test("a gateway counts requests by route, without what clients have chosen, and its calls to the store")
  func metrics() async throws {
    try await withPrograms { directory async throws in
      let cluster = try await ProcessCluster(in: directory, on: .postgres, count: 1, hasRecords: true)
      let probe = try await RawConnection.open(cluster.gateway.port)
      for request in ["GET /v1/tenants/chosen-1/menu", "GET /v1/tenants/chosen-2/menu", "PROPFIND /chosen-3"] {
        _ = try await probe.call(request)
      }
      let (text, menu) = (try await probe.get("/metrics").body, #"method="GET",route="/v1/tenants/{tenant}/menu""#)
      #expect(text.contains(#"stonepot_http_requests_total{\#(menu),status="404"} 2\#n"#))
      #expect(text.contains("stonepot_http_request_seconds_count{\(menu)} 2\n"))
      #expect(text.contains(#"stonepot_http_requests_total{method="other",route="other",status="404"} 1\#n"#))
      #expect(!text.contains("chosen") && !text.contains("PROPFIND"))
      let aborting = try await RawConnection.open(cluster.gateway.port)
      aborting.send("POST /v1/guests HTTP/1.1\r\nHost: localhost\r\nContent-Length: 9\r\n\r\n{")
      aborting.endSending()
      try await eventually("the aborted request") {
        try await probe.get("/metrics").body.contains(#"route="/v1/guests",status="499""#)
      }
      try await eventually("the store's metrics") {
        try await probe.get("/metrics").body.contains(/\nstonepot_store_calls_total [1-9]/)
      }
    }
  }

  @Test("a code opens the records of all tenants, like the token")
  func records() async throws {
    let (tokens, admin) = (
      try await RoomTokens(secret: "a secret of at least 32 bytes, as it must be"), try AdminToken(Self.token)
    )
    try await withServer {
      $0.gateway.tokens = tokens
      $0.gateway.adminToken = admin
    } _: { server async throws in
      let connection = try await RawConnection.open(server.port)
      let now = Timestamp(millis: Int64(Date().timeIntervalSince1970 * 1000))
      for (seconds, status) in [(60, 200), (-60, 401)] {
        let code = admin.code(until: now.advanced(by: .seconds(seconds)))
        let answer = try await connection.call("GET /v1/tenants", headers: ["Authorization: Bearer \(code)"])
        #expect(answer.status == status, "\(answer.body)")
      }
    }
  }

  @Test(
    "any process tells the figures of all, finds rooms, reads their journals, and drains nodes",
    arguments: Engine.allCases)
  func cluster(on kind: Engine) async throws {
    try await withPrograms { directory async throws in
      let cluster = try await ProcessCluster(
        in: directory, on: kind, count: 2, arguments: ["--admin-token", Self.token], hasRecords: true)
      let probe = try await RawConnection.open(cluster.gateway.port)
      let view = try await ChildProcess.run(
        ["admin", "view", "--url", "http://127.0.0.1:\(cluster.gateway.port)"],
        environment: ["STONEPOT_ADMIN_TOKEN": Self.token])
      let link = try #require(URL(string: view.output.trimmingCharacters(in: .whitespacesAndNewlines)))
      #expect(link.path == "/operator")
      let asOperator = ["Authorization: Bearer \(link.fragment ?? "")"]
      func read(_ path: String, _ headers: [String]? = nil) async throws -> JSON {
        try JSON(parsing: try await probe.call("GET /v1/cluster\(path)", headers: headers ?? asOperator).body)
      }

      let asha = try await RoomClient.joined(cluster.gateway.port, as: "asha")
      asha.add("Dal", as: "asha", opId: "one")
      _ = try await asha.next("ack")
      try await eventually("the figures of all processes") {
        let cluster = try await read("")
        let figures = cluster["members"].elements.map { $0["figures"] }
        return figures.count == 3 && figures.allSatisfy { $0["version"] == .string(stonepotVersion) }
          && figures.contains { $0["sessions"] == 1 }
          && figures.contains { $0["rooms"] == 1 && $0["p99Millis"] != .missing } && cluster["webhooksWaiting"] == 0
      }

      let room = "room"
      for path in ["/orders", "/rooms", "/rooms/\(room)/events"] {
        #expect(try await read(path, [])["code"] == "unauthorized")
      }
      let found = try await read("/rooms?prefix=ro")["rooms"]
      #expect(found.elements.map { $0["room"] } == [.string(room)])
      #expect(found[0]["status"] == "active" && found[0]["participants"] == 1 && found[0]["owner"] != .missing)
      for (prefix, count) in [("", 1), ("room", 1), ("room1", 0), ("roo~", 0), ("zzz", 0), ("%2F", 0)] {
        #expect(try await read("/rooms?prefix=\(prefix)")["rooms"].elements.count == count, "\(prefix)")
      }
      let journal = try await read("/rooms/\(room)/events")
      let last = try #require(journal["events"].elements.last)
      #expect(last["type"] == "item_added" && last["participant"] == 1 && last["amount"] != .missing)
      #expect(last["event"] == .missing && last["seq"] == journal["seq"])
      let seq = try #require(last["seq"].int)
      #expect(try await read("/rooms/\(room)/events?after=\(seq)")["events"].elements.isEmpty)
      let personal = try await read("/rooms/\(room)/events?after=\(seq - 1)&personal=true")["events"]
      #expect(personal.elements.count == 1 && personal[0]["event"]["data"]["item"]["dishName"] == "Dal")

      for (method, isDrained) in [("POST", true), ("DELETE", false)] {
        let answer = try await probe.call("\(method) /v1/cluster/drain?node=node-1", headers: asOperator)
        #expect(answer.status == 202, "\(answer.body)")
        try await eventually("node-1 to follow") {
          let node = try await read("")["members"].elements.first { $0["name"] == "node-1" }
          return (node?["slots"] == 0) == isDrained && (node?["weight"] == 0) == isDrained
        }
      }
      for (name, code) in [("nobody", "unknown_node"), ("gateway-2", "owns_nothing")] {
        let answer = try await probe.call("POST /v1/cluster/drain?node=\(name)", headers: asOperator)
        #expect(try JSON(parsing: answer.body)["code"] == .string(code))
      }
      #expect(asha.socket.closure == nil)
      try await cluster.stop()
    }
  }

  @Test("a server alone is its only member, and moves nothing")
  func alone() async throws {
    try await withPrograms { directory async throws in
      let server = try await ServingProcess.start(directory.file("alone.sqlite"), ["--admin-token", Self.token])
      let probe = try await RawConnection.open(server.port)
      let view = try JSON(parsing: try await probe.get("/v1/cluster").body)
      #expect(view["members"].elements.count == 1 && view["members"][0]["node"] == view["node"])
      #expect(view["members"][0]["slots"] == 1024 && view["unownedSlots"] == 0)
      let slots = try JSON(parsing: try await probe.get("/v1/cluster/slots").body)["slots"].elements
      #expect(slots.count == 1024 && slots.allSatisfy { $0["owner"] == view["node"] && $0["epoch"] != 0 })
      let asOperator = ["Authorization: Bearer \(Self.token)"]
      let requests = [
        ("POST /v1/cluster/drain", ""), ("DELETE /v1/cluster/drain", ""),
        ("POST /v1/cluster/move", #"{"slot":1,"to":"server"}"#),
      ]
      for (line, body) in requests {
        let answer = try await probe.call(line, body, headers: asOperator)
        #expect(answer.status == 409, "\(line): \(answer.body)")
        #expect(try JSON(parsing: answer.body)["code"] == "alone")
      }
      #expect(try await probe.get("/operator").status == 200)
      server.child.kill(SIGTERM)
      #expect(await server.child.exit == .code(0))
    }
  }
}

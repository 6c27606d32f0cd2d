import Gateway
import Load
import NIOCore
import Rooms
import TestSupport
import Testing

@Suite("WebSocket upgrades, and the first request of a connection", .timeLimit(.minutes(10)))
struct UpgradeTests {
  @Test("a handshake that RFC 6455 section 4.2.1 forbids is refused with a status, and the connection ends")
  func handshakes() async throws {
    let path = "/parties/main/room"
    let key = "Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ=="
    let cases: [(name: String, request: String, status: Int)] = [
      ("no version", HTTPText.upgrade(path, without: "Sec-WebSocket-Version"), 426),
      ("version 8", HTTPText.upgrade(path, ["Sec-WebSocket-Version: 8"], without: "Sec-WebSocket-Version"), 426),
      ("two versions", HTTPText.upgrade(path, ["Sec-WebSocket-Version: 8"]), 426),
      ("no key", HTTPText.upgrade(path, without: "Sec-WebSocket-Key"), 400),
      ("two keys", HTTPText.upgrade(path, [key]), 400),
      ("a short key", HTTPText.upgrade(path, ["Sec-WebSocket-Key: c2hvcnQ="], without: "Sec-WebSocket-Key"), 400),
      ("a key that is no base64", HTTPText.upgrade(path, ["Sec-WebSocket-Key: !"], without: "Sec-WebSocket-Key"), 400),
      ("no Connection", HTTPText.upgrade(path, without: "Connection"), 400),
      ("POST", HTTPText.upgrade(path).replacing("GET", with: "POST"), 400),
      ("a body", HTTPText.upgrade(path, ["Content-Length: 2"]) + "hi", 400),
      ("a chunked body", HTTPText.upgrade(path, ["Transfer-Encoding: chunked"]) + "0\r\n\r\n", 400),
      ("HTTP/1.0", HTTPText.upgrade(path).replacing("HTTP/1.1", with: "HTTP/1.0"), 400),
    ]
    try await withServer { server async throws in
      for (name, request, status) in cases {
        let connection = try await RawConnection.open(server.port)
        connection.send(request)
        let response = try await connection.response()
        #expect(response.status == status, "\(name)")
        #expect(response.header("content-type") == "application/problem+json", "\(name)")
        #expect(try JSON(parsing: response.body)["code"] == "bad_handshake", "\(name)")
        if status == 426 { #expect(response.header("sec-websocket-version") == "13", "\(name)") }
        #expect(try await connection.rest() == "", "\(name)")
      }
      #expect(server.registry.warmCount == 0)
    }
  }

  @Test("frames that arrive together with the request are not lost")
  func eagerFrames() async throws {
    try await withServer { server async throws in
      let connection = try await RawConnection.open(server.port)
      var bytes = ByteBuffer(string: HTTPText.upgrade("/parties/main/room"))
      bytes.writeImmutableBuffer(ClientFrameEncoder().encode(.text, payload: FirstConversationTests.wscatJoin.utf8))
      bytes.writeImmutableBuffer(ClientFrameEncoder().encode(.ping, payload: "eager".utf8))
      connection.send(bytes)
      #expect(try await connection.response().status == 101)
      let watcher = try await RoomClient.open(server.port)
      #expect(["sync", "participant_joined"].contains(try await watcher.next()["type"]))
    }
  }

  @Test("the request may come byte by byte")
  func slowRequest() async throws {
    try await withServer { server async throws in
      let connection = try await RawConnection.open(server.port)
      for byte in HTTPText.upgrade("/parties/main/room").utf8 { connection.send(ByteBuffer(bytes: [byte])) }
      #expect(try await connection.response().status == 101)
    }
  }

  @Test("only allowed origins can open a WebSocket; a client without an origin is not a browser")
  func origins() async throws {
    try await withServer {
      $0.gateway.allowedOrigins = ["https://good.example"]
    } _: { server async throws in
      let path = RoomClient.path + "room"
      #expect(try await refusal(server.port, path) == nil)
      #expect(try await refusal(server.port, path, headers: [("Origin", "https://good.example")]) == nil)
      for origin in ["https://evil.example", "http://good.example", "https://good.example.evil.example", "null"] {
        let answer = try await refusal(server.port, path, headers: [("Origin", origin)])
        #expect(answer?.status == 403, "\(origin)")
        #expect(try JSON(parsing: answer?.body ?? "")["code"] == "wrong_origin", "\(origin)")
      }
    }
    try await withServer { server async throws in
      #expect(
        try await refusal(server.port, RoomClient.path + "room", headers: [("Origin", "https://any.example")]) == nil)
    }
  }

  @Test("the server's own page can always open a WebSocket; over plain HTTP the host name does not prove this")
  func ownPage() async throws {
    let cases = [
      ("http://127.0.0.1:1999", "127.0.0.1:1999", true), ("http://localhost", "localhost", true),
      ("http://[::1]:1999", "[::1]:1999", true), ("https://order.example", "Order.example", true),
      ("http://public.example", "10.0.0.1", true), ("http://order.example", "order.example", false),
      ("http://127.0.0.1.evil.example", "127.0.0.1.evil.example", false),
      ("http://127.0.0.1:2000", "127.0.0.1:1999", false), ("https://evil.example", "order.example", false),
    ]
    try await withServer {
      $0.gateway.allowedOrigins = ["https://good.example"]
      $0.gateway.publicURL = "ws://public.example"
    } _: { server async throws in
      for (origin, host, isTaken) in cases {
        let connection = try await RawConnection.open(server.port)
        let request = HTTPText.upgrade(RoomClient.path + "room", ["Origin: \(origin)"])
        connection.send(request.replacing("Host: test", with: "Host: \(host)"))
        #expect(try await connection.response().status == (isTaken ? 101 : 403), "\(origin) at \(host)")
      }
    }
  }

  @Test(
    "an upgrade to anything but a room's WebSocket is ignored, and the request is served (RFC 9110 section 7.8)")
  func otherUpgrades() async throws {
    let requests = [
      HTTPText.upgrade("/healthz"),
      HTTPText.request(
        "GET /healthz HTTP/1.1",
        ["Connection: Upgrade, HTTP2-Settings", "Upgrade: h2c", "HTTP2-Settings: AAMAAABkAARAAAAAAAIAAAAA"]),
      HTTPText.request("GET /healthz HTTP/1.1", ["Connection: keep-alive, Upgrade", "Upgrade: TLS/1.0"]),
    ]
    try await withServer { server async throws in
      for request in requests {
        let connection = try await RawConnection.open(server.port)
        connection.send(request + request + HTTPText.request("GET /nowhere HTTP/1.1"))
        for _ in 0..<2 {
          let response = try await connection.response()
          #expect(response.status == 200)
          #expect(response.body == "ok\n")
        }
        #expect(try await connection.response().status == 404)
        #expect(try await connection.get("/healthz").status == 200)
      }
    }
  }

  @Test(
    "any request of a connection can ask for a WebSocket (RFC 9110 section 7.8), as proxies reuse connections",
    arguments: [false, true])
  func lateUpgrade(isSecure: Bool) async throws {
    let upgrade = HTTPText.upgrade("/parties/main/room?v=2")
    let before: [(name: String, requests: String, statuses: [Int])] = [
      ("a probe", HTTPText.request("GET /healthz HTTP/1.1"), [200]),
      (
        "one with content",
        HTTPText.request("POST /nowhere HTTP/1.1", ["Transfer-Encoding: chunked"], body: "2\r\nhi\r\n0\r\n\r\n"), [404]
      ),
      (
        "an upgrade that is refused",
        HTTPText.request("GET /healthz HTTP/1.1")
          + HTTPText.upgrade("/parties/main/room", without: "Sec-WebSocket-Key"),
        [200, 400]
      ),
      (
        "an upgrade to something else",
        HTTPText.request("GET /nowhere HTTP/1.1", ["Connection: Upgrade", "Upgrade: h2c"]), [404]
      ),
      (
        "fifty", String(repeating: HTTPText.request("GET /readyz HTTP/1.1"), count: 50),
        Array(repeating: 200, count: 50)
      ),
    ]
    func check(_ server: TestServer, _ tls: ClientTLS?) async throws {
      for (name, requests, statuses) in before {
        for isAtOnce in [false, true] {
          let connection = try await RawConnection.open(server.port, tls: tls)
          connection.send(isAtOnce ? requests + upgrade : requests)
          for status in statuses { #expect(try await connection.response().status == status, "\(name)") }
          if !isAtOnce { connection.send(upgrade) }
          #expect(try await connection.response().status == 101, "\(name)")
          let client = FrameClient(connection)
          #expect(try await client.nextMessage()?["type"] == "sync", "\(name)")
          client.send("ping")
          #expect(try await client.nextMessage() == "pong", "\(name)")
          client.send(.close, [0x03, 0xE8])
          #expect(try await client.closeCode() == 1000, "\(name)")
        }
      }
      try await eventually("the room to be left") { server.registry.warmCount == 0 }
    }
    if isSecure {
      try await withTLSServer { server, certificate, _ async throws in
        try await check(server, ClientTLS(trusted: certificate.certificate))
      }
    } else {
      try await withServer { server async throws in try await check(server, nil) }
    }
  }

  @Test("frames that arrive together with a later upgrade, and with requests before it, are not lost")
  func eagerFramesBehindRequests() async throws {
    try await withServer { server async throws in
      let connection = try await RawConnection.open(server.port)
      let requests = String(repeating: HTTPText.request("GET /parties/main/none HTTP/1.1"), count: 20)
      var bytes = ByteBuffer(string: requests + HTTPText.upgrade("/parties/main/room"))
      bytes.writeImmutableBuffer(ClientFrameEncoder().encode(.text, payload: FirstConversationTests.wscatJoin.utf8))
      connection.send(bytes)
      for _ in 0..<20 { #expect(try await connection.response().status == 404) }
      #expect(try await connection.response().status == 101)
      #expect(try await FrameClient(connection).nextMessage()?["type"] == "participant_joined")
    }
  }

  @Test("the same rules apply to a later upgrade, and the connection continues after a refusal")
  func refusedLateUpgrade() async throws {
    try await withServer {
      $0.gateway.allowedOrigins = ["https://good.example"]
    } _: { server async throws in
      let connection = try await RawConnection.open(server.port)
      for _ in 0..<3 {
        #expect(try await connection.get("/healthz").status == 200)
        connection.send(HTTPText.upgrade("/parties/main/room", ["Origin: https://evil.example"]))
        let response = try await connection.response()
        #expect(response.status == 403 && response.header("connection") == nil && response.header("date") != nil)
      }
      connection.send(HTTPText.upgrade("/parties/main/room", ["Origin: https://good.example"]))
      #expect(try await connection.response().status == 101)
    }
  }

  @Test("a handshake whose Upgrade header was removed by a proxy gets an error that says so")
  func lostUpgrade() async throws {
    try await withServer { server async throws in
      for hasOrder in [false, true] {
        if hasOrder { _ = try await RoomClient.joined(server.port, as: "asha") }
        for version in ["1.0", "1.1"] {
          let connection = try await RawConnection.open(server.port)
          connection.send(
            HTTPText.request(
              "GET /parties/main/room?_pk=1 HTTP/\(version)",
              ["Connection: close", "Sec-WebSocket-Version: 13", "Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ=="]))
          let response = try await connection.response()
          let problem = try JSON(parsing: response.body)
          #expect(response.status == 400 && problem["code"] == "bad_handshake")
          #expect(problem["detail"].string?.contains("proxy") == true)
        }
      }
    }
  }

  @Test("an invalid room name is refused with the rule; names that differ only in their encoding are one room")
  func roomNames() async throws {
    try await withServer { server async throws in
      let connection = try await RawConnection.open(server.port)
      let misnamed = [
        "Friday%20lunch", "Caf%C3%A9", "a%2Fb", "a%23b", ".", "..", "%2E%2e", "%", String(repeating: "a", count: 129),
      ]
      #expect(try await connection.get("/healthz").status == 200)
      for name in misnamed {
        connection.send(HTTPText.upgrade("/parties/main/\(name)"))
        for response in [try await connection.response(), try await connection.get("/party/\(name)")] {
          #expect(response.status == 404, "\(name)")
          #expect(
            try JSON(parsing: response.body)["detail"].string?.contains("A-Z a-z 0-9 _ - . : ~") == true, "\(name)")
        }
      }
      _ = try await RoomClient.joined(server.port, RoomClient.path + "order-7", as: "asha")
      for name in ["order-7", "order%2D7", "%6frder-7", "%6Frder%2d7"] {
        #expect(try await connection.get("/parties/main/\(name)").status == 200, "\(name)")
      }
      connection.send(HTTPText.upgrade("http://test/parties/main/order-7"))
      #expect(try await connection.response().status == 101)
    }
  }

  @Test("a malformed request is answered with 400, and the connection ends")
  func malformed() async throws {
    let requests = [
      "nonsense\r\n\r\n", "GET\r\n\r\n", "GET / HTTP/9.9\r\n\r\n", "GET / HTTP/1.1\r\nno colon\r\n\r\n",
      "GET / HTTP/1.1\r\nContent-Length: x\r\n\r\n", "\u{16}\u{3}\u{1}\u{2}\u{0}\u{1}",
    ]
    try await withServer { server async throws in
      for request in requests {
        let connection = try await RawConnection.open(server.port)
        connection.send(request)
        let response = try await connection.response()
        #expect(response.status == 400, "\(request.prefix(40))")
        #expect(response.header("connection") == "close", "\(request.prefix(40))")
        #expect(try await connection.rest() == "", "\(request.prefix(40))")
      }
      let connection = try await RawConnection.open(server.port)
      #expect(try await connection.get("/healthz").status == 200)
      connection.send("nonsense\r\n\r\n")
      #expect(try await connection.response().status == 400)
      #expect(try await connection.rest() == "")
    }
  }

  @Test(
    "a connection that does not finish its first request is closed", arguments: ["", "GET /healthz HTTP/1.1\r\nHost:"])
  func silence(start: String) async throws {
    try await withServer {
      $0.gateway.firstRequestWithin = .milliseconds(50)
    } _: { server async throws in
      let connection = try await RawConnection.open(server.port)
      if !start.isEmpty { connection.send(start) }
      #expect(try await connection.rest() == "")
    }
  }

  @Test("an idle HTTP connection is closed")
  func idleness() async throws {
    try await withServer {
      $0.gateway.idleHTTP = .seconds(1)
    } _: { server async throws in
      let connection = try await RawConnection.open(server.port)
      _ = try await connection.get("/healthz")
      #expect(try await connection.rest() == "")
    }
  }

  @Test("a client that closes its sending side right after the upgrade request leaves no session behind")
  func halfClosedUpgrade() async throws {
    try await withServer { server async throws in
      for _ in 0..<20 {
        let connection = try await RawConnection.open(server.port)
        connection.send(HTTPText.upgrade("/parties/main/room"))
        connection.endSending()
        // A response is optional, but the connection must end.
        _ = try await connection.rest()
      }
      try await eventually("the room to be left") { server.registry.warmCount == 0 }
    }
  }

  @Test("endless input after a refused upgrade is not buffered")
  func floodBehindAnUpgrade() async throws {
    try await withServer {
      // So that no deadline ends the connection.
      $0.gateway.idleHTTP = patience * 2
      $0.gateway.requestWithin = patience * 2
    } _: { server async throws in
      let connection = try await RawConnection.open(server.port)
      connection.send(HTTPText.request("GET /healthz HTTP/1.1", ["Connection: Upgrade", "Upgrade: h2c"]))
      connection.send(ByteBuffer(repeating: 0x20, count: 16 << 20))
      // The response may be lost in the reset that follows. Only the end of the connection matters.
      _ = try await connection.rest()
      #expect(try await RawConnection.open(server.port).get("/healthz").status == 200)
    }
  }

  @Test("a server that stops refuses requests with 503, and its readiness probe fails")
  func stopping() async throws {
    try await withServer { server async throws in
      #expect(try await RawConnection.open(server.port).get("/readyz").status == 200)
      server.gateway.beginDraining()
      let answer = try await refusal(server.port, RoomClient.path + "room")
      #expect(answer?.status == 503)
      #expect(answer?.header("retry-after") == "1")
      #expect(try await RawConnection.open(server.port).get("/readyz").status == 503)
      #expect(try await RawConnection.open(server.port).get("/healthz").status == 200)
    }
  }
}

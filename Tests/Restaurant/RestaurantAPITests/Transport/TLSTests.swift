import Foundation
import Gateway
import Link
import Load
import NIOCore
import TestSupport
import Testing

@Suite("TLS and HTTP/2", .timeLimit(.minutes(10)))
struct TLSTests {
  // MARK: Serving

  @Test("the same routes work over HTTP/1.1 and HTTP/2", arguments: [("--http1.1", "1.1"), ("--http2", "2")])
  func routes(option: String, version: String) async throws {
    try await withTLSServer { server, certificate, _ async throws in
      let tls = ClientTLS(trusted: certificate.certificate)
      let asha = try await FrameClient.open(server.port, tls: tls)
      asha.send(FirstConversationTests.wscatJoin)
      #expect(try await asha.nextMessage()?["type"] == "participant_joined")
      let base = "https://localhost:\(server.port)"
      let cases: [(path: String, arguments: [String], status: Int, contains: String)] = [
        ("/healthz", [], 200, "ok\n"), ("/readyz", [], 200, "ready\n"), ("/metrics", [], 200, "stonepot_connections "),
        ("/parties/main/room", [], 200, #""type":"sync""#), ("/parties/main/none", [], 404, "room_not_found"),
        ("/nowhere", [], 404, "application/problem+json"), ("/nowhere", ["-d", "body"], 404, "not_found"),
        ("/healthz", ["-I"], 200, "content-length: 3"),
        ("/parties/main/room", ["-X", "OPTIONS"], 204, "access-control-allow-methods: GET, HEAD, POST, "),
      ]
      for (path, arguments, status, text) in cases {
        let response = try await Curl.get(
          base + path, trusting: certificate.certificate, [option] + arguments)
        #expect(response.version == version, "\(path) \(arguments)")
        #expect(response.status == status, "\(path) \(arguments)")
        let isThere = response.text.lowercased().contains(text.lowercased())
        #expect(isThere, "\(path) \(arguments): \(response.text)")
        #expect(response.text.lowercased().contains("access-control-allow-origin: *"), "\(path) \(arguments)")
      }
    }
  }

  @Test("a WebSocket works over TLS, even if the handshake did not name HTTP/1.1")
  func webSocket() async throws {
    try await withTLSServer { server, certificate, _ async throws in
      for protocols in [[], ["http/1.1"], ["something/else"]] {
        let client = try await FrameClient.open(
          server.port, "/parties/main/\(protocols.count)\(protocols.first?.count ?? 0)",
          tls: ClientTLS(trusted: certificate.certificate, protocols: protocols))
        client.send(FirstConversationTests.wscatJoin)
        #expect(try await client.nextMessage()?["type"] == "participant_joined")
        client.send(.ping, "here".utf8)
        #expect(try await client.next() == .pong(ByteBuffer(string: "here")))
        client.send(.close, [0x03, 0xE8])
        #expect(try await client.closeCode() == 1000)
        #expect(try await client.next() == nil)
      }
    }
  }

  // MARK: Errors

  @Test("a connection without TLS is closed and does not affect others")
  func plain() async throws {
    try await withTLSServer { server, certificate, _ async throws in
      let before = TestServer.metric("stonepot_tls_handshakes_failed_total")
      for text in [
        HTTPText.request("GET /healthz HTTP/1.1"), HTTPText.upgrade("/parties/main/room"), "\u{0}\u{1}\u{2}xxxxx",
      ] {
        let connection = try await RawConnection.open(server.port)
        connection.send(text)
        #expect(!(try await connection.rest()).contains("HTTP"))
      }
      try await eventually("the count") { TestServer.metric("stonepot_tls_handshakes_failed_total") >= before + 3 }
      let response = try await Curl.get(
        "https://localhost:\(server.port)/healthz", trusting: certificate.certificate)
      #expect(response.status == 200)
    }
  }

  @Test("an unfinished handshake, or a missing first request after it, ends the connection")
  func slowHandshake() async throws {
    try await withTLSServer {
      $0.gateway.firstRequestWithin = .milliseconds(300)
    } _: { server, certificate, _ async throws in
      let silent = try await RawConnection.open(server.port)
      #expect(try await silent.rest() == "")
      // Only the header of a ClientHello.
      let begun = try await RawConnection.open(server.port)
      begun.send(ByteBuffer(bytes: [0x16, 0x03, 0x01, 0x02, 0x00, 0x01, 0x00, 0x01, 0xFC, 0x03, 0x03]))
      #expect(try await begun.rest() == "")
      let shaken = try await RawConnection.open(server.port, tls: ClientTLS(trusted: certificate.certificate))
      #expect(try await shaken.rest() == "")
      let http2 = try await RawConnection.open(
        server.port, tls: ClientTLS(trusted: certificate.certificate, protocols: ["h2"]))
      http2.send(HTTP2Frames.start)
      // On a slow machine even the handshake may not be finished.
      let last = try await http2.framesToEnd().last
      #expect(last == nil || last?.type == HTTP2Frames.goAway)
    }
  }

  @Test("the limit of connections per address includes all protocols and unfinished handshakes")
  func limits() async throws {
    try await withTLSServer {
      $0.gateway.connectionsPerAddress = 2
    } _: { server, certificate, _ async throws in
      let url = "https://localhost:\(server.port)/healthz"
      let http2 = try await RawConnection.open(
        server.port, tls: ClientTLS(trusted: certificate.certificate, protocols: ["h2"]))
      http2.send(HTTP2Frames.start)
      #expect(try await http2.frame()?.type == HTTP2Frames.settings)
      let silent = try await RawConnection.open(server.port)
      do {
        _ = try await Curl.get(url, trusting: certificate.certificate, ["--http2", "-4"])
        // Another event loop accepted curl's connection first, so the silent one is over the limit.
        #expect(try await silent.rest() == "")
      } catch is Curl.Failed {
        await silent.close()
      }
      try await eventually("a place") {
        (try? await Curl.get(url, trusting: certificate.certificate, ["--http2", "-4"]))?.status == 200
      }
    }
  }

  @Test("a full gateway still answers health checks, also from clients that prefer HTTP/2")
  func fullGateway() async throws {
    try await withTLSServer {
      $0.gateway.closeWithin = patience
      $0.gateway.maxConnections = 1
    } _: { server, certificate, _ async throws in
      let url = "https://localhost:\(server.port)/healthz"
      let only = try await RawConnection.open(server.port, tls: ClientTLS(trusted: certificate.certificate))
      #expect(try await only.get("/healthz").status == 200)
      let response = try await Curl.get(url, trusting: certificate.certificate, ["--http2", "-4"])
      #expect(response.status == 200 && response.text.hasSuffix("ok\n"))
    }
  }

  @Test("invalid files are refused with a reason")
  func unusable() async throws {
    let directory = try TemporaryDirectory()
    let (one, two) = (
      try await TestCertificate.make("one", in: directory), try await TestCertificate.make("two", in: directory)
    )
    let cases: [(certificate: String, key: String, reason: String)] = [
      (directory.file("none.pem"), one.key, "none.pem"), (one.certificate, directory.file("none.key"), "none.key"),
      (one.certificate, two.key, "does not match"), (one.key, one.key, "no PEM certificate"),
      (one.certificate, one.certificate, "no unencrypted PEM key"), (directory.path, one.key, directory.path),
    ]
    for (certificate, key, reason) in cases {
      do {
        _ = try ServerCertificate(certificatePath: certificate, keyPath: key)
        Issue.record("\(certificate) with \(key) was taken")
      } catch {
        #expect(error.description.contains(reason), "\(error)")
      }
    }
  }

  // MARK: Limits of HTTP/2

  @Test("the server announces its limits, and no WebSocket over HTTP/2 (RFC 8441)")
  func bounds() async throws {
    try await withHTTP2 { connection async throws in
      let settings = try #require(try await connection.frame())
      #expect(settings.type == HTTP2Frames.settings)
      var values: [UInt8: UInt32] = [:]
      for start in stride(from: 0, to: settings.payload.count, by: 6) {
        values[settings.payload[start + 1]] = settings.payload[(start + 2)..<(start + 6)].reduce(0) {
          $0 << 8 | UInt32($1)
        }
      }
      #expect(values[3] == 100, "SETTINGS_MAX_CONCURRENT_STREAMS")
      #expect(values[6] == 16384, "SETTINGS_MAX_HEADER_LIST_SIZE")
      #expect(values[8] ?? 0 == 0, "SETTINGS_ENABLE_CONNECT_PROTOCOL")
    }
  }

  @Test("a request with too large headers is not served")
  func headerFields() async throws {
    try await withHTTP2 { connection async throws in
      // Both fit into a frame. Each header counts with 32 bytes more, which takes the second above the limit.
      func answer(toBytes count: Int, stream: UInt32) async throws -> HTTP2Frames.Frame {
        let fields = [("x-one", String(repeating: "x", count: count))]
        connection.send(HTTP2Frames.get("/healthz", stream: stream, fields: fields))
        return try #require(try await connection.frame { $0.stream == stream || $0.type == HTTP2Frames.goAway })
      }
      #expect(try await answer(toBytes: 16_100, stream: 1).type == HTTP2Frames.headers)
      let refusal = try await answer(toBytes: 16_200, stream: 3)
      #expect(refusal.type == HTTP2Frames.goAway && refusal.payload.dropFirst(4).prefix(4) != [0, 0, 0, 0])
    }
  }

  @Test("100 streams are served at once, and one more is refused with PROTOCOL_ERROR")
  func streams() async throws {
    try await withHTTP2 { connection async throws in
      // Requests without an end keep their streams open.
      for stream in stride(from: 1 as UInt32, through: 199, by: 2) {
        connection.send(HTTP2Frames.get("/healthz", stream: stream, isWhole: false))
        let answer = try await connection.frame { $0.stream == stream || $0.type == HTTP2Frames.goAway }
        try #require(answer?.type == HTTP2Frames.headers, "stream \(stream)")
      }
      connection.send(HTTP2Frames.get("/healthz", stream: 201, isWhole: false))
      let refusal = try #require(try await connection.frame { $0.stream == 201 || $0.type == HTTP2Frames.goAway })
      #expect(refusal.type == HTTP2Frames.goAway && refusal.payload.dropFirst(4).prefix(4) == [0, 0, 0, 1])
    }
  }

  @Test("a request is answered whether it comes at once, with its body, in parts, or without an end")
  func parts() async throws {
    try await withHTTP2 { connection async throws in
      func body(_ stream: UInt32) -> ByteBuffer {
        ByteBuffer(bytes: HTTP2Frames.frame(HTTP2Frames.data, flags: HTTP2Frames.endStream, stream: stream, [1]))
      }
      func expectAnswer(_ stream: UInt32) async throws {
        while let frame = try await connection.frame() {
          #expect(frame.type != HTTP2Frames.reset && frame.type != HTTP2Frames.goAway)
          if frame.type == HTTP2Frames.data, !frame.payload.isEmpty {
            #expect(frame.stream == stream && frame.payload == Array("ok\n".utf8))
            return
          }
        }
        Issue.record("the connection has ended")
      }
      connection.send(HTTP2Frames.get("/healthz", stream: 1))
      try await expectAnswer(1)
      var whole = HTTP2Frames.get("/healthz", stream: 3, isWhole: false)
      whole.writeImmutableBuffer(body(3))
      connection.send(whole)
      try await expectAnswer(3)
      connection.send(HTTP2Frames.get("/healthz", stream: 5, isWhole: false))
      try await expectAnswer(5)
      connection.send(body(5))
      connection.send(HTTP2Frames.get("/healthz", stream: 7))
      try await expectAnswer(7)
    }
  }

  @Test("an unfinished request is reset; an idle connection is closed, with the id of the last request")
  func idleness() async throws {
    try await withHTTP2 {
      $0.gateway.idleHTTP = .seconds(3)
      $0.gateway.requestWithin = .seconds(3)
    } _: { connection async throws in
      connection.send(HTTP2Frames.get("/healthz", stream: 1))
      connection.send(HTTP2Frames.get("/healthz", stream: 3, isWhole: false))
      let frames = try await connection.framesToEnd()
      #expect(frames.contains { $0.type == HTTP2Frames.data && $0.stream == 1 && $0.payload == Array("ok\n".utf8) })
      #expect(frames.contains { $0.type == HTTP2Frames.reset && $0.stream == 3 })
      let last = try #require(frames.last)
      #expect(last.type == HTTP2Frames.goAway)
      #expect(last.payload == [0, 0, 0, 3, 0, 0, 0, 0])
    }
  }

  @Test("a response that its client does not read is given up")
  func untaken() async throws {
    try await withHTTP2 {
      $0.gateway.idleHTTP = .seconds(2)
      $0.gateway.requestWithin = .seconds(2)
    } _: { connection async throws in
      // SETTINGS_INITIAL_WINDOW_SIZE is 0, so no byte of a body may be sent.
      connection.send(
        ByteBuffer(bytes: HTTP2Frames.frame(HTTP2Frames.settings, stream: 0, [0, 4, 0, 0, 0, 0])))
      connection.send(HTTP2Frames.get("/healthz", stream: 1))
      let frames = try await connection.framesToEnd()
      #expect(!frames.contains { $0.type == HTTP2Frames.data && !$0.payload.isEmpty })
      #expect(frames.contains { $0.type == HTTP2Frames.reset && $0.stream == 1 })
      #expect(frames.last?.type == HTTP2Frames.goAway)
    }
  }

  private func withHTTP2(
    _ configure: (inout TestSettings) -> Void = { _ in }, _ body: (RawConnection) async throws -> Void
  ) async throws {
    try await withTLSServer(configure) { server, certificate, _ async throws in
      let connection = try await RawConnection.open(
        server.port, tls: ClientTLS(trusted: certificate.certificate, protocols: ["h2"]))
      connection.send(HTTP2Frames.start)
      // The server's own limits hold once the client has acknowledged them.
      connection.send(
        ByteBuffer(bytes: HTTP2Frames.frame(HTTP2Frames.settings, flags: HTTP2Frames.acknowledged, stream: 0, [])))
      try await body(connection)
      // Other clients must be served in any case.
      let response = try await Curl.get(
        "https://localhost:\(server.port)/healthz", trusting: certificate.certificate, ["--http2"])
      #expect(response.status == 200)
    }
  }

  // MARK: A new certificate

  @Test("new connections get the new certificate, existing ones continue, and an invalid file changes nothing")
  func reload() async throws {
    try await withTLSServer { server, certificate, directory async throws in
      let url = "https://localhost:\(server.port)/healthz"
      let new = try await TestCertificate.make("new", in: directory)
      let old = directory.file("old.pem")
      try TestCertificate.copy(certificate.certificate, to: old)
      func isServed(trusting path: String) async -> Bool {
        for option in ["--http1.1", "--http2"] {
          guard (try? await Curl.get(url, trusting: path, [option]))?.status == 200 else { return false }
        }
        return true
      }
      let client = try await FrameClient.open(server.port, tls: ClientTLS(trusted: old))
      client.send(FirstConversationTests.wscatJoin)
      #expect(try await client.nextMessage()?["type"] == "participant_joined")
      let (reloads, failures) = (
        TestServer.metric("stonepot_tls_reloads_total"), TestServer.metric("stonepot_tls_reloads_failed_total")
      )
      server.gateway.reloadCertificate()
      #expect(TestServer.metric("stonepot_tls_reloads_total") == reloads)

      // A certificate without its new key, and then a missing file.
      try TestCertificate.copy(new.certificate, to: certificate.certificate)
      server.gateway.reloadCertificate()
      server.gateway.reloadCertificate()
      #expect(TestServer.metric("stonepot_tls_reloads_failed_total") == failures + 1)
      #expect(await isServed(trusting: old))
      try FileManager.default.removeItem(atPath: certificate.key)
      server.gateway.reloadCertificate()
      #expect(TestServer.metric("stonepot_tls_reloads_failed_total") == failures + 2)
      #expect(await isServed(trusting: old))

      try new.replace(certificate)
      server.gateway.reloadCertificate()
      #expect(TestServer.metric("stonepot_tls_reloads_total") == reloads + 1)
      #expect(await isServed(trusting: new.certificate))
      #expect(await !isServed(trusting: old))
      client.send(RoomClient.text("add_item", as: "test_user", data: RoomClient.dish("Dal")))
      #expect(try await client.nextMessage()?["type"] == "item_added")
    }
  }

  @Test(
    "the program: both files are needed, a bad one prevents the start, SIGHUP loads a new one, SIGTERM sends GOAWAY")
  func program() async throws {
    try await withPrograms { directory async throws in
      let (one, two) = (
        try await TestCertificate.make("one", in: directory), try await TestCertificate.make("two", in: directory)
      )
      let store = directory.file("rooms.sqlite")
      let arguments = ["serve", "--listen", "127.0.0.1:0", "--store", "sqlite:\(store)"]
      let cases: [(arguments: [String], code: Int32, message: String)] = [
        (["--tls-certificate", one.certificate], 64, "--tls-key"), (["--tls-key", one.key], 64, "--tls-certificate"),
        (["--tls-certificate", one.certificate, "--tls-key", two.key], 1, "does not match"),
        (["--tls-certificate", one.certificate, "--tls-key", directory.file("none")], 1, "none"),
      ]
      for (more, code, message) in cases {
        let result = try await ChildProcess.run(arguments + more)
        #expect(result.exit == .code(code), "\(more): \(result.errors)")
        #expect(result.errors.contains(message), "\(more): \(result.errors)")
      }
      #expect(!FileManager.default.fileExists(atPath: store))

      let server = try await ServingProcess(
        try ChildProcess(
          ChildProcess.stonepot, arguments,
          environment: ["STONEPOT_TLS_CERTIFICATE": one.certificate, "STONEPOT_TLS_KEY": one.key]))
      let old = directory.file("old.pem")
      try TestCertificate.copy(one.certificate, to: old)
      let socket = try await FrameClient.open(server.port, tls: ClientTLS(trusted: old))
      let http2 = try await RawConnection.open(server.port, tls: ClientTLS(trusted: old, protocols: ["h2"]))
      http2.send(HTTP2Frames.start)
      http2.send(HTTP2Frames.get("/healthz", stream: 1))
      while try await http2.frame()?.type != HTTP2Frames.data {}
      http2.send(HTTP2Frames.get("/healthz", stream: 3, isWhole: false))
      while try await http2.frame()?.type != HTTP2Frames.data {}
      let silent = try await RawConnection.open(server.port)

      try two.replace(one)
      server.child.kill(SIGHUP)
      try await eventually("the new certificate") {
        let url = "https://localhost:\(server.port)/healthz"
        return (try? await Curl.get(url, trusting: two.certificate))?.status == 200
      }

      server.child.kill(SIGTERM)
      #expect(try await socket.closeCode() == 1012)
      socket.send(.close, [0x03, 0xF4])
      // The request that is still open may be finished.
      var goodbye = try await http2.frame()
      while let frame = goodbye, frame.type != HTTP2Frames.goAway { goodbye = try await http2.frame() }
      #expect(goodbye?.payload == [0, 0, 0, 3, 0, 0, 0, 0])
      http2.send(ByteBuffer(bytes: HTTP2Frames.frame(HTTP2Frames.data, flags: HTTP2Frames.endStream, stream: 3, [])))
      #expect(try await http2.framesToEnd().allSatisfy { $0.type != HTTP2Frames.reset })
      #expect(try await silent.rest() == "")
      #expect(await server.child.exit == .code(0))
    }
  }
}

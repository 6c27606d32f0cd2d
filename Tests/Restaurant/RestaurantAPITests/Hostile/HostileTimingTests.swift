import Gateway
import Load
import NIOCore
import TestSupport
import Testing

/// Slow clients that try to hold resources of the server.
@Suite("Hostile slow clients", .timeLimit(.minutes(10)))
struct HostileTimingTests {
  private static let slowClients = "stonepot_http_slow_clients_closed_total"

  @Test(
    "a body that comes byte by byte does not keep its connection open forever",
    arguments: ["Content-Length: 1000000", "Transfer-Encoding: chunked"])
  func slowBody(framing: String) async throws {
    try await withServer {
      $0.gateway.requestWithin = .milliseconds(300)
    } _: { server async throws in
      let connection = try await RawConnection.open(server.port)
      connection.send(HTTPText.request("POST /nowhere HTTP/1.1", [framing]))
      let dripping = Task {
        let bytes = framing.hasPrefix("C") ? "a" : "1\r\na\r\n"
        while !Task.isCancelled {
          connection.send(bytes)
          try await Task.sleep(for: .milliseconds(20))
        }
      }
      defer { dripping.cancel() }
      // A response is optional, but the connection must end.
      _ = try await connection.rest()
    }
  }

  @Test("a second request whose headers come byte by byte does not keep its connection open forever")
  func slowSecondHead() async throws {
    try await withServer {
      $0.gateway.idleHTTP = .milliseconds(300)
    } _: { server async throws in
      let connection = try await RawConnection.open(server.port)
      #expect(try await connection.get("/healthz").status == 200)
      connection.send("GET /healthz HTTP/1.1\r\nHost: test\r\n")
      let dripping = Task {
        while !Task.isCancelled {
          connection.send("X: a\r\n")
          try await Task.sleep(for: .milliseconds(20))
        }
      }
      defer { dripping.cancel() }
      // Closed, with or without a response that the headers are too large.
      _ = try await connection.rest()
    }
  }

  @Test(
    "a connection is closed soon after its last response, even if the client keeps sending",
    arguments: [
      HTTPText.request("GET /healthz HTTP/1.1", ["Connection: close"]),
      HTTPText.request("GET /healthz HTTP/1.1") + "nonsense\r\n\r\n", "GET /healthz HTTP/1.0\r\n\r\n",
    ])
  func lingering(request: String) async throws {
    try await withServer {
      $0.gateway.closeWithin = .milliseconds(200)
    } _: { server async throws in
      let connection = try await RawConnection.open(server.port)
      connection.send(request)
      #expect(try await connection.response().status == 200)
      try await Self.waitForCut(connection)
    }
  }

  /// A client that does not read notices the end only when it sends.
  private static func waitForCut(_ connection: RawConnection) async throws {
    try await eventually("the cut") {
      connection.send("x")
      do {
        _ = try await connection.unsentBytes()
        return false
      } catch ChannelError.ioOnClosedChannel {
        return true
      }
    }
  }

  /// Creates an order with a large state, so that a few responses fill the socket buffers.
  private func order(_ port: Int, tls: ClientTLS? = nil) async throws {
    let client = try await FrameClient.open(port, RoomClient.path + "room?v=2", tls: tls)
    client.send("join", as: "asha", data: #"{"circleId":"test","tenantId":"test"}"#, opId: "join")
    let note = String(repeating: "🍲", count: 500)
    for number in 0..<100 {
      let dish = #"{"dishName":"Dal","dishType":"veg","quantity":1,"price":1,"customization":"\#(note)"}"#
      client.send("add_item", as: "asha", data: dish, opId: "add-\(number)")
    }
    while try await client.next("ack")["opId"] != "add-99" {}
  }

  @Test("the connection of a client that does not read its responses is closed")
  func slowReader() async throws {
    try await withServer {
      $0.gateway.requestWithin = .seconds(2)
    } _: { server async throws in
      try await order(server.port)
      let slow = try await RawConnection.open(server.port, receiveBuffer: 4096)
      try await slow.setReading(false)
      let cut = TestServer.metric(Self.slowClients)
      let request = HTTPText.request("GET /parties/main/room HTTP/1.1")
      slow.send(String(repeating: request, count: 100))
      try await Self.waitForCut(slow)
      #expect(TestServer.metric(Self.slowClients) > cut)
      // All 100 responses together have 20 MB.
      #expect(try await slow.rest().utf8.count < 10_000_000)
      #expect(try await RawConnection.open(server.port).get("/parties/main/room").status == 200)
    }
  }

  @Test("an HTTP/2 client that does not read its responses is disconnected, and nothing more is read from it")
  func slowReaderOfHTTP2() async throws {
    try await withTLSServer {
      $0.gateway.requestWithin = .seconds(3)
    } _: { server, certificate, _ async throws in
      try await order(server.port, tls: ClientTLS(trusted: certificate.certificate))
      let slow = try await RawConnection.open(
        server.port, receiveBuffer: 4096, tls: ClientTLS(trusted: certificate.certificate, protocols: ["h2"]))
      slow.send(HTTP2Frames.start)
      // The windows are so large that only the socket can hold back responses.
      slow.send(ByteBuffer(bytes: HTTP2Frames.frame(HTTP2Frames.settings, stream: 0, [0, 4, 0x7F, 0xFF, 0xFF, 0xFF])))
      slow.send(ByteBuffer(bytes: HTTP2Frames.frame(8, stream: 0, [0x7F, 0, 0, 0])))
      while try await slow.frame()?.type != HTTP2Frames.settings {}
      try await slow.setReading(false)
      let cut = TestServer.metric(Self.slowClients)
      for number in 0..<60 { slow.send(HTTP2Frames.get("/parties/main/room", stream: UInt32(2 * number + 1))) }
      try await eventually("the cut") { TestServer.metric(Self.slowClients) > cut }
      await slow.close()
    }
  }
}

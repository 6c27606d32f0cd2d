import HTTPTypes
import Hummingbird
import Load
import Logging
import NIOEmbedded
import RoomCore
import Rooms
import TestSupport
import Testing
import WebSocketTesting

@testable import Gateway
@testable import RestaurantAPI

@Suite("Clients behind proxies, and the rates of guests", .timeLimit(.minutes(10)))
struct ProxyTests {
  private static let secret = "a secret of at least 32 bytes, as it must be"

  private static func proxies(_ texts: String...) throws -> TrustedProxies {
    TrustedProxies(try texts.map { try #require(TrustedProxies.Network($0)) })
  }

  @Test(
    "a network has the addresses of its family that begin like it",
    arguments: [
      ("10.0.0.7", "10.0.0.7", true), ("10.0.0.7", "10.0.0.6", false), ("10.0.0.7/32", "::ffff:10.0.0.7", true),
      ("172.16.0.0/12", "172.31.255.255", true), ("172.16.0.0/12", "172.32.0.0", false),
      ("172.16.0.0/12", "172.15.255.255", false), ("0.0.0.0/0", "192.0.2.7", true), ("0.0.0.0/0", "::1", false),
      ("::1", "0:0:0:0:0:0:0:1", true), ("::1", "::2", false), ("FC00::/7", "fdff::1", true),
      ("fc00::/7", "fe00::", false), ("::/0", "2001:db8::7", true), ("::/0", "192.0.2.7", false),
      ("::ffff:10.0.0.0/104", "10.1.2.3", true), ("10.0.0.0/8", "::10.0.0.7", false),
    ])
  func networks(network: String, address: String, isInside: Bool) throws {
    #expect(try Self.proxies(network).contains(try #require(ClientAddress(address.utf8))) == isInside)
  }

  @Test(
    "anything else is no network",
    arguments: [
      "", "/", "/8", "localhost", "10.0.0", "010.0.0.1", "10.0.0.256", "10.0.0.7:80", "10.0.0.7/8", "10.0.0.0/",
      "10.0.0.0/33", "10.0.0.0/-1", "10.0.0.0/+8", "10.0.0.0/8/8", "10.0.0.0/255.0.0.0", "::/129", "::1/64", "[::1]",
      "fe80::1%eth0", "10.0.0.7\0", "::/99999999999999999999",
    ])
  func malformed(text: String) { #expect(TrustedProxies.Network(text) == nil) }

  @Test(
    "X-Forwarded-For is read from the right, as far as trusted proxies have written it",
    arguments: [
      ([], nil), ([""], nil), (["192.0.2.7"], "192.0.2.7"), (["198.51.100.1, 192.0.2.7"], "192.0.2.7"),
      (["10.0.0.9,192.0.2.7"], "192.0.2.7"), (["198.51.100.1, 192.0.2.7, fd00::1,\t10.0.0.2"], "192.0.2.7"),
      (["198.51.100.1", "192.0.2.7"], "192.0.2.7"), (["198.51.100.1, 192.0.2.7", "10.0.0.2"], "192.0.2.7"),
      (["192.0.2.7 , ,", ""], "192.0.2.7"), (["10.0.0.3, 10.0.0.2"], "10.0.0.3"),
      (["192.0.2.7:4711"], "192.0.2.7"), (["2001:db8::7"], "2001:db8::7"), (["[2001:db8::7]"], "2001:db8::7"),
      (["[2001:db8::7]:4711"], "2001:db8::7"), (["192.0.2.7, ::ffff:10.0.0.2"], "192.0.2.7"),
      (["\"junk, [, 192.0.2.7"], "192.0.2.7"), (["192.0.2.7, unknown"], nil), (["192.0.2.7", "unknown"], nil),
      (["192.0.2.7, unknown, 10.0.0.2"], "10.0.0.2"), (["192.0.2.7 192.0.2.8"], nil), (["192.0.2.7:"], nil),
      (["192.0.2.7:http"], nil), (["192.0.2.7:1:2"], nil), (["[2001:db8::7"], nil), (["[]"], nil), ([":1"], nil),
      (["0xc0.0.2.7"], nil), (["192.0.2.7\0"], nil), (["१९२.0.2.7"], nil), (["192.0.2.7/8"], nil),
    ] as [([String], String?)])
  func forwarded(lines: [String], client: String?) throws {
    let proxies = try Self.proxies("10.0.0.0/8", "fd00::/8")
    let expected = try client.map { try #require(ClientAddress($0.utf8)) }
    #expect(proxies.client(behind: ClientAddress("10.0.0.1".utf8), forwardedFor: lines) == expected)
    #expect(proxies.client(behind: ClientAddress("203.0.113.1".utf8), forwardedFor: lines) == nil)
  }

  @Test("orders and rooms are counted for the address that a trusted proxy names", arguments: [true, false])
  func starts(isTrusted: Bool) async throws {
    let proxies = try Self.proxies(isTrusted ? "127.0.0.1" : "10.0.0.0/8")
    try await withServer {
      $0.gateway.trustedProxies = proxies
      ($0.api.ordersPerAddress, $0.rooms.addressRoomsPerHour) = (1, 1)
    } _: { server async throws in
      let connection = try await RawConnection.open(server.port)
      _ = try await Caller(connection: connection)("PUT /v1/tenants/test", #"{"name":"Test"}"#, status: 201)
      let visitors = [("192.0.2.1", true), ("192.0.2.9, 192.0.2.1", false), ("192.0.2.2", isTrusted)]
      for (number, (address, isAdmitted)) in visitors.enumerated() {
        _ = try await Caller(connection: connection, headers: ["X-Forwarded-For: \(address)"])(
          "POST /v1/guests", #"{"guest":"a secret of Asha's browser","tenantId":"test"}"#,
          status: isAdmitted ? 200 : 409)
        let client = try await RoomClient.open(
          server.port, RoomClient.path + "room-\(number)", headers: [("X-Forwarded-For", address)])
        client.join(as: "asha")
        #expect(try await client.next()["type"] == (isAdmitted ? "participant_joined" : "error"), "\(address)")
      }
    }
  }

  @Test("open mode refuses what a public proxy sends")
  func openMode() async throws {
    try await withServer { server async throws in
      let probe = try await RawConnection.open(server.port)
      for path in ["/", "/v1/tenants/test/staff"] {
        #expect(try await probe.get(path, headers: ["Stonepot-Public: 1"]).status == 503)
      }
      #expect(
        try await refusal(server.port, RoomClient.path + "room", headers: [("Stonepot-Public", "1")])?.status == 503)
    }
  }

  @Test("WebSockets and streams count as their client's connections until they end, and the proxy has no limit")
  func connections() async throws {
    let proxies = try Self.proxies("127.0.0.0/8")
    try await withServer {
      $0.gateway.trustedProxies = proxies
      $0.gateway.connectionsPerAddress = 1
    } _: { server async throws in
      let (room, probe) = (RoomClient.path + "room", try await RawConnection.open(server.port))
      func status(from address: String) async throws -> Int {
        try await probe.get("/readyz", headers: ["X-Forwarded-For: \(address)"]).status
      }
      let asha = [("X-Forwarded-For", "2001:db8::1")]
      let socket = try await RoomClient.open(server.port, room, headers: asha)
      let second = try await refusal(server.port, room, headers: asha)
      #expect(second?.status == 429 && second?.header("retry-after") == "5")
      #expect(try await status(from: "2001:db8::2") == 429)
      #expect(try await probe.get("/readyz").status == 200)
      await socket.socket.disconnect()
      try await eventually("the WebSocket's place") { try await status(from: "2001:db8::1") == 200 }

      // A refused upgrade keeps no place, although the proxy keeps its connection.
      let ravi = ["X-Forwarded-For: 192.0.2.7"]
      probe.send(HTTPText.upgrade(RoomClient.path + "a%20b", ravi))
      #expect(try await probe.response().status == 404)
      let stream = try await RawConnection.open(server.port)
      stream.send(HTTPText.request("GET /v1/tenants/test/events HTTP/1.1", ravi))
      #expect(try await stream.response(toHead: true).status == 200)
      #expect(try await status(from: "192.0.2.7") == 429)
      try await stream.closeByReset()
      await stream.close()
      try await eventually("the stream's place") {
        // A stream notices its end when it writes.
        _ = try await probe.call("PATCH /v1/tenants/test/settings", #"{"name":"\#(UInt32.random(in: 0...(.max)))"}"#)
        return try await status(from: "192.0.2.7") == 200
      }
    }
  }

  @Test("a verified token has its own rate, invented ones have their address's, and an address's guests have an end")
  func rates() async throws {
    let (tokens, proxies) = (try await RoomTokens(secret: Self.secret), try Self.proxies("127.0.0.1"))
    try await withServer {
      $0.gateway.tokens = tokens
      $0.gateway.trustedProxies = proxies
      $0.api.requestsPerSecond = 1
    } _: { server async throws in
      let connection = try await RawConnection.open(server.port)
      var count = 0
      /// Each request has a new token.
      func ask(as guest: String, from address: String, secret: String = Self.secret) async throws -> Int {
        count += 1
        let claims = #"{"sub":"\#(guest)","room":"room","exp":\#(4_102_444_800 + count)}"#
        let token = ForgedToken(header: #"{"alg":"HS256"}"#, claims: claims).signed(secret: secret.utf8)
        let headers = ["Authorization: Bearer \(token)", "X-Forwarded-For: \(address)"]
        return try await connection.get("/v1/rooms/room/invitations", headers: headers).status
      }
      while try await ask(as: "invented \(count)", from: "192.0.2.1", secret: "another") != 429 {}
      #expect(server.application.api?.authority.rates?.callerCount == 1)
      #expect(try await ask(as: "asha", from: "192.0.2.1") == 404)
      while try await ask(as: "asha", from: "2001:db8:\(count % 9999)::1") != 429 {}
      #expect(try await ask(as: "ravi", from: "192.0.2.1") == 404)
      // Without HTTP, because a busy machine may answer more slowly than an address's rate refills.
      let authority = try #require(server.application.api?.authority)
      var context = GatewayContext(source: .init(channel: NIOAsyncTestingChannel(), logger: Logger(label: "test")))
      context.proxiedClient = ClientAddress("192.0.2.1".utf8)
      await #expect(throws: Problem.self) {
        for guest in 0..<100_000 {
          _ = try await authority.answerStranger(context, guest: "\(guest)") { Response(status: .ok) }
        }
      }
      #expect(try await ask(as: "meera", from: "192.0.2.2") == 404)
    }
  }
}

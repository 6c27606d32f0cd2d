import Load
import NIOCore
import Rooms
import TestSupport
import Testing
import WebSocketTesting

@testable import Gateway

/// Limits for one client, address or tenant, so that others can be served.
@Suite("Limits", .timeLimit(.minutes(10)))
struct LimitTests {
  @Test("a burst of 500 messages passes; excess ones are refused, and a client that continues is closed with 1008")
  func rate() async throws {
    try await withServer {
      $0.gateway.messagesPerSecond = 1
      $0.gateway.rateStrikes = 20
    } _: { server async throws in
      let other = try await RoomClient.open(server.port, RoomClient.path + "room?v=2")
      let client = try await RoomClient.open(server.port, RoomClient.path + "room?v=2")
      client.join(as: "asha", opId: "join")
      client.add("Dal", as: "asha", id: "dal", opId: "add")
      for number in 2..<700 {
        client.send(
          "update_quantity", as: "asha", data: #"{"itemId":"dal","quantity":\#(number % 99 + 1)}"#, opId: "op-\(number)"
        )
      }
      var (acknowledged, limited) = (0, 0)
      do {
        while true {
          let message = try await client.next()
          if message["type"] == "ack" { acknowledged += 1 }
          guard message["type"] == "error" else { continue }
          #expect(message["data"]["code"] == "rate_limited")
          #expect(message["data"]["retryable"] == true)
          limited += 1
        }
      } catch let closed as RoomClient.Closed {
        #expect(closed.closure?.code == 1008)
      }
      #expect(limited == 20)
      // The other clients are not limited.
      other.join(as: "ravi", opId: "ravi")
      var seen = 0
      while true {
        let message = try await other.next()
        if ["quantity_updated", "item_added", "unchanged"].contains(message["type"]) { seen += 1 }
        if message["type"] == "ack" { break }
      }
      // On a slow machine the client may have been allowed a few more, and it may have missed some answers before the
      // close.
      #expect(499 <= seen && seen < 680)
      #expect(acknowledged <= seen + 1)
      // The joins add three events.
      #expect(try await server.journal(of: "room").count == seen + 3)
    }
  }

  @Test("an address has a maximum number of connections, and closing one makes room for another")
  func addresses() async throws {
    try await withServer {
      $0.gateway.connectionsPerAddress = 2
    } _: { server async throws in
      let client = try await RoomClient.joined(server.port, as: "asha")
      let second = try await RawConnection.open(server.port)
      #expect(try await second.get("/healthz").status == 200)
      let refused = TestServer.metric(#"stonepot_connections_refused_total{reason="address"}"#)
      for _ in 0..<5 {
        let third = try await RawConnection.open(server.port)
        third.send(HTTPText.request("GET /readyz HTTP/1.1"))
        let response = try await third.response()
        #expect(response.status == 429 && response.header("connection") == "close")
        #expect(try JSON(parsing: response.body)["title"].string?.contains("address") == true)
        #expect(try await third.rest() == "")
      }
      // The counter belongs to the process, so other tests may add to it.
      #expect(TestServer.metric(#"stonepot_connections_refused_total{reason="address"}"#) >= refused + 5)
      #expect(try await client.soFar(as: "asha") == [])
      // Probes may come through a proxy, from the same address as all clients.
      #expect(try await RawConnection.open(server.port).get("/healthz").status == 200)
      await second.close()
      try await eventually("a place") {
        let next = try await RawConnection.open(server.port)
        next.send(HTTPText.request("GET /readyz HTTP/1.1"))
        let isServed = try await next.isServed()
        await next.close()
        return isServed
      }
    }
  }

  @Test("a dead or slow client is disconnected within a minute")
  func deadlines() {
    let settings = GatewaySettings()
    // Checks and timers can be some seconds late.
    let limit = Duration.seconds(55)
    #expect(settings.pingAfter + settings.pongWithin <= limit)
    #expect(settings.lagLimit <= limit && settings.requestWithin <= limit)
    #expect(settings.firstRequestWithin <= limit && settings.closeWithin <= limit)
  }

  @Test("an idle connection is kept longer than load balancers keep theirs, which is 60 s")
  func idleness() { #expect(GatewaySettings().idleHTTP >= .seconds(65)) }

  @Test("the gateway has a maximum number of connections")
  func connections() async throws {
    try await withServer {
      $0.gateway.maxConnections = 1
    } _: { server async throws in
      let client = try await RoomClient.joined(server.port, as: "asha")
      let refused = TestServer.metric(#"stonepot_connections_refused_total{reason="gateway"}"#)
      for (path, status) in [("/readyz", 503), ("/openapi.json", 503), ("/healthz", 200)] {
        let second = try await RawConnection.open(server.port)
        second.send(HTTPText.request("GET \(path) HTTP/1.1"))
        #expect(try await second.response().status == status, "\(path)")
        #expect(try await second.rest() == "")
      }
      #expect(TestServer.metric(#"stonepot_connections_refused_total{reason="gateway"}"#) > refused)
      #expect(try await client.soFar(as: "asha") == [])
      // More connections than can be told the reason at the same time.
      var silent: [RawConnection] = []
      for _ in 0..<70 { silent.append(try await RawConnection.open(server.port)) }
      #expect(try await RawConnection.open(server.port).get("/healthz").status == 200)
      for connection in silent { await connection.close() }
    }
  }
}

extension LimitTests {
  @Test("an address without a token can create a limited number of rooms, and can still use existing ones")
  func roomsOfAnAddress() async throws {
    try await withServer {
      $0.rooms.addressRoomsPerHour = 2
    } _: { server async throws in
      for room in ["first", "second"] {
        let client = try await RoomClient.joined(server.port, RoomClient.path + room, as: "asha")
        await client.socket.disconnect()
      }
      let third = try await RoomClient.open(server.port, RoomClient.path + "third")
      third.join(as: "asha", opId: "join")
      let error = try await third.next("error")
      #expect(error["data"]["code"] == "rate_limited" && error["data"]["retryable"] == true)
      #expect(try await server.journal(of: "third").isEmpty)
      _ = try await RoomClient.joined(server.port, RoomClient.path + "first", as: "ravi")
    }
  }

  @Test("a tenant can create a limited number of rooms")
  func roomsOfATenant() async throws {
    try await withServer {
      $0.rooms.tenantRoomsPerHour = 1
    } _: { server async throws in
      _ = try await RoomClient.joined(server.port, RoomClient.path + "first", as: "asha")
      let second = try await RoomClient.open(server.port, RoomClient.path + "second")
      second.join(as: "asha")
      #expect(try await second.next("error")["data"]["code"] == "rate_limited")
      second.send("join", as: "asha", data: #"{"circleId":"test","tenantId":"another"}"#)
      _ = try await second.next("participant_joined")
    }
  }

  @Test("a tenant has a maximum number of connections; further joins are refused until one is closed")
  func connectionsOfATenant() async throws {
    try await withServer {
      $0.gateway.connectionsPerTenant = 2
    } _: { server async throws in
      let asha = try await RoomClient.joined(server.port, as: "asha")
      let ravi = try await RoomClient.joined(server.port, as: "ravi")
      // A second join on the same connection is not counted again.
      ravi.join(as: "ravi")
      _ = try await ravi.next("sync")
      let meera = try await RoomClient.open(server.port)
      meera.join(as: "meera", opId: "join")
      #expect(try await meera.next("error")["data"]["code"] == "limit_exceeded")
      #expect(TestServer.metric("stonepot_tenant_connections_refused_total") > 0)
      let guest = try await RoomClient.open(server.port, RoomClient.path + "elsewhere")
      guest.send("join", as: "guest", data: #"{"circleId":"test","tenantId":"another"}"#)
      _ = try await guest.next("participant_joined")

      await asha.socket.disconnect()
      try await eventually("a place") {
        meera.join(as: "meera", opId: "join")
        while true {
          let message = try await meera.next()
          if message["type"] == "error" { return false }
          if message["type"] == "ack" { return true }
        }
      }
    }
  }

  @Test("all clients of a tenant share a message rate, which does not affect other tenants")
  func messagesOfATenant() async throws {
    try await withServer {
      $0.gateway.messagesPerTenant = 1
    } _: { server async throws in
      // The burst is five. A join does not count, because its tenant is only known after it is read.
      let asha = try await RoomClient.joined(server.port, RoomClient.path + "room?v=2", as: "asha")
      let ravi = try await RoomClient.joined(server.port, RoomClient.path + "room?v=2", as: "ravi")
      let other = try await RoomClient.open(server.port, RoomClient.path + "other?v=2")
      other.send("join", as: "other", data: #"{"circleId":"test","tenantId":"another"}"#)
      _ = try await other.next("participant_joined")
      for number in 0..<10 {
        asha.add("Dal", as: "asha", opId: "dal-\(number)")
        ravi.add("Roti", as: "ravi", opId: "roti-\(number)")
      }
      for number in 0..<5 { other.add("Idli", as: "other", opId: "idli-\(number)") }
      for client in [asha, ravi] {
        let error = try await client.next("error")
        #expect(error["data"]["code"] == "rate_limited" && error["data"]["retryable"] == true)
      }
      #expect(TestServer.metric("stonepot_tenant_messages_rate_limited_total") > 0)
      for number in 0..<5 { #expect(try await other.next("ack")["opId"] == .string("idli-\(number)")) }
    }
  }

  @Test("without memory for another room, new rooms are refused before the upgrade, and others continue")
  func memory() async throws {
    try await withServer {
      // Less than a room with one participant needs.
      $0.rooms.memoryBytes = 7000
    } _: { server async throws in
      let asha = try await RoomClient.joined(server.port, as: "asha")
      // The room reports its size after it has answered.
      try await eventually("refusal") { try await refusal(server.port, RoomClient.path + "another") != nil }
      let refused = try await refusal(server.port, RoomClient.path + "another")
      #expect(refused?.status == 503 && refused?.header("retry-after") == "5")
      let answer = try await RawConnection.open(server.port).get(RoomClient.path + "another")
      #expect(answer.status == 503)
      asha.add("Dal", as: "asha", opId: "dal")
      _ = try await asha.next("item_added")
      let ravi = try await RoomClient.joined(server.port, as: "ravi")
      for client in [asha, ravi] { await client.socket.disconnect() }
      try await eventually("memory") { try await refusal(server.port, RoomClient.path + "another") == nil }
    }
  }

  @Test(
    "a rateLimitKey is an IPv4 address, or the first half of an IPv6 address",
    arguments: [
      ("192.0.2.7", "192.0.2.7"), ("::ffff:192.0.2.7", "192.0.2.7"), ("2001:db8:1:2:3:4:5:6", "2001:db8:1:2"),
      ("2001:db8:1:2::9", "2001:db8:1:2"), ("::1", "0:0:0:0"),
    ])
  func households(address: String, rateLimitKey: String) throws {
    #expect(ClientAddress(of: try SocketAddress(ipAddress: address, port: 1))?.rateLimitKey == rateLimitKey)
  }
}

extension RawConnection {
  /// Whether a response comes before the connection ends.
  fileprivate func isServed() async throws -> Bool {
    do {
      return try await response().status == 200
    } catch is RawConnection.Ended {
      return false
    }
  }
}

import Foundation
import Load
import RoomCore
import Rooms
import Testing
import WebSocketTesting

@testable import Gateway
@testable import Orders
@testable import RestaurantAPI

@Suite("Guests hear of their order over their WebSocket", .timeLimit(.minutes(10)))
struct FollowTests {
  private static let operators = "the operators' token of these tests"

  /// A guest who follows their room.
  private struct Guest {
    let id, room: String
    let call: Caller
    let client: RoomClient
    let entry: JSON

    init(_ name: String, _ way: String, at port: Int) async throws {
      let stranger = Caller(connection: try await RawConnection.open(port))
      entry = try await stranger("POST /v1/guests", #"{"guest":"a secret of \#(name)'s browser",\#(way)}"#)
      (id, room) = (try #require(entry["participantId"].string), try #require(entry["sessionId"].string))
      let token = try #require(entry["roomUrl"].string?.split(separator: "=").last)
      call = stranger.bearing(String(token))
      client = try await RoomClient.open(port, "\(RoomClient.path)\(room)?v=2&token=\(token)")
      client.socket.send(#"{"type":"follow"}"#)
    }

    func join() async throws {
      client.send("join", as: id, data: #"{"circleId":"c"}"#, name: "Guest")
      client.send("add_item", as: id, data: RoomClient.dish("Dal"), opId: "dal")
      _ = try await client.next("ack")
    }

    func progress(until isSo: (JSON) -> Bool) async throws -> JSON {
      while true {
        let data = try await client.next("progress")["data"]
        if isSo(data) { return data }
      }
    }

    func ask(_ route: String, status: Int = 200) async throws -> JSON {
      try await call("GET /v1/rooms/\(room)/\(route)", status: status)
    }
  }

  private static func way(of invitation: JSON) -> String {
    #""code":"\#(invitation["url"].string?.split(separator: "#").last ?? "")""#
  }

  private func withInn(_ body: (_ staff: Caller, _ port: Int, RoomTokens) async throws -> Void) async throws {
    let tokens = try await RoomTokens(secret: "a secret of at least 32 bytes, as it must be")
    let operators = try AdminToken(Self.operators)
    try await withServer {
      $0.gateway.tokens = tokens
      $0.gateway.adminToken = operators
    } _: { server async throws in
      let staff = Caller(connection: try await RawConnection.open(server.port)).bearing(Self.operators)
      _ = try await staff("PUT /v1/tenants/inn", #"{"name":"Inn","guests":"anybody"}"#, status: 201)
      _ = try await staff("PATCH /v1/tenants/inn/settings", #"{"service":{"orderTypes":["dine-in","takeaway"]}}"#)
      _ = try await staff("PATCH /v1/tenants/inn/payment-settings", #"{"ways":["till"]}"#)
      try await body(staff, server.port, tokens)
    }
  }

  @Test("each gets what the routes answer to them: the contact and payments are only their own")
  func ownParts() async throws {
    try await withInn { staff, port, tokens in
      let asha = try await Guest("Asha", #""tenantId":"inn""#, at: port)
      #expect(try await asha.client.next("progress")["data"] == .null)
      try await asha.join()
      let ravi = try await Guest("Ravi", Self.way(of: asha.entry["invitation"]), at: port)
      try await ravi.join()
      let wish = #"{"orderType":"takeaway","contact":{"name":"Asha","phone":"9876543210"}}"#
      _ = try await asha.call("PUT /v1/rooms/\(asha.room)/fulfilment", wish)
      asha.client.send("finalize", as: asha.id)
      let id = try #require(try await asha.progress { $0["bill"] != .missing }["outcome"]["orders"][0]["id"].string)
      _ = try await asha.call("POST /v1/rooms/\(asha.room)/payments", #"{"way":"till"}"#, status: 201)
      _ = try await staff("PUT /v1/tenants/inn/orders/\(id)/status", #"{"status":"confirmed"}"#)
      for (guest, isHost) in [(asha, true), (ravi, false)] {
        let heard = try await guest.progress { $0["outcome"]["orders"][0]["status"] == "confirmed" }
        #expect(try await heard == .object(["outcome": guest.ask("orders"), "bill": guest.ask("bill")]))
        #expect("\(heard)".contains("9876543210") == isHost && heard["bill"]["payments"].elements.isEmpty != isHost)
      }

      let upi = #"{"ways":["till","upi"],"upi":{"address":"inn@bank","name":"Inn"}}"#
      _ = try await staff("PATCH /v1/tenants/inn/payment-settings", upi)
      #expect(try await ravi.client.next("progress")["data"]["bill"]["ways"].elements.count == 2)

      ravi.client.send("follow", as: asha.id)
      #expect(try await ravi.client.next("error")["data"]["code"] == "identity_mismatch")
      let token = try await tokens.sign(
        participant: ParticipantID(asha.id), room: try #require(RoomID(asha.room)), tenant: "other",
        expiresAt: TimeOfDay().now().advanced(by: .seconds(3600)))
      let foreigner = try await RoomClient.open(port, "\(RoomClient.path)\(asha.room)?token=\(token)")
      foreigner.socket.send(#"{"type":"follow"}"#)
      #expect(try await foreigner.next("progress")["data"] == .null)
    }
  }

  @Test("a table hears of all its rounds, and after the end only its own party does")
  func sitting() async throws {
    try await withInn { staff, port, _ in
      let way = Self.way(of: try await staff("PUT /v1/tenants/inn/tables/4", status: 201))
      let (asha, onlooker) = (try await Guest("Asha", way, at: port), try await Guest("Tara", way, at: port))
      #expect(try await onlooker.client.next("progress")["data"]["sitting"]["status"] == "open")
      try await asha.join()
      asha.client.send("finalize", as: asha.id)
      _ = try await asha.progress { $0["sitting"]["rounds"].elements.count == 1 }
      let bela = try await Guest("Bela", way, at: port)
      try await bela.join()
      _ = try await asha.progress { $0["sitting"]["nextRound"]["sessionId"].string == bela.room }
      bela.client.send("finalize", as: bela.id)
      _ = try await asha.progress { $0["bill"]["total"] == 200 }
      _ = try await staff("POST /v1/tenants/inn/bills/\(asha.room)/payments", #"{"all":true,"method":"card"}"#)
      let heard = try await asha.progress { $0["sitting"]["ending"] == "paid" }
      let asked = try await ["outcome": asha.ask("orders"), "bill": asha.ask("bill"), "sitting": asha.ask("sitting")]
      #expect(heard == .object(asked))
      #expect(try await onlooker.progress { $0["sitting"] == .missing }["bill"] == .missing)
    }
  }

  @Test("a room is read once for a burst of events, and again after its stream was away")
  func readings() throws {
    var rooms = FollowedRooms<String>(mostAtOnce: 1)
    let (room, other, tenant) = (try #require(RoomID("a")), try #require(RoomID("b")), TenantID("inn"))
    let records = RoomRecords(tenant: tenant, isFixed: true)
    /// Reads all that waits, and returns the rooms whose followers hear something.
    func read(meanwhile: () -> Void = {}) -> [RoomID] {
      var told: [RoomID] = []
      while let reading = rooms.takeReading() {
        #expect(rooms.takeReading()?.room == nil)
        if rooms.found(records, in: reading.room) { told.append(reading.room) }
        if told.count == 1 { meanwhile() }
        rooms.endReading(reading.room)
      }
      return told
    }
    rooms.add("asha", SessionNumber(1), to: room)
    rooms.add("ravi", SessionNumber(2), to: other)
    #expect(read() == [] && rooms.takeNewTenants() == [tenant])
    rooms.streamOpened(tenant)
    #expect(Set(read()) == [room, other])

    func burst() { for _ in 1...3 { rooms.changed(Audience(room), of: tenant) } }
    burst()
    #expect(read(meanwhile: burst) == [room, room])

    rooms.streamEnded(tenant)
    burst()
    #expect(read() == [])
    rooms.remove(SessionNumber(2), from: other)
    rooms.streamOpened(tenant)
    let again = rooms.takeReading()
    #expect(again?.room == room && again?.records == nil)
    rooms.remove(SessionNumber(1), from: room)
    let isReleased = rooms.release(tenant)
    #expect(isReleased)
  }

  @Test("from a stream's error until it opens again, its tenant's rooms are unavailable, also those that come later")
  func failedStream() throws {
    var rooms = FollowedRooms<String>(mostAtOnce: 1)
    let (early, late, tenant) = (try #require(RoomID("a")), try #require(RoomID("b")), TenantID("inn"))
    func follow(_ room: RoomID) {
      rooms.add("asha", SessionNumber(1), to: room)
      _ = rooms.found(RoomRecords(tenant: tenant, isFixed: true), in: room)
    }
    follow(early)
    rooms.streamEnded(tenant)
    #expect(!rooms.isUnavailable(early))
    rooms.streamFailed(tenant)
    follow(late)
    #expect([early, late].map(rooms.isUnavailable) == [true, true])
    rooms.streamOpened(tenant)
    #expect([early, late].map(rooms.isUnavailable) == [false, false])
  }

  @Test("a room that waits for its owner lets others be read")
  func slowRoom() throws {
    var rooms = FollowedRooms<String>(mostAtOnce: 1)
    let names = try ["a", "b", "c"].map { try #require(RoomID($0)) }
    for room in names { rooms.add("asha", SessionNumber(1), to: room) }
    var read = [rooms.takeReading()?.room, rooms.takeReading()?.room]
    rooms.yieldPlace(names[0])
    read.append(rooms.takeReading()?.room)
    rooms.endReading(names[0])
    read.append(rooms.takeReading()?.room)
    #expect(read == [names[0], nil, names[1], nil])
  }

  @Test("a slow client gets only the last progress, and none twice")
  func slowClient() {
    var feed = ProgressFeed()
    for text: [UInt8]? in [[1], nil, [2]] { feed.append(.init(text: text)) }
    var sent = [feed.take(), feed.take()]
    feed.append(.init(text: [2]))
    sent.append(feed.take())
    #expect(sent == [.init(text: [2]), nil, nil])
  }
}

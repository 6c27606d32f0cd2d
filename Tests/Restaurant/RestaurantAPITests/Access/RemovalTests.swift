import Foundation
import Gateway
import Load
import StoreTesting
import TestSupport
import Testing

@Suite("Who is removed from an order hears and reads no more of it", .timeLimit(.minutes(10)))
struct RemovalTests {
  private static let secret = "a secret of at least 32 bytes, as it must be"
  private static let operators = "the operators' token of these tests"

  /// A participant's place in an order.
  private struct Seat {
    let entry: JSON
    let id, room, path, token: String

    init(_ entry: JSON) throws {
      self.entry = entry
      id = try #require(entry["participantId"].string)
      room = try #require(entry["sessionId"].string)
      let url = try #require(entry["roomUrl"].string.flatMap(URLComponents.init(string:)))
      token = try #require(url.queryItems?.first?.value)
      path = "\(url.path)?token=\(token)&v=2"
    }
  }

  private static func guest(_ name: String, _ way: String) -> String {
    #"{"guest":"a secret of \#(name)'s browser",\#(way)}"#
  }

  private static func way(of invitation: JSON) -> String {
    #""code":"\#(invitation["url"].string?.split(separator: "#").last ?? "")""#
  }

  private func withTokens(_ body: @escaping @Sendable (Int) async throws -> Void) async throws {
    let tokens = try await RoomTokens(secret: Self.secret)
    let operators = try AdminToken(Self.operators)
    try await withServer {
      $0.gateway.tokens = tokens
      $0.gateway.adminToken = operators
    } _: { server async throws in
      try await body(server.port)
    }
  }

  /// The types of all messages until the server closes the connection.
  private static func lastWords(to client: RoomClient) async throws -> [JSON] {
    var types: [JSON] = []
    do {
      while true {
        let message = try await client.next()
        types.append(message["type"] == "error" ? message["data"]["code"] : message["type"])
      }
    } catch let closed as RoomClient.Closed {
      #expect(closed.closure?.code == 1008)
      return types
    }
  }

  /// Asha removes Ravi, whom she has invited.
  private static func removeGuest(at port: Int) async throws {
    let call = Caller(connection: try await RawConnection.open(port))
    _ = try await call.bearing(operators)("PUT /v1/tenants/test", #"{"name":"Test","guests":"anybody"}"#, status: 201)
    let host = try Seat(try await call("POST /v1/guests", guest("Asha", #""tenantId":"test""#)))
    let asha = try await RoomClient.joined(port, host.path, as: host.id)
    let link = way(of: host.entry["invitation"])
    let seat = try Seat(try await call("POST /v1/guests", guest("Ravi", link)))
    let ravi = try await RoomClient.joined(port, seat.path, as: seat.id)
    let otherTab = try await RoomClient.open(port, seat.path)
    _ = try await otherTab.next("sync")

    asha.send("remove_participant", as: host.id, data: #"{"participantId":"\#(seat.id)"}"#)
    asha.add("Lobster", as: host.id)
    _ = try await asha.next("item_added")
    for client in [ravi, otherTab] {
      #expect(try await lastWords(to: client).suffix(2) == ["participant_left", "removed"])
    }
    #expect(try await refusal(port, seat.path)?.status == 403)
    for line in [
      "GET \(seat.path)", "GET /v1/rooms/\(seat.room)/orders", "GET /v1/rooms/\(seat.room)/bill",
      "GET /v1/rooms/\(seat.room)/notices",
    ] {
      #expect(try await call.bearing(seat.token)(line, status: 403)["code"] == "removed")
    }
    #expect(try await call("POST /v1/guests", guest("Ravi", link), status: 403)["code"] == "removed")
    _ = try await call("POST /v1/guests", guest("Ravi", #""sessionId":"\#(seat.room)""#), status: 403)

    // The host has changed her mind.
    let new = try await call.bearing(host.token)("POST /v1/rooms/\(host.room)/invitations", "{}", status: 201)
    let again = try Seat(try await call("POST /v1/guests", guest("Ravi", way(of: new))))
    _ = try await RoomClient.joined(port, again.path, as: seat.id)
  }

  @Test("a guest's sockets close, and only a new invitation lets them in again")
  func guest() async throws { try await withTokens { try await Self.removeGuest(at: $0) } }

  @Test("the same through a gateway of a cluster")
  func cluster() async throws {
    let directory = try TemporaryDirectory()
    let cluster = try await ProcessCluster(
      in: directory, on: .postgres, count: 1,
      arguments: ["--auth", "token", "--token-secret", Self.secret, "--admin-token", Self.operators], hasRecords: true)
    let result = await Task { try await Self.removeGuest(at: cluster.gateway.port) }.result
    try await cluster.stop()
    try result.get()
  }

  @Test("a member who is removed from the circle while away gets nothing, and cannot join")
  func member() async throws {
    try await withTokens { port in
      let call = Caller(connection: try await RawConnection.open(port)).bearing(Self.operators)
      let base = "/v1/tenants/test"
      _ = try await call("PUT \(base)", #"{"name":"Test"}"#, status: 201)
      _ = try await call("POST \(base)/customers", #"{"phone":"9876543210","name":"Asha"}"#, status: 201)
      let made = try await call(
        "POST \(base)/circles", #"{"name":"Home","type":"family","owner":"9876543210"}"#, status: 201)
      let circle = "\(base)/circles/\(try #require(made["id"].string))"
      _ = try await call("POST \(circle)/members", #"{"phone":"9123456780","by":"9876543210"}"#)
      let start = "POST \(circle)/collaborative-orders"
      let owner = try Seat(try await call(start, #"{"phone":"9876543210"}"#, status: 201))
      let member = try Seat(try await call(start, #"{"phone":"9123456780"}"#))
      _ = try await call("DELETE \(circle)/members/9123456780?by=9876543210")

      // The gateway does not know yet, so the room refuses.
      let late = try await RoomClient.open(port, member.path)
      late.join(as: member.id)
      #expect(try await Self.lastWords(to: late) == ["removed"])
      #expect(try await refusal(port, member.path)?.status == 403)
      #expect(try await call("GET \(owner.path)")["data"]["participants"].elements.count == 1)
    }
  }
}

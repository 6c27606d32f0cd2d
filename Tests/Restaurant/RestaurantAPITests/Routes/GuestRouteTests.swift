import Foundation
import Gateway
import Load
import Testing

/// People without an account, from the HTTP request to the room.
@Suite("Guests", .timeLimit(.minutes(10)))
struct GuestRouteTests {
  private static let secret = "a secret of at least 32 bytes, as it must be"
  private static let operators = "the operators' token of these tests"

  private static func guest(_ name: String, _ way: String) -> String {
    #"{"guest":"a secret of \#(name)'s browser",\#(way)}"#
  }

  private static func code(of invitation: JSON) throws -> String {
    let url = try #require(invitation["url"].string)
    return try #require(url.split(separator: "#").last.map(String.init))
  }

  /// The path of a WebSocket URL, with its token.
  private static func path(of entry: JSON) throws -> String {
    let text = try #require(entry["roomUrl"].string)
    let url = try #require(URLComponents(string: text))
    return url.path + (url.query.map { "?\($0)" } ?? "")
  }

  @Test(
    "with authentication, guests need an invitation, which the host can limit and withdraw")
  func invitations() async throws {
    let tokens = try await RoomTokens(secret: Self.secret)
    let operators = try AdminToken(Self.operators)
    try await withServer {
      $0.gateway.tokens = tokens
      $0.gateway.adminToken = operators
    } _: { server async throws in
      let call = Caller(connection: try await RawConnection.open(server.port))
      let begin = Self.guest("Asha", #""tenantId":"test""#)
      #expect(try await call("POST /v1/guests", begin, status: 403)["code"] == "no_guests")
      _ = try await call.bearing(Self.operators)(
        "PUT /v1/tenants/test", #"{"name":"Test","guests":"anybody"}"#, status: 201)
      let host = try await call("POST /v1/guests", begin)
      let id = try #require(host["participantId"].string)
      let asha = try await RoomClient.joined(server.port, try Self.path(of: host), as: id)

      // The invitation that was created with the order.
      let open = Self.guest("Ravi", #""code":"\#(try Self.code(of: host["invitation"]))""#)
      let ravi = try await call("POST /v1/guests", open)
      #expect(ravi["sessionId"] == host["sessionId"] && ravi["participantId"] != host["participantId"])
      #expect(try await call("POST /v1/guests", open)["participantId"] == ravi["participantId"])
      _ = try await RoomClient.joined(
        server.port, try Self.path(of: ravi), as: try #require(ravi["participantId"].string))
      #expect(try await asha.next("participant_joined")["participantId"] == ravi["participantId"])

      // Only the host can create others.
      let room = "/v1/rooms/\(try #require(host["sessionId"].string))/invitations"
      func token(of entry: JSON) throws -> String {
        let path = try Self.path(of: entry)
        return try #require(path.split(separator: "=").last.map(String.init))
      }
      let asHost = call.bearing(try token(of: host))
      #expect(try await call("POST \(room)", "{}", status: 401)["code"] == "unauthorized")
      #expect(try await call.bearing(try token(of: ravi))("POST \(room)", "{}", status: 403)["code"] == "not_owner")
      let (ownRoom, claims) = (host["sessionId"].string ?? "", #""sub":"\#(id)","tenant":"other","exp":4102444800"#)
      let elsewhere = ForgedToken(header: #"{"alg":"HS256"}"#, claims: #"{"room":"\#(ownRoom)",\#(claims)}"#)
      for path in ["invitations", "notices", "orders", "fulfilment", "invoices", "bill", "sitting"] {
        let asOther = call.bearing(elsewhere.signed(secret: Self.secret.utf8))
        #expect(try await asOther("GET /v1/rooms/\(ownRoom)/\(path)", status: 403)["code"] == "forbidden")
      }
      let narrow = try await asHost("POST \(room)", #"{"maxGuests":1}"#, status: 201)
      let mia = Self.guest("Mia", #""code":"\#(try Self.code(of: narrow))""#)
      _ = try await call("POST /v1/guests", mia)
      let late = Self.guest("Oma", #""code":"\#(try Self.code(of: narrow))""#)
      #expect(try await call("POST /v1/guests", late, status: 409)["code"] == "limit_exceeded")
      _ = try await asHost("DELETE \(room)/\(try #require(narrow["id"].string))")
      // A participant can return even if the invitation is no longer valid.
      let back = #""sessionId":"\#(host["sessionId"].string ?? "")""#
      #expect(try await call("POST /v1/guests", Self.guest("Ravi", back))["participantId"] == ravi["participantId"])
      #expect(try await call("POST /v1/guests", Self.guest("Oma", back), status: 403)["code"] == "not_joined")
      #expect(try await call("POST /v1/guests", mia, status: 409)["code"] == "invitation_ended")
      let all = try await asHost("GET \(room)")["invitations"].elements
      #expect(all.count == 2 && all[1]["withdrawnAt"].int != nil && all[1]["url"] == .missing)

      // A tenant that does not allow guests any more.
      _ = try await call.bearing(Self.operators)("PUT /v1/tenants/test", #"{"name":"Test","guests":"nobody"}"#)
      #expect(try await call("POST /v1/guests", open, status: 403)["code"] == "no_guests")
    }
  }

  @Test("a table's code leads to the current order at the table, or to a new one")
  func tables() async throws {
    try await withServer { server async throws in
      let call = Caller(connection: try await RawConnection.open(server.port))
      let table = try await call("PUT /v1/tenants/test/tables/Window%202", status: 201)
      #expect(table["table"] == "Window 2" && table["qr"].string?.hasPrefix("<svg") == true)
      #expect(try await call("PUT /v1/tenants/test/tables/Window%202")["url"] == table["url"])
      let way = #""code":"\#(try Self.code(of: table))""#
      let first = try await call("POST /v1/guests", Self.guest("Asha", way))
      #expect(first["sessionId"].string?.hasPrefix("table-Window-2.") == true)
      let id = try #require(first["participantId"].string)
      let asha = try await RoomClient.joined(server.port, try Self.path(of: first) + "?v=2", as: id)
      #expect(try await call("POST /v1/guests", Self.guest("Ravi", way))["sessionId"] == first["sessionId"])
      asha.send("cancel", as: id)
      _ = try await asha.next("order_cancelled")
      let next = try await call("POST /v1/guests", Self.guest("Ravi", way))
      #expect(next["sessionId"] != first["sessionId"])
      #expect(try await call("GET /v1/tenants/test/tables")["invitations"].elements.count == 1)
      // The guests have paid and left.
      _ = try await RoomClient.joined(
        server.port, try Self.path(of: next), as: try #require(next["participantId"].string))
      _ = try await call("POST /v1/tenants/test/tables/Window%202/clear", status: 204)
      #expect(try await call("POST /v1/guests", Self.guest("Mia", way))["sessionId"] != next["sessionId"])
    }
  }

  @Test("a guest can join a circle's order with a name")
  func circles() async throws {
    try await withServer { server async throws in
      let call = Caller(connection: try await RawConnection.open(server.port))
      let base = "/v1/tenants/test"
      _ = try await call("POST \(base)/customers", #"{"phone":"9876543210","name":"Asha"}"#, status: 201)
      let circle = try await call(
        "POST \(base)/circles", #"{"name":"Home","type":"family","owner":"9876543210"}"#, status: 201)
      let seat = try await call(
        "POST \(base)/circles/\(try #require(circle["id"].string))/collaborative-orders", #"{"phone":"9876543210"}"#,
        status: 201)
      let invitation = try await call(
        "POST \(base)/collaborative-orders/\(try #require(seat["id"].string))/invitations", "{}", status: 201)
      let code = #""code":"\#(try Self.code(of: invitation))""#
      _ = try await call("POST /v1/guests", Self.guest("Ravi", code + #","name":"\u0007""#), status: 422)
      let way = code + #","name":"Ravi""#
      let ravi = try await call("POST /v1/guests", Self.guest("Ravi", way))
      let room = try await call("GET \(try Self.path(of: ravi))")
      #expect(room["data"]["participants"].elements.map { $0["name"] } == ["Asha", "Ravi"])
    }
  }

  @Test(
    "an invalid way to join is refused with a reason",
    arguments: [
      (#"{}"#, 422, "invalid_field"), (#"{"guest":"short","tenantId":"test"}"#, 422, "invalid_field"),
      (#"{"guest":"0123456789abcdef"}"#, 422, "invalid_field"),
      (#"{"guest":"0123456789abcdef","tenantId":"test","code":"x"}"#, 422, "invalid_field"),
      (#"{"guest":"0123456789abcdef","code":"x"}"#, 404, "invitation_not_found"),
      (#"{"guest":"0123456789abcdef","tenantId":"a/../b"}"#, 404, "not_found"), ("nothing", 400, "invalid_json"),
    ])
  func refusals(body: String, status: Int, code: String) async throws {
    try await withServer { server async throws in
      let call = Caller(connection: try await RawConnection.open(server.port))
      #expect(try await call("POST /v1/guests", body, status: status)["code"] == .string(code))
    }
  }
}

import Foundation
import HTTPTypes
import Hummingbird
import Load
import RecordCore
import RoomCore
import Tenants
import TestSupport
import Testing

@testable import Gateway

@Suite("Staff over HTTP", .timeLimit(.minutes(10)))
struct StaffRouteTests {
  private static let operatorToken = "the operator's token of the tests"

  private func withTokens(_ body: (TestServer, Caller) async throws -> Void) async throws {
    let tokens = try await RoomTokens(secret: "a secret of at least 32 bytes, as it must be")
    let operators = try AdminToken(Self.operatorToken)
    try await withServer {
      $0.gateway.tokens = tokens
      $0.gateway.adminToken = operators
    } _: { server async throws in
      let caller = Caller(connection: try await RawConnection.open(server.port), headers: [])
      _ = try await caller.bearing(Self.operatorToken)("PUT /v1/tenants/t", #"{"name":"T"}"#, status: 201)
      try await body(server, caller)
    }
  }

  @Test("staff sign in with a code from a manager, see only their tenant, and can be signed out")
  func life() async throws {
    try await withTokens { server, stranger in
      let operators = stranger.bearing(Self.operatorToken)
      _ = try await stranger("GET /v1/tenants/t/session", status: 401)
      _ = try await stranger("POST /v1/staff/sessions", #"{"code":"AAAAA-AAAAA"}"#, status: 401)
      let key = try await server.directory.credentials.issueKey("t", label: "website").text.text
      _ = try await stranger.bearing(key)("POST /v1/tenants/t/staff", #"{"name":"X","role":"manager"}"#, status: 403)

      func signIn(_ name: String, _ role: String, by caller: Caller) async throws -> (caller: Caller, id: String) {
        let made = try await caller(
          "POST /v1/tenants/t/staff", #"{"name":"\#(name)","role":"\#(role)"}"#, status: 201)
        let code = try #require(made["code"].string)
        #expect(made["url"].string?.hasSuffix("/at/t/desk#\(code)") == true)
        let session = try await stranger("POST /v1/staff/sessions", #"{"code":"\#(code)"}"#, status: 201)
        return (stranger.bearing(try #require(session["token"].string)), try #require(made["staff"]["id"].string))
      }
      let meera = try await signIn("Meera", "manager", by: operators)
      let ravi = try await signIn("Ravi", "kitchen", by: meera.caller)
      #expect(try await ravi.caller("GET /v1/tenants/t/session")["name"] == "Ravi")
      _ = try await ravi.caller("GET /v1/tenants/u/session", status: 403)
      _ = try await ravi.caller("GET /v1/tenants", status: 403)
      _ = try await meera.caller("DELETE /v1/tenants/t/staff/\(ravi.id)", status: 204)
      _ = try await ravi.caller("GET /v1/tenants/t/session", status: 401)
      #expect(try await meera.caller("GET /v1/tenants/t/staff-actions")["actions"].elements.count >= 3)
      _ = try await meera.caller("DELETE /v1/tenants/t/session", status: 204)
      _ = try await meera.caller("GET /v1/tenants/t/session", status: 401)
    }
  }

  @Test("the log says who has changed a customer, a circle or a table")
  func log() async throws {
    try await withTokens { server, stranger in
      let code = try await server.directory.staff.add("t", name: "Meera", role: .manager).code
      let meera = stranger.bearing(try await server.directory.staff.signIn(with: code.text, on: "x").token.text)
      let (asha, ravi) = ("9876543210", "9876543211")
      _ = try await meera("POST /v1/tenants/t/customers", #"{"phone":"\#(asha)","name":"Asha"}"#, status: 201)
      let body = #"{"name":"Home","type":"family","owner":"\#(asha)"}"#
      let circle = try #require(try await meera("POST /v1/tenants/t/circles", body, status: 201)["id"].string)
      _ = try await meera("POST /v1/tenants/t/circles/\(circle)/members", #"{"phone":"\#(ravi)","by":"\#(asha)"}"#)
      _ = try await meera("PUT /v1/tenants/t/tables/4", status: 201)
      _ = try await meera("POST /v1/tenants/t/tables/4/clear", status: 204)
      _ = try await meera("DELETE /v1/tenants/t/customers/\(ravi)", status: 204)
      let logged = try await server.directory.staff.actions(of: "t").entries
      #expect(logged.allSatisfy { $0.name == "Meera" })
      #expect(
        Set(logged.map(\.action.kind)) == [
          "staff.signed_in", "customer.changed", "circle.changed", "table.cleared", "customer.erased",
        ])
    }
  }

  @Test("the kitchen's stream has no phone numbers, continues after its last event, and ends with the session")
  func stream() async throws {
    try await withTokens { server, stranger in
      let operators = stranger.bearing(Self.operatorToken)
      let ravi = try await server.directory.staff.add("t", name: "Ravi", role: .kitchen)
      let (session, token) = try await server.directory.staff.signIn(with: ravi.code.text, on: "x")
      let bearer = ["Authorization: Bearer \(token.text)"]
      let stream = try await EventReader(server.port, bearer)
      #expect(try await stream.next().type == "stream.opened")
      _ = try await operators("POST /v1/tenants/t/customers", #"{"phone":"9876543210","name":"Asha"}"#, status: 201)
      let draft = #"{"phone":"9876543210","orderType":"dine-in","items":[{"dishName":"Dal","quantity":1,"price":5}]}"#
      for _ in 0..<2 { _ = try await operators("POST /v1/tenants/t/orders", draft, status: 201) }
      let (first, second) = (try await stream.next(), try await stream.next())
      #expect(first.type == "order.created" && first.data.contains("Asha") && !first.data.contains("9876543210"))
      let later = try await EventReader(server.port, bearer + ["Last-Event-ID: \(first.id)"])
      #expect(try await later.next().data.contains(#""hasGap":false"#))
      #expect(try await later.next() == second)
      try await server.directory.staff.endSession("t", session.id)
      try await stream.end()
    }
  }
}

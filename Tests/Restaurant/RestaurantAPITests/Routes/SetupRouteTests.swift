import Foundation
import Load
import RoomCore
import Rooms
import TestSupport
import Testing

@testable import Gateway
@testable import RestaurantAPI

@Suite("Setting a restaurant up over HTTP", .timeLimit(.minutes(10)))
struct SetupRouteTests {
  private static let operatorToken = "the operator's token of the tests"
  private static let base = "/v1/tenants/inn"

  /// No try comes back meanwhile.
  private struct StoppedClock: TimeSource {
    func now() -> Timestamp { Timestamp(millis: 1_800_000_000_000) }
  }

  private func withStranger(_ body: (Caller) async throws -> Void) async throws {
    let tokens = try await RoomTokens(secret: "a secret of at least 32 bytes, as it must be")
    let operators = try AdminToken(Self.operatorToken)
    try await withServer {
      $0.gateway.tokens = tokens
      $0.gateway.adminToken = operators
      $0.time = StoppedClock()
    } _: { server async throws in
      try await body(Caller(connection: try await RawConnection.open(server.port)))
    }
  }

  /// - Returns: the manager.
  private func setUp(_ name: String, _ currency: String, by stranger: Caller) async throws -> Caller {
    let link = try await stranger.bearing(Self.operatorToken)("POST /v1/setup-links", status: 201)
    let code = try #require(link["code"].string)
    #expect(link["url"].string?.hasSuffix("/setup#\(code)") == true)
    let body = #"{"code":"\#(code)","name":"\#(name)","currency":"\#(currency)","timeZone":"Europe/Berlin"}"#
    return stranger.bearing(try #require(try await stranger("POST /v1/setup", body, status: 201)["token"].string))
  }

  @Test("only operators create links, the first restaurant keeps /, and its checklist follows the records")
  func restaurants() async throws {
    try await withStranger { stranger in
      let manager = try await setUp("Inn", "EUR", by: stranger)
      for line in ["POST /v1/setup-links", "GET /v1/setup"] {
        _ = try await stranger(line, status: 401)
        _ = try await manager(line, status: 403)
      }
      let menu = #"{"dishes":[{"id":"a","name":"Soup","type":"veg","price":4.5}]}"#
      _ = try await setUp("Cafe", "EUR", by: stranger)("PUT /v1/tenants/cafe/menu", menu, status: 201)
      #expect(try await stranger.connection.get("/desk").body.contains(#""tenant":"inn""#))
      #expect(try await stranger.connection.get("/").body.contains("no menu yet"))
      _ = try await manager("GET /v1/tenants/cafe/checklist", status: 403)

      let line = "PATCH \(Self.base)/checklist"
      let before = try await manager(line, #"{"steps":{"menu":"skipped","tax":"done"}}"#)
      #expect(before["isOpen"] == true && before["steps"]["menu"] == "skipped" && before["steps"]["tax"] == "done")
      #expect(before["steps"]["restaurant"] == "done" && before["steps"]["tables"] == "open")
      _ = try await manager("PUT \(Self.base)/menu", menu, status: 201)
      _ = try await manager("PUT \(Self.base)/tables/1", status: 201)
      let after = try await manager(line, #"{"isOpen":false}"#)
      #expect(after["isOpen"] == false && after["steps"]["menu"] == "done" && after["steps"]["tables"] == "done")
      #expect(try await stranger.connection.get("/").body.contains(#""tenant":"inn""#))
      let guest = #"{"guest":"a secret of the browser","tenantId":"inn"}"#
      #expect(try await stranger("POST /v1/guests", guest, status: 403)["code"] == "no_guests")
    }
  }

  @Test("menus, files and ways to pay take the restaurant's currency, and a menu follows a change with its numbers")
  func currencies() async throws {
    try await withStranger { stranger in
      let manager = try await setUp("Inn", "KWD", by: stranger)
      let upi = #"{"ways":["upi"],"upi":{"address":"inn@bank","name":"Inn"}}"#
      _ = try await manager("PATCH \(Self.base)/payment-settings", upi, status: 422)
      _ = try await manager("PUT \(Self.base)/menu", #"{"currency":"INR","dishes":[]}"#, status: 422)
      _ = try await manager("POST \(Self.base)/menu/import?apply=true", "Name,Price\nVeg Soup,KD 1.250\nTea,0.500\n")
      func menu() async throws -> String {
        let menu = try await manager("GET \(Self.base)/menu")
        return "\(menu["currency"].string ?? "") \(menu["dishes"][0]["price"] == 1.25)"
      }
      #expect(try await menu() == "KWD true")
      _ = try await manager("PATCH \(Self.base)/settings", #"{"currency":"JPY"}"#, status: 422)
      #expect(try await menu() == "KWD true")
      #expect(try await manager("PATCH \(Self.base)/settings", #"{"currency":"EUR"}"#)["currency"] == "EUR")
      #expect(try await menu() == "EUR true")
    }
  }

  @Test("the program prints a link that opens a page and works, and logs neither its code nor the token")
  func program() async throws {
    try await withPrograms { directory async throws in
      let server = try await ServingProcess.start(directory.file("store.sqlite"), ["--log-level", "trace"])
      let printed = try await ChildProcess.run(["admin", "setup-link", "--url", "http://127.0.0.1:\(server.port)"])
      let code = try #require(printed.output.firstMatch(of: /\/setup#([0-9a-f]{32})\n/)).1
      let owner = Caller(connection: try await RawConnection.open(server.port))
      #expect(try await owner.connection.get("/setup").status == 200 && printed.output.contains("█"))
      let token = try await owner("POST /v1/setup", #"{"code":"\#(code)","name":"Inn"}"#, status: 201)["token"]
      let metrics = try await owner.connection.get("/metrics").body
      await owner.connection.close()
      server.child.kill(SIGTERM)
      let log = try await server.child.result().errors
      for secret in [String(code), try #require(token.string)] { #expect(!(log + metrics).contains(secret)) }
    }
  }

  @Test("an address may try only a few unknown codes, and any number of good ones")
  func tries() async throws {
    try await withStranger { stranger in
      let link = try await stranger.bearing(Self.operatorToken)("POST /v1/setup-links", status: 201)
      for _ in 0..<SetupTries.burst {
        _ = try await stranger("POST /v1/setup/check", #"{"code":"\#(link["code"].string ?? "")"}"#)
        _ = try await stranger("POST /v1/setup/check", #"{"code":"x"}"#, status: 401)
      }
      _ = try await stranger("POST /v1/setup", #"{"code":"x"}"#, status: 429)
    }
  }
}

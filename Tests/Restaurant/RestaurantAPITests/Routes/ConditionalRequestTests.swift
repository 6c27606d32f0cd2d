import Load
import Ordering
import Testing

@testable import Gateway
@testable import RestaurantAPI

/// RFC 9110 section 13: preconditions are checked before anything is changed.
@Suite("Conditional requests", .timeLimit(.minutes(10)))
struct ConditionalRequestTests {
  @Test(
    "an entity tag is recognized in every form that proxies give it",
    arguments: [
      ("\"3\"", 3), ("W/\"3\"", 3), ("\"3-gzip\"", 3), ("\"3--gzip\"", 3), ("W/\"3-br\"", 3), ("3", 3), ("\"\"", nil),
      ("\"3", nil), ("3\"", nil), ("\"x3\"", nil), ("\"3x\"", nil), ("\"-3\"", nil), ("\"3-7\"", nil), ("w/\"3\"", nil),
      ("*", nil), ("", nil), ("\"99999999999999999999\"", nil),
    ] as [(String, Int64?)])
  func tags(tag: String, version: Int64?) { #expect(EntityTag.version(in: tag) == version) }

  /// For each condition: whether it allows changing a record at version 2, and creating a new one.
  private static let conditions: [(header: String, changes: Bool, makes: Bool)] = [
    ("If-Match: \"2\"", true, false), ("If-Match: W/\"2\"", true, false), ("If-Match: \"1\"", false, false),
    ("If-Match: \"1\", \"2\"", true, false), ("If-Match: \"1\",\t\"3\"", false, false), ("If-Match: *", true, false),
    ("If-Match: \"nobody's\"", false, false), ("If-Match:", false, false), ("If-Match: 2", true, false),
    ("If-None-Match: *", false, true),
    ("If-None-Match: \"2\"", false, true), ("If-None-Match: \"1\"", true, true),
    ("If-None-Match: \"1\", W/\"2\"", false, true), ("If-Match: \"2\"\r\nIf-None-Match: \"1\"", true, false),
    ("If-Match: \"2\"\r\nIf-None-Match: \"2\"", false, false), ("If-Match: \"1\"\r\nIf-Match: \"2\"", true, false),
    ("X: none", true, true),
  ]

  @Test("lists, the star and both headers together work as in the RFC")
  func meanings() async throws {
    try await withServer { server async throws in
      let connection = try await RawConnection.open(server.port)
      let menu = #"{"dishes":[]}"#
      for (number, (header, changes, makes)) in Self.conditions.enumerated() {
        let (there, new) = ("/v1/tenants/there-\(number)/menu", "/v1/tenants/new-\(number)/menu")
        for _ in 1...2 { _ = try await connection.call("PUT \(there)", menu) }
        let changed = try await connection.call("PUT \(there)", menu, headers: [header])
        #expect(changed.status == (changes ? 200 : 412), "\(header): \(changed.body)")
        let made = try await connection.call("PUT \(new)", menu, headers: [header])
        #expect(made.status == (makes ? 201 : 412), "\(header): \(made.body)")
        for refused in [changed, made] where refused.status == 412 {
          #expect(try JSON(parsing: refused.body)["code"] == "version_mismatch", "\(header)")
        }
        #expect(try await connection.get(there).header("etag") == (changes ? "\"3\"" : "\"2\""), "\(header)")
        #expect(try await connection.get(new).status == (makes ? 200 : 404), "\(header)")
      }
    }
  }

  @Test("every request that changes or erases a record does nothing if the record has another version")
  func everywhere() async throws {
    try await withServer { server async throws in
      let connection = try await RawConnection.open(server.port)
      let (asha, ravi) = ("9876543210", "9876543211")
      let base = "/v1/tenants/t"
      func make(_ line: String, _ body: String) async throws -> JSON {
        try JSON(parsing: try await connection.call(line, body).body)
      }
      for phone in [asha, ravi] {
        _ = try await make("POST \(base)/customers", #"{"phone":"\#(phone)","name":"Guest"}"#)
      }
      let circle = try #require(
        try await make("POST \(base)/circles", #"{"name":"Home","type":"family","owner":"\#(asha)"}"#)["id"].string)
      _ = try await make("POST \(base)/circles/\(circle)/members", #"{"phone":"\#(ravi)","by":"\#(asha)"}"#)
      let dish = #"{"dishName":"Dal","quantity":1,"price":1}"#
      let order = try #require(
        try await make("POST \(base)/orders", #"{"phone":"\#(asha)","orderType":"delivery","items":[\#(dish)]}"#)["id"]
          .string)
      let hook = try #require(
        try await make("POST \(base)/webhooks", #"{"url":"https://receiver.invalid/"}"#)["id"].string)
      _ = try await make("PUT \(base)/menu", #"{"dishes":[]}"#)
      _ = try await make("PUT \(base)", #"{"name":"Inn"}"#)
      let records = ["customers/\(asha)", "circles/\(circle)", "orders/\(order)", "webhooks/\(hook)", "menu", ""]
        .map { $0.isEmpty ? base : "\(base)/\($0)" }
      func tags() async throws -> [String?] {
        var tags: [String?] = []
        for record in records { tags.append(try await connection.get(record).header("etag")) }
        return tags
      }
      let before = try await tags()
      #expect(!before.contains(nil))
      let changes: [(line: String, body: String)] = [
        ("POST \(base)/customers", #"{"phone":"\#(asha)","name":"Other"}"#), ("DELETE \(base)/customers/\(asha)", ""),
        ("POST \(base)/circles/\(circle)/members", #"{"phone":"9876543212","by":"\#(asha)"}"#),
        ("POST \(base)/circles/\(circle)/members/\(ravi)/accept", ""),
        ("DELETE \(base)/circles/\(circle)/members/\(ravi)?by=\(asha)", ""),
        ("POST \(base)/circles/\(circle)/transfer", #"{"phone":"\#(ravi)","by":"\#(asha)"}"#),
        ("PUT \(base)/orders/\(order)/status", #"{"status":"confirmed"}"#), ("PUT \(base)/menu", #"{"dishes":[]}"#),
        ("PATCH \(base)/webhooks/\(hook)", #"{"enabled":false}"#), ("POST \(base)/webhooks/\(hook)/rotate", ""),
        ("DELETE \(base)/webhooks/\(hook)", ""), ("PUT \(base)", #"{"name":"Other"}"#),
      ]
      for (line, body) in changes {
        for header in ["If-Match: \"77\"", "If-None-Match: *"] {
          #expect(try await connection.call(line, body, headers: [header]).status == 412, "\(line) with \(header)")
        }
      }
      #expect(try await tags() == before)
      let erased = try await connection.call("DELETE \(base)/customers/\(asha)", headers: ["If-Match: W/\"1\""])
      #expect(erased.status == 204, "\(erased.body)")
    }
  }

  @Test("a client that already has the current record gets a short 304")
  func notModified() async throws {
    try await withServer { server async throws in
      let connection = try await RawConnection.open(server.port)
      let path = "/v1/tenants/t/customers/9876543210"
      _ = try await connection.call("POST /v1/tenants/t/customers", #"{"phone":"9876543210","name":"Asha"}"#)
      for (header, status) in [
        ("If-None-Match: \"1\"", 304), ("If-None-Match: W/\"1\"", 304), ("If-None-Match: *", 304),
        ("If-None-Match: \"2\"", 200), ("If-Match: \"2\"", 412), ("If-Match: \"2\"\r\nIf-None-Match: \"1\"", 412),
      ] {
        let response = try await connection.get(path, headers: [header])
        #expect(response.status == status, "\(header)")
        #expect(response.body.isEmpty == (status == 304), "\(header)")
        if status != 412 { #expect(response.header("etag") == "\"1\"", "\(header)") }
        connection.send(HTTPText.request("HEAD \(path) HTTP/1.1", [header]))
        #expect(try await connection.response(toHead: true).status == status, "HEAD with \(header)")
      }
      let absent = try await connection.get("/v1/tenants/t/menu", headers: ["If-None-Match: *"])
      #expect(absent.status == 404)
    }
  }
}

import Dictation
import Gateway
import Load
import Outgoing
import RecordCore
import RestaurantAPI
import Store
import TestSupport
import Testing

@Suite("Routes that need no key", .timeLimit(.minutes(10)))
struct KeylessRouteTests {
  private static let admin = "the operator's token of the tests"
  private static let browser = "the-secret-of-a-browser"

  /// What keeps a caller from using storage, memory or paid services without end. `@` is a restaurant, and `#` a room.
  ///
  /// docs/operate/limits.md has the numbers. `UnsentResponses` covers the responses of all.
  private static let bounds: KeyValuePairs<String, [String]> = [
    "reads what only the operator or the restaurant can enlarge": [
      "GET /", "GET /me", "GET /order/{room}", "GET /desk", "GET /app.webmanifest", "GET /at/{tenant}",
      "GET /at/{tenant}/me", "GET /at/{tenant}/order/{room}", "GET /at/{tenant}/desk",
      "GET /at/{tenant}/app.webmanifest", "GET /setup", "GET /operator", "GET /page/{version}/**", "GET /healthz",
      "GET /readyz", "GET /metrics", "GET /openapi.json", "GET /.well-known/jwks.json", "GET /v1/process",
      "GET /v1/cluster", "GET /v1/cluster/slots", "GET @/times", "GET @/speech", "GET #/speech",
    ],
    "only sets a cookie": ["POST /page/secret"],
    "needs the admin token": [
      "GET /v1/cluster/orders", "GET /v1/cluster/rooms", "GET /v1/cluster/rooms/{room}/events",
      "GET /v1/cluster/quarantine", "GET /v1/cluster/quarantine/{room}", "DELETE /v1/cluster/quarantine/{room}",
      "POST /v1/cluster/quarantine/{room}/release", "POST /v1/cluster/drain", "DELETE /v1/cluster/drain",
      "POST /v1/cluster/move", "POST /v1/cluster/paused-steps/{step}/release", "POST /v1/setup-links",
    ],
    "stores nothing without a code of the operator or the restaurant, or a provider's signature": [
      "GET /v1/setup", "POST /v1/setup", "POST /v1/setup/check", "POST /v1/staff/sessions",
      "POST /v1/payments/{tenant}/{provider}",
    ],
    "a queue and a cache of fixed sizes": [
      "GET /pictures/{tenant}/{hash}", "GET @/menu/search", "GET #/menu/search", "POST @/menu/understand",
      "POST #/menu/understand",
    ],
    "quotas for recordings": ["POST @/menu/transcribe", "POST #/menu/transcribe"],
    "reads one order, within its limits": [
      "GET /parties/**", "GET /party/**", "GET #/orders", "GET #/fulfilment", "GET #/invitations",
      "GET @/circles/{circle}/orders/{room}", "GET /v1/me/collaborative-orders/{order}",
    ],
    "reads one order, or the limited rounds of one sitting": ["GET #/sitting", "GET #/bill", "GET #/invoices"],
    "reads a person's limited circles, addresses or subscriptions": [
      "GET /v1/me", "GET /v1/me/circles", "GET /v1/me/notices", "GET #/notices", "GET @/device/notices",
      "GET @/visits/{room}/notices", "GET @/circles/{circle}/address", "POST @/circle-invitations/preview",
    ],
    "BoundedReads": ["GET /v1/me/orders", "GET @/circles/{circle}/orders", "POST @/circles/search", "POST @/visits"],
    "only deletes or ends something": [
      "DELETE /v1/me/circles/{circle}", "DELETE /v1/me/notices/{browser}", "DELETE @/circles/{circle}/invitations",
      "DELETE @/circles/{circle}/members/{memberId}", "DELETE @/circles/{circle}/address", "DELETE @/device",
      "DELETE @/device/notices/{browser}", "DELETE @/visits/{room}/circle", "DELETE @/visits/{room}/notices/{browser}",
      "DELETE #/invitations/{invitation}", "DELETE #/notices/{browser}",
    ],
    "changes a record in place": [
      "PATCH /v1/me", "PATCH @/circles/{circle}", "PATCH @/device", "PUT @/circles/{circle}/address",
      "POST @/circles/{circle}/accept", "POST /v1/me/circles/{circle}/accept", "POST #/fulfilment/hold",
      "POST #/sitting/bill-request", "POST #/payments/{payment}/check",
    ],
    "quotas for orders": [
      "POST /v1/guests", "POST @/circles/{circle}/order", "POST @/visits/{room}/next-order",
      "POST /v1/me/circles/{circle}/order", "POST #/sitting/rounds",
    ],
    "quotas for circles and joins": [
      "POST @/circles", "POST /v1/me/circles", "PUT @/visits/{room}/circle", "POST @/circle-invitations/accept",
    ],
    "quotas for invitations and messages": [
      "POST @/circles/{circle}/invitations", "POST /v1/me/circles/{circle}/members", "POST @/customer-links",
      "POST #/invitations", "POST #/notices/reminders",
    ],
    "the quota for device codes, each of which works once": ["POST @/device-codes", "POST @/device-codes/redeem"],
    "subscriptions per person and order": [
      "PUT /v1/me/notices", "PUT @/device/notices", "PUT @/visits/{room}/notices", "PUT #/notices",
    ],
    "contacts per order": ["PUT #/fulfilment"],
    "the quota for changes of a bill": [
      "POST #/bill/cancel", "POST #/bill/cover", "POST #/bill/tip", "POST #/bill/vouch", "POST #/payments",
      "POST #/payments/{payment}/reference", "PUT #/sitting/pay-for", "PUT #/sitting/split",
    ],
  ]

  /// Unknown fields are ignored, so one body is valid for all routes.
  private static let body = """
    {"name":"Family","memberName":"Asha","data":"x","phone":"9876543210","sessionIds":["none"],"text":"dal",
    "code":"abcdefghijklmnopqrstuvwx","sharedWith":[],"endpoint":"https://push.example.com/1",
    "keys":{"auth":"BTBZMqHH6r4Tts7J_aSIgg",
    "p256dh":"BCVxsr7N_eNgVRqvHtD0zTZsEc6-VV-JvLexhqUzORcxaOzi6-AYWXvTBHm4bjyPjs7Vd8pZGH6SRpkNtoIAiw4"}}
    """

  @Test("each is listed with what bounds it")
  func listed() async throws {
    try await withTokens { server in
      let listed = Self.bounds.flatMap(\.value).map {
        $0.replacing("@", with: "/v1/restaurants/{tenant}").replacing("#", with: "/v1/rooms/{room}")
      }
      let differences = Set(keylessRoutes(of: server)).symmetricDifference(listed).sorted()
      #expect(differences == [], "bound a new route, and add it to `bounds`")
    }
  }

  @Test("none stores or pays for anything in the name of a restaurant that does not exist")
  func madeUpRestaurants() async throws {
    try await withTokens { server in
      let before = try await rowCounts(of: server)
      for route in keylessRoutes(of: server) {
        let line = route.replacing("{tenant}", with: "made-up").replacing("{provider}", with: "stripe")
          .replacing("**", with: "main/none").replacing(/\{\w+\}/, with: "none")
        let body = route == "POST /v1/guests" ? #"{"guest":"\#(Self.browser)","tenantId":"made-up"}"# : Self.body
        let connection = try await RawConnection.open(server.port)
        let response = try await connection.call(
          line, route.hasPrefix("GET") ? "" : body, headers: ["Authorization: Bearer \(Self.browser)"])
        await connection.close()
        #expect(response.status < 500, "\(route)")
        // A request that is refused for its body proves nothing.
        if route.contains("{tenant}") { #expect(![400, 415, 422].contains(response.status), "\(route)") }
        try #require(try await rowCounts(of: server) == before, "\(route)")
      }
    }
  }

  @Test(
    "a restaurant exists as soon as anything is stored of it",
    arguments: [
      ("PUT /v1/tenants/t", #"{"name":"T"}"#),
      ("PUT /v1/tenants/t/menu", #"{"dishes":[{"id":"dal","name":"Dal","type":"veg","price":90}]}"#),
      ("POST /v1/tenants/t/customers", #"{"phone":"9876543210","name":"Asha"}"#), ("PUT /v1/tenants/t/tables/1", ""),
    ])
  func existence(line: String, body: String) async throws {
    try await withTokens { server in
      let call = Caller(connection: try await RawConnection.open(server.port)).bearing(Self.browser)
      #expect(try await call("POST /v1/restaurants/t/device-codes", Self.body, status: 404)["code"] == "not_found")
      _ = try await call("POST /v1/restaurants/t/circles/search", Self.body)
      _ = try await call.bearing(Self.admin)(line, body, status: 201)
      _ = try await call("POST /v1/restaurants/t/device-codes", Self.body, status: 201)
    }
  }

  private func keylessRoutes(of server: TestServer) -> [String] {
    RouteTableTests.routes(of: server).filter { !$0.contains(" /v1/tenants") }
  }

  private func rowCounts(of server: TestServer) async throws -> [String: Int] {
    try await server.sqlite.readRecords { records in
      try records.values(String.self, "SELECT name FROM sqlite_schema WHERE type = 'table'").reduce(into: [:]) {
        $0[$1] = try records.first(Int.self, "SELECT count(*) FROM \($1)")
      }
    }
  }

  private func withTokens(_ body: (TestServer) async throws -> Void) async throws {
    let tokens = try await RoomTokens(secret: "a secret of at least 32 bytes, as it must be")
    let adminToken = try AdminToken(Self.admin)
    // A recording is counted in the store before it is sent.
    let transcription = TranscriptionServer(
      url: try OutgoingURL(parsing: "http://127.0.0.1/"), model: "m", key: nil, recordingsPerDay: 9, timeout: patience)
    try await withServer(
      {
        ($0.gateway.tokens, $0.gateway.adminToken) = (tokens, adminToken)
        $0.transcription = (transcription, { _ in .failure(.cancelled) })
      }, body)
  }
}

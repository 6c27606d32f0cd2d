import Gateway
import Load
import RestaurantAPI
import Testing

/// The CORS protocol of the Fetch standard.
@Suite("Requests from pages of other origins", .timeLimit(.minutes(10)))
struct CrossOriginTests {
  private static let (named, stranger) = ("https://order.example.com", "https://elsewhere.example")

  /// Sends the preflight request that a browser sends.
  private func isAllowed(
    _ method: String, _ fields: String, from origin: String, _ path: String, _ connection: RawConnection
  ) async throws -> Bool {
    connection.send(
      HTTPText.request(
        "OPTIONS \(path) HTTP/1.1",
        [
          "Origin: \(origin)", "Access-Control-Request-Method: \(method)",
          "Access-Control-Request-Headers: \(fields)",
        ]))
    let response = try await connection.response()
    func list(_ name: String) -> Set<String> {
      Set((response.header(name) ?? "").lowercased().split(separator: ",").map { $0.filter { $0 != " " } })
    }
    return response.status == 204 && ["*", origin].contains(response.header("access-control-allow-origin"))
      && list("access-control-allow-methods").contains(method.lowercased())
      && list("access-control-allow-headers").isSuperset(of: fields.split(separator: ",").map(String.init))
  }

  @Test("pages from --origins may send all documented requests; other pages only those of the party server")
  func preflight() async throws {
    try await withServer {
      $0.gateway.allowedOrigins = [Self.named]
    } _: { server async throws in
      let connection = try await RawConnection.open(server.port)
      let document = try ServedDocument(try await connection.get("/openapi.json").body)
      for operation in document.operations {
        let parameters = document.parameters(of: operation).filter { $0["in"] == "header" }
        let fields = ["authorization", "content-type"] + parameters.compactMap { $0["name"].string?.lowercased() }
        let header = fields.joined(separator: ",")
        #expect(
          try await isAllowed(
            operation.method, header, from: Self.named, operation.path.filter { !"{}".contains($0) }, connection),
          "\(operation.id) with \(header)")
      }
      for (method, fields, isRight) in [
        ("GET", "authorization", true), ("POST", "authorization,content-type", true),
        ("DELETE", "authorization", false),
        ("PUT", "content-type", false), ("POST", "if-match", false),
      ] {
        #expect(
          try await isAllowed(method, fields, from: Self.stranger, "/v1/tenants/t/menu", connection) == isRight,
          "\(method) with \(fields)")
      }
    }
  }

  @Test("without --origins any page may send requests and read response headers, also those of errors")
  func open() async throws {
    try await withServer {
      $0.api.requestsPerSecond = 100
    } _: { server async throws in
      let connection = try await RawConnection.open(server.port)
      #expect(
        try await isAllowed("DELETE", "authorization,if-match", from: Self.stranger, "/v1/tenants/t/menu", connection))
      for (line, status) in [("PUT /v1/tenants/t/menu", 201), ("PUT /v1/tenants/t/nothing", 404)] {
        let response = try await connection.call(line, #"{"dishes":[]}"#, headers: ["Origin: \(Self.stranger)"])
        #expect(response.status == status && response.header("access-control-allow-origin") == "*", "\(line)")
        let readable = Set(
          (response.header("access-control-expose-headers") ?? "").lowercased().split(separator: ",")
            .map { $0.filter { $0 != " " } })
        // Headers that a page can always read (Fetch, "CORS-safelisted response-header name"), and headers that concern
        // only the connection or the browser.
        let others: Set<String> = ["cache-control", "content-type", "content-length", "server", "vary"]
        let fields = Set(response.headers.map(\.0)).filter { !$0.hasPrefix("access-control-") && !others.contains($0) }
        #expect(fields.subtracting(readable) == [], "\(line)")
        #expect(readable.isSuperset(of: ["etag", "ratelimit", "retry-after", "mcp-session-id", "location"]), "\(line)")
      }
    }
  }
}

import Load
import Testing

@Suite("The cookie that backs up a browser's secret", .timeLimit(.minutes(10)))
struct SecretCookieTests {
  private static let secret = "abcdefghijkl0123456789mn"
  private static let bearer = "Authorization: Bearer \(secret)"
  private static let (https, http) = ("Stonepot-Page-Protocol: https:", "Stonepot-Page-Protocol: http:")
  private static let stored = "Cookie: a=b; __Host-stonepot-secret=\(secret); __Host-stonepot-known=1"

  private func send(_ headers: [String], _ server: TestServer) async throws -> UpgradeResponse {
    try await RawConnection.open(server.port).call("POST /page/secret", "", headers: headers)
  }

  private func cookies(_ response: UpgradeResponse) -> [String] {
    response.headers.filter { $0.name.lowercased() == "set-cookie" }.map(\.value)
  }

  @Test("the page stores, restores and renews its secret")
  func restores() async throws {
    try await withServer { server async throws in
      let rest = "Max-Age=34560000; Path=/; SameSite=Lax"
      let secure = [
        "__Host-stonepot-secret=\(Self.secret); \(rest); Secure; HttpOnly", "__Host-stonepot-known=1; \(rest); Secure",
      ]
      for header in [Self.bearer, Self.stored] {
        let response = try await send([Self.https, "Sec-Fetch-Site: same-origin", header], server)
        #expect(cookies(response) == secure)
        #expect(response.body.contains(Self.secret) && response.header("cache-control") == "no-store")
        #expect(response.header("access-control-allow-credentials") == nil)
      }
      let plain = try await send([Self.http, Self.bearer], server)
      #expect(cookies(plain).first == "stonepot-secret=\(Self.secret); \(rest); HttpOnly")
    }
  }

  @Test("a secret is cleared if it lacks its marker, is malformed, or may be another host's")
  func clears() async throws {
    try await withServer { server async throws in
      let plain = "Cookie: stonepot-secret=\(Self.secret); stonepot-known=1"
      for headers in [
        [Self.https, "Cookie: __Host-stonepot-secret=\(Self.secret)"], [Self.https, plain],
        [Self.http, "\(plain); stonepot-secret=x\(Self.secret)"],
        [Self.http, "Cookie: stonepot-secret=\"\(Self.secret); stonepot-known=1"],
      ] {
        let response = try await send(headers, server)
        let cleared = cookies(response).filter { $0.contains("=; Max-Age=0;") }
        #expect(response.body == "{}" && cleared.count == 2, "\(headers)")
      }
    }
  }

  @Test("other origins can neither read, set nor clear it, and it opens no other route")
  func refuses() async throws {
    try await withServer { server async throws in
      for origin in [[], [Self.https, "Sec-Fetch-Site: same-site"], [Self.https, "Sec-Fetch-Site: cross-site"]] {
        for wish in [[], [Self.stored], [Self.bearer]] {
          let response = try await send(origin + wish, server)
          #expect(response.status == 403 && cookies(response).isEmpty)
        }
      }
      let malformed = try await send([Self.https, "\(Self.bearer);Domain=example.com"], server)
      #expect(malformed.status == 401 && cookies(malformed).isEmpty)
      let connection = try await RawConnection.open(server.port)
      connection.send(HTTPText.request("OPTIONS /page/secret HTTP/1.1", ["Origin: https://elsewhere.example"]))
      let allowed = try await connection.response().header("access-control-allow-headers") ?? "*"
      #expect(!allowed.contains("*") && !allowed.contains("Stonepot-Page-Protocol"))
      let search = try await connection.call(
        "POST /v1/restaurants/sample/circles/search", #"{"sessionIds":[]}"#, headers: [Self.stored])
      #expect(search.status == 401)
    }
  }
}

import Testing

@testable import Outgoing

@Suite("Addresses of receivers")
struct OutgoingURLTests {
  @Test(
    "an address is split into its parts",
    arguments: [
      ("https://example.com", true, "example.com", 443, "/", "example.com"),
      ("https://example.com/a/b?c=d", true, "example.com", 443, "/a/b?c=d", "example.com"),
      ("https://example.com?c=/d", true, "example.com", 443, "/?c=/d", "example.com"),
      ("https://Example.COM:8443/", true, "Example.COM", 8443, "/", "Example.COM:8443"),
      ("http://127.0.0.1:80/x", false, "127.0.0.1", 80, "/x", "127.0.0.1"),
      ("http://localhost:443", false, "localhost", 443, "/", "localhost:443"),
      ("https://[2606:4700::1111]/x", true, "2606:4700::1111", 443, "/x", "[2606:4700::1111]"),
      ("https://[::1]:9", true, "::1", 9, "/", "[::1]:9"),
      ("https://xn--11b4c3d.example/x%20y", true, "xn--11b4c3d.example", 443, "/x%20y", "xn--11b4c3d.example"),
      ("https://example.com/@x", true, "example.com", 443, "/@x", "example.com"),
    ])
  func good(text: String, isSecure: Bool, host: String, port: Int, target: String, field: String) throws {
    let url = try OutgoingURL(parsing: text)
    #expect((url.isSecure, url.host, url.port) == (isSecure, host, port))
    #expect(url.target == target && url.hostField == field && url.text == text)
  }

  @Test(
    "invalid and ambiguous addresses are refused",
    arguments: [
      "", "example.com", "ftp://example.com", "HTTPS://example.com", "https:/example.com", "https://", "https:///x",
      "https://:443/", "https://user@example.com/", "https://user:pw@example.com/", "https://a@b@example.com/",
      "https://example.com:0/", "https://example.com:65536/", "https://example.com:x/", "https://example.com:-1/",
      "https://example.com:44a/", "https://example.com:/", "https://example.com#x", "https://example.com/#x",
      "https://example.com\\@evil.com/", "https://exa mple.com/", "https://example.com/a b", "https://example.com/\n",
      "https://example.com/\0", "https://दाल.example/", "https://[::1", "https://[::1]x/", "https://[]/",
      "https://[1.2.3.4]/", "https://[::1%25eth0]/", "https://::1/", "https://.example.com/", "https://%31.com/",
      "https://exa\tmple.com/",
    ])
  func bad(text: String) {
    #expect(throws: OutgoingURL.Invalid.self) { try OutgoingURL(parsing: text) }
  }

  @Test("the length of an address is limited")
  func long() throws {
    let start = "https://example.com/"
    #expect(try OutgoingURL(parsing: start + String(repeating: "x", count: 1980)).text.count == 2000)
    #expect(throws: OutgoingURL.Invalid.self) { try OutgoingURL(parsing: start + String(repeating: "x", count: 1981)) }
  }
}

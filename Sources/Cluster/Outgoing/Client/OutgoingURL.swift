/// A receiver's URL, parsed once, so that the checked host is the one that is connected to.
///
/// Stricter than RFC 3986, so that all parsers agree: `http` or `https`, an ASCII host name, an IPv4 address or an IPv6
/// address in brackets; no user, no fragment.
package struct OutgoingURL: Equatable, Sendable {
  package struct Invalid: Error {
    /// What a URL must be like: `must have a host`.
    package let rule: String
  }

  private static let maxBytes = 2000

  package let text: String
  package let isSecure: Bool
  /// Without the brackets of an IPv6 address.
  package let host: String
  let port: Int
  /// Path and query.
  let target: String

  package init(parsing text: String) throws(Invalid) {
    guard (1...Self.maxBytes).contains(text.utf8.count), text.utf8.allSatisfy({ 0x21...0x7E ~= $0 }) else {
      throw Invalid(rule: "must have 1 to \(Self.maxBytes) characters of ASCII without spaces")
    }
    let isSecure = text.hasPrefix("https://")
    guard isSecure || text.hasPrefix("http://") else { throw Invalid(rule: "must begin with https://") }
    let rest = text.dropFirst(isSecure ? 8 : 7)
    guard !rest.contains("#"), !rest.contains("\\") else { throw Invalid(rule: "must not have # or \\") }
    let authority = rest.prefix { $0 != "/" && $0 != "?" }
    guard !authority.contains("@") else { throw Invalid(rule: "must not have a user or a password") }
    let tail = rest.dropFirst(authority.count)
    self.text = text
    self.isSecure = isSecure
    (host, port) = try Self.split(authority, isSecure ? 443 : 80)
    target = tail.hasPrefix("/") ? String(tail) : "/\(tail)"
  }

  /// The `Host` header.
  package var hostField: String {
    let name = host.contains(":") ? "[\(host)]" : host
    return port == (isSecure ? 443 : 80) ? name : "\(name):\(port)"
  }

  private static func split(_ authority: Substring, _ usual: Int) throws(Invalid) -> (String, Int) {
    let host: Substring
    let rest: Substring
    if authority.hasPrefix("[") {
      host = authority.dropFirst().prefix { $0 != "]" }
      rest = authority.dropFirst(host.count + 2)
      guard authority.dropFirst(host.count + 1).first == "]", host.contains(":"),
        host.allSatisfy({ $0.isHexDigit || $0 == ":" || $0 == "." })
      else { throw Invalid(rule: "must have an IPv6 address in its brackets") }
    } else {
      host = authority.prefix { $0 != ":" }
      rest = authority.dropFirst(host.count)
      guard (1...253).contains(host.count), !host.hasPrefix("."),
        host.allSatisfy({ $0.isLetter || $0.isNumber || $0 == "-" || $0 == "." || $0 == "_" })
      else { throw Invalid(rule: "must have a host") }
    }
    if rest.isEmpty { return (String(host), usual) }
    let digits = rest.dropFirst()
    guard rest.first == ":", digits.count <= 5, digits.allSatisfy(\.isNumber), let port = Int(digits),
      (1...65535).contains(port)
    else { throw Invalid(rule: "must have a port from 1 to 65535, or none") }
    return (String(host), port)
  }
}

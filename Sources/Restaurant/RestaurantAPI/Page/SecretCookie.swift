import Gateway
import HTTPTypes
import Hummingbird
import NIOCore

/// Backs up a browser's secret in a cookie, because Safari deletes what scripts have stored after a week without a visit.
/// No other route reads the cookie, and the server stores nothing.
///
/// The secret counts only beside a marker, a second cookie that scripts can see. So the page knows without a request whether
/// there is a secret to restore, and can give it up without a network.
struct SecretCookie {
  private let isSecure: Bool

  /// The most that browsers allow.
  private static let maxAgeSeconds = 400 * 24 * 3600

  /// Stores the bearer token, or else renews the stored secret, and returns it as `{secret}`. With neither it clears the
  /// cookies.
  static func respond(to request: Request) throws(Problem) -> Response {
    // No preflight allows this header. `Sec-Fetch-Site` also holds behind a proxy that allows more, but needs HTTPS.
    guard let scheme = request.headers[.pageProtocol], (request.headers[.fetchSite] ?? "same-origin") == "same-origin"
    else { throw Problem(status: 403, code: "forbidden", title: "Only this server's pages may use the cookie") }
    if let offered = request.bearer, !isSecret(offered) {
      throw Problem(status: 401, code: "unauthorized", title: "A secret has 16 to 200 letters and digits")
    }
    // The page knows of HTTPS even if a proxy does not report it.
    let cookie = SecretCookie(isSecure: scheme != "http:")
    let secret = request.bearer ?? cookie.secret(in: request)
    var headers: HTTPFields = [.contentType: "application/json", .cacheControl: "no-store"]
    headers[values: .setCookie] = [
      cookie.field("secret", secret) + "; HttpOnly", cookie.field("known", secret.map { _ in "1" }),
    ]
    let body = secret.map { #"{"secret":"\#($0)"}"# } ?? "{}"
    return Response(status: .ok, headers: headers, body: ResponseBody(byteBuffer: ByteBuffer(string: body)))
  }

  /// Other hosts of the same domain cannot set a cookie with `__Host-`.
  private var prefix: String { isSecure ? "__Host-stonepot-" : "stonepot-" }

  private func secret(in request: Request) -> String? {
    let pairs = (request.headers[.cookie] ?? "").split(separator: ";").map { $0.drop { $0 == " " } }
    let start = "\(prefix)secret="
    let secrets = pairs.filter { $0.hasPrefix(start) }.map { String($0.dropFirst(start.count)) }
    // One of two is another host's.
    guard pairs.contains("\(prefix)known=1"), secrets.count == 1, Self.isSecret(secrets[0]) else { return nil }
    return secrets[0]
  }

  private func field(_ name: String, _ value: String?) -> String {
    let age = value == nil ? 0 : Self.maxAgeSeconds
    return "\(prefix)\(name)=\(value ?? ""); Max-Age=\(age); Path=/; SameSite=Lax\(isSecure ? "; Secure" : "")"
  }

  private static func isSecret(_ text: String) -> Bool {
    (16...200).contains(text.utf8.count)
      && text.allSatisfy { $0.isASCII && ($0.isLetter || $0.isNumber || $0 == "-" || $0 == "_") }
  }
}

extension HTTPField.Name {
  fileprivate static let fetchSite = known("Sec-Fetch-Site")
  /// The page's `location.protocol`.
  fileprivate static let pageProtocol = known("Stonepot-Page-Protocol")
}

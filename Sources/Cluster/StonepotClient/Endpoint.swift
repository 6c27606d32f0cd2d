import Foundation
import NIOHTTP1
import NIOSSL
import StonepotRules

/// A room's URL, checked and ready for connecting.
struct Endpoint: Sendable {
  /// Shared, because loading the system's roots reads files.
  private static let systemTLS = Result { try makeTLS(roots: .default) }

  let host: String
  let port: Int
  /// Nil for `ws`.
  let tls: NIOSSLContext?
  private let url: URLComponents

  init(_ text: String, trustedRoots: String?) throws {
    guard text.utf8.count <= Limits.maxURLBytes, let url = URLComponents(string: text), url.user == nil,
      let isSecure = ["ws": false, "http": false, "wss": true, "https": true][url.scheme?.lowercased() ?? ""],
      let host = url.encodedHost?.filter({ !"[]".contains($0) }), !host.isEmpty, !url.path.isEmpty,
      (1...65535).contains(url.port ?? 1)
    else { throw Rejection("invalid_options", "a room's URL is like wss://example.com/parties/vote/friday") }
    (self.url, self.host, port) = (url, host, url.port ?? (isSecure ? 443 : 80))
    if let trustedRoots {
      guard isSecure, let roots = try? NIOSSLCertificate.fromPEMBytes(Array(trustedRoots.utf8)), !roots.isEmpty else {
        throw Rejection("invalid_options", "trustedRoots must be certificates in PEM format, for a wss URL")
      }
      tls = try Self.makeTLS(roots: .certificates(roots))
    } else {
      tls = isSecure ? try Self.systemTLS.get() : nil
    }
  }

  private static func makeTLS(roots: NIOSSLTrustRoots) throws -> NIOSSLContext {
    var configuration = TLSConfiguration.makeClientConfiguration()
    (configuration.trustRoots, configuration.minimumTLSVersion) = (roots, .tlsv12)
    return try NIOSSLContext(configuration: configuration)
  }

  func head(for request: ConnectRequest, participant: String, token: String?) -> HTTPRequestHead {
    var query = token == nil ? ["participantId": participant] : [:]
    if let position = request.position { (query["since"], query["history"]) = ("\(position.seq)", position.history) }
    // With `affinity` a load balancer would choose the gateway that has failed again.
    let ignored = ["v", "since", "history", "participantId"] + (request.isRetry ? ["affinity"] : [])
    var target = URLComponents()
    target.percentEncodedQueryItems =
      (url.percentEncodedQueryItems ?? []).filter { !ignored.contains($0.name) }
      + query.sorted(by: <).map {
        URLQueryItem(name: $0, value: $1.addingPercentEncoding(withAllowedCharacters: .alphanumerics))
      }
    var headers: HTTPHeaders = [
      "Host": (host.contains(":") ? "[\(host)]" : host) + (url.port.map { ":\($0)" } ?? ""),
      "Sec-WebSocket-Protocol": request.isFullState ? "stonepot.v1" : "stonepot.v2",
    ]
    if let token { headers.add(name: "Authorization", value: "Bearer \(token)") }
    let uri = url.percentEncodedPath + "?" + (target.percentEncodedQuery ?? "")
    return HTTPRequestHead(version: .http1_1, method: .GET, uri: uri, headers: headers)
  }
}

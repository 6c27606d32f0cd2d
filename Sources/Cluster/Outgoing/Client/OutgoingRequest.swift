package import NIOHTTP1
package import RoomCore

/// A request to a server of somebody else.
package struct OutgoingRequest: Sendable {
  package enum Method: String, Sendable {
    case get = "GET"
    case post = "POST"
  }

  package let url: OutgoingURL
  let method: Method
  var headers: [(name: String, value: String)]
  let body: [UInt8]
  /// How much of the answer's body is read and kept, in bytes; nil: as the client's settings say.
  let keptBytes: Int?
  /// The trace that the receiver is told of, with `traceparent`.
  package var trace: TraceParent?
  /// Whether it may reuse a connection. It must be idempotent, because it is sent again if that connection has ended.
  let keepsAlive: Bool
  /// From the lookup to the end of the response; nil: as the client's settings say.
  let timeout: Duration?

  /// - Parameter headers: besides those that each request has.
  package init(
    _ method: Method, _ url: OutgoingURL, headers: [(name: String, value: String)], body: [UInt8] = [],
    keptBytes: Int? = nil, keepsAlive: Bool = false, timeout: Duration? = nil
  ) {
    (self.url, self.method, self.headers, self.body, self.keptBytes) = (url, method, headers, body, keptBytes)
    (self.keepsAlive, self.timeout) = (keepsAlive, timeout)
  }

  var head: HTTPRequestHead {
    head(with: [("Content-Length", "\(body.count)")] + (keepsAlive ? [] : [("Connection", "close")]))
  }

  /// For a connection that goes on with another protocol.
  package var upgradeHead: HTTPRequestHead { head(with: []) }

  private func head(with framing: [(String, String)]) -> HTTPRequestHead {
    let usual = [("Host", url.hostField), ("User-Agent", "stonepot")] + framing
    return HTTPRequestHead(
      version: .http1_1, method: HTTPMethod(rawValue: method.rawValue), uri: url.target,
      headers: HTTPHeaders(usual + headers))
  }
}

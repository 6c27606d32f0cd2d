/// The address of a server, and its processes.
package struct LoadTarget: Codable, Sendable, Equatable {
  package var host: String
  package var port: Int
  /// Whether to speak TLS.
  package var isSecure = false
  /// A PEM file with the trusted certificate authorities; nil for the system's.
  package var authorityPath: String?
  /// The room's name is appended to it.
  package var path = "/parties/collaborative_order/"
  /// The server's processes, if they run on this machine. Their processor time and memory are measured.
  package var processIDs: [Int32] = []
  /// The number of source addresses: 127.0.0.1 and those after it. Each has about 28 000 ports for outgoing
  /// connections. With 1, the system chooses the address.
  package var sourceAddresses = 1
  /// Makes tokens for a server that asks for them. It contains a secret and is not written to reports.
  package var tokens: RoomTokenMaker?
  /// An API key or the admin token, for a server that asks for one to access records. It is not written to reports.
  package var recordsKey: String?

  private enum CodingKeys: CodingKey {
    case host, port, isSecure, authorityPath, path, processIDs, sourceAddresses
  }

  package init(host: String, port: Int) {
    self.host = host
    self.port = port
  }

  package var url: String { "\(isSecure ? "https" : "http")://\(host):\(port)" }

  /// Parses `ws://HOST[:PORT][/PATH]`, or the same with `wss:`, `http:` or `https:`; nil if `url` has another form.
  package init?(url: String) {
    let schemes = [("ws://", 80, false), ("wss://", 443, true), ("http://", 80, false), ("https://", 443, true)]
    guard let (scheme, usual, isSecure) = schemes.first(where: { url.hasPrefix($0.0) }) else { return nil }
    let parts = url.dropFirst(scheme.count).split(separator: "/", maxSplits: 1, omittingEmptySubsequences: false)
    let authority = parts[0].split(separator: ":", omittingEmptySubsequences: false)
    guard authority.count <= 2, !authority[0].isEmpty else { return nil }
    host = String(authority[0])
    guard let port = authority.count == 2 ? UInt16(authority[1]) : UInt16(usual), port > 0 else { return nil }
    self.port = Int(port)
    self.isSecure = isSecure
    if parts.count == 2, !parts[1].isEmpty { path = "/" + parts[1] + (parts[1].hasSuffix("/") ? "" : "/") }
  }
}

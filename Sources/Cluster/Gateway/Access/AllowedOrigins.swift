import NIOHTTP1

extension GatewaySettings {
  /// Whether the page that sent a request may open a WebSocket: its origin is allowed, or it is this server's own page.
  ///
  /// A page is this server's own if its host is the one in the request. With plain HTTP that proves nothing, because
  /// anybody's host name can point to this server (DNS rebinding).
  func allowsPage(of head: HTTPRequestHead) -> Bool {
    allowedOrigins.isEmpty
      || allowsPage(origin: head.headers.first(name: "Origin"), host: head.headers.first(name: "Host"))
  }

  func allowsPage(origin: String?, host: String?) -> Bool {
    guard !allowedOrigins.isEmpty, let origin, !allowedOrigins.contains(origin) else { return true }
    if let publicURL, origin == "http" + publicURL.dropFirst("ws".count) { return true }
    guard let host = host?.lowercased() else { return false }
    let address = /(localhost|[0-9.]+|\[[0-9a-f:.]+\])(:[0-9]+)?/
    return origin == "https://\(host)" || origin == "http://\(host)" && host.wholeMatch(of: address) != nil
  }
}

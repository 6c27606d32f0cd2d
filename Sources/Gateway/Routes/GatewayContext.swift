import Foundation
import Hummingbird
import NIOCore

struct GatewayContext: RequestContext {
  var coreContext: CoreRequestContextStorage
  /// The connection, or the HTTP/2 stream.
  let channel: any Channel
  /// Set by `TenantGate`.
  var caller: Caller?
  /// Set by `ProxyRule`.
  var proxiedClient: ClientAddress?

  init(source: ApplicationRequestContextSource) {
    coreContext = CoreRequestContextStorage(source: source)
    channel = source.channel
  }

  /// A decoded segment of the path: `%2B` is a plus (RFC 3986 section 2.4). This is the only place that decodes. If a
  /// segment cannot be decoded it stays as it is, and matches nothing.
  func parameter(_ name: String) -> String? {
    guard let text = parameters.get(name) else { return nil }
    return Substring(text).decoded ?? text
  }

  var rateLimitKey: String? { (proxiedClient ?? ClientAddress(of: channel.remoteAddress))?.rateLimitKey }
}

import Foundation
import Hummingbird
package import NIOCore

package struct GatewayContext: RequestContext {
  var coreContext: CoreRequestContextStorage
  /// The connection, or the HTTP/2 stream.
  package let channel: any Channel
  /// Who has sent the request, if the application's middleware has authenticated it.
  package var principal: (any Sendable)?
  /// Set by `ProxyRule`.
  var proxiedClient: ClientAddress?

  init(source: ApplicationRequestContextSource) {
    coreContext = CoreRequestContextStorage(source: source)
    channel = source.channel
  }

  /// A decoded segment of the path: `%2B` is a plus (RFC 3986 section 2.4). This is the only place that decodes. If a
  /// segment cannot be decoded it stays as it is, and matches nothing.
  package func parameter(_ name: String) -> String? {
    guard let text = parameters.get(name) else { return nil }
    return Substring(text).decoded ?? text
  }

  package var rateLimitKey: String? { (proxiedClient ?? ClientAddress(of: channel.remoteAddress))?.rateLimitKey }
}

package import NIOCore
import NIOPosix

/// Gives NIO the result of a lookup. Its own resolver has one queue for each loop, where a name that hangs delays all.
package struct ResolvedAddresses: Resolver, Sendable {
  private let addresses: [SocketAddress]
  private let maxPerFamily: Int
  private let loop: any EventLoop

  package init(_ addresses: [SocketAddress], maxPerFamily: Int = .max, on loop: any EventLoop) {
    (self.addresses, self.maxPerFamily, self.loop) = (addresses, maxPerFamily, loop)
  }

  package func initiateAQuery(host: String, port: Int) -> EventLoopFuture<[SocketAddress]> { addresses(of: .inet) }
  package func initiateAAAAQuery(host: String, port: Int) -> EventLoopFuture<[SocketAddress]> { addresses(of: .inet6) }
  package func cancelQueries() {}

  private func addresses(of family: NIOBSDSocket.ProtocolFamily) -> EventLoopFuture<[SocketAddress]> {
    loop.makeSucceededFuture(Array(addresses.filter { $0.protocol == family }.prefix(maxPerFamily)))
  }
}

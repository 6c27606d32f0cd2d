import NIOCore
import NIOPosix

/// Connects to the first of some addresses that answers. NIO alternates IPv6 and IPv4 and starts the next attempt after
/// 250 ms (RFC 8305), so a family whose packets are dropped costs no more than that.
struct HappyEyeballs: Sendable {
  let addresses: [SocketAddress]
  let loop: any EventLoop

  private static let maxAddressesPerFamily = 3
  private static let connectTimeout = TimeAmount.seconds(7)

  /// - Parameter prepare: adds the handlers, to the winning connection only.
  func connect(prepare: @escaping @Sendable (any Channel) throws -> Void) -> EventLoopFuture<Void> {
    let prepared = loop.makePromise(of: Void.self)
    ClientBootstrap(group: loop).connectTimeout(Self.connectTimeout)
      .resolver(ResolvedAddresses(addresses, maxPerFamily: Self.maxAddressesPerFamily, on: loop))
      .channelInitializer { channel in
        channel.eventLoop.makeCompletedFuture {
          try channel.pipeline.syncOperations.addHandler(PrepareWhenActive(prepare, prepared))
        }
      }
      .connect(host: "", port: 0)
      .whenFailure { prepared.fail(($0 as? NIOConnectionError)?.connectionErrors.last?.error ?? $0) }
    return prepared.futureResult
  }
}

private final class PrepareWhenActive: ChannelInboundHandler {
  typealias InboundIn = ByteBuffer

  private let prepare: (any Channel) throws -> Void
  private let prepared: EventLoopPromise<Void>

  init(_ prepare: @escaping (any Channel) throws -> Void, _ prepared: EventLoopPromise<Void>) {
    (self.prepare, self.prepared) = (prepare, prepared)
  }

  func channelActive(context: ChannelHandlerContext) {
    // NIO has closed an attempt that was second.
    guard context.channel.isActive else { return }
    do {
      try prepare(context.channel)
      prepared.succeed()
      if context.channel.isActive { context.fireChannelActive() }
    } catch {
      prepared.fail(error)
      context.close(promise: nil)
    }
  }
}

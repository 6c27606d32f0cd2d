import Foundation
import NIOCore
import NIOPosix
import NIOSSL

extension PeerCredentials.TLS {
  func makeHandler(isDialer: Bool) throws -> NIOSSLHandler {
    let verify = try? verifier.get()?.callback(peerIsServer: isDialer)
    return isDialer
      ? try NIOSSLClientHandler(
        context: client, serverHostname: nil, customVerificationCallback: verify, configuration: .init())
      : NIOSSLServerHandler(context: server, customVerificationCallback: verify, configuration: .init())
  }

  /// Connects to a process with other credentials, or the same, over a socket pair. Blocks.
  ///
  /// - Returns: nil if both sides accept.
  func handshakeFailure(with acceptor: Self) -> String? {
    do {
      var sockets: [Int32] = [0, 0]
      guard socketpair(AF_UNIX, Int32(SOCK_STREAM.rawValue | SOCK_CLOEXEC.rawValue), 0, &sockets) == 0 else {
        throw IOError(errnoCode: errno, reason: "socketpair")
      }
      let group = MultiThreadedEventLoopGroup(numberOfThreads: 1)
      let received = group.next().makePromise(of: Void.self)
      for (socket, tls, isDialer) in [(sockets[0], acceptor, false), (sockets[1], self, true)] {
        ClientBootstrap(group: group).channelInitializer { channel in
          channel.eventLoop.makeCompletedFuture {
            try channel.pipeline.syncOperations.addHandlers(tls.makeHandler(isDialer: isDialer), FirstRead(received))
          }
        }
        .withConnectedSocket(socket)
        // The acceptor verifies last, so both sides have accepted when it reads this.
        .map { if isDialer { $0.writeAndFlush(ByteBuffer(bytes: [0]), promise: nil) } }
        .cascadeFailure(to: received)
      }
      let result = Result { try received.futureResult.wait() }
      try group.syncShutdownGracefully()
      try result.get()
      return nil
    } catch {
      return Self.refusal(in: error) ?? "\(error)"
    }
  }

  /// Why TLS has refused a connection; nil for other errors, such as a connection that has ended.
  static func refusal(in error: any Error) -> String? {
    // NIOSSL gives BoringSSL's reason only as text.
    guard let code = "\(error)".firstMatch(of: /OPENSSL_internal:(\w+)/)?.1 else { return nil }
    let advice =
      code == "WRONG_VERSION_NUMBER" || code == "HTTP_REQUEST"
      ? "The other side uses no TLS"
      : "Each certificate must be valid now, for servers and clients, and signed by the other side's --peer-authority"
    return "TLS error \(code). \(advice)"
  }
}

private final class FirstRead: ChannelInboundHandler {
  typealias InboundIn = ByteBuffer

  private let promise: EventLoopPromise<Void>

  init(_ promise: EventLoopPromise<Void>) { self.promise = promise }

  func channelRead(context: ChannelHandlerContext, data: NIOAny) { promise.succeed() }
  func errorCaught(context: ChannelHandlerContext, error: any Error) { promise.fail(error) }
  func channelInactive(context: ChannelHandlerContext) { promise.fail(ChannelError.eof) }
}

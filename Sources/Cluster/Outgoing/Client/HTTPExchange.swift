package import NIOCore
package import NIOHTTP1

/// Why there was no answer.
package enum AttemptFailure: Error, Equatable, CustomStringConvertible {
  case timedOut
  /// The host name cannot be resolved.
  case unresolved(String)
  /// The host's address is not allowed.
  case refusedAddress(String)
  /// The URL has no TLS.
  case insecure
  case unreachable(String)
  /// The certificate is invalid, or the TLS version too old.
  case untrusted(String)
  case ended
  case malformed(String)
  /// This process stops.
  case cancelled

  package var description: String {
    switch self {
    case .timedOut: "there was no complete answer in time"
    case .unresolved(let reason): "the name of the host cannot be resolved: \(reason)"
    case .refusedAddress(let address): "\(address) is not a public address"
    case .insecure: "a URL without TLS is not allowed"
    case .unreachable(let reason): "the receiver cannot be reached: \(reason)"
    case .untrusted(let reason): "TLS has failed: \(reason)"
    case .ended: "the connection ended before the answer did"
    case .malformed(let reason): "the answer is not HTTP: \(reason)"
    case .cancelled: "the attempt was cancelled"
    }
  }
}

package struct HTTPAnswer: Sendable, Equatable {
  package var status: Int
  package var retryAfter: String?
  /// The beginning of the body.
  package var body: [UInt8]
}

/// Sends one request over HTTP/1.1 when its connection is open, and reads the answer.
package final class HTTPExchange: ChannelInboundHandler, RemovableChannelHandler {
  package typealias InboundIn = HTTPClientResponsePart
  package typealias OutboundOut = HTTPClientRequestPart

  private let (head, body): (HTTPRequestHead, [UInt8])
  private let (maxBytes, keptBytes): (Int, Int)
  private let promise: EventLoopPromise<HTTPAnswer>
  private var answer: HTTPAnswer?
  private var readBytes = 0
  private var isKeepAlive = false
  /// Whether the response was read to its end, and the server accepts another request.
  private(set) var isReusable = false

  /// - Parameters:
  ///   - maxBytes: how much of the answer's body is read.
  ///   - keptBytes: how much of that is kept.
  ///   - promise: completed with the answer or an error. Its owner closes the connection.
  package init(
    _ head: HTTPRequestHead, _ body: [UInt8], maxBytes: Int, keptBytes: Int, promise: EventLoopPromise<HTTPAnswer>
  ) {
    (self.head, self.body) = (head, body)
    (self.maxBytes, self.keptBytes) = (maxBytes, keptBytes)
    self.promise = promise
  }

  package func channelActive(context: ChannelHandlerContext) { send(context: context) }

  func send(context: ChannelHandlerContext) {
    context.write(wrapOutboundOut(.head(head)), promise: nil)
    context.write(wrapOutboundOut(.body(.byteBuffer(ByteBuffer(bytes: body)))), promise: nil)
    context.writeAndFlush(wrapOutboundOut(.end(nil)), promise: nil)
  }

  package func channelRead(context: ChannelHandlerContext, data: NIOAny) {
    switch unwrapInboundIn(data) {
    case .head(let head):
      isKeepAlive = head.isKeepAlive && head.status != .switchingProtocols
      answer = HTTPAnswer(
        status: Int(head.status.code), retryAfter: head.headers.first(name: "Retry-After"), body: [])
    case .body(var bytes):
      readBytes += bytes.readableBytes
      let room = max(0, keptBytes - (answer?.body.count ?? 0))
      answer?.body += bytes.readBytes(length: min(room, bytes.readableBytes)) ?? []
      if readBytes >= maxBytes { finish() }
    case .end:
      isReusable = isKeepAlive
      finish()
    }
  }

  private func finish() {
    if let answer { promise.succeed(answer) }
  }

  package func channelInactive(context: ChannelHandlerContext) { promise.fail(AttemptFailure.ended) }

  package func errorCaught(context: ChannelHandlerContext, error: any Error) {
    // A reset connection has simply ended.
    promise.fail(error is IOError ? AttemptFailure.ended : error)
    context.close(promise: nil)
  }
}

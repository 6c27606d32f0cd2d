import NIOCore
import NIOHTTP1

/// Sends the upgrade request, and reads the response if it is a refusal.
final class Handshake: ChannelInboundHandler, RemovableChannelHandler {
  typealias InboundIn = HTTPClientResponsePart
  typealias OutboundOut = HTTPClientRequestPart

  private let request: HTTPRequestHead
  private let end: (Ending) -> Void
  private var response: HTTPResponseHead?
  private var body: [UInt8] = []

  init(_ request: HTTPRequestHead, end: @escaping (Ending) -> Void) {
    (self.request, self.end) = (request, end)
  }

  func handlerAdded(context: ChannelHandlerContext) {
    context.write(Self.wrapOutboundOut(.head(request)), promise: nil)
    context.writeAndFlush(Self.wrapOutboundOut(.end(nil)), promise: nil)
  }

  func channelRead(context: ChannelHandlerContext, data: NIOAny) {
    switch Self.unwrapInboundIn(data) {
    case .head(let head): response = head
    case .body(let part): body += part.readableBytesView.prefix(Limits.maxRefusalBytes - body.count)
    case .end:
      let seconds = response?.headers.first(name: "Retry-After").flatMap { UInt32($0) } ?? 0
      end(.notUpgraded(status: response?.status.code ?? 0, body: body, retryAfter: .seconds(seconds)))
    }
  }

  func channelInactive(context: ChannelHandlerContext) { end(.failed("the connection was closed before the upgrade")) }

  func errorCaught(context: ChannelHandlerContext, error: any Error) { end(.failed("\(error)")) }
}

import HTTPTypes
import Hummingbird
import NIOCore
import NIOHTTPTypes

/// Answers the request of an HTTP/2 stream that arrives at once, as almost all do, in one task.
///
/// Any other request is passed on to a `NIOAsyncChannel`, which wakes a task for each part.
final class WholeRequest: ChannelInboundHandler, RemovableChannelHandler {
  typealias InboundIn = HTTPRequestPart
  typealias InboundOut = HTTPRequestPart

  private let http: HTTPService
  /// What has arrived since the stream began.
  private var parts: [HTTPRequestPart] = []

  init(_ http: HTTPService) { self.http = http }

  func channelRead(context: ChannelHandlerContext, data: NIOAny) { parts.append(unwrapInboundIn(data)) }

  func channelReadComplete(context: ChannelHandlerContext) {
    guard case .head(let head) = parts.first else { return context.fireChannelReadComplete() }
    if case .end = parts.last, head.headerFields[.expect] == nil {
      let body = parts.reduce(into: ByteBuffer()) { body, part in
        guard case .body(var bytes) = part else { return }
        if body.readableBytes == 0 { body = bytes } else { body.writeBuffer(&bytes) }
      }
      parts = []
      http.answer(Request(head: head, body: RequestBody(buffer: body)), on: context.channel)
      context.fireChannelReadComplete()
    } else {
      passOn(context)
    }
  }

  func errorCaught(context: ChannelHandlerContext, error: any Error) { context.close(promise: nil) }

  private func passOn(_ context: ChannelHandlerContext) {
    do {
      let channel = try HTTPService.AsyncChannel(wrappingChannelSynchronously: context.channel)
      for part in parts { context.fireChannelRead(wrapInboundOut(part)) }
      parts = []
      // Before the removal, after which nothing can be passed on. The channel delivers the parts then.
      context.fireChannelReadComplete()
      context.pipeline.syncOperations.removeHandler(self, promise: nil)
      http.start(on: channel)
    } catch {
      context.close(promise: nil)
    }
  }
}

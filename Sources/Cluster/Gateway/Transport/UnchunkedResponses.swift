import DequeModule
import Glibc
import NIOCore
import NIOHTTP1

/// Ends a response of unknown length by closing the connection, where it must not have chunks: for a client of HTTP/1.0
/// (RFC 9112 section 6.1), and after `HEAD`, whose client would take the last chunk for the next response.
final class UnchunkedResponses: ChannelDuplexHandler {
  typealias InboundIn = HTTPServerRequestPart
  typealias OutboundIn = HTTPServerResponsePart
  typealias OutboundOut = HTTPServerResponsePart

  /// For each request whose response has not begun.
  private var allowsChunks = Deque<Bool>()
  /// Whether such a response has begun and not ended.
  private var isStreaming = false

  func channelRead(context: ChannelHandlerContext, data: NIOAny) {
    if case .head(let head) = unwrapInboundIn(data) {
      allowsChunks.append(head.version != .http1_0 && head.method != .HEAD)
    }
    context.fireChannelRead(data)
  }

  func write(context: ChannelHandlerContext, data: NIOAny, promise: EventLoopPromise<Void>?) {
    switch unwrapOutboundIn(data) {
    case .head(var head) where head.status.code >= 200:
      let mustNotChunk = allowsChunks.popFirst() == false
      isStreaming = mustNotChunk && head.status.mayHaveResponseBody && !head.headers.contains(name: "content-length")
      guard isStreaming else { return context.write(data, promise: promise) }
      // NIO's encoder goes by the response's version.
      head.version = .http1_0
      head.headers.replaceOrAdd(name: "connection", value: "close")
      setResetOnClose(true, context)
      context.write(wrapOutboundOut(.head(head)), promise: promise)
    case .end where isStreaming:
      isStreaming = false
      setResetOnClose(false, context)
      context.writeAndFlush(data, promise: promise)
      context.close(mode: .output, promise: nil)
    default: context.write(data, promise: promise)
    }
  }

  /// After an error HTTP closes only its output, which would look like the body's end.
  func close(context: ChannelHandlerContext, mode: CloseMode, promise: EventLoopPromise<Void>?) {
    context.close(mode: isStreaming && mode == .output ? .all : mode, promise: promise)
  }

  /// Only a reset tells the client that a body without length and chunks is incomplete.
  private func setResetOnClose(_ resets: Bool, _ context: ChannelHandlerContext) {
    let socket = context.channel.parent as? any SocketOptionProvider
    // It fails only if the socket is closed already.
    _ = socket?.setSoLinger(linger(l_onoff: resets ? 1 : 0, l_linger: 0))
  }
}

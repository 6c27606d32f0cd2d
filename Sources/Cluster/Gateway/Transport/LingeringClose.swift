import NIOCore

/// Closes an HTTP/1.1 connection after its last response.
///
/// The client's remaining bytes are read and dropped until it closes its side or a deadline passes. Closing a socket
/// with unread bytes resets it, and the client may lose the response (RFC 9112 section 9.6).
final class LingeringClose: ChannelDuplexHandler, RemovableChannelHandler {
  typealias InboundIn = NIOAny
  typealias InboundOut = NIOAny
  typealias OutboundIn = NIOAny
  typealias OutboundOut = NIOAny

  private let within: TimeAmount
  private var isLingering = false
  private var isInputClosed = false
  private var timeout: Scheduled<Void>?

  init(within: TimeAmount) { self.within = within }

  func handlerRemoved(context: ChannelHandlerContext) { timeout?.cancel() }

  func close(context: ChannelHandlerContext, mode: CloseMode, promise: EventLoopPromise<Void>?) {
    guard mode == .output else { return context.close(mode: mode, promise: promise) }
    // Closing the output now would drop unsent bytes.
    if isInputClosed { return closeBehindAll(context, promise) }
    // Completes when everything has been written; `WriteDeadline` limits how long.
    let promise = promise ?? context.eventLoop.makePromise()
    promise.futureResult.assumeIsolated().whenSuccess { self.linger(context) }
    context.close(mode: .output, promise: promise)
  }

  private func closeBehindAll(_ context: ChannelHandlerContext, _ promise: EventLoopPromise<Void>?) {
    let written = context.eventLoop.makePromise(of: Void.self)
    written.futureResult.assumeIsolated().whenComplete { _ in context.close(promise: promise) }
    context.writeAndFlush(NIOAny(ByteBuffer()), promise: written)
  }

  func userInboundEventTriggered(context: ChannelHandlerContext, event: Any) {
    if event as? ChannelEvent == .inputClosed { isInputClosed = true }
    context.fireUserInboundEventTriggered(event)
  }

  private func linger(_ context: ChannelHandlerContext) {
    guard !isLingering, context.channel.isActive else { return }
    isLingering = true
    timeout = context.eventLoop.assumeIsolated().scheduleTask(in: within) { context.close(promise: nil) }
    context.read()
  }

  func channelRead(context: ChannelHandlerContext, data: NIOAny) {
    if !isLingering { context.fireChannelRead(data) }
  }

  func channelReadComplete(context: ChannelHandlerContext) {
    if isLingering { context.read() } else { context.fireChannelReadComplete() }
  }
}

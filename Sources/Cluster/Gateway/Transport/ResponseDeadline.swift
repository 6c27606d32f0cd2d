import NIOCore

/// Closes an HTTP/2 stream whose response takes too long. If it is meant to, each part of it has the same time.
package final class ResponseDeadline: ChannelOutboundHandler {
  typealias OutboundIn = Any
  typealias OutboundOut = Any

  /// Says that the present response may take any time.
  package struct Lift {
    package init() {}
  }

  private let within: TimeAmount
  private var timeout: Scheduled<Void>?
  private var isLifted = false

  init(within: TimeAmount) { self.within = within }

  func handlerAdded(context: ChannelHandlerContext) {
    let channel = context.channel
    timeout = context.eventLoop.scheduleTask(in: within) { channel.close(promise: nil) }
  }

  func handlerRemoved(context: ChannelHandlerContext) { timeout?.cancel() }

  func triggerUserOutboundEvent(context: ChannelHandlerContext, event: Any, promise: EventLoopPromise<Void>?) {
    guard event is Lift else { return context.triggerUserOutboundEvent(event, promise: promise) }
    timeout?.cancel()
    isLifted = true
    promise?.succeed()
  }

  func write(context: ChannelHandlerContext, data: NIOAny, promise: EventLoopPromise<Void>?) {
    guard isLifted else { return context.write(data, promise: promise) }
    let (channel, promise) = (context.channel, promise ?? context.eventLoop.makePromise())
    let timeout = context.eventLoop.scheduleTask(in: within) { channel.close(promise: nil) }
    promise.futureResult.whenComplete { _ in timeout.cancel() }
    context.write(data, promise: promise)
  }
}

import CoreMetrics
import NIOCore

/// Closes an HTTP connection whose client does not read.
///
/// It is the first handler of the pipeline, so that it sees the bytes for the socket, whatever TLS and HTTP/2 do. Each
/// write has the same time, so reading a byte now and then does not keep a connection open.
final class WriteDeadline: ChannelOutboundHandler, RemovableChannelHandler {
  typealias OutboundIn = NIOAny
  typealias OutboundOut = NIOAny

  private let within: TimeAmount
  private let metrics: GatewayMetrics
  /// The deadlines of the waiting writes, in order.
  private var deadlines = CircularBuffer<NIODeadline>()
  /// Kept after the last write, and checks itself whether there is still something to do.
  private var timeout: Scheduled<Void>?

  init(within: TimeAmount, metrics: GatewayMetrics) {
    self.within = within
    self.metrics = metrics
  }

  func handlerRemoved(context: ChannelHandlerContext) { timeout?.cancel() }

  func write(context: ChannelHandlerContext, data: NIOAny, promise: EventLoopPromise<Void>?) {
    let promise = promise ?? context.eventLoop.makePromise()
    deadlines.append(context.eventLoop.now + within)
    promise.futureResult.assumeIsolated().whenComplete { _ in self.deadlines.removeFirst() }
    if timeout == nil { look(context) }
    context.write(data, promise: promise)
  }

  private func look(_ context: ChannelHandlerContext) {
    guard let deadline = deadlines.first else {
      timeout = nil
      return
    }
    guard context.eventLoop.now < deadline else {
      metrics.slowClients.increment()
      return context.close(promise: nil)
    }
    timeout = context.eventLoop.assumeIsolated().scheduleTask(deadline: deadline) { self.look(context) }
  }
}

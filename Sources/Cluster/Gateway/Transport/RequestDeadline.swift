import CoreMetrics
import NIOCore
import NIOHTTP1

/// Closes an HTTP/1.1 connection whose client takes too long to send a request. An idle timeout would not do: a body
/// that arrives byte by byte is never idle for long.
final class RequestDeadline: ChannelInboundHandler, RemovableChannelHandler {
  typealias InboundIn = HTTPServerRequestPart
  typealias InboundOut = HTTPServerRequestPart

  private let within: TimeAmount
  private let metrics: GatewayMetrics
  private var timeout: Scheduled<Void>?

  init(within: TimeAmount, metrics: GatewayMetrics) {
    self.within = within
    self.metrics = metrics
  }

  func handlerRemoved(context: ChannelHandlerContext) { timeout?.cancel() }

  func channelRead(context: ChannelHandlerContext, data: NIOAny) {
    switch unwrapInboundIn(data) {
    case .head:
      let (channel, metrics) = (context.channel, metrics)
      timeout = context.eventLoop.scheduleTask(in: within) {
        metrics.slowClients.increment()
        channel.close(promise: nil)
      }
    case .body: break
    case .end: timeout?.cancel()
    }
    context.fireChannelRead(data)
  }
}

import NIOCore
import NIOHTTP2

/// Closes an HTTP/2 connection that has had no stream for too long, or because the server stops. Open streams are
/// answered first.
///
/// `GOAWAY` names the last accepted request, so clients know which ones to repeat. The client's reaction is not waited
/// for.
final class HTTP2Connection: ChannelInboundHandler {
  typealias InboundIn = HTTP2Frame
  typealias OutboundOut = HTTP2Frame

  /// The maximum number of concurrent streams.
  static let maxStreams = 100
  /// The maximum size of a request's headers, counted as in RFC 9113 section 6.5.2.
  static let maxHeaderBytes = 16 * 1024

  private let firstRequestBy: NIODeadline
  private let idle: TimeAmount
  private var context: ChannelHandlerContext?
  private var openStreams: Set<HTTP2StreamID> = []
  private var lastStream = HTTP2StreamID.rootStream
  private var timeout: Scheduled<Void>?
  private var isEnding = false

  init(firstRequestBy: NIODeadline, idle: TimeAmount) {
    self.firstRequestBy = firstRequestBy
    self.idle = idle
  }

  /// Passed to the protocol's handler, which is created first.
  func streamDelegate(on loop: any EventLoop) -> any NIOHTTP2StreamDelegate {
    Streams(connection: NIOLoopBound(self, eventLoop: loop))
  }

  private struct Streams: NIOHTTP2StreamDelegate {
    let connection: NIOLoopBound<HTTP2Connection>

    func streamCreated(_ id: HTTP2StreamID, channel: any Channel) { connection.value.opened(id) }
    func streamClosed(_ id: HTTP2StreamID, channel: any Channel) { connection.value.closed(id) }
  }

  static func configuration() -> NIOHTTP2Handler.Configuration {
    var configuration = NIOHTTP2Handler.Configuration()
    configuration.connection.initialSettings = [
      HTTP2Setting(parameter: .maxConcurrentStreams, value: maxStreams),
      HTTP2Setting(parameter: .maxHeaderListSize, value: maxHeaderBytes),
    ]
    return configuration
  }

  func handlerAdded(context: ChannelHandlerContext) {
    self.context = context
    end(at: firstRequestBy)
  }

  func handlerRemoved(context: ChannelHandlerContext) { forget() }

  func channelInactive(context: ChannelHandlerContext) {
    forget()
    context.fireChannelInactive()
  }

  private func forget() {
    timeout?.cancel()
    context = nil
  }

  // MARK: - Streams

  private func opened(_ id: HTTP2StreamID) {
    timeout?.cancel()
    openStreams.insert(id)
    lastStream = max(lastStream, id)
  }

  private func closed(_ id: HTTP2StreamID) {
    guard openStreams.remove(id) != nil, openStreams.isEmpty, let context else { return }
    if isEnding { finish(context) } else { end(at: .now() + idle) }
  }

  // MARK: - Ending

  private func end(at deadline: NIODeadline) {
    guard let loop = context?.eventLoop else { return }
    timeout?.cancel()
    timeout = loop.assumeIsolated().scheduleTask(deadline: deadline) { self.end() }
  }

  private func end() {
    guard !isEnding, let context else { return }
    isEnding = true
    if openStreams.isEmpty { finish(context) } else { sendGoAway(context, promise: nil) }
  }

  /// Closes when everything has been written, or the client is too slow.
  private func finish(_ context: ChannelHandlerContext) {
    let channel = context.channel
    timeout?.cancel()
    timeout = context.eventLoop.scheduleTask(in: idle) { channel.close(promise: nil) }
    let promise = context.eventLoop.makePromise(of: Void.self)
    promise.futureResult.whenComplete { _ in channel.close(promise: nil) }
    sendGoAway(context, promise: promise)
  }

  private func sendGoAway(_ context: ChannelHandlerContext, promise: EventLoopPromise<Void>?) {
    let frame = HTTP2Frame(
      streamID: .rootStream, payload: .goAway(lastStreamID: lastStream, errorCode: .noError, opaqueData: nil))
    context.writeAndFlush(wrapOutboundOut(frame), promise: promise)
  }

  func userInboundEventTriggered(context: ChannelHandlerContext, event: Any) {
    switch event {
    case is ChannelShouldQuiesceEvent, ChannelEvent.inputClosed: end()
    default: context.fireUserInboundEventTriggered(event)
    }
  }

  func errorCaught(context: ChannelHandlerContext, error: any Error) {
    // A stream's error ends that stream only.
    if error is NIOHTTP2Errors.StreamError { return }
    context.close(promise: nil)
  }
}

import NIOCore
import NIOHTTP1
import Synchronization

/// A child channel for the HTTP requests of one HTTP/1.1 connection, like a stream of HTTP/2.
///
/// So HTTP can end, with its task, while the connection becomes a WebSocket. The handler that creates it passes bytes
/// in, and its writes continue from that handler's position in the pipeline.
///
/// `@unchecked Sendable` as all channels: state is accessed on the event loop only, except `isOpen`, which is atomic.
final class RequestChannel: Channel, ChannelCore, @unchecked Sendable {
  let allocator: ByteBufferAllocator
  let eventLoop: any EventLoop
  let localAddress: SocketAddress?
  let remoteAddress: SocketAddress?
  private let connection: any Channel
  private let context: ChannelHandlerContext
  private let answered: () -> Void
  private let closing: EventLoopPromise<Void>
  private let isOpen = Atomic<Bool>(true)
  private var ownPipeline: ChannelPipeline?
  private var responseSent: EventLoopPromise<Void>?

  /// - Parameters:
  ///   - context: of the handler that creates it.
  ///   - answered: called when a response has been written completely.
  init(on context: ChannelHandlerContext, answered: @escaping () -> Void) {
    self.context = context
    self.answered = answered
    connection = context.channel
    allocator = connection.allocator
    eventLoop = connection.eventLoop
    localAddress = connection.localAddress
    remoteAddress = connection.remoteAddress
    closing = eventLoop.makePromise()
    ownPipeline = ChannelPipeline(channel: self)
  }

  /// Closes this channel and leaves the connection open.
  func end() {
    guard isOpen.exchange(false, ordering: .relaxed) else { return }
    responseSent.take()?.fail(ChannelError.ioOnClosedChannel)
    pipeline.syncOperations.fireChannelInactive()
    // Deferred, because one of its own handlers may be the caller.
    eventLoop.assumeIsolated().execute {
      self.removeHandlers(pipeline: self.pipeline)
      self.closing.succeed()
    }
  }

  /// Completes when the socket has taken the end of the next response, or never will. The channel must be active.
  func nextResponseSent() -> EventLoopFuture<Void> {
    let sent = responseSent ?? eventLoop.makePromise()
    responseSent = sent
    return sent.futureResult
  }

  /// Closes the socket from any thread. It bypasses TLS, which would first wait for the client to read.
  func abort() {
    eventLoop.execute { [connection] in
      let first = try? connection.pipeline.syncOperations.context(handlerType: WriteDeadline.self)
      if let first { first.close(promise: nil) } else { connection.close(promise: nil) }
    }
  }

  // MARK: - Channel

  var pipeline: ChannelPipeline {
    guard let ownPipeline else { preconditionFailure("a channel has its pipeline from its beginning") }
    return ownPipeline
  }
  var closeFuture: EventLoopFuture<Void> { closing.futureResult }
  var parent: (any Channel)? { connection }
  var isWritable: Bool { connection.isWritable }
  var isActive: Bool { isOpen.load(ordering: .relaxed) && connection.isActive }
  var _channelCore: any ChannelCore { self }

  func setOption<Option: ChannelOption>(_ option: Option, value: Option.Value) -> EventLoopFuture<Void> {
    connection.setOption(option, value: value)
  }

  func getOption<Option: ChannelOption>(_ option: Option) -> EventLoopFuture<Option.Value> {
    connection.getOption(option)
  }

  // MARK: - What comes out of its pipeline

  func write0(_ data: NIOAny, promise: EventLoopPromise<Void>?) {
    guard isActive else {
      promise?.fail(ChannelError.ioOnClosedChannel)
      return
    }
    let part = unwrapData(data, as: HTTPServerResponsePart.self)
    guard case .end = part else { return context.write(data, promise: promise) }
    let sent = responseSent.take()
    sent?.futureResult.cascade(to: promise)
    context.write(data, promise: sent ?? promise)
    answered()
  }

  func flush0() { if isActive { context.flush() } }
  func read0() { if isActive { context.read() } }

  func close0(error: any Error, mode: CloseMode, promise: EventLoopPromise<Void>?) {
    guard isActive else {
      promise?.fail(ChannelError.alreadyClosed)
      return
    }
    context.close(mode: mode, promise: promise)
  }

  func triggerUserOutboundEvent0(_ event: Any, promise: EventLoopPromise<Void>?) {
    promise?.fail(ChannelError.operationUnsupported)
  }

  func channelRead0(_ data: NIOAny) {}
  func errorCaught0(error: any Error) {}

  // MARK: - What only sockets do

  func localAddress0() throws -> SocketAddress { throw ChannelError.operationUnsupported }
  func remoteAddress0() throws -> SocketAddress { throw ChannelError.operationUnsupported }
  func register0(promise: EventLoopPromise<Void>?) { promise?.fail(ChannelError.operationUnsupported) }
  func registerAlreadyConfigured0(promise: EventLoopPromise<Void>?) {
    promise?.fail(ChannelError.operationUnsupported)
  }
  func bind0(to: SocketAddress, promise: EventLoopPromise<Void>?) { promise?.fail(ChannelError.operationUnsupported) }
  func connect0(to: SocketAddress, promise: EventLoopPromise<Void>?) {
    promise?.fail(ChannelError.operationUnsupported)
  }
}

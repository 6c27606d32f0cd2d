import Link
import NIOCore
import NIOHTTP1

/// The only handler of a new connection. If the first bytes are a plain request for a WebSocket, it stays and passes all
/// later events to a `WebSocketConnection`. Otherwise HTTP's handlers replace it.
///
/// After a gateway has failed, thousands of clients open their WebSockets at once. Setting up HTTP for each, only to
/// remove it again, would take most of the time.
final class FirstRequest: ChannelDuplexHandler, RemovableChannelHandler, Watched {
  typealias InboundIn = ByteBuffer
  typealias OutboundIn = ByteBuffer
  typealias OutboundOut = ByteBuffer

  private enum Phase {
    /// - Parameter makeGate: makes the handler for all other requests, and for refusals.
    case request(makeGate: () -> UpgradeGate)
    case webSocket(WebSocketConnection)
  }

  private var phase: Phase
  private var webSocket: WebSocketConnection? {
    if case .webSocket(let webSocket) = phase { webSocket } else { nil }
  }
  private let admission: UpgradeAdmission
  private let deadline: NIODeadline
  private let loopContext: LoopContext
  private var context: ChannelHandlerContext?
  /// The first bytes, if the request is longer than the first read, as those of browsers are.
  private var beginning: ByteBuffer?
  /// The client's token is being checked. Nothing is read in the meantime.
  private var isDeciding = false
  private var isReadHeld = false

  /// - Parameter deadline: for the request's headers.
  init(
    hub: SessionHub, deadline: NIODeadline, loopContext: LoopContext, makeGate: @escaping () -> UpgradeGate
  ) {
    phase = .request(makeGate: makeGate)
    admission = UpgradeAdmission(hub: hub)
    self.deadline = deadline
    self.loopContext = loopContext
  }

  func handlerAdded(context: ChannelHandlerContext) {
    self.context = context
    loopContext.watch(self, at: deadline)
  }

  func handlerRemoved(context: ChannelHandlerContext) {
    if let webSocket { return webSocket.handlerRemoved(context: context) }
    leave()
  }

  func channelInactive(context: ChannelHandlerContext) {
    if let webSocket { return webSocket.channelInactive(context: context) }
    leave()
    context.fireChannelInactive()
  }

  private func leave() {
    context = nil
    loopContext.forget(self)
  }

  func look(at now: NIODeadline) -> NIODeadline? {
    context?.close(promise: nil)
    return nil
  }

  // MARK: - The request

  func channelRead(context: ChannelHandlerContext, data: NIOAny) {
    if let webSocket { return webSocket.channelRead(context: context, data: data) }
    var bytes = unwrapInboundIn(data)
    if var beginning = beginning.take() {
      beginning.writeBuffer(&bytes)
      bytes = beginning
    } else if bytes.readableBytes == GatewayChannel.bytesReadFirst,
      bytes.withUnsafeReadableBytes({ PlainRequest.isBegun(by: $0) })
    {
      beginning = bytes
      return
    }
    guard let request = bytes.withUnsafeReadableBytes({ PlainRequest($0) }), request.isForWebSocket,
      let route = admission.route(for: request.head)
    else {
      return makeWay(context) { _ in context.fireChannelRead(NIOAny(bytes)) }
    }
    bytes.moveReaderIndex(forwardBy: request.length)
    loopContext.forget(self)
    // The channel remembers the address; the context would ask the kernel.
    conclude(
      admission.decide(request.head, route: route, from: context.channel.remoteAddress), on: request.head, rest: bytes,
      context: context)
  }

  private func conclude(
    _ decision: UpgradeDecision, on head: HTTPRequestHead, rest: ByteBuffer, context: ChannelHandlerContext
  ) {
    switch decision {
    case .admit(let admitted): upgrade(head, admitted, rest: rest, context: context)
    case .refuse(let refusal): makeWay(context) { $0.refuse(refusal) }
    case .check(let token):
      isDeciding = true
      let loop = context.eventLoop
      let this = NIOLoopBound(self, eventLoop: loop)
      loop.makeFutureOnLoop { await token.decide() }.whenSuccess { decision in
        this.value.conclude(decision, on: head, rest: rest)
      }
    }
  }

  private func conclude(_ decision: UpgradeDecision, on head: HTTPRequestHead, rest: ByteBuffer) {
    // The client may have left.
    guard let context else { return }
    isDeciding = false
    conclude(decision, on: head, rest: rest, context: context)
    if isReadHeld { context.channel.read() }
  }

  private func upgrade(
    _ head: HTTPRequestHead, _ admitted: AdmittedUpgrade, rest: ByteBuffer, context: ChannelHandlerContext
  ) {
    if let move = SocketMove.begin(context.channel, request: head, admitted, hub: admission.hub) {
      return move.finish(unread: rest)
    }
    let webSocket = admission.hub.webSocket(for: head, admitted, on: context.channel, isFirst: true)
    phase = .webSocket(webSocket)
    // Otherwise the context and this handler would keep each other in memory.
    self.context = nil
    webSocket.handlerAdded(context: context)
    if rest.readableBytes > 0 { webSocket.channelRead(context: context, data: NIOAny(rest)) }
  }

  /// Replaces this handler.
  private func makeWay(_ context: ChannelHandlerContext, then pass: (UpgradeGate) -> Void) {
    guard case .request(let makeGate) = phase else { return }
    let gate = makeGate()
    let pipeline = context.pipeline.syncOperations
    do {
      try pipeline.addHandlers(gate.handlers, position: .after(self))
    } catch {
      return context.close(promise: nil)
    }
    pass(gate)
    pipeline.removeHandler(self, promise: nil)
  }

  // MARK: - All else

  func read(context: ChannelHandlerContext) {
    if let webSocket { return webSocket.read(context: context) }
    if isDeciding { isReadHeld = true } else { context.read() }
  }

  func channelWritabilityChanged(context: ChannelHandlerContext) {
    if let webSocket { return webSocket.channelWritabilityChanged(context: context) }
    context.fireChannelWritabilityChanged()
  }

  func userInboundEventTriggered(context: ChannelHandlerContext, event: Any) {
    if let webSocket { return webSocket.userInboundEventTriggered(context: context, event: event) }
    switch event {
    case ChannelEvent.inputClosed, is ChannelShouldQuiesceEvent: context.close(promise: nil)
    default: context.fireUserInboundEventTriggered(event)
    }
  }

  func errorCaught(context: ChannelHandlerContext, error: any Error) {
    if let webSocket { return webSocket.errorCaught(context: context, error: error) }
    if isDeciding { return }
    makeWay(context) { _ in context.fireErrorCaught(error) }
  }
}

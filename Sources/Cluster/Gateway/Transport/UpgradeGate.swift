import HummingbirdCore
import Logging
import NIOCore
import NIOHTTP1
import NIOHTTPTypesHTTP1

/// Sees each request of an HTTP/1.1 connection that `FirstRequest` has not taken, and decides whether the connection
/// becomes a WebSocket (RFC 9110 section 7.8). Any request may ask for that, because proxies reuse connections.
///
/// Upgrades that will fail are refused here, with a status and a reason. A client that is accepted and then closed
/// would reconnect for ever. All other requests go to HTTP, which starts with the first one and ends before the
/// connection becomes a WebSocket. An upgrade waits until all earlier requests have been answered.
///
/// If the first request cannot be parsed, the answer is 400. If none arrives in time, the connection is closed.
final class UpgradeGate: ChannelDuplexHandler, RemovableChannelHandler, Watched {
  typealias InboundIn = HTTPServerRequestPart
  typealias OutboundIn = HTTPServerResponsePart
  typealias OutboundOut = HTTPServerResponsePart

  private enum Phase {
    /// Requests go to HTTP.
    case serving
    /// An upgrade was requested, and the request has not ended yet.
    case asked(HTTPRequestHead, RoomRoute)
    /// The request has ended, and earlier responses are still due.
    case waiting(HTTPRequestHead, RoomRoute)
    case deciding(HTTPRequestHead)
    /// Further input is ignored.
    case ended
  }

  private let admission: UpgradeAdmission
  private let http: HTTPService
  private let isSecure: Bool
  private let firstRequestBy: NIODeadline
  private let logger: Logger
  private let encoder = HTTPResponseEncoder()
  private var decoder = RequestRules.parser()
  private let deadline: RequestDeadline
  /// Handlers that close an HTTP connection properly.
  private var closers: [any RemovableChannelHandler] = []

  private var phase = Phase.serving
  private var requests: RequestChannel?
  /// Responses that are still due.
  private var dueAnswers = 0
  /// The parser stops after the current request, because it asks for an upgrade.
  private var isParserStopping = false
  private let loopContext: LoopContext
  /// Until the first request has come.
  private var newContext: ChannelHandlerContext?

  /// - Parameter firstRequestBy: deadline for the first request's headers.
  init(
    hub: SessionHub, http: HTTPService, isSecure: Bool, firstRequestBy: NIODeadline, loopContext: LoopContext,
    logger: Logger
  ) {
    admission = UpgradeAdmission(hub: hub)
    self.firstRequestBy = firstRequestBy
    self.loopContext = loopContext
    self.http = http
    self.isSecure = isSecure
    self.logger = logger
    deadline = RequestDeadline(within: TimeAmount(hub.settings.requestWithin), metrics: hub.metrics)
  }

  private var settings: GatewaySettings { admission.hub.settings }

  /// This handler and those that it needs before it.
  var handlers: [any ChannelHandler] { [encoder, decoder, deadline, self] }

  func handlerAdded(context: ChannelHandlerContext) {
    newContext = context
    loopContext.watch(self, at: firstRequestBy)
  }

  func look(at now: NIODeadline) -> NIODeadline? {
    newContext?.close(promise: nil)
    return nil
  }

  /// Answers a first request that `FirstRequest` has read.
  func refuse(_ refusal: UpgradeRefusal) {
    guard let context = newContext else { return }
    beginRequests()
    refuse(refusal, isLast: true, context: context)
  }

  func handlerRemoved(context: ChannelHandlerContext) { leave() }

  func channelInactive(context: ChannelHandlerContext) {
    leave()
    context.fireChannelInactive()
  }

  private func leave() {
    phase = .ended
    beginRequests()
    requests?.end()
    requests = nil
  }

  // MARK: - Requests

  func channelRead(context: ChannelHandlerContext, data: NIOAny) {
    let part = unwrapInboundIn(data)
    switch (phase, part) {
    case (.serving, .head(let head)): receive(head, context: context)
    case (.serving, .body): requests?.pipeline.syncOperations.fireChannelRead(data)
    case (.serving, .end):
      requests?.pipeline.syncOperations.fireChannelRead(data)
      if isParserStopping { renewParser(context) }
    case (.asked(let head, let route), .end):
      phase = .waiting(head, route)
      takeTurn(context)
    case (.asked, _), (.waiting, _), (.deciding, _), (.ended, _): break
    }
  }

  /// The first request has come, or none will.
  private func beginRequests() {
    guard newContext != nil else { return }
    newContext = nil
    loopContext.forget(self)
  }

  private func receive(_ head: HTTPRequestHead, context: ChannelHandlerContext) {
    beginRequests()
    if let fault = RequestRules.fault(of: head) {
      guard dueAnswers == 0 else {
        // The refusal must come after the responses that are due, so it is handled like an unparsable request.
        phase = .ended
        requests?.pipeline.syncOperations.fireErrorCaught(HTTPParserError.invalidHeaderToken)
        return
      }
      let problem = Problem(status: 400, code: "bad_request", title: "The request is malformed", detail: fault)
      return refuse(UpgradeRefusal(problem), isLast: true, context: context)
    }
    isParserStopping = RequestRules.stopsParser(head)
    if head.isWebSocketUpgrade, let route = admission.route(for: head) {
      phase = .asked(head, route)
    } else {
      serve(head.withoutUpgrade, context: context)
    }
  }

  private func serve(_ head: HTTPRequestHead, context: ChannelHandlerContext) {
    do {
      let requests = try self.requests ?? beginHTTP(context)
      dueAnswers += 1
      requests.pipeline.syncOperations.fireChannelRead(NIOAny(HTTPServerRequestPart.head(head)))
    } catch {
      logger.error("a connection cannot be served", metadata: ["error": "\(error)"])
      context.close(promise: nil)
    }
  }

  private func beginHTTP(_ context: ChannelHandlerContext) throws -> RequestChannel {
    try addClosers(context)
    let requests = RequestChannel(on: context) { [unowned self] in answered(context) }
    self.requests = requests
    let pipeline = requests.pipeline.syncOperations
    try pipeline.addHandler(UnchunkedResponses())
    try pipeline.addHandler(HTTP1ToHTTPServerCodec(secure: isSecure))
    try pipeline.addHandler(HTTPConnectionStateHandler(idleTimeout: settings.idleHTTP, logger: logger))
    let channel = try HTTPService.AsyncChannel(
      wrappingChannelSynchronously: requests, configuration: .init(isOutboundHalfClosureEnabled: true))
    pipeline.fireChannelActive()
    http.start(on: channel)
    return requests
  }

  private func addClosers(_ context: ChannelHandlerContext) throws {
    guard closers.isEmpty else { return }
    let lingering = LingeringClose(within: TimeAmount(settings.closeWithin))
    let writing = WriteDeadline(within: TimeAmount(settings.requestWithin), metrics: admission.hub.metrics)
    closers = [lingering, writing]
    try context.pipeline.syncOperations.addHandlers([writing, lingering], position: .first)
  }

  private func answered(_ context: ChannelHandlerContext) {
    dueAnswers -= 1
    guard dueAnswers == 0, case .waiting = phase else { return }
    // Deferred, so that HTTP first finishes what it does at the end of a response.
    context.eventLoop.assumeIsolated().execute { self.takeTurn(context) }
  }

  /// Replaces the parser, which after a request for an upgrade passes all bytes on.
  private func renewParser(_ context: ChannelHandlerContext) {
    isParserStopping = false
    let pipeline = context.pipeline.syncOperations
    let (old, new) = (decoder, RequestRules.parser())
    decoder = new
    do {
      try pipeline.addHandler(new, position: .after(old))
      pipeline.removeHandler(old).assumeIsolated().whenComplete { _ in
        self.requests?.pipeline.syncOperations.fireChannelReadComplete()
      }
    } catch {
      context.close(promise: nil)
    }
  }

  // MARK: - WebSockets

  private func takeTurn(_ context: ChannelHandlerContext) {
    guard case .waiting(let head, let route) = phase, dueAnswers == 0 else { return }
    phase = .deciding(head)
    conclude(admission.decide(head, route: route, from: context.channel.remoteAddress), context: context)
  }

  private func conclude(_ decision: UpgradeDecision, context: ChannelHandlerContext) {
    guard case .deciding(let head) = phase else { return }
    switch decision {
    case .admit(let admitted): upgrade(head, admitted, context: context)
    case .refuse(let refusal):
      // A connection whose first request is an upgrade is a WebSocket client's. Behind other requests it may be a
      // proxy's.
      let isLast = requests == nil || !head.isKeepAlive || !isParserStopping
      refuse(refusal, isLast: isLast, context: context)
    case .check(let token):
      let context = NIOLoopBound(context, eventLoop: context.eventLoop)
      let gate = NIOLoopBound(self, eventLoop: context.value.eventLoop)
      context.value.eventLoop.makeFutureOnLoop { await token.decide() }
        .whenSuccess { decision in gate.value.conclude(decision, context: context.value) }
    }
  }

  private func upgrade(_ head: HTTPRequestHead, _ admitted: AdmittedUpgrade, context: ChannelHandlerContext) {
    let (channel, hub) = (context.channel, admission.hub)
    let isLate = requests != nil
    leave()
    let isFlushed = (try? channel.syncOptions?.getOption(.bufferedWritableBytes)) == 0
    if isFlushed, let move = SocketMove.begin(channel, request: head, admitted, hub: hub) {
      let unread = UnreadBytes()
      replaceHTTP(with: unread, context).assumeIsolated().whenComplete { _ in move.finish(unread: unread.bytes) }
    } else {
      _ = replaceHTTP(with: hub.webSocket(for: head, admitted, on: channel, isFirst: false), context)
      // HTTP may have held back a read.
      if isLate { channel.read() }
    }
  }

  /// - Returns: completed when the parser has passed on the bytes that arrived after the request.
  private func replaceHTTP(with next: any ChannelHandler, _ context: ChannelHandlerContext) -> EventLoopFuture<Void> {
    let pipeline = context.pipeline.syncOperations
    for handler in closers + [encoder, deadline] { pipeline.removeHandler(handler, promise: nil) }
    do {
      try pipeline.addHandler(next, position: .after(decoder))
    } catch {
      return context.close()
    }
    defer { pipeline.removeHandler(self, promise: nil) }
    return pipeline.removeHandler(decoder)
  }

  /// - Parameter isLast: whether the connection closes after the refusal.
  private func refuse(_ refusal: UpgradeRefusal, isLast: Bool, context: ChannelHandlerContext) {
    let body = ByteBuffer(bytes: refusal.problem.json)
    var headers: HTTPHeaders = [
      "content-type": "application/problem+json", "content-length": "\(body.readableBytes)",
      "access-control-allow-origin": "*", "date": http.date(), "server": HTTPService.name,
    ]
    headers.add(contentsOf: refusal.headers)
    if isLast { headers.add(name: "connection", value: "close") }
    let head = HTTPResponseHead(
      version: .http1_1, status: HTTPResponseStatus(statusCode: Int(refusal.problem.status)), headers: headers)
    context.write(wrapOutboundOut(.head(head)), promise: nil)
    context.write(wrapOutboundOut(.body(.byteBuffer(body))), promise: nil)
    context.writeAndFlush(wrapOutboundOut(.end(nil)), promise: nil)
    if isLast {
      endOutput(context)
    } else {
      phase = .serving
      renewParser(context)
    }
  }

  private func endOutput(_ context: ChannelHandlerContext) {
    phase = .ended
    do {
      try addClosers(context)
      context.close(mode: .output, promise: nil)
    } catch {
      context.close(promise: nil)
    }
  }

  // MARK: - All else goes through HTTP where it has begun

  func read(context: ChannelHandlerContext) {
    if let requests { requests.pipeline.syncOperations.read() } else { context.read() }
  }

  func channelReadComplete(context: ChannelHandlerContext) {
    requests?.pipeline.syncOperations.fireChannelReadComplete()
    context.fireChannelReadComplete()
  }

  func channelWritabilityChanged(context: ChannelHandlerContext) {
    requests?.pipeline.syncOperations.fireChannelWritabilityChanged()
    context.fireChannelWritabilityChanged()
  }

  func userInboundEventTriggered(context: ChannelHandlerContext, event: Any) {
    let isEnding = event as? ChannelEvent == .inputClosed || event is ChannelShouldQuiesceEvent
    guard let requests else {
      if isEnding { context.close(promise: nil) }
      return
    }
    switch phase {
    // An unreadable upgrade is of no use. HTTP closes the connection after the responses that are due.
    case .asked, .waiting, .deciding: if isEnding { phase = .ended }
    case .serving, .ended: break
    }
    requests.pipeline.syncOperations.fireUserInboundEventTriggered(event)
  }

  func errorCaught(context: ChannelHandlerContext, error: any Error) {
    if case .ended = phase { return }
    guard let requests else { return refuse(UpgradeRefusal(.unparsed(error)), isLast: true, context: context) }
    if error is HTTPParserError { phase = .ended }
    requests.pipeline.syncOperations.fireErrorCaught(error)
    if error is ByteToMessageDecoderError.PayloadTooLargeError { context.close(promise: nil) }
  }
}

extension HTTPRequestHead {
  /// Whether the request asks to become a WebSocket.
  var isWebSocketUpgrade: Bool {
    // The usual spelling needs no parsing.
    headers.first(name: "upgrade") == "websocket"
      || headers[canonicalForm: "upgrade"].contains { $0.lowercased() == "websocket" }
  }

  /// The request without its upgrade. An HTTP/1.0 connection closes after the response, and so does one with CONNECT,
  /// because what follows is not HTTP.
  fileprivate var withoutUpgrade: HTTPRequestHead {
    let isUpgrade = headers.contains(name: "Upgrade") || method == .CONNECT
    guard isUpgrade || !isKeepAlive || version == .http1_0 else { return self }
    var head = self
    if !isKeepAlive || isUpgrade && !RequestRules.stopsParser(self) {
      head.headers.replaceOrAdd(name: "Connection", value: "close")
    }
    head.headers.remove(name: "Upgrade")
    // RFC 9110 section 10.1.1: HTTP/1.0 has no interim responses.
    if version == .http1_0 { head.headers.remove(name: "Expect") }
    return head
  }
}

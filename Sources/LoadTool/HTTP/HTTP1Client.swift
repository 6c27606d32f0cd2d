import NIOCore
import NIOHTTP1
import NIOPosix

/// Requests to one server over HTTP/1.1, which needs no certificate. Each request in flight has a connection, and
/// connections are used again. All calls must be on one event loop.
final class HTTP1Client {
  /// Gets the body of a successful response piece by piece.
  typealias Reader = (ByteBuffer) throws -> Void

  private let dialing: LoadDialing
  private let silence: TimeAmount
  private let eventLoop: any EventLoop
  private var connections: [ObjectIdentifier: HTTP1Connection] = [:]
  private var idle: [HTTP1Connection] = []
  private var dialed = 0
  private var isClosed = false

  /// - Parameter silence: a connection is closed if the server sends nothing for this long.
  init(_ dialing: LoadDialing, silence: TimeAmount, eventLoop: any EventLoop) {
    self.dialing = dialing
    self.silence = silence
    self.eventLoop = eventLoop
  }

  /// - Parameter reader: if given, the body of a response with status 200 goes there and is not kept.
  /// - Returns: completed at the end of the response.
  func send(_ request: WebRequest, reader: Reader? = nil) -> EventLoopFuture<WebResponse> {
    guard !isClosed else { return eventLoop.makeFailedFuture(ChannelError.alreadyClosed) }
    var headers = HTTPHeaders(request.headers.map { ($0.name, $0.value) })
    headers.add(name: "host", value: "\(dialing.target.host):\(dialing.target.port)")
    if request.method != "GET" { headers.add(name: "content-length", value: "\(request.body.count)") }
    let head = HTTPRequestHead(
      version: .http1_1, method: HTTPMethod(rawValue: request.method), uri: request.path, headers: headers)
    let exchange = HTTP1Connection.Exchange(
      head: head, body: request.body, reader: reader, answer: eventLoop.makePromise())
    if let connection = idle.popLast() { connection.begin(exchange) } else { connect(for: exchange) }
    return exchange.answer.futureResult
  }

  private func connect(for exchange: HTTP1Connection.Exchange) {
    let bound = NIOLoopBound(self, eventLoop: eventLoop)
    dialed += 1
    do {
      try dialing.bootstrap(on: eventLoop, number: dialed)
        .channelInitializer { [dialing, silence] channel in
          channel.eventLoop.makeCompletedFuture {
            try dialing.addTLS(to: channel)
            let pipeline = channel.pipeline.syncOperations
            try pipeline.addHandler(IdleStateHandler(allTimeout: silence))
            try pipeline.addHTTPClientHandlers()
            try pipeline.addHandler(HTTP1Connection(of: bound.value, channel))
          }
        }
        .connect(to: dialing.address).assumeIsolated().whenComplete { result in
          do {
            let channel = try result.get()
            let connection = try channel.pipeline.syncOperations.handler(type: HTTP1Connection.self)
            self.connections[ObjectIdentifier(connection)] = connection
            connection.begin(exchange)
            if self.isClosed { channel.close(promise: nil) }
          } catch {
            exchange.answer.fail(error)
          }
        }
    } catch {
      exchange.answer.fail(error)
    }
  }

  fileprivate func isFree(_ connection: HTTP1Connection) { idle.append(connection) }

  fileprivate func hasEnded(_ connection: HTTP1Connection) {
    connections[ObjectIdentifier(connection)] = nil
    idle.removeAll { $0 === connection }
  }

  /// Requests in flight and later ones fail.
  func closeAll() -> [EventLoopFuture<Void>] {
    isClosed = true
    return connections.values.map(\.channel).closeAll()
  }
}

private final class HTTP1Connection: ChannelInboundHandler {
  typealias InboundIn = HTTPClientResponsePart

  struct Exchange {
    let head: HTTPRequestHead
    let body: [UInt8]
    let reader: HTTP1Client.Reader?
    let answer: EventLoopPromise<WebResponse>
  }

  private enum Failure: Error {
    case closed, silent, tooLarge
  }

  private static let maxBodyBytes = 64 << 20

  let channel: any Channel
  private let client: HTTP1Client
  private var exchange: Exchange?
  private var response = WebResponse()
  private var isKeptAlive = false

  init(of client: HTTP1Client, _ channel: any Channel) {
    self.client = client
    self.channel = channel
  }

  func begin(_ exchange: Exchange) {
    guard channel.isActive else { return exchange.answer.fail(Failure.closed) }
    self.exchange = exchange
    channel.write(HTTPClientRequestPart.head(exchange.head), promise: nil)
    if !exchange.body.isEmpty {
      channel.write(HTTPClientRequestPart.body(.byteBuffer(ByteBuffer(bytes: exchange.body))), promise: nil)
    }
    channel.writeAndFlush(HTTPClientRequestPart.end(nil), promise: nil)
  }

  func channelRead(context: ChannelHandlerContext, data: NIOAny) {
    guard let exchange else { return }
    switch unwrapInboundIn(data) {
    case .head(let head):
      response = WebResponse(status: Int(head.status.code), headers: head.headers.map { ($0.lowercased(), $1) })
      isKeptAlive = head.isKeepAlive && exchange.head.isKeepAlive
    case .body(let piece):
      if response.status == 200, let reader = exchange.reader {
        do { try reader(piece) } catch { end(error) }
      } else if response.body.count + piece.readableBytes > Self.maxBodyBytes {
        end(Failure.tooLarge)
      } else {
        response.body += piece.readableBytesView
      }
    case .end:
      self.exchange = nil
      if isKeptAlive { client.isFree(self) } else { end(Failure.closed) }
      exchange.answer.succeed(response)
    }
  }

  func userInboundEventTriggered(context: ChannelHandlerContext, event: Any) {
    if event is IdleStateHandler.IdleStateEvent { end(Failure.silent) }
  }

  func channelInactive(context: ChannelHandlerContext) { end(Failure.closed) }

  func errorCaught(context: ChannelHandlerContext, error: any Error) { end(error) }

  private func end(_ error: any Error) {
    let answer = exchange?.answer
    exchange = nil
    client.hasEnded(self)
    channel.close(promise: nil)
    answer?.fail(error)
  }
}

extension LoadDialing {
  /// One request on a connection of its own.
  func send(_ request: WebRequest, timeout: TimeAmount = .seconds(10)) async throws -> WebResponse {
    var request = request
    request.headers.append(("connection", "close"))
    let eventLoop = MultiThreadedEventLoopGroup.singleton.next()
    return try await eventLoop.flatSubmit { [request] in
      HTTP1Client(self, silence: timeout, eventLoop: eventLoop).send(request)
    }.get()
  }
}

import NIOCore
import NIOHTTP1

/// Answers a connection over the limit and closes it. `/healthz` gets its usual answer, because a restart would
/// send all clients to the other gateways.
///
/// It waits for the first bytes, because a proxy discards a response without a request. Then it reads on for a while,
/// because closing a socket with unread bytes resets it, and the client may lose the response.
final class TurnedAway: ChannelInboundHandler {
  typealias InboundIn = ByteBuffer
  typealias OutboundOut = ByteBuffer

  private let problem: Problem
  private let application: any GatewayApplication
  private let within: TimeAmount
  private var hasAnswered = false
  private var timeout: Scheduled<Void>?

  private static let probe = "GET /healthz "
  private static let alive = ByteBuffer(
    string: "HTTP/1.1 200 OK\r\ncontent-type: text/plain\r\ncontent-length: 3\r\nconnection: close\r\n\r\nok\n")

  init(_ problem: Problem, application: any GatewayApplication, within: TimeAmount) {
    self.application = application
    self.problem = problem
    self.within = within
  }

  private func answer(to request: ByteBuffer) -> ByteBuffer {
    if request.readableBytesView.starts(with: Self.probe.utf8) { return Self.alive }
    var page: ErrorPage?
    if let head = request.withUnsafeReadableBytes({ PlainRequest($0)?.head }), !head.isWebSocketUpgrade {
      page = application.errorPage(
        for: problem, target: head.uri, accept: head.headers.first(name: "accept"),
        languages: head.headers.first(name: "accept-language"))
    }
    let body = page?.html ?? problem.json
    let status = HTTPResponseStatus(statusCode: Int(problem.status))
    var answer = ByteBuffer(
      string: """
        HTTP/1.1 \(status.code) \(status.reasonPhrase)\r
        content-type: \(page == nil ? "application/problem+json" : ErrorPage.type)\r
        content-length: \(body.count)\r
        access-control-allow-origin: *\r
        retry-after: 5\r
        connection: close\r
        \r

        """)
    answer.writeBytes(body)
    return answer
  }

  func handlerAdded(context: ChannelHandlerContext) {
    let channel = context.channel
    timeout = context.eventLoop.scheduleTask(in: within) { channel.close(promise: nil) }
  }

  func handlerRemoved(context: ChannelHandlerContext) { timeout?.cancel() }

  func channelRead(context: ChannelHandlerContext, data: NIOAny) {
    guard !hasAnswered else { return }
    hasAnswered = true
    context.writeAndFlush(wrapOutboundOut(answer(to: unwrapInboundIn(data))), promise: nil)
    context.close(mode: .output, promise: nil)
  }

  func userInboundEventTriggered(context: ChannelHandlerContext, event: Any) {
    if event as? ChannelEvent == .inputClosed { context.close(promise: nil) }
  }
}

extension Refusals.Reason {
  /// What a refused connection is told; nil: nothing.
  var problem: Problem? {
    switch self {
    case .gateway:
      Problem(status: 503, code: "overloaded", title: "The server has too many connections")
    case .address: .addressFull
    case .stopping: nil
    }
  }
}

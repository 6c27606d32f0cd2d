import HTTPTypes
import Hummingbird
import HummingbirdCore
import Link
import Logging
import NIOCore
import NIOHTTPTypes
import Rooms

/// Answers the HTTP requests of one connection, or of one HTTP/2 stream, in order.
struct HTTPService: HTTPChannelHandler {
  typealias AsyncChannel = NIOAsyncChannel<HTTPRequestPart, HTTPResponsePart>

  /// The `Server` header.
  static let name = "stonepot"

  let responder: Responder
  private let respond: @Sendable (Request, any Channel) async throws -> Response
  /// The `Date` header.
  let date: @Sendable () -> String
  private let application: any GatewayApplication
  private let logger: Logger

  init(
    _ responder: some HTTPResponder<GatewayContext>, application: any GatewayApplication, time: any TimeSource,
    logger: Logger
  ) {
    let dates = HTTPDate()
    let date: @Sendable () -> String = { dates.text(at: time.now()) }
    self.date = date
    self.application = application
    self.logger = logger
    let respond: @Sendable (Request, any Channel) async throws -> Response = { request, channel in
      let context = GatewayContext(source: ApplicationRequestContextSource(channel: channel, logger: logger))
      var response = try await responder.respond(to: request, context: context)
      response.headers[.date] = date()
      response.headers[.server] = Self.name
      // Hummingbird answers HEAD of a stream with this length. Leaving it out is always right (RFC 9110 section 8.6).
      if request.method == .head, response.headers[.contentLength] == "0" { response.headers[.contentLength] = nil }
      // Tell clients that reuse connections that this one closes (RFC 9112 section 9.6).
      if request.headers[.connection] == "close" { response.headers[.connection] = "close" }
      return response
    }
    self.respond = respond
    self.responder = { request, writer, channel in
      // RFC 9110 section 10.1.1: the client sends its body after this.
      if request.headers[.expect]?.lowercased() == "100-continue" {
        try await writer.writeInformationalHead(HTTPResponse(status: .continue))
      }
      // A closure cannot consume what it captures.
      var pendingWriter: ResponseWriter? = consume writer
      try await withTaskExecutorPreference(application.runsOnEventLoop(request) ? nil : globalConcurrentExecutor) {
        let response = try await respond(request, channel)
        try await pendingWriter.take()?.write(response: response.head, body: response.body)
      }
    }
  }

  /// Answers a request in a new task.
  func answer(_ request: Request, on channel: any Channel) {
    Task(executorPreference: application.runsOnEventLoop(request) ? LoopExecutor(channel.eventLoop) : nil) {
      do {
        let response = try await respond(request, channel)
        try await response.body.write(ResponseParts(response, to: channel))
      } catch {
        logger.trace("a response could not be written", metadata: ["error": "\(error)"])
        channel.close(promise: nil)
      }
    }
  }

  /// Serves a channel in a new task until it closes.
  func start(on channel: AsyncChannel) {
    Task(executorPreference: LoopExecutor(channel.channel.eventLoop)) {
      await handleHTTP(asyncChannel: channel, logger: logger)
    }
  }

  // MARK: - What the protocol asks for beside its responder

  struct Value: ServerChildChannelValue {
    let channel: any Channel
  }

  func setup(channel: any Channel, logger: Logger) -> EventLoopFuture<Value> {
    channel.eventLoop.makeSucceededFuture(Value(channel: channel))
  }

  func handle(value: Value, logger: Logger) async {}
}

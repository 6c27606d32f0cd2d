import Foundation
import HostnameVerification
package import NIOCore
import NIOHTTP1
import NIOSSL
import RoomCore
import Synchronization
import Traces
import Tracing

/// Sends requests over HTTP/1.1, with a new connection for each unless it asks for keep-alive.
///
/// A host name that a tenant or a browser gives may lead into the operator's own network, and elsewhere at each lookup.
/// So the name is resolved once, its addresses are checked, and the connection goes to exactly such an address. The name
/// is only used for TLS and the `Host` header. Redirects are not followed.
package final class OutgoingClient: Sendable {
  /// Returns the addresses of a host and port. Blocks.
  package typealias LookUp = @Sendable (_ host: String, _ port: Int) throws -> [SocketAddress]

  private struct Server: Hashable {
    let host: String
    let port: Int
    let isSecure: Bool

    init(_ url: OutgoingURL) { (host, port, isSecure) = (url.host, url.port, url.isSecure) }
  }

  private let settings: OutgoingSettings
  private let group: any EventLoopGroup
  /// Requests to one server share the lookup that is under way, so a name that hangs takes one thread.
  private let underWay = Mutex<[Server: EventLoopFuture<([SocketAddress], NIOSSLContext?)>]>([:])
  private let lookUp: LookUp
  private let pool: ConnectionPool<Server>
  /// Created for the first `https` request, because loading the system's certificate authorities is slow and most
  /// servers send no webhooks.
  private let tls: Mutex<NIOSSLContext?>

  /// - Throws: if the authority that the settings name cannot be read.
  package init(
    settings: OutgoingSettings, group: any EventLoopGroup,
    lookUp: @escaping LookUp = { try HostLookup.addresses(of: $0, port: $1) }
  ) throws {
    tls = Mutex(try settings.authority.map { try Self.makeTLS(authority: $0) })
    self.settings = settings
    self.group = group
    self.lookUp = lookUp
    pool = ConnectionPool(maxCount: settings.maxIdleConnections, idleTimeout: settings.idleTimeout)
  }

  private static func makeTLS(authority: String?) throws -> NIOSSLContext {
    var configuration = TLSConfiguration.makeClientConfiguration()
    configuration.minimumTLSVersion = .tlsv12
    configuration.certificateVerification = .fullVerification
    if let authority { configuration.additionalTrustRoots = [.file(authority)] }
    return try NIOSSLContext(configuration: configuration)
  }

  /// Blocks while it reads files.
  private func tlsContext() throws -> NIOSSLContext {
    try tls.withLock { tls in
      if let tls { return tls }
      let made = try Self.makeTLS(authority: nil)
      tls = made
      return made
    }
  }

  /// - Parameter isTrusted: whether the operator has chosen the server. Then it may be in a private network and without TLS.
  package func send(
    _ request: OutgoingRequest, isTrusted: Bool = false
  ) async -> Result<HTTPAnswer, AttemptFailure> {
    guard let parent = request.trace ?? TraceParent.current else { return await attempt(request, isTrusted: isTrusted) }
    // Without the URL, which may be a secret down to its host.
    let span = TraceSpan(request.method.rawValue, kind: .client, parent: parent)
    defer { span.end() }
    span.set("http.request.method", request.method.rawValue)
    var request = request
    if request.trace != nil { request.headers.append(("traceparent", (span.asParent ?? parent).text)) }
    let result = await attempt(request, isTrusted: isTrusted)
    switch result {
    case .success(let answer):
      span.set("http.response.status_code", answer.status)
      if answer.status >= 300 { span.fail("\(answer.status)") }
    case .failure(let failure): span.fail(failure == .timedOut ? "timeout" : "no_answer")
    }
    return result
  }

  private func attempt(_ request: OutgoingRequest, isTrusted: Bool) async -> Result<HTTPAnswer, AttemptFailure> {
    let allowsLocal = isTrusted || settings.allowsPrivateAddresses
    guard request.url.isSecure || allowsLocal else { return .failure(.insecure) }
    // A trusted connection may lead to an address that others must not reach.
    let isPooled = request.keepsAlive && !isTrusted
    let deadline = NIODeadline.now() + TimeAmount(request.timeout ?? settings.attemptLimit)
    if isPooled, let channel = pool.take(to: Server(request.url)) {
      let result = await response(on: channel.eventLoop, deadline: deadline) { promise in
        channel.eventLoop.submit { try self.reuse(channel, for: request, promise) }
      }
      switch result {
      case .success, .failure(.timedOut), .failure(.cancelled): return result
      // The server may have closed the idle connection just now.
      case .failure: break
      }
    }
    let loop = group.next()
    return await response(on: loop, deadline: deadline) { promise in
      connect(to: request.url, allowsLocal: allowsLocal, on: loop) { channel in
        let exchange = self.makeExchange(request, on: channel, isPooled: isPooled, promise)
        try channel.pipeline.syncOperations.addHTTPClientHandlers()
        try channel.pipeline.syncOperations.addHandler(exchange)
      }
    }
  }

  /// The previous exchange has stayed in the pipeline, to close the connection after an error.
  private func reuse(_ channel: any Channel, for request: OutgoingRequest, _ promise: EventLoopPromise<HTTPAnswer>)
    throws
  {
    let pipeline = channel.pipeline.syncOperations
    let exchange = makeExchange(request, on: channel, isPooled: true, promise)
    guard channel.isActive else { throw AttemptFailure.ended }
    pipeline.removeHandler(try pipeline.handler(type: HTTPExchange.self), promise: nil)
    try pipeline.addHandler(exchange)
    exchange.send(context: try pipeline.context(handler: exchange))
  }

  /// When the attempt ends, the connection is closed or goes to the pool, before the caller resumes.
  private func makeExchange(
    _ request: OutgoingRequest, on channel: any Channel, isPooled: Bool, _ promise: EventLoopPromise<HTTPAnswer>
  ) -> HTTPExchange {
    let response = channel.eventLoop.makePromise(of: HTTPAnswer.self)
    let exchange = HTTPExchange(
      request.head, request.body, maxBytes: request.keptBytes ?? settings.maxAnswerBytes,
      keptBytes: request.keptBytes ?? settings.keptAnswerBytes, promise: response)
    response.futureResult.assumeIsolated().whenComplete { [pool] result in
      if isPooled, exchange.isReusable {
        pool.put(channel, to: Server(request.url))
      } else {
        channel.close(promise: nil)
      }
      promise.completeWith(result)
    }
    promise.futureResult.cascadeFailure(to: response)
    return exchange
  }

  private func response(
    on loop: any EventLoop, deadline: NIODeadline, send: (EventLoopPromise<HTTPAnswer>) -> EventLoopFuture<Void>
  ) async -> Result<HTTPAnswer, AttemptFailure> {
    let promise = loop.makePromise(of: HTTPAnswer.self)
    let timeout = loop.scheduleTask(deadline: deadline) { promise.fail(AttemptFailure.timedOut) }
    defer { timeout.cancel() }
    send(promise).cascadeFailure(to: promise)
    do {
      return .success(
        try await withTaskCancellationHandler {
          try await promise.futureResult.get()
        } onCancel: {
          promise.fail(AttemptFailure.cancelled)
        })
    } catch {
      return .failure(AttemptFailure(error))
    }
  }

  /// Opens a connection that the caller keeps.
  ///
  /// - Parameters:
  ///   - allowsLocal: whether the server may be in a private network, as one that the operator has chosen.
  ///   - prepare: adds the handlers behind TLS. It is called on `loop`, once the connection is open.
  package func connect(
    to url: OutgoingURL, allowsLocal: Bool, on loop: any EventLoop,
    prepare: @escaping @Sendable (any Channel) throws -> Void
  ) -> EventLoopFuture<Void> {
    find(Server(url), on: loop)
      .flatMapThrowing { addresses, tls in (try Self.allowed(addresses, allowsLocal: allowsLocal), tls) }
      .flatMap { addresses, tls in
        HappyEyeballs(addresses: addresses, loop: loop).connect { channel in
          if let tls { try channel.pipeline.syncOperations.addHandlers(NamedPeer.handlers(tls, host: url.host)) }
          try prepare(channel)
        }
      }
  }

  /// Each lookup has its own thread, because one that hangs cannot be cancelled, and would block a pool.
  private func find(_ server: Server, on loop: any EventLoop) -> EventLoopFuture<([SocketAddress], NIOSSLContext?)> {
    underWay.withLock { underWay in
      if let shared = underWay[server] { return shared }
      guard underWay.count < settings.maxLookups else {
        return loop.makeFailedFuture(AttemptFailure.unresolved("too many DNS lookups are under way"))
      }
      let found = loop.makePromise(of: ([SocketAddress], NIOSSLContext?).self)
      Thread.detachNewThread {
        let result = Result {
          (try self.lookUp(server.host, server.port), server.isSecure ? try self.tlsContext() : nil)
        }
        self.underWay.withLock { $0[server] = nil }
        found.completeWith(result)
      }
      underWay[server] = found.futureResult
      return found.futureResult
    }.hop(to: loop)
  }

  /// - Throws: if none of the addresses is allowed.
  private static func allowed(_ addresses: [SocketAddress], allowsLocal: Bool) throws(AttemptFailure) -> [SocketAddress]
  {
    guard let first = addresses.first else { throw .unresolved("it has no address") }
    let allowed = addresses.filter { address in
      switch address.addressBytes.map({ AddressKind($0) }) {
      case .global?: true
      case .local?: allowsLocal
      case .unusable?, nil: false
      }
    }
    guard !allowed.isEmpty else { throw .refusedAddress(first.ipAddress ?? "an address of another kind") }
    return allowed
  }
}

extension AttemptFailure {
  /// A short description for the log of attempts.
  package init(_ error: any Error) {
    let reason = String("\(error)".prefix(200))
    switch error {
    case let failure as AttemptFailure: self = failure
    case let failure as IOError: self = .unreachable(String(cString: strerror(failure.errnoCode)))
    case is NIOSSLError, is NIOSSLExtraError, is BoringSSLError, is NamedPeer.Stranger: self = .untrusted(reason)
    case is HTTPParserError: self = .malformed(reason)
    default: self = .unreachable(reason)
    }
  }
}

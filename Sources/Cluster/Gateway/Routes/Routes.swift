import HTTPTypes
package import Hummingbird
import JSONText
import Link
import NIOCore
import RoomCore
import Rooms
package import Store

/// The HTTP routes of every gateway, and its application's.
package struct Routes: Sendable {
  package let hub: SessionHub
  let metrics: PrometheusRegistry
  /// Why the process cannot serve now; nil if it can.
  let hindrance: @Sendable () async -> String?
  /// Nil if operators cannot ask this process.
  package let cluster: (any ClusterControl)?
  /// For operators who look at rooms; nil if this process has no store.
  package let store: (any RoomStore & RecordStore)?

  func router() -> Router<GatewayContext> {
    let router = Router(context: GatewayContext.self, options: .autoGenerateHeadEndpoints)
    router.add(middleware: RequestMetricsMiddleware())
    if let sampler = hub.settings.sampler { router.add(middleware: TraceRule(sampler: sampler)) }
    router.add(middleware: HostRule())
    router.add(middleware: CrossOriginRule(allowedOrigins: hub.settings.allowedOrigins))
    router.add(middleware: ErrorPageMiddleware(application: hub.application))
    if hub.settings.tokens == nil, hub.settings.waitsFor == nil {
      router.add(middleware: OpenModeRule(refusal: hub.application.openModeRefusal))
    }
    if !hub.settings.trustedProxies.isEmpty {
      router.add(
        middleware: ProxyRule(
          proxies: hub.settings.trustedProxies, connections: hub.addresses,
          uncountedRoutes: hub.application.uncountedRoutes))
    }
    hub.application.addRoutes(to: router, beside: self)
    router.get("healthz") { _, _ in Self.text("ok\n") }
    router.get("readyz") { _, _ in await ready() }
    router.get("metrics") { request, context in
      if !hub.hasMetricsToken(request) { try hub.admitMonitor(request, context) }
      return Self.text(metrics.render(), contentType: "text/plain; version=0.0.4; charset=utf-8")
    }
    if hub.settings.waitsFor != nil {
      router.add(middleware: StartingRule())
      return router
    }
    if let cluster {
      ClusterRoutes(control: cluster, hub: hub).add(to: router)
      QuarantineRoutes(hub: hub, store: store).add(to: router)
    }
    if hub.settings.takesClients {
      if let tokens = hub.settings.tokens {
        router.get(".well-known/jwks.json") { _, _ in Self.keySet(of: tokens) }
      }
      for path in ["parties/**", "party/**"] as [RouterPath] {
        router.get(path) { request, _ in try await readRoom(request) }
      }
    }
    // Added last, when all routes are known.
    router.add(middleware: MethodRule(router.routes))
    return router
  }

  /// The public keys for checking tokens (RFC 7517). Cached no longer than a new key takes to come into use.
  private static func keySet(of tokens: RoomTokens) -> Response {
    var response = Response(json: tokens.publicKeys)
    response.headers[.contentType] = "application/jwk-set+json"
    response.headers[.cacheControl] = "public, max-age=60"
    return response
  }

  private func ready() async -> Response {
    guard let reason = hub.isStopping ? "stopping" : await hindrance() else { return Self.text("ready\n") }
    return Self.text("\(reason)\n", status: .serviceUnavailable)
  }

  /// The state as JSON, as in a `sync`.
  private func readRoom(_ request: Request) async throws -> Response {
    let (room, reader) = try await hub.admit(toRoom: request)
    switch await hub.link.read(room, for: reader) {
    case .refused(let notice): throw Problem(refusedByRoom: notice)
    case .state(let text): return Response(json: text)
    case .empty: throw hub.application.emptyRoom
    case .crowded: throw Problem(status: 503, .crowded)
    case .unavailable: throw Problem.unreadableRoom
    }
  }

  private static func text(
    _ text: String, status: HTTPResponse.Status = .ok, contentType: String = "text/plain; charset=utf-8"
  ) -> Response {
    Response(
      status: status, headers: [.contentType: contentType], body: ResponseBody(byteBuffer: ByteBuffer(string: text)))
  }
}

extension Response {
  package init(json text: [UInt8], status: HTTPResponse.Status = .ok) {
    self.init(
      status: status, headers: [.contentType: "application/json", .cacheControl: "no-store"],
      body: ResponseBody(byteBuffer: ByteBuffer(bytes: text)))
  }
}

extension Problem {
  package init(_ error: HTTPError) {
    let isUnknown = error.status == .notFound
    self.init(
      status: UInt(error.status.code), code: isUnknown ? "not_found" : "bad_request",
      title: isUnknown ? "There is nothing at this path" : "The request is not valid", detail: error.body)
  }

  package var response: Response {
    var headers: HTTPFields = [.contentType: "application/problem+json"]
    if status == 401 { headers[.wwwAuthenticate] = "Bearer" }
    if code == "store_unavailable" || code == "overloaded" { headers[.retryAfter] = "1" }
    if status == 415 { (headers[.accept], headers[.acceptEncoding]) = ("application/json", "identity") }
    return Response(
      status: .init(code: Int(status)), headers: headers, body: ResponseBody(byteBuffer: ByteBuffer(bytes: json)))
  }
}

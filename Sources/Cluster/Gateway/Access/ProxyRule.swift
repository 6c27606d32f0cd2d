import HTTPTypes
import Hummingbird
import NIOCore

/// Finds the client of a request that a trusted proxy has sent, and counts the request as one of its connections.
struct ProxyRule: RouterMiddleware {
  let proxies: TrustedProxies
  let connections: AddressConnections
  let uncountedRoutes: Set<String>

  func handle(
    _ request: Request, context: GatewayContext,
    next: (Request, GatewayContext) async throws -> Response
  ) async throws -> Response {
    var context = context
    context.proxiedClient = proxies.client(
      behind: ClientAddress(of: context.channel.remoteAddress), forwardedFor: request.headers[values: .forwardedFor])
    if let route = context.endpointPath, uncountedRoutes.contains(route) { return try await next(request, context) }
    let place: AddressConnections.Place?
    do throws(Problem) {
      place = try connections.enter(context.proxiedClient)
    } catch {
      var refusal = error.response
      refusal.headers[.retryAfter] = "5"
      return refusal
    }
    defer { withExtendedLifetime(place) {} }
    var response = try await next(request, context)
    // A stream counts until it ends.
    if place != nil, response.body.contentLength == nil {
      response.body = ResponseBody { [body = response.body] writer in
        defer { withExtendedLifetime(place) {} }
        try await body.write(writer)
      }
    }
    return response
  }
}

import HTTPTypes
import Hummingbird

/// Tells browsers what pages of other origins may do (CORS), and answers `OPTIONS`.
///
/// Any page may read, and `POST` with a token. Everything else is for the origins of `--origins`, or for all if there
/// are none. Browsers send no credentials automatically here, so a page only has the rights of the key or token that it
/// knows.
struct CrossOriginRule: RouterMiddleware {
  /// Empty: any origin.
  let allowedOrigins: Set<String>

  func handle(
    _ request: Request, context: GatewayContext,
    next: (Request, GatewayContext) async throws -> Response
  ) async throws -> Response {
    var response: Response
    if request.method == .options {
      response = preflight(for: request.headers[.origin])
    } else {
      do {
        response = try await next(request, context)
      } catch let problem as Problem {
        response = problem.response
      } catch let error as HTTPError {
        response = Problem(error).response
      }
      response.headers[.accessControlExposeHeaders] = Self.readable
    }
    response.headers[.accessControlAllowOrigin] = "*"
    // The client would read a body as the beginning of the next response.
    return request.method == .head ? response.createHeadResponse() : response
  }

  private func preflight(for origin: String?) -> Response {
    let isNamed = allowedOrigins.isEmpty || origin.map { allowedOrigins.contains($0) } ?? false
    return Response(
      status: .noContent,
      headers: [
        .accessControlAllowMethods: isNamed ? Self.methods : "GET, POST, OPTIONS",
        .accessControlAllowHeaders: isNamed ? Self.sendable : "Authorization, Content-Type",
        .accessControlMaxAge: "86400", .vary: "Origin",
      ])
  }

  private static let methods = "GET, HEAD, POST, PUT, PATCH, DELETE, OPTIONS"

  /// Request headers in openapi.json, and those of W3C Trace Context.
  private static let sendable = """
    Authorization, Content-Type, If-Match, If-None-Match, Idempotency-Key, Last-Event-ID, MCP-Protocol-Version, Mcp-Session-Id, \
    Mcp-Method, Mcp-Name, Prefer, Stonepot-Customer-Link, Stonepot-Session, traceparent, tracestate
    """

  /// Response headers that pages may read.
  private static let readable = """
    Allow, Date, ETag, Location, Mcp-Session-Id, RateLimit, RateLimit-Policy, Retry-After, Stonepot-Ignored-Fields, \
    WWW-Authenticate
    """
}

import HTTPTypes
import Hummingbird

/// Refuses a `Host` or `:authority` that is too long for a name. It becomes a part of links, QR codes and records.
struct HostRule: RouterMiddleware {
  /// A name has at most 255 bytes (RFC 1035 section 2.3.4), and a port 5 digits.
  static let maxBytes = 261

  func handle(
    _ request: Request, context: GatewayContext,
    next: (Request, GatewayContext) async throws -> Response
  ) async throws -> Response {
    guard request.head.authority?.utf8.count ?? 0 > Self.maxBytes else { return try await next(request, context) }
    return Problem(
      status: 400, code: "bad_request", title: "The request is malformed",
      detail: "Host has at most \(Self.maxBytes) bytes"
    ).response
  }
}

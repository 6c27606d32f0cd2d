import HTTPTypes
import Hummingbird

/// Keeps the internet out of a server in open mode. The proxy that `stonepot setup` configures marks its requests, and
/// may outlive the settings that went with it.
struct OpenModeRule: RouterMiddleware {
  static let refusal = Problem(
    status: 503, code: "open_mode", title: "The server is not ready for guests",
    detail: "it runs in open mode: run `sudo stonepot setup` on its machine")

  func handle(
    _ request: Request, context: GatewayContext,
    next: (Request, GatewayContext) async throws -> Response
  ) async throws -> Response {
    request.headers.contains(.fromPublic) ? Self.refusal.response : try await next(request, context)
  }
}

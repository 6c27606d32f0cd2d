import HTTPTypes
import Hummingbird

/// Keeps the internet out of a server in open mode. The proxy that `stonepot setup` configures marks its requests, and
/// may outlive the settings that went with it.
struct OpenModeRule: RouterMiddleware {
  let refusal: Problem

  func handle(
    _ request: Request, context: GatewayContext,
    next: (Request, GatewayContext) async throws -> Response
  ) async throws -> Response {
    request.headers.contains(.fromPublic) ? refusal.response : try await next(request, context)
  }
}

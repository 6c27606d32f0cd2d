import BackOffice
import Gateway
import HTTPTypes
import Hummingbird
import RecordCore
import RoomCore
import Synchronization

/// Refuses visitors of restaurants that do not exist on all routes that may store or pay for something, new ones included.
///
/// Quotas are by tenant, so each made-up name would have its own. Other routes without a key take their tenant from a token,
/// a link or a stored code, or need its consent in the store.
final class RestaurantGate: RouterMiddleware {
  private static let root = "/v1/restaurants/{tenant}/"
  /// They only find what is stored, and are sent with POST for their bodies.
  private static let searches = Set(
    ["visits", "circles/search", "circle-invitations/preview", "menu/understand"].map { root + $0 })

  private let directory: Directory
  private let authority: Authority
  /// Only tenants that exist, so strangers cannot make it grow.
  private let known: Mutex<Set<TenantID>>

  /// - Parameter builtIn: tenants that have a page without being stored.
  init(directory: Directory, authority: Authority, builtIn: [TenantID?]) {
    (self.directory, self.authority) = (directory, authority)
    known = Mutex(Set(builtIn.compactMap(\.self)))
  }

  func handle(
    _ request: Request, context: GatewayContext, next: (Request, GatewayContext) async throws -> Response
  ) async throws -> Response {
    guard let route = context.endpointPath, route.hasPrefix(Self.root), !Self.searches.contains(route),
      ![.get, .head, .delete].contains(request.method)
    else { return try await next(request, context) }
    let tenant = try RecordCall.requireTenantName(context.parameter("tenant") ?? "")
    if known.withLock({ $0.contains(tenant) }) { return try await next(request, context) }
    try authority.count(address: context.rateLimitKey)
    return try await Problem.translating {
      guard try await directory.isTaken(tenant) else {
        throw Problem(status: 404, code: "not_found", title: "There is no such tenant")
      }
      known.withLock { _ = $0.insert(tenant) }
      return try await next(request, context)
    }
  }
}

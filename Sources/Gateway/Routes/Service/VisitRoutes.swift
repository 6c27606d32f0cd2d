import Hummingbird
import Records

/// What a browser has ordered before, and with whom.
struct VisitRoutes: Sendable {
  let services: RecordServices
  let guests: GuestAccess
  let urls: RoomURLs
  let authority: Authority

  /// - Parameter tenant: the routes below a tenant's path.
  func add(to router: Router<GatewayContext>, tenant: RouteGroup) {}
}

import Hummingbird
import Records

/// The sittings at tables, for their guests and for staff.
struct SittingRoutes: Sendable {
  let services: RecordServices
  let guests: GuestAccess
  let urls: RoomURLs
  let authority: Authority

  /// - Parameter tenant: the routes below a tenant's path.
  func add(to router: Router<GatewayContext>, tenant: RouteGroup) {}
}

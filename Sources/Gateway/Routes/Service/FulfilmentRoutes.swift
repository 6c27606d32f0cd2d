import Hummingbird
import Records

/// Where and when an order is wanted, and pausing orders.
struct FulfilmentRoutes: Sendable {
  let services: RecordServices
  let guests: GuestAccess
  let urls: RoomURLs
  let authority: Authority

  /// - Parameter tenant: the routes below a tenant's path.
  func add(to router: Router<GatewayContext>, tenant: RouteGroup) {}
}

import Hummingbird
import Records

/// Invoices and credit notes, for guests and for staff.
struct InvoiceRoutes: Sendable {
  let services: RecordServices
  let guests: GuestAccess
  let urls: RoomURLs
  let authority: Authority

  /// - Parameter tenant: the routes below a tenant's path.
  func add(to router: Router<GatewayContext>, tenant: RouteGroup) {}
}

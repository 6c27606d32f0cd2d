import Hummingbird
import Records
import Rooms

/// All routes under `/v1/tenants`.
struct TenantAPI: Sendable {
  let services: RecordServices
  let settings: GatewaySettings
  let authority: Authority
  let time: any TimeSource

  /// Without tokens everybody may start an order.
  var guests: GuestAccess {
    GuestAccess(
      services.orders, rule: settings.tokens == nil ? .anybody : .invited, ordersPerTable: settings.ordersPerTable)
  }

  func add(to router: Router<GatewayContext>) {
    TenantRoutes(directory: services.directory, authority: authority).add(to: router)
    DirectoryRoutes(services: services).add(to: router)
    WebhookRoutes(webhooks: services.webhooks).add(to: router)
    EventRoutes(feed: services.feed, authority: authority).add(to: router)
    let urls = RoomURLs(settings: settings, time: time)
    StaffRoutes(directory: services.directory, urls: urls, authority: authority).add(to: router)
    CollaborativeOrderRoutes(services: services, urls: urls).add(to: router)
    let starts = settings.ordersPerAddress.map { OrderStarts(perHour: $0, time: time) }
    GuestRoutes(services: services, guests: guests, urls: urls, authority: authority, starts: starts).add(to: router)
    let own = OwnRecordRoutes(services: services, urls: urls, authority: authority)
    own.add(to: router)
    NoticeRoutes(notices: services.notices, guests: guests, own: own).add(to: router)
    let payments = services.payments
    GuestPaymentRoutes(payments: payments, orders: services.orders, guests: guests, urls: urls, authority: authority)
      .add(to: router)
    BillRoutes(payments: payments, urls: urls).add(to: router)
    ProviderRoutes(payments: payments, authority: authority).add(to: router)
    AssistantRoutes(services: services, urls: urls).add(to: router)
  }
}

import Gateway
import Hummingbird
import NIOCore
import Orders
import Rooms

/// All routes that need the records.
struct TenantAPI: Sendable {
  let services: RecordServices
  let settings: APISettings
  let authority: Authority
  let time: any TimeSource
  /// Nil: no limit.
  let starts: OrderStarts?

  var guests: GuestAccess { services.guests(settings) }

  func add(to router: Router<GatewayContext>) {
    let (tenant, urls, payments) = (router.ofTenant, RoomURLs(settings: settings, time: time), services.payments)
    TenantRoutes(services: services, authority: authority).add(to: router)
    SetupRoutes(services: services, urls: urls, authority: authority, tries: SetupTries(time: time)).add(to: router)
    CustomerRoutes(services: services, urls: urls).add(to: tenant)
    CircleRoutes(services: services).add(to: tenant)
    OrderRoutes(services: services).add(to: tenant)
    MenuRoutes(services: services).add(to: tenant)
    PictureRoutes(directory: services.directory, time: time).add(to: router)
    WebhookRoutes(webhooks: services.webhooks).add(to: tenant)
    EventRoutes(feed: services.feed, authority: authority).add(to: tenant)
    StaffRoutes(directory: services.directory, urls: urls, authority: authority).add(to: router)
    CollaborativeOrderRoutes(services: services, urls: urls).add(to: tenant)
    BillRoutes(payments: payments, urls: urls).add(to: tenant)
    VoiceSettingsRoutes(services: services).add(to: tenant)
    AssistantRoutes(services: services, urls: urls).add(to: tenant)

    let rooms = RoomAccess(guests: guests, urls: urls, authority: authority)
    let shedder = settings.shedLatency.map { LoadShedder(target: TimeAmount($0)) }
    GuestRoutes(services: services, rooms: rooms, starts: starts, shedder: shedder).add(to: router)
    let own = OwnRecordRoutes(services: services, urls: urls, authority: authority)
    own.add(to: router.group("v1/me"))
    let notices = NoticeRoutes(notices: services.notices, rooms: rooms, own: own)
    notices.add(to: router)
    VisitRoutes(
      visits: Visits(guests), notices: notices, authority: authority, starts: starts,
      knowsAddresses: rooms.urls.settings.knowsAddresses
    ).add(to: router)
    OwnCircleRoutes(services: services, rooms: rooms, notices: notices, starts: starts).add(to: router)
    GuestPaymentRoutes(payments: payments, orders: services.orders, rooms: rooms).add(to: router)
    FulfilmentRoutes(services: services, rooms: rooms).add(to: router, tenant: tenant)
    SittingRoutes(services: services, rooms: rooms).add(to: router, tenant: tenant)
    ChangeRoutes(services: services, rooms: rooms).add(to: router, tenant: tenant)
    InvoiceRoutes(services: services, rooms: rooms).add(to: router, tenant: tenant)
    DictationRoutes(services: services, rooms: rooms, knowsAddresses: settings.knowsAddresses)
      .add(to: router, tenant: tenant)
    ProviderRoutes(payments: payments, authority: authority).add(to: router)
  }
}

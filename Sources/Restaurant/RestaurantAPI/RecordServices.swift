package import Assistant
package import BackOffice
package import Dictation
import Gateway
package import Ordering
package import Orders
package import RecordCore
package import Tenants
package import Voice

/// The records, and the operations that span records and rooms, for a gateway.
package struct RecordServices: Sendable {
  let directory: Directory
  let feed: EventFeed
  let menuCache: MenuCache
  let menuSearch: MenuSearch
  /// Nil if the operator has named no server for it.
  let transcriber: Transcriber?
  let orders: CollaborativeOrders
  let webhooks: Webhooks
  let payments: Payments
  let notices: Notices
  let voice: VoiceAccounts
  /// Nil if the operator has named no provider.
  let voiceClient: VoiceClient?
  let assistant: Assistant
  /// The settings shared by all tenants.
  let tenant: TenantContext
  /// Returns a new unique name.
  let makeName: @Sendable () -> String

  package init(
    directory: Directory, feed: EventFeed, menuCache: MenuCache, menuSearch: MenuSearch,
    transcriber: Transcriber? = nil,
    orders: CollaborativeOrders, webhooks: Webhooks,
    payments: Payments, notices: Notices, assistant: Assistant, tenant: TenantContext,
    voice: VoiceAccounts, voiceClient: VoiceClient?,
    makeName: @escaping @Sendable () -> String
  ) {
    self.directory = directory
    self.feed = feed
    self.menuCache = menuCache
    self.menuSearch = menuSearch
    self.transcriber = transcriber
    self.orders = orders
    self.webhooks = webhooks
    self.payments = payments
    self.notices = notices
    self.voice = voice
    self.voiceClient = voiceClient
    self.assistant = assistant
    self.tenant = tenant
    self.makeName = makeName
  }

  /// Without tokens everybody may start an order.
  func guests(_ settings: APISettings) -> GuestAccess {
    GuestAccess(
      orders, rule: settings.gateway.tokens == nil ? .anybody : .invited, ordersPerTable: settings.ordersPerTable)
  }
}

package import Gateway
package import RoomCore

/// Limits of the restaurant's routes. Each comment says what changing the value costs.
package struct APISettings: Sendable {
  package var gateway = GatewaySettings()
  /// False if all clients may have the address of a proxy that is not trusted. Then speech is not counted by address.
  package var knowsAddresses = true
  /// Orders per hour that visitors of one address may start on a tenant's page; nil: no limit. A restaurant whose guests
  /// share an address needs as many as it has tables.
  package var ordersPerAddress: Int? = 200
  /// Orders per hour that a table's code may start; nil: no limit. A table needs a few, a code at a counter more. Whoever
  /// has a photo of the code can send so many to the kitchen.
  package var ordersPerTable: Int? = 30
  /// New orders are refused while the average latency of `POST /v1/guests` is above this; nil: never. Less: refusals
  /// begin before the cluster is fully used. More: admitted guests wait longer during an overload.
  package var shedLatency: Duration?
  /// Requests for records per second and API key, participant or customer, or else per address, with a burst of two
  /// seconds' worth; nil: no limit. A tenant's server that looks up several customers per phone call needs some tens.
  package var requestsPerSecond: Int? = 100
  /// Conversations in total. Each has a second connection, and passes about 100 KB per second through its event loop.
  package var maxConversations = 200
  /// How long a conversation may be silent. Less ends it while a guest reads the menu; more is paid for.
  package var conversationSilence: Duration = .seconds(60)
  /// How long a participant is shown as speaking unless the client repeats it. Less cuts short those that never do.
  package var speakingLasts: Duration = .seconds(30)
  /// The tenant whose page is at `/`; nil: the only tenant with a menu, or the sample menu.
  package var restaurant: TenantID?
  /// The order page with files from a folder; nil: the built-in one.
  package var page: OrderPage?

  package init() {}
}

/// Settings for a worker that sends deliveries until they arrive. The defaults are those of webhooks. Each comment says what
/// changing the value costs.
package struct DeliverySettings: Sendable {
  package var requests: OutgoingSettings
  /// The number of simultaneous attempts of the worker. Each needs a descriptor.
  package var concurrency = 64
  /// How many of them one tenant has, beside those that it earns.
  package var concurrencyPerTenant = 16
  /// The number of simultaneous attempts per receiver, so that a slow one does not block others. For webhooks at most a
  /// quarter of a tenant's.
  package var concurrencyPerEndpoint = 4
  /// How many more a receiver and a tenant can earn by answering promptly. Less: distant receivers get fewer events a
  /// second. More: one that begins to hang holds more connections.
  package var earnedConcurrency = 28
  /// How long a claim may wait for its attempt before it is given back. More: an endpoint that was changed or disabled
  /// gets requests for longer. Less: more writes when receivers slow down.
  package var holdLimit: Duration = .seconds(5)
  /// How long a delivery belongs to a worker. Longer than an attempt and storing its result, with some time for clocks
  /// that differ. Less: two workers may send the same event. More: after a crash deliveries wait longer.
  package var lease: Duration = .seconds(60)
  /// The pause between two visits to the store; a tenth of it while there is a backlog. Less: smaller batches, so more
  /// statements. More: deliveries are later.
  package var gathering: Duration = .milliseconds(250)
  /// How often a worker looks for due deliveries without having been told of any: for retries, and if news is lost.
  /// `PollThrottle` skips most of these at rest.
  package var pollInterval: Duration = .seconds(1)
  /// How long attempts may continue when the worker stops. It is part of the node's shutdown time.
  package var stopLimit: Duration = .seconds(3)
  /// How long ended deliveries are kept.
  package var retention: Duration = .seconds(30 * 24 * 3600)
  package var schedule = RetrySchedule()

  package init(_ requests: OutgoingSettings = OutgoingSettings()) { self.requests = requests }
}

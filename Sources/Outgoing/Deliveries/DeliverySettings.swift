/// Settings for a worker that sends deliveries until they arrive. The defaults are those of webhooks. Each comment says what
/// changing the value costs.
package struct DeliverySettings: Sendable {
  package var requests: OutgoingSettings
  /// The number of simultaneous attempts per receiver, so that a slow one does not block others. For webhooks at most a
  /// quarter of all.
  package var concurrencyPerEndpoint = 4
  /// How long a delivery belongs to a worker. Longer than an attempt and storing its result, with some time for clocks
  /// that differ. Less: two workers may send the same event. More: after a crash deliveries wait longer.
  package var lease: Duration = .seconds(60)
  /// How often a worker looks for due deliveries.
  package var pollInterval: Duration = .seconds(1)
  /// How long attempts may continue when the worker stops. It is part of the node's shutdown time.
  package var stopLimit: Duration = .seconds(3)
  /// How long ended deliveries are kept.
  package var retention: Duration = .seconds(30 * 24 * 3600)
  package var schedule = RetrySchedule()

  package init(_ requests: OutgoingSettings = OutgoingSettings()) { self.requests = requests }
}

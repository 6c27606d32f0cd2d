package import Metrics

package struct GatewayMetrics: Sendable {
  let connections = Meter(label: "stonepot_connections")
  let sessions = Meter(label: "stonepot_sessions")
  let messagesReceived = Counter(label: "stonepot_messages_received_total")
  let framesSent = Counter(label: "stonepot_frames_sent_total")
  let rateLimited = Counter(label: "stonepot_messages_rate_limited_total")
  package let refusedTenantConnections = Counter(label: "stonepot_tenant_connections_refused_total")
  let limitedTenantMessages = Counter(label: "stonepot_tenant_messages_rate_limited_total")
  let lags = Counter(label: "stonepot_outbox_overflows_total")
  let slowConsumers = Counter(label: "stonepot_slow_consumers_closed_total")
  /// HTTP clients that were too slow to send a request or to read its response.
  let slowClients = Counter(label: "stonepot_http_slow_clients_closed_total")
  let deadPeers = Counter(label: "stonepot_dead_peers_closed_total")
  /// Connections over a limit, or refused because the gateway is stopping.
  let refusedConnections = Refusals(label: "stonepot_connections_refused_total")
  let failedHandshakes = Counter(label: "stonepot_tls_handshakes_failed_total")
  let reloads = Counter(label: "stonepot_tls_reloads_total")
  let failedReloads = Counter(label: "stonepot_tls_reloads_failed_total")

  let tokenKeyReloads = Counter(label: "stonepot_token_keys_reloads_total")
  let failedTokenKeyReloads = Counter(label: "stonepot_token_keys_reloads_failed_total")

  /// In seconds since 1970. Without a certificate there is no value, as 0 would look expired.
  func certificateExpires(at seconds: Double) {
    Meter(label: "stonepot_tls_certificate_expiry_seconds").set(seconds)
  }
}

/// Counts refusals by reason.
struct Refusals: Sendable {
  enum Reason: String, CaseIterable {
    case gateway, address, stopping
  }

  private let counters: [Reason: Counter]

  init(label: String) {
    let counters = Reason.allCases.map { ($0, Counter(label: label, dimensions: [("reason", $0.rawValue)])) }
    self.counters = Dictionary(uniqueKeysWithValues: counters)
  }

  func increment(_ reason: Reason) { counters[reason]?.increment() }
}

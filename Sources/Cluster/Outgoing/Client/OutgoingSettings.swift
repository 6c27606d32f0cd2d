/// Settings for requests to other servers. Each comment says what changing the value costs.
package struct OutgoingSettings: Sendable {
  /// Whether the servers that tenants and browsers name may be in the operator's own network and use plain HTTP. Then
  /// whoever can create webhooks can make this process send requests to anything in it.
  package var allowsPrivateAddresses = false
  /// The number of names that can be looked up at once, each on a thread. Far more than the attempts that can time out
  /// while one lookup hangs.
  package var maxLookups = 1024
  /// The timeout of a request, from the lookup to the end of the answer. Less: slow receivers get events twice. More:
  /// hanging ones block others for longer.
  package var attemptLimit: Duration = .seconds(15)
  /// How many idle connections are kept for all servers. Each needs a descriptor.
  package var maxIdleConnections = 64
  /// How long they are kept. Less: more TLS handshakes. More: a firewall may drop one silently, and its next request times out.
  package var idleTimeout: Duration = .seconds(20)
  /// How much of an answer's body is read, in bytes. The status is known by then.
  package var maxAnswerBytes = 64 << 10
  /// How much of it is kept, in bytes. Tenants see it with each attempt.
  package var keptAnswerBytes = 4 << 10
  /// A PEM file with additional certificate authorities.
  package var authority: String?

  package init() {}
}

import Link
package import Traces

/// Limits for clients. Each comment says what changing the value costs.
package struct GatewaySettings: Sendable {
  package var host = "127.0.0.1"
  package var port = 1999
  /// The maximum size of a client's message, in bytes. A dish with its customization takes a few hundred.
  package var maxMessageBytes = 64 * 1024
  /// The maximum size of a message on the echo endpoint, in bytes.
  package var maxEchoBytes = 16 * 1024 * 1024
  /// Messages that a connection may send at once, and how many more each second. `messagesPerSecond` 0 means no limit.
  /// Clients that were offline for a while send bursts of several hundred.
  package var messageBurst = 500
  package var messagesPerSecond = 100
  /// Messages over the limit after which the connection is closed; before that, each gets an error.
  package var rateStrikes = 1000
  /// Control frames and message fragments that a connection may send at once, and how many more each second. A browser
  /// sends one pong per ping and never fragments; the largest message in pieces of 4 KiB takes 16. `framesPerSecond` 0
  /// means no limit.
  package var frameBurst = 500
  package var framesPerSecond = 100
  /// The proxies that may name their clients' addresses. Whoever else is among them escapes all limits by address.
  package var trustedProxies = TrustedProxies()
  /// Connections per client address; nil: no limit. A household needs a few; a load balancer that is not trusted needs
  /// all of them.
  package var connectionsPerAddress: Int? = 256
  /// Connections of one tenant's clients; nil: no limit.
  package var connectionsPerTenant: Int?
  /// Messages per second of all clients of one tenant, with a burst of five seconds' worth; nil: no limit. Each client
  /// is still held to `messagesPerSecond`, so that none uses up its tenant's share.
  package var messagesPerTenant: Int?
  /// Connections in total.
  package var maxConnections = 50_000
  /// Refused connections that may get an answer at the same time. The oldest are closed for new ones: a health check
  /// needs only a moment, and some clients never send a request.
  package var maxTurnedAway = 64
  /// Bytes that may wait for a client. Beyond that it gets no changes, but one full state when it has caught up.
  package var outboxBytes = 256 * 1024
  /// Bytes of all `UnsentResponses` together. Less aborts the downloads of slow clients sooner.
  package var unsentResponseBytes = 64 << 20
  /// Changes that may wait for a resuming client while its missed ones are read. Beyond that it gets the full state.
  package var resumeBacklog = 1000
  /// Operations of a client that may be without an answer, in a cluster; more are refused as `overloaded`. As many as a
  /// room's mailbox takes.
  package var unsettledOperations = 1024
  /// Bytes of these operations. One takes about 300; a burst of several hundred fits.
  package var unsettledBytes = 512 << 10
  /// How long a client may take to catch up before it is disconnected.
  package var lagLimit: Duration = .seconds(30)
  /// How long a connection may be silent before it gets a ping.
  package var pingAfter: Duration = .seconds(20)
  /// How long it may then stay silent before it is closed.
  package var pongWithin: Duration = .seconds(20)
  /// How long a client may take to answer a close frame.
  package var closeWithin: Duration = .seconds(5)
  /// How long a new connection may take to send its first request's headers, TLS handshake included.
  package var firstRequestWithin: Duration = .seconds(10)
  /// How long an HTTP connection may be idle. Longer than load balancers keep theirs, mostly 60 s, as they would
  /// otherwise send requests into closing connections. More costs a descriptor for each client that left silently.
  package var idleHTTP: Duration = .seconds(75)
  /// How long a request may take from its headers to its end, and how long a part of a response may wait for the
  /// client. Over HTTP/2 request and response share this time.
  package var requestWithin: Duration = .seconds(50)
  /// Origins that may open a WebSocket beside this server's own; empty: any. Requests without an `Origin` do not come
  /// from a browser.
  package var allowedOrigins: Set<String> = []
  /// Whether clients may enter rooms here. If not, the port serves health checks, metrics and operators only.
  package var takesClients = true
  /// Why the process is not ready; then the port serves health checks and metrics only. Nil: it is ready.
  package var waitsFor: String?
  /// Serves an echo endpoint for conformance suites.
  package var servesEcho = false
  /// Nil: no TLS.
  package var certificate: ServerCertificate?
  /// The address of this server's WebSockets, as `wss://orders.example.com`; nil: the one that the client used.
  package var publicURL: String?
  /// Checks room tokens; nil: no tokens, clients are believed.
  package var tokens: RoomTokens?
  /// For changing the cluster; nil: nobody may.
  package var adminToken: AdminToken? {
    get { adminTokenFile?.value ?? fixedAdminToken }
    set { fixedAdminToken = newValue }
  }
  package var adminTokenFile: AdminTokenFile?
  private var fixedAdminToken: AdminToken?
  /// Only for reading `/metrics`.
  package var metricsTokenFile: AdminTokenFile?
  package var monitoring = Monitoring.everybody
  /// Chooses the requests and operations that are traced; nil: none are.
  package var sampler: TraceSampler?

  package init() {}

  /// The host as it is written in a URL.
  package var urlHost: String { host.contains(":") ? "[\(host)]" : host }
  package var address: String { "\(urlHost):\(port)" }
}

import ArgumentParser

/// The options of `serve`, `node` and `gateway` for every kind of room. All are optional, because the environment or
/// the settings file may contain them.
package struct ServeOptions: ParsableArguments {
  @Option(help: ArgumentHelp("The address to listen on (default: 127.0.0.1:1999).", valueName: "host:port"))
  var listen: String?

  @Option(
    help: ArgumentHelp(
      "The store: sqlite:path on a local disk, or a postgres:// URL for libpq (default: sqlite:data/stonepot.sqlite).",
      valueName: "address"))
  var store: String?

  @Option(
    help: ArgumentHelp(
      "Who may connect: open, everybody; token, clients with a room token (default: open).", valueName: "open|token"))
  var auth: String?

  @Option(
    help: ArgumentHelp(
      "The secret for HS256 room tokens, at least 32 bytes. Better set in the environment.", valueName: "secret"))
  var tokenSecret: String?

  @Option(
    help: ArgumentHelp(
      "A JSON Web Key Set for room tokens. The first key that can sign does. Reloaded when it changes.",
      valueName: "path"))
  var tokenKeys: String?

  @Option(
    help: ArgumentHelp(
      "The aud that room tokens must have, such as this server's URL (default: not checked).", valueName: "name"))
  var tokenAudience: String?

  @Option(
    help: ArgumentHelp(
      "Use TLS: a PEM file with the certificate, then the intermediate ones (default: no TLS).", valueName: "path"))
  var tlsCertificate: String?

  @Option(help: ArgumentHelp("The PEM file with the certificate's unencrypted key.", valueName: "path"))
  var tlsKey: String?

  @Option(help: ArgumentHelp("The cluster's name, which must be the store's (default: stonepot).", valueName: "name"))
  var cluster: String?

  @Option(
    help: ArgumentHelp(
      "Join a cluster: the address for its other processes (default: no cluster).", valueName: "host:port"))
  var peerListen: String?

  @Option(
    help: ArgumentHelp(
      "The address at which other processes reach this one, if it is not --peer-listen.", valueName: "host:port"))
  var peerAddress: String?

  @Option(
    help: ArgumentHelp(
      "Some processes of the cluster, separated by commas. This one may be among them.", valueName: "host:port,…"))
  var join: String?

  @Option(
    help: ArgumentHelp(
      "The name of this process, which must stay the same after a restart (default: its peer address).",
      valueName: "name"))
  var name: String?

  @Option(
    help: ArgumentHelp(
      "The secret that the cluster's processes share, at least 16 bytes. Better set in the environment.",
      valueName: "secret"))
  var peerSecret: String?

  @Option(
    help: ArgumentHelp(
      "A file with such secrets, one per line. This process uses the first and accepts all.", valueName: "path"))
  var peerSecretFile: String?

  @Option(
    help: ArgumentHelp(
      "Use TLS between processes: a PEM file with this process's certificate (default: no TLS).", valueName: "path"))
  var peerCertificate: String?

  @Option(help: ArgumentHelp("The PEM file with that certificate's unencrypted key.", valueName: "path"))
  var peerKey: String?

  @Option(
    help: ArgumentHelp(
      "The PEM file with the authority that signs all processes' certificates, and no others.", valueName: "path"))
  var peerAuthority: String?

  @Option(
    help: ArgumentHelp(
      "This node's share of the rooms compared to the other nodes, 1 to 65535 (default: 100).", valueName: "n"))
  var weight: Int?

  @Option(
    help: ArgumentHelp(
      "The operators' token for the cluster and all tenants, at least 16 bytes (default: none). Better set in a file.",
      valueName: "token"))
  var adminToken: String?

  @Option(help: ArgumentHelp("A file with the admin token.", valueName: "path"))
  var adminTokenFile: String?

  @Option(
    help: ArgumentHelp(
      "Who may read /metrics and /v1/cluster. Operators have the admin token or are on this machine (default: everybody).",
      valueName: "everybody|operators"))
  var monitoring: String?

  @Option(help: ArgumentHelp("A file with a token that only reads /metrics, at least 16 bytes.", valueName: "path"))
  var metricsTokenFile: String?

  @Flag(help: "A gateway that has lost the store stays ready if the nodes have lost it too.")
  var readyInStoreOutage = false

  @Flag(help: "Listen on other addresses than loopback although --auth is open.")
  var openBeyondLoopback = false

  @Flag(help: "Add a WebSocket echo at /parties/echo/{room}, for conformance suites.")
  var devRooms = false

  @Option(
    help: ArgumentHelp(
      "The base URL of rooms and pages in responses and links (default: the host that the client has used).",
      valueName: "wss://host"))
  var publicURL: String?

  @Option(help: ArgumentHelp("The maximum number of connections (default: 50000).", valueName: "n"))
  var maxConnections: Int?

  @Option(
    help: ArgumentHelp(
      "How long an HTTP connection may be idle. More than the timeout of a proxy in front (default: 75).",
      valueName: "seconds"))
  var httpIdle: Int?

  @Option(
    help: ArgumentHelp(
      "Proxies whose X-Forwarded-For names the client's address, separated by commas (default: none).",
      valueName: "address[/bits],…"))
  var trustedProxies: String?

  @Option(help: ArgumentHelp("Connections per client address (default: 256).", valueName: "n|off"))
  var addressLimits: String?

  @Option(
    help: ArgumentHelp(
      "New rooms per hour and client address, for anonymous clients (default: 200).", valueName: "n|off"))
  var addressRooms: String?

  @Option(help: ArgumentHelp("Connections per tenant (default: off).", valueName: "n|off"))
  var tenantConnections: String?

  @Option(help: ArgumentHelp("Messages per second and tenant (default: off).", valueName: "n|off"))
  var tenantMessages: String?

  @Option(
    help: ArgumentHelp(
      "Memory for rooms. When it is full, idle rooms are unloaded and new ones refused (default: 1024).",
      valueName: "MiB|off"))
  var roomMemory: String?

  @Option(
    help: ArgumentHelp("Messages per second and connection, after a burst of 500 (default: 100).", valueName: "n|off"))
  var messageRate: String?

  @Option(
    help: ArgumentHelp("The maximum size of a client's message, 1024 to 16777216 (default: 65536).", valueName: "bytes")
  )
  var maxMessageBytes: Int?

  @Option(
    help: ArgumentHelp(
      "Origins whose pages may use WebSockets and the whole HTTP API, separated by commas; * for any (default).",
      valueName: "origins"))
  var origins: String?

  @Option(
    help: ArgumentHelp("Connections to the store, 3 to 256, which tenants share fairly (default: 5).", valueName: "n"))
  var storeConnections: Int?

  @Option(help: ArgumentHelp("Event loops (default: half the processors, at least one).", valueName: "n"))
  var loops: Int?

  @Option(help: ArgumentHelp("How long a room without clients stays in memory (default: 60).", valueName: "seconds"))
  var roomIdle: Int?

  @Option(
    help: ArgumentHelp(
      "How long changes are kept for clients that reconnect, at least 60 (default: 86400).", valueName: "seconds"))
  var journalRetention: Int?

  @Option(
    help: ArgumentHelp(
      "How long a room is kept after it has ended, at least --journal-retention (default: 2592000).",
      valueName: "seconds|off"))
  var roomRetention: String?

  @Option(
    help: ArgumentHelp(
      "How long a room's rules may run for one request, at least 2. Then the node ends as in a crash (default: 10).",
      valueName: "seconds|off"))
  var turnTimeout: String?

  @Option(
    help: ArgumentHelp("trace, debug, info, notice, warning, error or critical (default: info).", valueName: "level"))
  var logLevel: String?

  @OptionGroup var traces: TraceOptions

  @Option(help: ArgumentHelp("A JSON file with settings.", valueName: "file"))
  var config: String?

  package init() {}
}

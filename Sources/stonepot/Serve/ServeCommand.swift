import ArgumentParser

/// `serve`. Its options, which `node` and `gateway` share, are all optional, because the environment or the settings
/// file may contain them.
struct ServeCommand: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "serve",
    abstract: "Run a server for rooms and clients.",
    discussion: """
      Every option may also be given in the environment (STONEPOT_LISTEN for --listen, STONEPOT_TOKEN_SECRET for \
      --token-secret) or in a JSON file ({"listen": "…", "token": {"secret": "…"}}). Options win over the environment, \
      the environment over the file.

      Example: stonepot serve --listen 127.0.0.1:1999 --store sqlite:data/stonepot.sqlite
      Example: STONEPOT_TOKEN_SECRET=… stonepot serve --auth token --listen 0.0.0.0:1999

      With --tls-certificate and --tls-key the port only accepts TLS. Files with certificates, keys and peer secrets are \
      reloaded within 10 s after a change, or at once on SIGHUP.

      Exit codes: 0 stopped by SIGTERM or SIGINT; 1 could not start or had to stop, the message says why; 3 replaced by \
      a later process of the same name; 64 wrong usage.
      """)

  @Option(help: ArgumentHelp("The address to listen on (default: 127.0.0.1:1999).", valueName: "host:port"))
  var listen: String?

  @Option(
    help: ArgumentHelp(
      "The store: sqlite:path, or a postgres:// URL for libpq (default: sqlite:data/stonepot.sqlite).",
      valueName: "address"))
  var store: String?

  @Option(
    help: ArgumentHelp(
      "For SQLite: make a checked backup in this folder each day, and thin out old ones (default: off).",
      valueName: "folder|off"))
  var backups: String?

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
    help: ArgumentHelp("This node's share of the rooms compared to the other nodes (default: 100).", valueName: "n"))
  var weight: Int?

  @Option(
    help: ArgumentHelp(
      "The token for changing the cluster, at least 16 bytes (default: nobody may). Better set in a file.",
      valueName: "token"))
  var adminToken: String?

  @Option(help: ArgumentHelp("A file with the admin token.", valueName: "path"))
  var adminTokenFile: String?

  @Option(
    help: ArgumentHelp(
      "Who may read /metrics and /v1/cluster. Operators have the admin token or are on this machine (default: everybody).",
      valueName: "everybody|operators"))
  var monitoring: String?

  @Flag(help: "Listen on other addresses than loopback although --auth is open.")
  var openBeyondLoopback = false

  @Flag(help: "Add a WebSocket echo at /parties/echo/{room}, for conformance suites.")
  var devRooms = false

  @Option(
    help: ArgumentHelp(
      "The base URL of rooms in answers (default: the host that the client has used).", valueName: "wss://host"))
  var publicURL: String?

  @Option(
    help: ArgumentHelp("The tenant whose order page is at / (default: the only one with a menu).", valueName: "tenant"))
  var restaurant: String?

  @Option(
    help: ArgumentHelp(
      "A folder with files that replace those of the order page, such as brand.css.", valueName: "folder"))
  var page: String?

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
      "New rooms per hour and client address, for guests and without a token (default: 200).", valueName: "n|off"))
  var addressRooms: String?

  @Option(help: ArgumentHelp("New rooms per hour and table (default: 30).", valueName: "n|off"))
  var tableRooms: String?

  @Option(
    help: ArgumentHelp(
      "Refuse new orders while the average latency of POST /v1/guests is above this (default: off).",
      valueName: "milliseconds|off"))
  var shedLatency: String?

  @Option(
    help: ArgumentHelp(
      "Quotas for what guests and customers create. auto: on, unless the store is from before 0.3.0 (default: auto).",
      valueName: "on|off|auto"))
  var guestQuotas: String?

  @Option(help: ArgumentHelp("Connections per tenant (default: off).", valueName: "n|off"))
  var tenantConnections: String?

  @Option(help: ArgumentHelp("Messages per second and tenant (default: off).", valueName: "n|off"))
  var tenantMessages: String?

  @Option(
    help: ArgumentHelp(
      "Requests for records per second and API key or token, or else per address (default: 100).", valueName: "n|off"))
  var keyRate: String?

  @Option(help: ArgumentHelp("New rooms per hour and tenant (default: off).", valueName: "n|off"))
  var tenantRooms: String?

  @Option(
    help: ArgumentHelp(
      "Memory for rooms. When it is full, idle rooms are unloaded and new ones refused (default: 1024).",
      valueName: "MiB|off"))
  var roomMemory: String?

  @Option(
    help: ArgumentHelp("Messages per second and connection, after a burst of 500 (default: 100).", valueName: "n|off"))
  var messageRate: String?

  @Option(help: ArgumentHelp("The maximum size of a client's message (default: 65536).", valueName: "bytes"))
  var maxMessageBytes: Int?

  @Option(
    help: ArgumentHelp(
      "Origins whose pages may use WebSockets and the whole HTTP API, separated by commas; * for any (default).",
      valueName: "origins"))
  var origins: String?

  @Option(help: ArgumentHelp("Connections to the store, which tenants share fairly (default: 5).", valueName: "n"))
  var storeConnections: Int?

  @Option(help: ArgumentHelp("Event loops (default: half the processors, at least one).", valueName: "n"))
  var loops: Int?

  @Option(
    help: ArgumentHelp(
      "The currency of tenants without a menu, and its number of decimals (default: INR/2).", valueName: "code/digits"))
  var currency: String?

  @Option(
    help: ArgumentHelp("How long an order may be unchanged before it expires (default: 86400).", valueName: "seconds"))
  var idleLimit: Int?

  @Option(
    help: ArgumentHelp(
      "How long after its start an order expires in any case (default: never).", valueName: "seconds|off"))
  var orderDeadline: String?

  @Option(
    help: ArgumentHelp(
      "How long an order's host must be away before a guest can take over (default: 120).", valueName: "seconds"))
  var hostAway: Int?

  @Option(help: ArgumentHelp("How phone numbers are stored (default: ten-digits).", valueName: "ten-digits|e164"))
  var phone: String?

  @Flag(help: "Allow webhooks and push services on this machine and in private networks, and without TLS.")
  var webhookPrivateAddresses = false

  @Option(
    help: ArgumentHelp(
      "A file with secrets that encrypt tenants' keys for payment providers (default for SQLite: the store's file with .key).",
      valueName: "path"))
  var paymentKeyFile: String?

  @Option(
    help: ArgumentHelp(
      "Such a secret, of at least 32 characters. It comes before those in the file.", valueName: "secret"))
  var paymentSecret: String?

  @Option(
    help: ArgumentHelp(
      "Other servers with a payment provider's API, for tests: stripe=http://127.0.0.1:8420.", valueName: "name=url,…"))
  var paymentServers: String?

  @OptionGroup var transcription: TranscriptionOptions

  @Option(help: ArgumentHelp("How long a room without clients stays in memory (default: 60).", valueName: "seconds"))
  var roomIdle: Int?

  @Option(
    help: ArgumentHelp("How long changes are kept for clients that reconnect (default: 86400).", valueName: "seconds"))
  var journalRetention: Int?

  @Option(
    help: ArgumentHelp(
      "How long a room is kept after its order has ended, at least --journal-retention (default: 2592000).",
      valueName: "seconds|off"))
  var roomRetention: String?

  @Option(
    help: ArgumentHelp("trace, debug, info, notice, warning, error or critical (default: info).", valueName: "level"))
  var logLevel: String?

  @OptionGroup var voice: VoiceOptions

  @OptionGroup var traces: TraceOptions

  @Option(help: ArgumentHelp("A JSON file with settings.", valueName: "file"))
  var config: String?

  func run() async throws { try await ServerProcess(options: self).run() }
}

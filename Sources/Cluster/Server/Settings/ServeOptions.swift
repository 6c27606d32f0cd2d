import ArgumentParser
import Gateway
import Rooms
import Store

// The option groups of `serve`, `node` and `gateway`, for every kind of room.

private let gateway = GatewaySettings()
private let rooms = RoomSettings()

// The settings that other commands have, too.

extension Setting where Value == StoreAddress {
  static var store: Self {
    var setting = Setting(
      "store", .exact, default: "sqlite:\(StoreAddress.defaultPath)", valueName: "address",
      help: "The store: sqlite:path on a local disk, or a postgres:// URL for libpq"
    ) { try StoreAddress($0 ?? "") }
    setting.describe = { PostgresURL.masking($0 ?? "") }
    return setting
  }
}

extension Setting where Value == String {
  package static let listen = text(
    "listen", default: gateway.address, valueName: "host:port", help: "The address to listen on")
  static let cluster = Setting(
    "cluster", .exact, default: "stonepot", valueName: "name", help: "The cluster's name, which must be the store's"
  ) { $0 ?? "" }
}

extension Setting where Value == Int {
  static let storeConnections = int(
    "store-connections", default: 5, in: 3...256, help: "Connections to the store, which tenants share fairly")
}

extension Setting where Value == String? {
  static let tlsCertificate = optional(
    "tls-certificate", valueName: "path",
    help: "Use TLS: a PEM file with the certificate, then the intermediate ones (default: no TLS)")
  static let tokenSecret = secret(
    "token-secret", valueName: "secret",
    help: "The secret for HS256 room tokens, at least 32 bytes. Better set in the environment")
  static let tokenKeys = optional(
    "token-keys", valueName: "path", help: "A JSON Web Key Set for room tokens. The first key that can sign does")
  static let tokenAudience = optional(
    "token-audience", valueName: "name",
    help: "The aud that room tokens must have, such as this server's URL (default: not checked)")
  static let adminToken = secret(
    "admin-token", valueName: "token",
    help: "The operators' token for the cluster and all tenants, at least 16 bytes. Better set in a file")
  static let adminTokenFile = optional("admin-token-file", valueName: "path", help: "A file with the admin token")
}

struct NetworkOptions: ParsableArguments {
  @Option(.listen) var listen: Setting<String>

  @Option(
    .optional(
      "public-url", valueName: "wss://host",
      help: "The base URL of rooms and pages in responses and links (default: the host that the client has used)"))
  var publicURL: Setting<String?>

  @Option(.tlsCertificate) var tlsCertificate: Setting<String?>

  @Option(.optional("tls-key", valueName: "path", help: "The PEM file with the certificate's unencrypted key"))
  var tlsKey: Setting<String?>

  @Option(
    .list(
      "trusted-proxies", valueName: "address[/bits],…",
      help: "Proxies whose X-Forwarded-For names the client's address, separated by commas (default: none)"))
  var trustedProxies: Setting<[String]>

  @Option(
    .list(
      "origins", valueName: "origins",
      help: "Origins whose pages may use WebSockets and the whole HTTP API, separated by commas; * for any (default)"))
  var origins: Setting<[String]>

  @Option(
    .seconds(
      "http-idle", default: gateway.idleHTTP, in: 1...86400,
      help: "How long an HTTP connection may be idle. More than the timeout of a proxy in front"))
  var httpIdle: Setting<Duration>

  @Option(.automatic("loops", in: 1...256, help: "Event loops; by default half the processors"))
  var loops: Setting<Int?>
}

struct StorageOptions: ParsableArguments {
  @Option(.store) var store: Setting<StoreAddress>

  @Option(.storeConnections) var storeConnections: Setting<Int>

  @Flag(help: "A gateway that has lost the store stays ready if the nodes have lost it too.")
  var readyInStoreOutage = false
}

struct AccessOptions: ParsableArguments {
  @Option(
    .choice(
      "auth", ["open": false, "token": true], default: "open",
      help: "Who may connect: open, everybody; token, clients with a room token"))
  var needsToken: Setting<Bool>

  @Flag(help: "Listen on other addresses than loopback although --auth is open.")
  var openBeyondLoopback = false

  @Option(.tokenSecret) var tokenSecret: Setting<String?>
  @Option(.tokenKeys) var tokenKeys: Setting<String?>
  @Option(.tokenAudience) var tokenAudience: Setting<String?>
  @Option(.adminToken) var adminToken: Setting<String?>
  @Option(.adminTokenFile) var adminTokenFile: Setting<String?>

  @Option(
    .choice(
      "monitoring", ["everybody": Monitoring.everybody, "operators": .operators], default: gateway.monitoring.rawValue,
      help: "Who may read /metrics and /v1/cluster. Operators have the admin token or are on this machine"))
  var monitoring: Setting<Monitoring>

  @Option(
    .optional(
      "metrics-token-file", valueName: "path", help: "A file with a token that only reads /metrics, at least 16 bytes"))
  var metricsTokenFile: Setting<String?>
}

struct PeerOptions: ParsableArguments {
  @Option(.cluster) var cluster: Setting<String>

  @Option(
    .optional(
      "peer-listen", valueName: "host:port",
      help: "Join a cluster: the address for its other processes (default: no cluster)"))
  var peerListen: Setting<String?>

  @Option(
    .optional(
      "peer-address", valueName: "host:port",
      help: "The address at which other processes reach this one, if it is not --peer-listen"))
  var peerAddress: Setting<String?>

  @Option(
    .list(
      "join", valueName: "host:port,…",
      help: "Some processes of the cluster, separated by commas. This one may be among them"))
  var join: Setting<[String]>

  @Option(
    .optional(
      "name", valueName: "name",
      help: "The name of this process, which must stay the same after a restart (default: its peer address)"))
  var name: Setting<String?>

  @Option(
    .int("weight", default: 100, in: 1...65_535, help: "This node's share of the rooms compared to the other nodes"))
  var weight: Setting<Int>

  @Option(
    .secret(
      "peer-secret", valueName: "secret",
      help: "The secret that the cluster's processes share, at least 16 bytes. Better set in the environment"))
  var peerSecret: Setting<String?>

  @Option(
    .optional(
      "peer-secret-file", valueName: "path",
      help: "A file with such secrets, one per line. This process uses the first and accepts all"))
  var peerSecretFile: Setting<String?>

  @Option(
    .optional(
      "peer-certificate", valueName: "path",
      help: "Use TLS between processes: a PEM file with this process's certificate (default: no TLS)"))
  var peerCertificate: Setting<String?>

  @Option(.optional("peer-key", valueName: "path", help: "The PEM file with that certificate's unencrypted key"))
  var peerKey: Setting<String?>

  @Option(
    .optional(
      "peer-authority", valueName: "path",
      help: "The PEM file with the authority that signs all processes' certificates, and no others"))
  var peerAuthority: Setting<String?>
}

struct LimitOptions: ParsableArguments {
  @Option(
    .int(
      "max-connections", default: gateway.maxConnections, in: 1...1_000_000, help: "The maximum number of connections"))
  var maxConnections: Setting<Int>

  @Option(.limit("address-limits", default: gateway.connectionsPerAddress, help: "Connections per client address"))
  var addressLimits: Setting<Int?>

  @Option(
    .limit(
      "address-rooms", default: rooms.addressRoomsPerHour,
      help: "New rooms per hour and client address, for anonymous clients"))
  var addressRooms: Setting<Int?>

  @Option(.limit("tenant-connections", default: gateway.connectionsPerTenant, help: "Connections per tenant"))
  var tenantConnections: Setting<Int?>

  @Option(.limit("tenant-messages", default: gateway.messagesPerTenant, help: "Messages per second and tenant"))
  var tenantMessages: Setting<Int?>

  @Option(
    .limit(
      "message-rate", default: gateway.messagesPerSecond,
      help: "Messages per second and connection, after a burst of \(gateway.messageBurst)"))
  var messageRate: Setting<Int?>

  @Option(
    .int(
      "max-message-bytes", default: gateway.maxMessageBytes, in: 1024...16_777_216, unit: "bytes",
      help: "The maximum size of a client's message"))
  var maxMessageBytes: Setting<Int>
}

struct RoomOptions: ParsableArguments {
  @Option(
    .limit(
      "room-memory", default: rooms.memoryBytes.map { $0 >> 20 }, max: 1 << 24, unit: "MiB",
      help: "Memory for rooms. When it is full, idle rooms are unloaded and new ones refused"))
  var roomMemory: Setting<Int?>

  @Option(
    .seconds(
      "room-idle", default: rooms.idleBeforePassivation, in: 1...86400,
      help: "How long a room without clients stays in memory"))
  var roomIdle: Setting<Duration>

  @Option(
    .seconds(
      "journal-retention", default: rooms.journalRetention, in: 60...31_536_000,
      help: "How long changes are kept for clients that reconnect"))
  var journalRetention: Setting<Duration>

  @Option(
    .limit(
      "room-retention", default: rooms.endedRetention.map { Int($0.components.seconds) }, unit: "seconds",
      help: "How long a room is kept after it has ended, at least --journal-retention"))
  var roomRetention: Setting<Int?>

  @Option(
    .limit(
      "turn-timeout", default: 10, unit: "seconds",
      help: "How long a room's rules may run for one request, at least 2. Then the node ends as in a crash"))
  var turnTimeout: Setting<Int?>

  @Flag(help: "Add a WebSocket echo at /parties/echo/{room}, for conformance suites.")
  var devRooms = false
}

/// See docs/operate/monitoring.md.
struct TelemetryOptions: ParsableArguments {
  @Option(
    .text(
      "log-level", default: "info", valueName: "level", help: "trace, debug, info, notice, warning, error or critical"))
  var logLevel: Setting<String>

  // Some collectors have their key in the URL.
  @Option(
    .secret(
      "trace-endpoint", valueName: "url",
      help: "Send traces to this collector, by OTLP over HTTP: http://127.0.0.1:4318/v1/traces"))
  var traceEndpoint: Setting<String?>

  @Option(.secret("trace-headers", valueName: "name=value,…", help: "Headers for the collector, separated by commas"))
  var traceHeaders: Setting<String?>

  @Option(
    .text(
      "trace-ratio", default: "1", valueName: "0…1",
      help: "The share of requests and operations without a traceparent that is traced"))
  var traceRatio: Setting<String>

  @Option(
    .int(
      "trace-rate", default: 100, in: 1...10_000,
      help: "Maximum traces per second by --trace-ratio, and again with a traceparent"))
  var traceRate: Setting<Int>
}

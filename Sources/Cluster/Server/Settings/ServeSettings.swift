import ArgumentParser
import Configuration
import Foundation
package import Gateway
import Link
import Logging
import Membership
import RoomCore
package import Rooms

/// The settings of `serve`, `node` and `gateway`: from options, environment, file and defaults, in this order.
package struct ServeSettings {
  package var gateway = GatewaySettings()
  package var rooms = RoomSettings()
  /// The files with the certificate for clients and its key.
  package var tls: (certificate: String, key: String)?
  package var store: StoreAddress
  /// Whether the store is set explicitly. Only then a gateway serves records.
  var isStoreGiven: Bool
  var storeConnections: Int
  var isReadyInStoreOutage: Bool
  package var cluster: String
  /// Nil for a server alone.
  package var peers: Peers?
  var loops: Int?
  /// Nil: a room's rules may take any time.
  var turnTimeoutSeconds: Int?
  var logLevel: Logger.Level
  /// Nil: nothing is traced.
  var traces: TraceSettings?
  var isOpen: Bool
  var isLoopbackOnly = false
  /// Whether `--address-rooms` is set explicitly.
  package var isAddressQuotaGiven = false

  /// Settings for the cluster.
  package struct Peers {
    let listen: PeerAddress
    let address: PeerAddress
    let seeds: [PeerAddress]
    let name: String
    let secret: String?
    let secretFile: String?
    /// The files with the certificate for peers, its key, and the authority that signs the peers' certificates.
    let tls: (certificate: String, key: String, authority: String)?
    let weight: Int
  }

  /// The limits for clients, for metrics. Disabled ones are nil.
  ///
  /// - Parameter connections: the effective limit, which may be lower than the configured one.
  func limits(connections: Int) -> [(name: String, value: Int?)] {
    [
      ("connections", connections), ("address_connections", gateway.connectionsPerAddress),
      ("address_rooms_per_hour", rooms.addressRoomsPerHour), ("tenant_connections", gateway.connectionsPerTenant),
      ("tenant_messages_per_second", gateway.messagesPerTenant), ("tenant_rooms_per_hour", rooms.tenantRoomsPerHour),
      ("connection_messages_per_second", gateway.messagesPerSecond > 0 ? gateway.messagesPerSecond : nil),
      ("message_bytes", gateway.maxMessageBytes),
      ("room_memory_bytes", rooms.memoryBytes),
    ]

  }

  /// All settings for the log, without secrets.
  var summary: [(name: String, value: String, isSet: Bool)] = []

  /// Valid settings that are probably mistakes.
  package var warnings: [String] = []

  /// - Parameter takesClients: false for `node`.
  init(_ options: ServeOptions, takesClients: Bool, sources: inout SettingsSources) async throws {
    let listening = try SettingForms.listenAddress(
      sources.string("listen", options.listen, default: "127.0.0.1:1999"))
    (gateway.host, gateway.port) = (listening.host, listening.port)
    store = try StoreAddress(
      sources.name(
        "store", options.store, default: "sqlite:data/stonepot.sqlite", shownAs: StoreAddress.masking))
    isStoreGiven = sources.isGiven("store", options.store)
    storeConnections = try sources.int("store.connections", options.storeConnections, default: 5, in: 3...256)
    isReadyInStoreOutage = try sources.flag("ready.in.store.outage", options.readyInStoreOutage)
    cluster = sources.name("cluster", options.cluster, default: "stonepot")
    peers = try Self.peers(&sources, options)
    if let address = peers?.address, ["0.0.0.0", "::"].contains(address.host) {
      warnings.append("other processes cannot reach this one at \(address): set --peer-address")
    }
    gateway.takesClients = takesClients
    if !takesClients, peers == nil { throw ValidationError("a node needs --peer-listen") }

    let auth = sources.string("auth", options.auth, default: "open").lowercased()
    guard ["open", "token"].contains(auth) else { throw ValidationError("--auth must be open or token") }
    isOpen = auth == "open" && takesClients
    let secret = sources.secret("token.secret", options.tokenSecret)
    let keys = try sources.optionalString("token.keys", options.tokenKeys, isUsed: !isOpen)
    let audience = try sources.optionalString("token.audience", options.tokenAudience)
    if !isOpen, takesClients {
      guard secret != nil || keys != nil else {
        throw ValidationError("--auth token needs a secret or keys: set STONEPOT_TOKEN_SECRET, or --token-keys")
      }
      gateway.tokens = try await RoomTokens(
        secret: secret, keys: try keys.map { try TokenKeyFile(keySet: $0) }, audience: audience,
        now: { Date(timeIntervalSince1970: Double(WallClock().now().millis) / 1000) })
    }
    gateway.publicURL = try sources.optionalString("public.url", options.publicURL).map {
      try SettingForms.publicURL($0)
    }
    (gateway.adminToken, gateway.adminTokenFile) = try Self.adminToken(&sources, options)
    let monitors = sources.string("monitoring", options.monitoring, default: "everybody").lowercased()
    guard let monitoring = Monitoring(rawValue: monitors) else {
      throw ValidationError("--monitoring must be everybody or operators")
    }
    gateway.monitoring = monitoring
    if let path = try sources.optionalString("metrics.token.file", options.metricsTokenFile) {
      do {
        gateway.metricsTokenFile = try AdminTokenFile(adminToken: path, name: "metrics")
      } catch {
        throw ValidationError("\(error)")
      }
      if monitoring == .everybody {
        warnings.append("--metrics-token-file has no effect without --monitoring operators")
      }
    }
    let insists = try sources.flag("open.beyond.loopback", options.openBeyondLoopback)
    isLoopbackOnly = listening.isLoopback
    if isOpen, !isLoopbackOnly, !insists {
      throw ValidationError(
        "refusing to listen on \(gateway.host) with --auth open, where anybody could act for anybody. "
          + "Use --auth token, or --open-beyond-loopback")
    }

    let certificate = try sources.optionalString("tls.certificate", options.tlsCertificate)
    let key = try sources.optionalString("tls.key", options.tlsKey)
    switch (certificate, key) {
    case (nil, nil): tls = nil
    case (let certificate?, let key?): tls = (certificate, key)
    default: throw ValidationError("--tls-certificate and --tls-key must be given together")
    }

    gateway.servesEcho = try sources.flag("dev.rooms", options.devRooms)
    gateway.maxConnections = try sources.int(
      "max.connections", options.maxConnections, default: 50_000, in: 1...1_000_000)
    gateway.idleHTTP = .seconds(try sources.int("http.idle", options.httpIdle, default: 75, in: 1...86400))
    gateway.trustedProxies = try SettingForms.proxies(sources.list("trusted.proxies", options.trustedProxies))
    if gateway.trustedProxies.networks.contains(where: \.isEverybody) {
      warnings.append("--trusted-proxies has all addresses: each client can choose the address that it is counted for")
    }
    gateway.connectionsPerAddress = try sources.limit("address.limits", options.addressLimits, default: "256")
    gateway.messagesPerSecond = try sources.limit("message.rate", options.messageRate, default: "100") ?? 0
    gateway.connectionsPerTenant = try sources.limit("tenant.connections", options.tenantConnections, default: "off")
    gateway.messagesPerTenant = try sources.limit("tenant.messages", options.tenantMessages, default: "off")
    rooms.addressRoomsPerHour = try sources.limit("address.rooms", options.addressRooms, default: "200")
    isAddressQuotaGiven = sources.isGiven("address.rooms", options.addressRooms)
    let mebibytes = try sources.limit("room.memory", options.roomMemory, default: "1024", atMost: 1 << 24)
    rooms.memoryBytes = mebibytes.map { $0 << 20 }
    gateway.maxMessageBytes = try sources.int(
      "max.message.bytes", options.maxMessageBytes, default: 65536, in: 1024...16_777_216)
    gateway.allowedOrigins = try SettingForms.origins(sources.list("origins", options.origins))
    loops = try sources.optionalInt("loops", options.loops, in: 1...256)

    rooms.idleBeforePassivation = .seconds(try sources.int("room.idle", options.roomIdle, default: 60, in: 1...86400))
    let journal = try sources.int("journal.retention", options.journalRetention, default: 86400, in: 60...31_536_000)
    rooms.journalRetention = .seconds(journal)
    let retention = try sources.limit("room.retention", options.roomRetention, default: "2592000")
    if let retention, retention < journal {
      throw ValidationError("--room-retention must be at least --journal-retention, \(journal)")
    }
    rooms.endedRetention = retention.map { .seconds($0) }
    turnTimeoutSeconds = try sources.limit("turn.timeout", options.turnTimeout, default: "10")
    if turnTimeoutSeconds == 1 { throw ValidationError("--turn-timeout must be at least 2, or off") }

    let level = sources.string("log.level", options.logLevel, default: "info").lowercased()
    guard let level = Logger.Level(rawValue: level) else { throw ValidationError("--log-level has no level \(level)") }
    logLevel = level
    traces = try TraceSettings(&sources, options.traces)
  }

  // MARK: - Reading values

  private static func adminToken(_ sources: inout SettingsSources, _ options: ServeOptions) throws -> (
    AdminToken?, AdminTokenFile?
  ) {
    let token = sources.secret("admin.token", options.adminToken)
    let file = try sources.optionalString("admin.token.file", options.adminTokenFile)
    guard token == nil || file == nil else {
      throw ValidationError("give either --admin-token or --admin-token-file")
    }
    do {
      return try (token.map { try AdminToken($0.bare) }, file.map { try AdminTokenFile(adminToken: $0) })
    } catch {
      throw ValidationError("\(error)")
    }
  }

  private static func peers(_ sources: inout SettingsSources, _ options: ServeOptions) throws -> Peers? {
    let listen = try sources.optionalString("peer.listen", options.peerListen)
    let address = try sources.optionalString("peer.address", options.peerAddress, isUsed: listen != nil)
    let seeds = sources.list("join", options.join)
    let name = try sources.optionalString("name", options.name, isUsed: listen != nil)
    let secret = sources.secret("peer.secret", options.peerSecret)
    let secretFile = try sources.optionalString(
      "peer.secret.file", options.peerSecretFile, isUsed: listen != nil)
    let tls = try Self.peerTLS(&sources, options, isUsed: listen != nil)
    let weight = try sources.int("weight", options.weight, default: 100, in: 1...65_535)
    guard let listen else {
      guard seeds.isEmpty else { throw ValidationError("--join needs --peer-listen") }
      return nil
    }
    func peer(_ text: String, _ option: String) throws -> PeerAddress {
      guard let address = PeerAddress(text) else {
        throw ValidationError("\(option) must be host:port, like 127.0.0.1:2999; \(text) is not")
      }
      return address
    }
    guard secret == nil || secretFile == nil else {
      throw ValidationError("give either --peer-secret or --peer-secret-file")
    }
    if let secret, secret.utf8.count < PeerSecrets.minBytes {
      throw ValidationError("--peer-secret must have at least \(PeerSecrets.minBytes) bytes")
    }
    let listening = try peer(listen, "--peer-listen")
    guard secret != nil || secretFile != nil || tls != nil || listening.isLoopback else {
      throw ValidationError(
        "refusing to listen for peers on \(listen) without a secret or certificates: anybody could join. "
          + "Set STONEPOT_PEER_SECRET, or --peer-certificate, --peer-key and --peer-authority")
    }
    let reached = try address.map { try peer($0, "--peer-address") } ?? listening
    let ownName = name ?? reached.description
    guard ownName.isName(maxBytes: 64), !ownName.contains("~") else {
      throw ValidationError("--name must have 1 to 64 bytes, without control characters and ~")
    }
    return Peers(
      listen: listening, address: reached, seeds: try seeds.map { try peer($0, "--join") }, name: ownName,
      secret: secret, secretFile: secretFile, tls: tls, weight: weight)
  }

  private static func peerTLS(
    _ sources: inout SettingsSources, _ options: ServeOptions, isUsed: Bool
  ) throws -> (certificate: String, key: String, authority: String)? {
    let certificate = try sources.optionalString("peer.certificate", options.peerCertificate, isUsed: isUsed)
    let key = try sources.optionalString("peer.key", options.peerKey, isUsed: isUsed)
    let authority = try sources.optionalString("peer.authority", options.peerAuthority, isUsed: isUsed)
    switch (certificate, key, authority) {
    case (nil, nil, nil): return nil
    case (let certificate?, let key?, let authority?): return (certificate, key, authority)
    default: throw ValidationError("--peer-certificate, --peer-key and --peer-authority must be given together")
    }
  }
}

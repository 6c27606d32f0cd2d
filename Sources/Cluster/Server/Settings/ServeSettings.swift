import ArgumentParser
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
  init(_ options: ServerCommand<some Any, some Any>, takesClients: Bool, sources: inout SettingsSources) async throws {
    let listening = try SettingForms.listenAddress(
      sources.read(options.network.listen))
    (gateway.host, gateway.port) = (listening.host, listening.port)
    store = try sources.read(options.storage.store)
    isStoreGiven = sources.isGiven(options.storage.store)
    storeConnections = try sources.read(options.storage.storeConnections)
    isReadyInStoreOutage = try sources.read(.flag("ready-in-store-outage", isGiven: options.storage.readyInStoreOutage))
    cluster = try sources.read(options.peers.cluster)
    peers = try Self.peers(&sources, options.peers)
    if let address = peers?.address, ["0.0.0.0", "::"].contains(address.host) {
      warnings.append("other processes cannot reach this one at \(address): set --peer-address")
    }
    gateway.takesClients = takesClients
    if !takesClients, peers == nil { throw ValidationError("a node needs --peer-listen") }

    isOpen = try !sources.read(options.access.needsToken) && takesClients
    let secret = try sources.read(options.access.tokenSecret)
    let keys = try sources.read(options.access.tokenKeys, isUsed: !isOpen)
    let audience = try sources.read(options.access.tokenAudience)
    if !isOpen, takesClients {
      guard secret != nil || keys != nil else {
        throw ValidationError("--auth token needs a secret or keys: set STONEPOT_TOKEN_SECRET, or --token-keys")
      }
      gateway.tokens = try await RoomTokens(
        secret: secret, keys: try keys.map { try TokenKeyFile(keySet: $0) }, audience: audience,
        now: { Date(timeIntervalSince1970: Double(WallClock().now().millis) / 1000) })
    }
    gateway.publicURL = try sources.read(options.network.publicURL).map {
      try SettingForms.publicURL($0)
    }
    (gateway.adminToken, gateway.adminTokenFile) = try Self.adminToken(&sources, options.access)
    gateway.monitoring = try sources.read(options.access.monitoring)
    if let path = try sources.read(options.access.metricsTokenFile) {
      do {
        gateway.metricsTokenFile = try AdminTokenFile(adminToken: path, name: "metrics")
      } catch {
        throw ValidationError("\(error)")
      }
      if gateway.monitoring == .everybody {
        warnings.append("--metrics-token-file has no effect without --monitoring operators")
      }
    }
    let insists = try sources.read(.flag("open-beyond-loopback", isGiven: options.access.openBeyondLoopback))
    isLoopbackOnly = listening.isLoopback
    if isOpen, !isLoopbackOnly, !insists {
      throw ValidationError(
        "refusing to listen on \(gateway.host) with --auth open, where anybody could act for anybody. "
          + "Use --auth token, or --open-beyond-loopback")
    }

    let certificate = try sources.read(options.network.tlsCertificate)
    let key = try sources.read(options.network.tlsKey)
    switch (certificate, key) {
    case (nil, nil): tls = nil
    case (let certificate?, let key?): tls = (certificate, key)
    default: throw ValidationError("--tls-certificate and --tls-key must be given together")
    }

    gateway.servesEcho = try sources.read(.flag("dev-rooms", isGiven: options.rooms.devRooms))
    gateway.maxConnections = try sources.read(options.limits.maxConnections)
    gateway.idleHTTP = try sources.read(options.network.httpIdle)
    gateway.trustedProxies = try SettingForms.proxies(sources.read(options.network.trustedProxies))
    if gateway.trustedProxies.networks.contains(where: \.isEverybody) {
      warnings.append("--trusted-proxies has all addresses: each client can choose the address that it is counted for")
    }
    gateway.connectionsPerAddress = try sources.read(options.limits.addressLimits)
    gateway.messagesPerSecond = try sources.read(options.limits.messageRate) ?? 0
    gateway.connectionsPerTenant = try sources.read(options.limits.tenantConnections)
    gateway.messagesPerTenant = try sources.read(options.limits.tenantMessages)
    rooms.addressRoomsPerHour = try sources.read(options.limits.addressRooms)
    isAddressQuotaGiven = sources.isGiven(options.limits.addressRooms)
    let mebibytes = try sources.read(options.rooms.roomMemory)
    rooms.memoryBytes = mebibytes.map { $0 << 20 }
    gateway.maxMessageBytes = try sources.read(options.limits.maxMessageBytes)
    gateway.allowedOrigins = try SettingForms.origins(sources.read(options.network.origins))
    loops = try sources.read(options.network.loops)

    rooms.idleBeforePassivation = try sources.read(options.rooms.roomIdle)
    rooms.journalRetention = try sources.read(options.rooms.journalRetention)
    let journal = rooms.journalRetention.components.seconds
    let retention = try sources.read(options.rooms.roomRetention)
    if let retention, retention < journal {
      throw ValidationError("--room-retention must be at least --journal-retention, \(journal)")
    }
    rooms.endedRetention = retention.map { .seconds($0) }
    rooms.build = BuildID.current
    turnTimeoutSeconds = try sources.read(options.rooms.turnTimeout)
    if turnTimeoutSeconds == 1 { throw ValidationError("--turn-timeout must be at least 2, or off") }

    let level = try sources.read(options.telemetry.logLevel).lowercased()
    guard let level = Logger.Level(rawValue: level) else { throw ValidationError("--log-level has no level \(level)") }
    logLevel = level
    traces = try TraceSettings(&sources, options.telemetry)
  }

  // MARK: - Reading values

  private static func adminToken(_ sources: inout SettingsSources, _ options: AccessOptions) throws -> (
    AdminToken?, AdminTokenFile?
  ) {
    let token = try sources.read(options.adminToken)
    let file = try sources.read(options.adminTokenFile)
    guard token == nil || file == nil else {
      throw ValidationError("give either --admin-token or --admin-token-file")
    }
    do {
      return try (token.map { try AdminToken($0.bare) }, file.map { try AdminTokenFile(adminToken: $0) })
    } catch {
      throw ValidationError("\(error)")
    }
  }

  private static func peers(_ sources: inout SettingsSources, _ options: PeerOptions) throws -> Peers? {
    let listen = try sources.read(options.peerListen)
    let address = try sources.read(options.peerAddress, isUsed: listen != nil)
    let seeds = try sources.read(options.join)
    let name = try sources.read(options.name, isUsed: listen != nil)
    let secret = try sources.read(options.peerSecret)
    let secretFile = try sources.read(options.peerSecretFile, isUsed: listen != nil)
    let tls = try Self.peerTLS(&sources, options, isUsed: listen != nil)
    let weight = try sources.read(options.weight)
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
    _ sources: inout SettingsSources, _ options: PeerOptions, isUsed: Bool
  ) throws -> (certificate: String, key: String, authority: String)? {
    let certificate = try sources.read(options.peerCertificate, isUsed: isUsed)
    let key = try sources.read(options.peerKey, isUsed: isUsed)
    let authority = try sources.read(options.peerAuthority, isUsed: isUsed)
    switch (certificate, key, authority) {
    case (nil, nil, nil): return nil
    case (let certificate?, let key?, let authority?): return (certificate, key, authority)
    default: throw ValidationError("--peer-certificate, --peer-key and --peer-authority must be given together")
    }
  }
}

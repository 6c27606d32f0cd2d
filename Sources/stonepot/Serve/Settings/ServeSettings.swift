import ArgumentParser
import Configuration
import Dictation
import Foundation
import Gateway
import Link
import Logging
import Membership
import Ordering
import Outgoing
import RoomCore
import Rooms

/// The settings of `serve`, `node` and `gateway`: from options, environment, file and defaults, in this order.
struct ServeSettings {
  var gateway = GatewaySettings()
  var rooms = RoomSettings()
  var tenant = TenantContext()
  var outgoing = OutgoingSettings()
  /// Nil: only browsers turn speech into text.
  var transcription: TranscriptionServer?
  /// These encrypt tenants' keys for payment providers.
  var paymentSecret: String?
  var paymentKeyFile: String?
  /// Other servers with a payment provider's API, by provider.
  var paymentServers: [String: String] = [:]
  /// Nil: no conversations.
  var voice: VoiceChoice?
  /// The files with the certificate for clients and its key.
  var tls: (certificate: String, key: String)?
  var store: StoreAddress
  /// Whether the store is set explicitly. Only then a gateway serves records.
  var isStoreGiven: Bool
  var storeConnections: Int
  /// The folder for daily backups of an SQLite store; nil if there are none.
  var backups: String?
  var cluster: String
  /// Nil for a server alone.
  var peers: Peers?
  var loops: Int?
  var logLevel: Logger.Level
  /// Nil: nothing is traced.
  var traces: TraceSettings?
  var isOpen: Bool
  var isLoopbackOnly = false
  /// Nil: unless the store is from before 0.3.0.
  var hasGuestQuotas: Bool?
  /// Whether `--table-rooms` is set explicitly. It then applies without the other quotas, too.
  var isTableQuotaGiven = false

  /// Settings for the cluster.
  struct Peers {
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

  /// The base URL of the pages, for links in messages that no request has caused.
  var pagesURL: String { pagesURL(port: gateway.port) }

  func pagesURL(port: Int) -> String {
    gateway.publicURL.map { "http" + $0.dropFirst("ws".count) }
      ?? "\(tls == nil ? "http" : "https")://\(gateway.urlHost):\(port)"
  }

  /// The limits for clients, for metrics. Disabled ones are left out.
  ///
  /// - Parameter connections: the effective limit, which may be lower than the configured one.
  func limits(connections: Int) -> [(name: String, value: Int)] {
    let limits: [(String, Int?)] = [
      ("connections", connections), ("address_connections", gateway.connectionsPerAddress),
      ("address_rooms_per_hour", rooms.addressRoomsPerHour), ("tenant_connections", gateway.connectionsPerTenant),
      ("tenant_messages_per_second", gateway.messagesPerTenant), ("tenant_rooms_per_hour", rooms.tenantRoomsPerHour),
      ("connection_messages_per_second", gateway.messagesPerSecond > 0 ? gateway.messagesPerSecond : nil),
      ("key_requests_per_second", gateway.requestsPerSecond), ("message_bytes", gateway.maxMessageBytes),
      ("room_memory_bytes", rooms.memoryBytes), ("conversations", voice == nil ? nil : gateway.maxConversations),
    ]
    return limits.compactMap { name, value in value.map { (name, $0) } }
  }

  /// All settings for the log, without secrets.
  private(set) var summary: [(name: String, value: String, isSet: Bool)] = []

  /// Valid settings that are probably mistakes.
  private(set) var warnings: [String] = []

  /// - Parameters:
  ///   - takesClients: false for `node`.
  ///   - environment: all environment variables.
  init(
    options: ServeCommand, takesClients: Bool, environment: [String: String] = ProcessInfo.processInfo.environment
  ) async throws {
    var sources = try await SettingsSources(file: options.config, environment: environment)
    let listening = try SettingForms.listenAddress(
      sources.string("listen", options.listen, default: "127.0.0.1:1999"))
    (gateway.host, gateway.port) = (listening.host, listening.port)
    store = try StoreAddress(
      sources.name(
        "store", options.store, default: "sqlite:data/stonepot.sqlite", shownAs: StoreAddress.masking))
    isStoreGiven = sources.isGiven("store", options.store)
    storeConnections = try sources.int("store.connections", options.storeConnections, default: 5, in: 3...256)
    cluster = sources.name("cluster", options.cluster, default: "stonepot")
    backups = try Self.backups(&sources, options, of: store)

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
        secret: secret, keys: try keys.map { try TokenKeyFile(keySet: $0) }, audience: audience)
    }
    gateway.publicURL = try sources.optionalString("public.url", options.publicURL).map(SettingForms.publicURL)
    gateway.restaurant = try sources.optionalString("restaurant", options.restaurant).map { TenantID($0) }
    gateway.page = try sources.optionalString("page", options.page).map(SettingForms.page)
    warnings += gateway.page?.warnings ?? []
    (gateway.adminToken, gateway.adminTokenFile) = try Self.adminToken(&sources, options)
    let monitors = sources.string("monitoring", options.monitoring, default: "everybody").lowercased()
    guard let monitoring = Monitoring(rawValue: monitors) else {
      throw ValidationError("--monitoring must be everybody or operators")
    }
    gateway.monitoring = monitoring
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
    gateway.requestsPerSecond = try sources.limit("key.rate", options.keyRate, default: "100", atMost: 1_000_000)
    gateway.messagesPerTenant = try sources.limit("tenant.messages", options.tenantMessages, default: "off")
    rooms.tenantRoomsPerHour = try sources.limit("tenant.rooms", options.tenantRooms, default: "off")
    rooms.addressRoomsPerHour = try sources.limit("address.rooms", options.addressRooms, default: "200")
    // Without limits on connections all clients may have the address of a proxy that is not trusted.
    gateway.knowsAddresses =
      gateway.connectionsPerAddress != nil || !gateway.trustedProxies.isEmpty
      || sources.isGiven("address.rooms", options.addressRooms)
    gateway.ordersPerAddress = gateway.knowsAddresses ? rooms.addressRoomsPerHour : nil
    gateway.ordersPerTable = try sources.limit("table.rooms", options.tableRooms, default: "30")
    isTableQuotaGiven = sources.isGiven("table.rooms", options.tableRooms)
    gateway.shedLatency = try sources.limit("shed.latency", options.shedLatency, default: "off", atMost: 60_000).map {
      .milliseconds($0)
    }
    let quotas = sources.string("guest.quotas", options.guestQuotas, default: "auto").lowercased()
    guard ["on", "off", "auto"].contains(quotas) else {
      throw ValidationError("--guest-quotas must be on, off or auto")
    }
    hasGuestQuotas = quotas == "auto" ? nil : quotas == "on"
    let mebibytes = try sources.limit("room.memory", options.roomMemory, default: "1024", atMost: 1 << 24)
    rooms.memoryBytes = mebibytes.map { $0 << 20 }
    gateway.maxMessageBytes = try sources.int(
      "max.message.bytes", options.maxMessageBytes, default: 65536, in: 1024...16_777_216)
    gateway.allowedOrigins = try SettingForms.origins(sources.list("origins", options.origins))
    loops = try sources.optionalInt("loops", options.loops, in: 1...256)

    tenant.currency = try SettingForms.currency(sources.string("currency", options.currency, default: "INR/2"))
    tenant.idleLimit = .seconds(try sources.int("idle.limit", options.idleLimit, default: 86400, in: 1...31_536_000))
    let deadline = try sources.limit("order.deadline", options.orderDeadline, default: "off")
    tenant.deadlineAfterStart = deadline.map { .seconds($0) }
    rooms.hostAwayLimit = .seconds(try sources.int("host.away", options.hostAway, default: 120, in: 1...31_536_000))
    guard let phones = PhoneForm(option: sources.string("phone", options.phone, default: "ten-digits")) else {
      throw ValidationError("--phone must be ten-digits or e164")
    }
    tenant.phoneRule.form = phones
    outgoing.allowsPrivateAddresses = try sources.flag("webhook.private.addresses", options.webhookPrivateAddresses)
    transcription = try TranscriptionServer(&sources, options.transcription)
    paymentKeyFile = try sources.optionalString("payment.key.file", options.paymentKeyFile)
    paymentSecret = sources.secret("payment.secret", options.paymentSecret)?.bare
    paymentServers = try SettingForms.paymentServers(sources.list("payment.servers", options.paymentServers))
    voice = try VoiceChoice(&sources, options.voice)
    gateway.maxConversations = try sources.int(
      "voice.conversations", options.voice.voiceConversations, default: 200, in: 1...100_000)
    gateway.conversationSilence = .seconds(
      try sources.int("voice.silence", options.voice.voiceSilence, default: 60, in: 5...3600))
    rooms.idleBeforePassivation = .seconds(try sources.int("room.idle", options.roomIdle, default: 60, in: 1...86400))
    let journal = try sources.int("journal.retention", options.journalRetention, default: 86400, in: 60...31_536_000)
    rooms.journalRetention = .seconds(journal)
    let retention = try sources.limit("room.retention", options.roomRetention, default: "2592000")
    if let retention, retention < journal {
      throw ValidationError("--room-retention must be at least --journal-retention, \(journal)")
    }
    rooms.endedRetention = retention.map { .seconds($0) }

    let level = sources.string("log.level", options.logLevel, default: "info").lowercased()
    guard let level = Logger.Level(rawValue: level) else { throw ValidationError("--log-level has no level \(level)") }
    logLevel = level
    traces = try TraceSettings(&sources, options.traces)
    warnings += try sources.checkNames().map { "\($0) is not a setting and has no effect" }
    summary = sources.summary
  }

  // MARK: - Reading values

  private static func backups(
    _ sources: inout SettingsSources, _ options: ServeCommand, of store: StoreAddress
  ) throws -> String? {
    let folder = sources.string("backups", options.backups, default: "off")
    if folder.lowercased() == "off" { return nil }
    // A word that was meant as a switch would become a folder's name.
    guard !["", "on", "true", "false", "yes", "no"].contains(folder.lowercased()), !folder.hasPrefix("~") else {
      throw ValidationError("--backups must be a folder, such as /var/lib/stonepot/backups, or off")
    }
    guard case .sqlite = store else {
      throw ValidationError("--backups only works with SQLite. Back up PostgreSQL with pg_basebackup or pg_dump")
    }
    return folder
  }

  private static func adminToken(_ sources: inout SettingsSources, _ options: ServeCommand) throws -> (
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

  private static func peers(_ sources: inout SettingsSources, _ options: ServeCommand) throws -> Peers? {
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
    _ sources: inout SettingsSources, _ options: ServeCommand, isUsed: Bool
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

import ArgumentParser
import Configuration
import Dictation
import Gateway
import Link
import Ordering
import Outgoing
import RestaurantAPI
import RoomCore
import Rooms
import Server

/// The order server with its settings. `OrderServer+Application.swift` makes its parts.
struct OrderServer: Sendable {
  var server: ServeSettings
  var api = APISettings()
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
  /// The folder for daily backups of an SQLite store; nil if there are none.
  var backups: String?
  /// Nil: unless the store is from before 0.3.0.
  var hasGuestQuotas: Bool?
  /// Whether `--table-rooms` is set explicitly. It then applies without the other quotas, too.
  var isTableQuotaGiven = false
  var preparesSampleRestaurant = false

  init(server: ServeSettings, options: OrderOptions, sources: inout SettingsSources) throws {
    self.server = server
    backups = try Self.backups(&sources, options, of: server.store)
    api.restaurant = try sources.optionalString("restaurant", options.restaurant).map { TenantID($0) }
    preparesSampleRestaurant = try sources.flag("sample.restaurant", options.sampleRestaurant)
    api.page = try sources.optionalString("page", options.page).map(SettingForms.page)
    self.server.warnings += api.page?.warnings ?? []
    api.requestsPerSecond = try sources.limit("key.rate", options.keyRate, default: "100", atMost: 1_000_000)
    self.server.rooms.tenantRoomsPerHour = try sources.limit("tenant.rooms", options.tenantRooms, default: "off")
    // Without limits on connections all clients may have the address of a proxy that is not trusted.
    api.knowsAddresses =
      server.gateway.connectionsPerAddress != nil || !server.gateway.trustedProxies.isEmpty
      || server.isAddressQuotaGiven
    api.ordersPerAddress = api.knowsAddresses ? server.rooms.addressRoomsPerHour : nil
    api.ordersPerTable = try sources.limit("table.rooms", options.tableRooms, default: "30")
    isTableQuotaGiven = sources.isGiven("table.rooms", options.tableRooms)
    api.shedLatency = try sources.limit("shed.latency", options.shedLatency, default: "off", atMost: 60_000).map {
      .milliseconds($0)
    }
    let quotas = sources.string("guest.quotas", options.guestQuotas, default: "auto").lowercased()
    guard ["on", "off", "auto"].contains(quotas) else {
      throw ValidationError("--guest-quotas must be on, off or auto")
    }
    hasGuestQuotas = quotas == "auto" ? nil : quotas == "on"

    tenant.currency = try SettingForms.currency(sources.string("currency", options.currency, default: "INR/2"))
    tenant.idleLimit = .seconds(try sources.int("idle.limit", options.idleLimit, default: 86400, in: 1...31_536_000))
    let deadline = try sources.limit("order.deadline", options.orderDeadline, default: "off")
    tenant.deadlineAfterStart = deadline.map { .seconds($0) }
    self.server.rooms.hostAwayLimit = .seconds(
      try sources.int("host.away", options.hostAway, default: 120, in: 1...31_536_000))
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
    api.maxConversations = try sources.int(
      "voice.conversations", options.voice.voiceConversations, default: 200, in: 1...100_000)
    api.conversationSilence = .seconds(
      try sources.int("voice.silence", options.voice.voiceSilence, default: 60, in: 5...3600))
  }

  /// The base URL of the pages, for links in messages that no request has caused.
  var pagesURL: String { pagesURL(port: server.gateway.port) }

  func pagesURL(port: Int) -> String {
    server.gateway.publicURL.map { "http" + $0.dropFirst("ws".count) }
      ?? "\(server.tls == nil ? "http" : "https")://\(server.gateway.urlHost):\(port)"
  }

  private static func backups(
    _ sources: inout SettingsSources, _ options: OrderOptions, of store: StoreAddress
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
}

import ArgumentParser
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
    backups = try Self.backups(in: sources.read(options.restaurants.backups), of: server.store)
    api.restaurant = try sources.read(options.restaurants.restaurant).map { TenantID($0) }
    preparesSampleRestaurant = try sources.read(
      .flag("sample-restaurant", isGiven: options.restaurants.sampleRestaurant))
    api.page = try sources.read(options.restaurants.page).map(SettingForms.page)
    self.server.warnings += api.page?.warnings ?? []
    api.requestsPerSecond = try sources.read(options.quotas.keyRate)
    self.server.rooms.tenantRoomsPerHour = try sources.read(options.quotas.tenantRooms)
    // Without limits on connections all clients may have the address of a proxy that is not trusted.
    api.knowsAddresses =
      server.gateway.connectionsPerAddress != nil || !server.gateway.trustedProxies.isEmpty
      || server.isAddressQuotaGiven
    api.ordersPerAddress = api.knowsAddresses ? server.rooms.addressRoomsPerHour : nil
    api.ordersPerTable = try sources.read(options.quotas.tableRooms)
    isTableQuotaGiven = sources.isGiven(options.quotas.tableRooms)
    api.shedLatency = try sources.read(options.quotas.shedLatency).map {
      .milliseconds($0)
    }
    hasGuestQuotas = try sources.read(options.quotas.guestQuotas)

    tenant.currency = try SettingForms.currency(sources.read(options.restaurants.currency))
    tenant.idleLimit = try sources.read(options.restaurants.idleLimit)
    let deadline = try sources.read(options.restaurants.orderDeadline)
    tenant.deadlineAfterStart = deadline.map { .seconds($0) }
    self.server.rooms.hostAwayLimit = try sources.read(options.restaurants.hostAway)
    tenant.phoneRule.form = try sources.read(options.restaurants.phone)
    outgoing.allowsPrivateAddresses = try sources.read(
      .flag("webhook-private-addresses", isGiven: options.restaurants.webhookPrivateAddresses))
    transcription = try TranscriptionServer(&sources, options.transcription)
    paymentKeyFile = try sources.read(options.payments.paymentKeyFile)
    paymentSecret = try sources.read(options.payments.paymentSecret)?.bare
    paymentServers = try SettingForms.paymentServers(sources.read(options.payments.paymentServers))
    voice = try VoiceChoice(&sources, options.voice)
    api.maxConversations = try sources.read(options.voice.voiceConversations)
    api.conversationSilence = try sources.read(options.voice.voiceSilence)
  }

  /// The base URL of the pages, for links in messages that no request has caused.
  var pagesURL: String { pagesURL(port: server.gateway.port) }

  func pagesURL(port: Int) -> String {
    server.gateway.publicURL.map { "http" + $0.dropFirst("ws".count) }
      ?? "\(server.tls == nil ? "http" : "https")://\(server.gateway.urlHost):\(port)"
  }

  private static func backups(in folder: String?, of store: StoreAddress) throws -> String? {
    guard let folder else { return nil }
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

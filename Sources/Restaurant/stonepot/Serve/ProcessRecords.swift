import Assistant
import BackOffice
import Customers
import Dictation
import Gateway
import Link
import Logging
import NIOCore
import Ordering
import Orders
import Outgoing
import RecordCore
import RestaurantAPI
import RoomCore
import Rooms
import Server
import ServiceLifecycle
import Store
import Tenants
import Voice

/// A process's access to the records.
struct ProcessRecords: Sendable {
  let directory: Directory
  let feed: EventFeed
  let webhooks: Webhooks
  let payments: Payments
  /// Sends requests to payment providers and the transcription server.
  private let client: OutgoingClient
  let notices: Notices
  private let voice: VoiceAccounts
  private let voiceClient: VoiceClient?
  private let assistantSecret: String
  let projector: Projector
  let menuCache: MenuCache
  private let menuSearch: MenuSearch
  private let transcriber: Transcriber?
  let sharedSettings: [SharedSetting]
  let logger: Logger
  private let tenant: TenantContext
  private let time: WallClock
  private let upgrade: UpgradeWatch
  private let executor: LoopExecutor

  init(
    in store: any RoomStore & RecordStore, _ histories: StoreHistories, _ settings: OrderServer,
    group: any EventLoopGroup, time: WallClock,
    logger: Logger
  ) async throws {
    executor = LoopExecutor(group.next())
    var directory = Directory(
      store: store, now: { time.now() }, makeID: randomName, sampleMenu: (settings.api.page ?? .own).sample,
      executor: executor)
    try await directory.loadDefaults(guestQuotas: settings.hasGuestQuotas)
    self.directory = directory
    try await directory.requireReach(of: settings.tenant.phoneRule.form, in: settings.server.store, logger: logger)
    if settings.preparesSampleRestaurant { try await directory.setup.prepareSampleRestaurant() }
    feed = EventFeed(directory: directory, history: store.identity.history, logger: logger) {
      // SQLite has no connection to lose, and its check would queue behind other reads.
      if case .sqlite = settings.server.store { return }
      try await store.checkConnection()
    }
    histories.listen { [feed] in feed.beginAnew(in: $0) }
    projector = Projector(directory: directory, logger: logger)
    menuCache = MenuCache(directory: directory, base: settings.tenant, logger: logger)
    webhooks = Webhooks(directory, allowsPrivateAddresses: settings.outgoing.allowsPrivateAddresses)
    client = try .make(settings.outgoing, group)
    menuSearch = MenuSearch(directory)
    transcriber = settings.transcription.map { [menuSearch, client] server in
      Transcriber(menuSearch, server: server, logger: logger) { await client.send($0, isTrusted: true) }
    }
    let (keys, servers) = (
      try PaymentKeyFile(
        settings.paymentKeyFile, secret: settings.paymentSecret, settings.server.store, logger: logger),
      settings.paymentServers
    )
    sharedSettings = [
      SharedSetting("--currency", value: "\(settings.tenant.currency.code)/\(settings.tenant.currency.minorDigits)"),
      SharedSetting("--phone", value: settings.tenant.phoneRule.form.option), keys.sharedSetting,
    ].compactMap(\.self)
    payments = Payments(
      directory, box: { try keys.keys() }, currency: settings.tenant.currency, servers: servers,
      send: { [client] request in
        // The operator has named these servers.
        await client.send(request, isTrusted: servers.values.contains { request.url.text.hasPrefix($0) })
      })
    voice = VoiceAccounts(directory, offer: settings.voice?.offer) { try keys.keys() }
    voiceClient = settings.voice.map { [client] in VoiceClient(endpoint: $0.endpoint, outgoing: client) { time.now() } }
    // All processes need the same secret to accept each other's confirmations.
    assistantSecret = try await directory.secret("assistant", otherwise: randomName() + randomName())
    // Browsers bind their subscriptions to the first key.
    guard let key = VapidKey(try await directory.secret("vapid", otherwise: VapidKey.draw())) else {
      throw StartFailure(message: "the key for push services in \(settings.server.store) is not valid")
    }
    notices = Notices(
      directory, key: key, links: CustomerLinks(secret: assistantSecret),
      pages: settings.pagesURL, allowsPrivateAddresses: settings.outgoing.allowsPrivateAddresses)
    self.logger = logger
    tenant = settings.tenant
    self.time = time
    let isAlone = if case .sqlite = settings.server.store { settings.server.peers == nil } else { false }
    upgrade = UpgradeWatch(directory, isAlone: isAlone)
    for (currency, count) in try await directory.menus.countByCurrency(except: tenant.currency) {
      logger.notice(
        "menus keep the currency that they were put in; --currency is that of tenants without a menu",
        metadata: ["menus": "\(count)", "in": "\(currency)"])
    }
  }

  func orders(link: any RoomLink) -> CollaborativeOrders {
    CollaborativeOrders(directory: directory, link: link, projector: projector, makeName: randomName)
  }

  func services(link: any RoomLink) throws -> RecordServices {
    let orders = orders(link: link)
    let assistant = try Assistant(
      orders: orders, menuSearch: menuSearch, context: tenant, secret: assistantSecret, now: { time.now() },
      makeID: randomName, logger: logger)
    return RecordServices(
      directory: directory, feed: feed, menuCache: menuCache, menuSearch: menuSearch, transcriber: transcriber,
      orders: orders,
      webhooks: webhooks, payments: payments,
      notices: notices, assistant: assistant, tenant: tenant,
      voice: voice, voiceClient: voiceClient, makeName: randomName)
  }

  /// They send webhooks and pushes.
  func senders(_ settings: OutgoingSettings, group: any EventLoopGroup) throws -> [any Service] {
    [
      try DeliveryService(webhooks, DeliverySettings(settings), time: time, group: group, logger: logger),
      try DeliveryService(notices, DeliverySettings(settings).forPushes, time: time, group: group, logger: logger),
    ]
  }

  /// Background work, until the task is cancelled.
  func work(link: any RoomLink) async {
    let clock = ContinuousClock()
    await withTaskGroup { group in
      group.addTask { await executor.run { await projector.run(clock: $0) } }
      group.addTask { await executor.run { await menuCache.run(clock: $0) } }
      group.addTask { await runMaintenance(clock: clock) }
      group.addTask { await upgrade.run(clock: clock, logger: logger) }
      group.addTask { await executor.run { await notices.run(clock: $0, logger: logger) } }
      group.addTask { await PaymentWorker(payments, logger: logger).run(clock: clock) }
      group.addTask { await orders(link: link).watchSittings(clock: clock, logger: logger) }
      group.addTask { await orders(link: link).watchDeadlines(clock: clock, logger: logger) }
      group.addTask { await orders(link: link).openLeftBehind(clock: clock, logger: logger) }
    }
  }

  /// Deletes conversations that were not used for a month, and other records that nobody needs any more, and maintains
  /// tenants. One node does it, when it gets the task and then each hour.
  private func runMaintenance(clock: some Clock<Duration>) async {
    var next = clock.now
    await clock.repeatEvery(.seconds(10)) {
      guard next <= clock.now, directory.doesChores else { return }
      next = clock.now.advanced(by: .seconds(3600))
      do {
        while try await directory.conversations.deleteSessions() > 0 {}
        while try await directory.invitations.deleteExpired() > 0 {}
        while try await directory.staff.deleteOldActions() > 0 {}
        while try await directory.events.deleteExpired() > 0 {}
        try await directory.quotas.deleteExpired()
        try await directory.setup.deleteExpiredLinks()
        try await directory.carts.deleteSavedGroups()
        try await directory.circles.deleteExpired()
        try await directory.fulfilment.deleteUnusedContacts()
        try await directory.fulfilment.deletePlaces()
        try await directory.pictures.deleteUnused()
        try await directory.maintenance.maintainTenants(currency: tenant.currency, logger: logger)
      } catch {
        logger.warning("old records cannot be deleted now", metadata: ["reason": "\(error)"])
      }
    }
  }
}

extension ProcessRecords: ClusterRecords {
  var news: NewsExchange { directory.news }
  var processes: any ProcessStatsStore { directory.processes }

  func webhooksWaiting() async throws -> Int { try await webhooks.backlog().waiting }
}

struct RecordsService: Service {
  let records: ProcessRecords
  let link: any RoomLink

  func run() async throws {
    await cancelWhenGracefulShutdown { await records.work(link: link) }
  }
}

extension Directory {
  /// - Throws: `StartFailure` if most customers could not be found by their numbers.
  fileprivate func requireReach(of form: PhoneForm, in store: StoreAddress, logger: Logger) async throws {
    let (found, lost) = try await personalData.reach(of: form)
    // A restaurant that changes its country can lose numbers, too. That must not keep the server from starting.
    let isUnchanged = try await personalData.lastPhoneForm() == form
    guard lost > found, !isUnchanged else {
      if !isUnchanged { try await personalData.recordPhoneForm(form) }
      if lost > 0 {
        logger.warning(
          "customers whose numbers are not as --phone has them cannot be found; stonepot store phones rewrites them",
          metadata: ["customers": "\(lost)", "phone": "\(form.option)"])
      }
      return
    }
    let other = form == .e164 ? PhoneForm.tenDigits : .e164
    throw StartFailure(
      message: """
        --phone is \(form.option), but the numbers of \(lost) of \(found + lost) customers in \(store) were written down \
        with --phone \(other.option), so that they would not be found. Start with --phone \(other.option), or rewrite \
        the numbers first: stonepot store phones --to \(form.option) --country-code 91, or whichever country's they are
        """)
  }
}

package import Customers
import JSONText
import Link
package import Logging
import Ordering
package import RecordCore
import RecordTypes
import RoomCore
import Store
import Tenants

/// Tells people what happens to their orders while they do not look at the page.
///
/// `RecordTransaction.notify` writes notices down. A worker passes each on: as an event to the tenant's servers, which
/// may send a text message, and as a push to each subscribed browser, which it then sends.
package struct Notices: Sendable {
  let directory: Directory
  package let key: VapidKey
  private let links: CustomerLinks
  /// The base URL of this server's pages, for links in events.
  private let pages: String
  /// Whether push services may be in the operator's own network, and use plain HTTP.
  let allowsPrivateAddresses: Bool
  let drawChance: @Sendable () -> PushMessage.Chance
  let gate = PushGate()

  package init(
    _ directory: Directory, key: VapidKey, links: CustomerLinks, pages: String, allowsPrivateAddresses: Bool,
    drawChance: @escaping @Sendable () -> PushMessage.Chance = { .draw() }
  ) {
    self.directory = directory
    self.key = key
    self.links = links
    self.pages = pages
    self.allowsPrivateAddresses = allowsPrivateAddresses
    self.drawChance = drawChance
  }

  /// Passes on the notices of this process's tenants, until the task is cancelled.
  package func run(clock: some Clock<Duration>, logger: Logger) async {
    // Each turn takes a connection to the store, which orders need more.
    let work = TenantWork("notices", mostAtOnce: 2, throttle: directory.news.makePollThrottle(), logger: logger)
    directory.news.listen(to: .notices) { [weak work] in work?.wake($0.tenant) }
    await work.run(clock: clock, every: .seconds(1)) {
      try await directory.ownTenants(NoticeQueries.tenants)
    } work: {
      try await passOn($0)
    }
  }

  /// Passes on a tenant's oldest notices. They are removed in the transaction that turns them into pushes and events, so
  /// that each takes effect once, even if several processes try.
  ///
  /// - Returns: whether more may wait.
  @discardableResult
  func passOn(_ tenant: TenantID) async throws -> Bool {
    guard gate.enter([tenant]) == [tenant] else { return true }
    var (count, hosts) = (0, Set<String>())
    defer {
      gate.leave([tenant])
      if !hosts.isEmpty { tellOfPushes(tenant, to: hosts) }
    }
    (count, hosts) = try await directory.writeNow(tenant) { records, now in
      try passOn(tenant, in: records, at: now)
    }
    return count == Directory.batchSize
  }

  private func passOn(
    _ tenant: TenantID, in records: any RecordTransaction, at now: Timestamp
  ) throws -> (notices: Int, pushHosts: Set<String>) {
    try records.expect { _ = try ($0.name(ofTenant: tenant), $0.webhooks(of: tenant)) }
    let all = try records.select(Notice.self, NoticeQueries.oldest, tenant)
    guard !all.isEmpty else { return (0, []) }
    let notices = all.filter { now < $0.end }
    let restaurant = try records.name(ofTenant: tenant)
    let webhooks = try records.webhooks(of: tenant, subscribedTo: .guestNotified)
    let browsers = try records.subscriptions(of: Set(notices.flatMap(\.readers)))
    var pushes: [(notice: Notice, to: PushSubscription)] = []
    var events: [RecordEvent] = []
    for var notice in notices {
      if notice.kind == .cancelled { notice.reason = try records.reason(tenant, forCancelling: notice.subject) }
      var seen: Set<String> = []
      let subscriptions = notice.readers.flatMap { browsers[$0] ?? [] }.filter { seen.insert($0.browser).inserted }
      pushes += subscriptions.filter { $0.kinds.contains(notice.topic) }.map { (notice, $0) }
      guard !webhooks.isEmpty, notice.browser == nil else { continue }
      let customer = try notice.phone.flatMap { try records.customer(tenant, $0) }
      let language = customer?.language ?? subscriptions.first?.language ?? .en
      events.append(event(for: notice, customer, from: restaurant, in: language, at: now))
    }
    try records.run(NoticeQueries.delete, tenant)
    if !pushes.isEmpty { try records.add(pushes, from: restaurant, at: now) }
    for event in events { try records.deliver(event, to: webhooks) }
    return (all.count, Set(pushes.map(\.to.host)))
  }

  private func event(
    for notice: Notice, _ customer: Customer?, from restaurant: String, in language: NoticeLanguage, at now: Timestamp
  ) -> RecordEvent {
    let page = notice.page(asCustomer: customer != nil)
    let url =
      if let customer, page.hasPrefix("me") {
        links.url(to: customer, on: pages, page: page, now: now).text
      } else {
        "\(pages)\(notice.path(to: page))"
      }
    let data = JSONWriter.object { writer in
      writer.field("kind", notice.kind.rawValue)
      writer.field("text", "\(restaurant): \(notice.text(in: language))")
      writer.field("language", language.rawValue)
      writer.field("url", url)
      writer.field("sessionId", notice.participant?.room.name)
      writer.field("participantId", notice.participant?.id.value)
      writer.field("name", customer?.name)
      writer.field("phone", customer?.phone.text)
    }
    return RecordEvent(.guestNotified, tenant: notice.tenant, key: notice.id, at: notice.at, data: data)
  }
}

private enum NoticeQueries {
  /// Notices of a later version wait for its nodes.
  private static let isKnown = "kind IN (\(NoticeKind.allCases.map { "'\($0.rawValue)'" }.joined(separator: ", ")))"

  static let tenants = """
    \(LaneTable.lanes(of: "notices", by: "tenant", where: isKnown))
    SELECT name AS tenant FROM lanes WHERE name IS NOT NULL
    """

  static let oldest = "WHERE tenant = $1 AND \(isKnown) ORDER BY at, id LIMIT \(Directory.batchSize)"
  /// The same rows, as the transaction sees no others.
  static let delete = "DELETE FROM notices WHERE id IN (SELECT id FROM notices \(oldest))"
}

extension Notice {
  /// As whom the person may have subscribed.
  fileprivate var readers: [PushReader] {
    guard kind != .link else { return [] }
    return [
      participant.map { .participant($0.id, in: $0.room) }, phone.map { .customer($0, of: tenant) },
      browser.map { .visitor(browser: $0, of: tenant) },
    ].compactMap { $0 }
  }
}

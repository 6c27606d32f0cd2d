import JSONText
import Ordering
import RoomCore
import Store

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

  /// Passes on all notices that wait. Each is removed in the transaction that turns it into pushes and an event, so that
  /// it takes effect once, even if several processes try.
  func passOn() async throws {
    let now = directory.now()
    try await directory.inParts { records in
      let notices = try records.notices(atMost: Directory.partSize)
      for var notice in notices {
        try records.remove(notice)
        guard now < notice.end else { continue }
        if notice.kind == .cancelled {
          notice.reason = try records.reason(notice.tenant, forCancelling: notice.subject)
        }
        let restaurant = try records.name(ofTenant: notice.tenant)
        let subscriptions = try records.subscriptions(to: notice)
        for subscription in subscriptions where subscription.kinds.contains(notice.topic) {
          try records.add(notice, to: subscription, from: restaurant, at: now)
        }
        guard try records.isEventWanted(notice.tenant, .guestNotified) else { continue }
        let customer = try notice.phone.flatMap { try records.customer(notice.tenant, $0) }
        let language = customer?.language ?? subscriptions.first?.language ?? .en
        try records.deliver(event(for: notice, customer, from: restaurant, in: language, at: now))
      }
      return notices.count
    }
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

extension RecordTransaction {
  /// The browsers that the person reads, each once.
  fileprivate func subscriptions(to notice: Notice) throws -> [PushSubscription] {
    var found: [PushSubscription] = []
    if let (room, id) = notice.participant { found += try subscriptions(of: .participant(id, in: room)) }
    if let phone = notice.phone {
      let others = try subscriptions(of: .customer(phone, of: notice.tenant))
      found += others.filter { other in !found.contains { $0.browser == other.browser } }
    }
    return found
  }
}

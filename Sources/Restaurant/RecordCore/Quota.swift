package import Ordering
import RecordTypes
package import RoomCore
package import Store

/// How often a guest or customer may cause something. It is counted in the store, so it holds for a whole cluster.
///
/// A period begins with the first use.
package struct Quota: Sendable {
  /// A digest, so that the table has no phone numbers.
  fileprivate let id: String
  package let most: Int
  fileprivate let period: Duration
  fileprivate let code: RecordRejection.Code
  fileprivate let rule: String

  private static let hour = Duration.seconds(3600)
  private static let day = Duration.seconds(24 * 3600)

  /// The /48 around an IPv6 client's key for limits, which is a /64; nil for IPv4.
  ///
  /// One household may have the whole range (RFC 6177), and so any number of shares by address. A mobile network may also
  /// put many guests into one. So a range gets half of what all of a tenant's guests have.
  package static func range(around address: String?) -> String? {
    guard let groups = address?.split(separator: ":"), groups.count == 4 else { return nil }
    return groups.prefix(3).joined(separator: ":")
  }

  /// Each goes to the kitchen.
  package static func orders(ofTableCode invitation: String, perHour most: Int) -> Quota {
    Quota(
      id: shortDigest("table\n\(invitation)"), most: most, period: hour, code: .tooManyOrders,
      rule: "a table's code starts at most \(most) orders per hour, unless staff clear the table")
  }

  package static func orders(_ tenant: TenantID, startedBy phone: PhoneNumber) -> Quota {
    daily(tenant, 50, "orders", phone, .tooManyOrders, "orders")
  }

  /// Each notifies the other members.
  package static func orders(ofSavedGroup order: String) -> Quota {
    Quota(
      id: shortDigest("guest circle\n\(order)"), most: 10, period: day, code: .tooManyOrders,
      rule: "the people of one order start at most 10 more orders per day")
  }

  /// Each notifies the other members.
  package static func orders(ofCircle id: String) -> Quota {
    Quota(
      id: shortDigest("circle\n\(id)"), most: 50, period: day, code: .tooManyOrders,
      rule: "a circle starts at most 50 orders per day")
  }

  /// What somebody without an account can have stored or sent.
  package enum VisitorAction: String, Sendable {
    case circle = "new circles"
    case circleLink = "invitation links"
    case circleJoin = "joins of circles"
    case deviceCode = "device codes"
    /// Each may become a customer, and a text message that the tenant pays for.
    case message = "messages to phone numbers"
  }

  /// Anybody can make up browsers, so their network address and all of a tenant's visitors are counted, too.
  package static func visitors(_ action: VisitorAction, _ tenant: TenantID, browser: String, address: String?)
    -> [Quota]
  {
    let (code, max): (RecordRejection.Code, (browser: Int, address: Int, tenant: Int)) =
      switch action {
      case .circle: (.tooManyCircles, (20, 200, 10_000))
      case .circleJoin: (.tooManyCircles, (20, 1000, 50_000))
      case .circleLink: (.tooManyInvitations, (100, 1000, 50_000))
      case .deviceCode: (.limitExceeded, (20, 100, 5000))
      case .message: (.tooManyInvitations, (20, 50, 500))
      }
    func daily(_ key: String, _ most: Int, _ who: String) -> Quota {
      Quota(
        id: shortDigest("\(action.rawValue)\n\(tenant)\n\(key)"), most: most, period: day, code: code,
        rule: "\(who) at most \(most) \(action.rawValue) per day")
    }
    return [
      daily("browser \(browser)", max.browser, "a browser has"),
      address.map { daily("address \($0)", max.address, "a network address has") },
      range(around: address).map { daily("range \($0)", max.tenant / 2, "a range of network addresses has") },
      daily("all", max.tenant, "a restaurant's guests have"),
    ].compactMap(\.self)
  }

  /// Anybody can ask for it, and each is a text message.
  package static func links(_ tenant: TenantID, sentTo phone: PhoneNumber) -> Quota {
    daily(tenant, 3, "links", phone, .limitExceeded, "links")
  }

  package static func circles(_ tenant: TenantID, createdBy phone: PhoneNumber) -> Quota {
    daily(tenant, 20, "circles", phone, .tooManyCircles, "new circles")
  }

  /// Each may become a customer, and a text message that the tenant pays for.
  package static func invitations(_ tenant: TenantID, by phone: PhoneNumber) -> Quota {
    daily(tenant, 50, "invitations", phone, .tooManyInvitations, "invitations to circles")
  }

  /// Notices of circles and orders in which the customer has not asked to take part.
  package static func notices(_ tenant: TenantID, to phone: PhoneNumber) -> Quota {
    daily(tenant, 20, "notices", phone, .limitExceeded, "notices from others")
  }

  /// Messages about invitations from a page. Strangers cause them, so they get only a part of a number's `notices`.
  package static func pendingInvitations(_ tenant: TenantID, to phone: PhoneNumber, circle: String) -> [Quota] {
    [
      daily(tenant, 1, "invitation to \(circle)", phone, .limitExceeded, "invitation to a circle"),
      daily(tenant, 5, "pending invitations", phone, .limitExceeded, "invitations from pages"),
    ]
  }

  /// The operator pays for each. One address gets a quarter of what all guests have, so it cannot silence the others.
  package static func recordings(_ tenant: TenantID, by speaker: Speaker, perDay most: Int) -> [Quota] {
    func daily(_ key: String, _ most: Int, _ who: String) -> Quota {
      Quota(
        id: shortDigest("recordings\n\(tenant)\n\(key)"), most: most, period: day, code: .tooManyRecordings,
        rule: "\(who) may send at most \(most) recordings per day")
    }
    guard case .guest(let name, let address) = speaker else { return [daily("staff", most, "a restaurant's staff")] }
    return [
      name.map { daily("guest \($0)", 60, "a guest") },
      address.map { daily("address \($0)", (most + 3) / 4, "the guests at one network address") },
      range(around: address).map { daily("range \($0)", (most + 1) / 2, "the guests in one range of addresses") },
      daily("guests", most, "a restaurant's guests"),
    ].compactMap(\.self)
  }

  /// Each may add a payment or rows of the ledger.
  package static func changes(ofBill bill: String, by participant: ParticipantID) -> Quota {
    Quota(
      id: shortDigest("bill\n\(bill)\n\(participant.value)"), most: 200, period: day, code: .limitExceeded,
      rule: "a participant changes a bill at most 200 times per day")
  }

  /// Seconds of conversations. The business day is part of the name, and the period outlasts the longest day.
  ///
  /// - Parameter payer: who in the tenant has them.
  package static func seconds(_ tenant: TenantID, of payer: String, on day: String, minutes: Int) -> Quota {
    Quota(
      id: shortDigest("voice\n\(day)\n\(tenant)\n\(payer)"), most: minutes * 60, period: hour * 26,
      code: .limitExceeded, rule: "conversations take at most \(minutes) minutes per day")
  }

  private static func daily(
    _ tenant: TenantID, _ most: Int, _ name: String, _ phone: PhoneNumber, _ code: RecordRejection.Code, _ what: String
  ) -> Quota {
    Quota(
      id: shortDigest("\(name)\n\(tenant)\n\(phone.text)"), most: most, period: day, code: code,
      rule: "a customer has at most \(most) \(what) per day")
  }
}

extension RecordTransaction {
  package func used(_ quota: Quota, at now: Timestamp) throws -> Int {
    try first(Int.self, "SELECT used FROM allowances WHERE id = $1 AND ends_at > $2", quota.id, now) ?? 0
  }

  /// Takes back uses that were counted ahead.
  package func giveBack(_ uses: Int, of quota: Quota) throws {
    try run("UPDATE allowances SET used = used - $2 WHERE id = $1 AND used >= $2", quota.id, uses)
  }

  /// Counts a use, unless none is left.
  ///
  /// - Parameter times: what the use weighs. The last one may exceed the quota.
  /// - Returns: nil if it was counted, or else when there are new ones.
  package func count(_ quota: Quota, times: Int = 1, at now: Timestamp) throws -> Timestamp? {
    let row = try run("SELECT used, ends_at FROM allowances WHERE id = $1 AND ends_at > $2", quota.id, now).first
    let used: Int = try row.map { try $0["used"] } ?? 0
    let end: Timestamp = try row.map { try $0["ends_at"] } ?? now.advanced(by: quota.period)
    guard used < quota.most else { return end }
    try run(
      """
      INSERT INTO allowances (id, used, ends_at) VALUES ($1, $2, $3)
      ON CONFLICT (id) DO UPDATE SET used = excluded.used, ends_at = excluded.ends_at
      """, quota.id, used + times, end)
    return nil
  }

  /// Counts a use.
  ///
  /// - Throws: the quota's refusal if none is left.
  package func use(_ quota: Quota, at now: Timestamp) throws {
    guard let end = try count(quota, at: now) else { return }
    throw RecordRejection(quota.code, "\(quota.rule): try again in \(now.wait(until: end))")
  }
}

extension Timestamp {
  /// For messages, rounded up: `20 min`, `5 hours`.
  package func wait(until end: Timestamp) -> String {
    let minutes = (end.millis - millis + 59_999) / 60_000
    return minutes > 120 ? "\((minutes + 59) / 60) hours" : "\(minutes) min"
  }
}

extension QuotaService {
  /// - Throws: the quota's refusal if no use is left.
  package func use(_ tenant: TenantID, _ quota: Quota) async throws {
    guard directory.hasGuestQuotas else { return }
    try await directory.writeNow(tenant) { try $0.use(quota, at: $1) }
  }

  /// Deletes the counts of periods that have ended.
  package func deleteExpired() async throws {
    try await directory.deleteRows(
      of: "allowances", where: "ends_at", isBefore: directory.now().advanced(by: .milliseconds(1)))
  }
}

/// Whose allowances a recording uses.
package enum Speaker: Sendable {
  /// Or a program with a key. Guests cannot use up what these have.
  case staff
  /// The name is that of a participant in a room. Anybody may get many, so their network address counts, too.
  case guest(name: String?, address: String?)
}

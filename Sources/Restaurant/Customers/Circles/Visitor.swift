import Ordering
package import RecordCore
import RecordTypes
package import RoomCore
package import Store

/// Somebody on a restaurant's page: a browser, and the customer whose link it has.
package struct Visitor: Sendable {
  package let tenant: TenantID
  /// The browser's secret.
  package let key: String
  /// What is stored of the secret. It differs from tenant to tenant.
  package let browser: String
  /// Only a valid link gives this, never a number that was typed.
  package let customer: Customer?
  /// For quotas; nil if it is not known.
  package let address: String?

  package init(tenant: TenantID, key: String, customer: Customer? = nil, address: String? = nil) {
    (self.tenant, self.key, self.address) = (tenant, key, address)
    browser = shortDigest("browser\n\(tenant)\n\(key)")
    self.customer = customer?.tenant == tenant ? customer : nil
  }

  /// The visitor as a new member.
  ///
  /// - Parameter name: a guest's.
  /// - Throws: `invalid_field`.
  package func member(called name: String?) throws -> Circle.Member {
    if let customer { return Circle.Member(phone: customer.phone, name: customer.name, browsers: [browser]) }
    guard let name else { throw RecordRejection(.invalidField, "memberName is missing") }
    try TextRule.name.require(name, "memberName")
    return Circle.Member(name: name, browsers: [browser])
  }
}

extension Circle {
  /// A browser that has opened a customer's link stays the guest that it was. The two are never merged: the link may be a
  /// stranger's, who would get into the guest's circles.
  package subscript(_ visitor: Visitor) -> Member? {
    let customer = visitor.customer.flatMap { self[orPending: $0.phone] }
    return customer?.status == .accepted ? customer : self[browser: visitor.browser] ?? customer
  }

  package subscript(browser browser: String) -> Member? { members.first { $0.browsers.contains(browser) } }

  /// - Parameter mayBeInvited: whether somebody counts who has not accepted yet.
  /// - Throws: `not_member`, `circle_closed`.
  package func requireMember(_ visitor: Visitor, mayBeInvited: Bool = false) throws -> Member {
    guard let member = self[visitor], mayBeInvited || member.status == .accepted else {
      throw RecordRejection.notMember
    }
    try requireActive()
    return member
  }

  /// Lets a browser act for a member, unless it already does for one.
  ///
  /// - Throws: `limit_exceeded`.
  package mutating func add(browser: String, to member: Member, at now: Timestamp) throws {
    guard self[browser: browser] == nil else { return }
    guard try requireMember(id: member.id).browsers.count < Self.maxBrowsersPerMember else {
      throw RecordRejection(
        .limitExceeded, "a member has at most \(Self.maxBrowsersPerMember) devices: ask the owner for a new invitation")
    }
    change(member, at: now) { $0.browsers.insert(browser) }
  }
}

extension RecordTransaction {
  /// The open circles of a visitor, with those to which they are invited, newest first.
  package func circles(of visitor: Visitor) throws -> [Circle] {
    var circles = try circles(visitor.tenant, ofBrowser: visitor.browser)
    if let phone = visitor.customer?.phone {
      let known = Set(circles.map(\.id))
      circles += try page(Circle.ofCustomer, visitor.tenant, phone, size: 2 * Circle.maxPerPerson).entries
        .filter { !known.contains($0) }.map { try requireCircle(visitor.tenant, $0) }
    }
    return circles.filter { $0.status == .active && $0[visitor] != nil }
      .sorted { ($1.createdAt, $1.id) < ($0.createdAt, $0.id) }
  }

  package func circleCount(ofBrowser browser: String) throws -> Int {
    try first(Int.self, "SELECT count(*) FROM circle_browsers WHERE browser = $1", browser) ?? 0
  }

  /// - Throws: `too_many_circles`.
  package func requireBelowMaxCircles(for visitor: Visitor) throws {
    if let phone = visitor.customer?.phone { try requireBelowMaxCircles(visitor.tenant, for: phone) }
    guard try circleCount(ofBrowser: visitor.browser) < Circle.maxPerPerson else {
      throw RecordRejection(.tooManyCircles, "a browser is in at most \(Circle.maxPerPerson) circles")
    }
  }
}

extension Directory {
  /// - Throws: the refusal of a quota that is used up.
  package func use(
    _ action: Quota.VisitorAction, by visitor: Visitor, in records: any RecordTransaction, at now: Timestamp
  ) throws {
    guard hasGuestQuotas else { return }
    for quota in Quota.visitors(action, visitor.tenant, browser: visitor.browser, address: visitor.address) {
      try records.use(quota, at: now)
    }
  }
}

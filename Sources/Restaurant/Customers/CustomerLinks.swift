import Link
package import Ordering
import RecordCore
import RecordTypes
package import RoomCore
import Store
package import Tenants

/// Codes that give access to one customer's records. They are in links that the tenant or an agent sends to the
/// customer.
///
/// Codes are signed and not stored. Each repeats the customer's `linksBeginAt`, so all of them end when that changes.
package struct CustomerLinks: Sendable {
  /// What a code says. `CustomerService.owner(of:)` tells whether it is still true.
  package struct Claim: Equatable, Sendable {
    let tenant: TenantID
    let phone: PhoneNumber
    let issuedAt: Timestamp
    /// Nil in codes of a version that could not revoke them.
    let linksBeginAt: Timestamp?

    /// The same for all links of one customer.
    package var customer: String { "\(tenant)_\(phone.text)" }
  }

  private static let lifetime = Duration.seconds(30 * 24 * 3600)

  private let signer: Signer

  package init(secret: String) {
    signer = Signer(secret: secret, purpose: "customer")
  }

  /// The link for the customer, and when it expires. Its code is `<fields>.<signature>`.
  ///
  /// - Parameters:
  ///   - pages: the base URL of the server's pages.
  ///   - page: the customer's page, with a query for what it shows first.
  package func url(
    to customer: Customer, on pages: String, page: String = "me", now: Timestamp
  ) -> (text: String, end: Timestamp) {
    let end = now.advanced(by: Self.lifetime)
    let fields = ["\(end.millis)", customer.phone.text, customer.tenant.value, "\(customer.linksBeginAt.millis)"]
    let code = "\(Base64URL.text(of: fields.joined(separator: "\n").utf8)).\(signer.signature(of: fields))"
    return ("\(pages)/at/\(customer.tenant)/\(page)#\(code)", end)
  }

  /// - Returns: nil if the code is invalid or has expired.
  package func customer(of code: String, at now: Timestamp) -> Claim? {
    let parts = code.split(separator: ".", omittingEmptySubsequences: false)
    guard parts.count == 2, let fields = Self.fields(in: parts[0]), signer.hasSigned(fields, as: parts[1]),
      let end = Int64(fields[0]), now.millis < end
    else { return nil }
    do throws(StoreError) {
      return Claim(
        tenant: TenantID(fields[2]), phone: try PhoneNumber(storedText: fields[1]),
        issuedAt: Timestamp(millis: end).advanced(by: .zero - Self.lifetime),
        linksBeginAt: fields.dropFirst(3).first.flatMap { Int64($0) }.map { Timestamp(millis: $0) })
    } catch {
      return nil
    }
  }

  /// The phone numbers inside the links of a text, valid or not.
  package static func numbers(in text: String) -> [String] {
    text.split(separator: "#").dropFirst().compactMap { rest in fields(in: rest.prefix { $0 != "." })?[1] }
  }

  /// End, number, tenant, and perhaps the beginning of the customer's links.
  private static func fields(in part: Substring) -> [String]? {
    guard let bytes = Base64URL.bytes(of: part) else { return nil }
    let fields = String(decoding: bytes, as: UTF8.self).split(separator: "\n").map { String($0) }
    return (3...4).contains(fields.count) ? fields : nil
  }
}

extension Customer {
  /// When they got their number, or their links were last revoked.
  fileprivate var linksBeginAt: Timestamp { linksRevokedAt ?? hasNumberSince }
}

extension CustomerService {
  /// Whose link this is.
  ///
  /// - Returns: nil if there is no customer with this number, if it became theirs after the link was created, or if the
  ///   link was revoked.
  package func owner(of link: CustomerLinks.Claim) async throws -> Customer? {
    guard let customer = try await directory.store.readRecords({ try $0.customer(link.tenant, link.phone) }) else {
      return nil
    }
    if let beginning = link.linksBeginAt { return beginning == customer.linksBeginAt ? customer : nil }
    let isTheirs = customer.hasNumberSince <= link.issuedAt.advanced(by: Directory.clockSkew)
    return isTheirs && customer.linksRevokedAt == nil ? customer : nil
  }

  /// The same for a code that a browser has kept. Browsers keep old ones, and then come as guests.
  package func owner(ofCode code: String?, by links: CustomerLinks) async throws -> Customer? {
    guard let link = code.flatMap({ links.customer(of: $0, at: directory.now()) }) else { return nil }
    return try await owner(of: link)
  }

  /// Has a customer's link sent to their number. The caller does not learn whether there is such a customer.
  ///
  /// - Throws: `no_messages`, `too_many_invitations`, `limit_exceeded`.
  package func sendLink(to phone: PhoneNumber, for visitor: Visitor) async throws {
    let tenant = visitor.tenant
    try await directory.writeNow(tenant) { records, now in
      guard try records.sendsMessages(tenant) else {
        throw RecordRejection(.noMessages, "this restaurant sends no messages: ask its staff for your link")
      }
      try directory.use(.message, by: visitor, in: records, at: now)
      try records.use(.links(tenant, sentTo: phone), at: now)
      guard try records.customer(tenant, phone) != nil else { return }
      try records.add(
        Notice(kind: .link, tenant: tenant, subject: "link", participant: nil, phone: phone, circle: nil, at: now))
    }
  }

  /// Ends all links that were created for a customer, and the circles and notifications of browsers that have opened one.
  ///
  /// - Throws: `customer_not_found`.
  package func revokeLinks(_ tenant: TenantID, _ phone: PhoneNumber, by staff: StaffMember? = nil) async throws {
    try await directory.writeNow(tenant) { records, now in
      // A time that no link has, whatever this node's clock says.
      let millis = max(now.millis, try records.requireCustomer(tenant, phone).linksBeginAt.millis + 1)
      try records.run(
        "UPDATE customers SET links_revoked_at = $1 WHERE tenant = $2 AND phone = $3", millis, tenant, phone)
      try records.unsubscribeBrowsers(tenant, of: phone)
      try records.forgetBrowsersInCircles(tenant, of: phone)
      try records.log(StaffAction(.customerLinksRevoked), by: staff, at: now)
    }
  }
}

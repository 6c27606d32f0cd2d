package import Billing
package import Customers
package import Ordering
package import Orders
import RecordCore
package import RecordTypes
package import RoomCore
import Store
package import Tenants

/// Everything that the records contain about a customer.
package struct CustomerExport: Sendable {
  package struct Membership: Sendable {
    package let circle: Circle
    package let member: Circle.Member
    package let dietaryNote: String?
    package let address: Contact?
  }

  package let customer: Customer
  /// Last joined first, and then those in which they are a guest.
  package let circles: [Membership]
  /// Newest first.
  package let orders: [PlacedOrder]
  /// Those that were entered with their number, oldest first.
  package let contacts: [Contact]
  package let exportedAt: Timestamp
}

/// What happens to the tables with phone numbers when a customer is erased. Add each new table here; a test searches
/// all tables for the number and the name.
private enum Erasure {
  /// Statements that replace the number with a pseudonym. `$1` is the tenant, `$2` the number, `$3` the pseudonym.
  static let renaming = [
    """
    UPDATE circles SET created_by = $3, version = version + 1
    WHERE tenant = $1 AND status IN ('active', 'closed') AND created_by = $2
    """
  ]

  /// Statements that delete rows.
  static let deleting = [
    "DELETE FROM circle_members WHERE tenant = $1 AND phone = $2",
    "DELETE FROM notices WHERE tenant = $1 AND (phone = $2 OR participant = $1 || '_' || $2)",
    "DELETE FROM customers WHERE tenant = $1 AND phone = $2",
  ]
}

/// What a search has found of a customer in records that are not theirs.
private struct Findings: Sendable {
  var traces: [(form: PhoneNumber, found: Traces)]
  /// Results of agents' calls with one of their names.
  var calls: [Traces.StoredCall]
}

extension PersonalDataService {
  /// Everything is read at one moment.
  ///
  /// - Throws: `customer_not_found`.
  package func exportCustomer(_ tenant: TenantID, _ phone: PhoneNumber) async throws -> CustomerExport {
    let now = directory.now()
    try await directory.write(tenant) { try $0.allCircles(tenant, of: phone).forEach($0.importProfiles) }
    return try await directory.store.readRecords { records in
      let customer = try records.requireCustomer(tenant, phone)
      let circles = try records.memberships(tenant, of: phone).map { circle, member in
        // A guest may be somebody else, who has opened the customer's link.
        let profile = member.phone == nil ? nil : try records.exportProfile(of: member, in: circle)
        return CustomerExport.Membership(
          circle: circle, member: member, dietaryNote: profile?.dietaryNote, address: profile?.address)
      }
      var (orders, contacts) = try (records.allOrders(tenant, of: phone), records.contacts(tenant, with: phone))
      // Those addresses are other members'.
      var carts: Set<String?> = []
      for (index, entered) in contacts.enumerated() where entered.addressSource != nil {
        contacts[index].contact = Contact(name: entered.contact.name, phone: entered.contact.phone)
        carts.insert(entered.order)
      }
      orders = orders.map { carts.contains($0.collaborativeOrder) ? $0.withoutContact : $0 }
      return CustomerExport(
        customer: customer, circles: circles, orders: orders, contacts: contacts.map(\.contact), exportedAt: now)
    }
  }

  /// Removes a customer from all records: deletes the customer, removes them from circles, and anonymizes their orders.
  ///
  /// - Throws: `customer_not_found`, `version_mismatch`.
  package func eraseCustomer(
    _ tenant: TenantID, _ phone: PhoneNumber, by staff: StaffMember? = nil, if condition: Precondition = .none
  ) async throws {
    let (now, pseudonym) = (directory.now(), Pseudonym(directory.makeID()))
    let (forms, names) = try await directory.store.readRecords { records in
      try (records.formsOnceWritten(tenant, of: phone), records.names(of: records.requireCustomer(tenant, phone)))
    }
    let (earlier, recent) = try await searchHistory(of: tenant, at: now) { try $0.search(tenant, forms, names, in: $1) }
    try await directory.write(tenant) { records in
      let customer = try records.requireCustomer(tenant, phone)
      try condition.check(customer.version)
      let names = try records.names(of: customer)
      let all = earlier + [try records.search(tenant, [phone], names, in: recent)]
      // The longest form first, because it contains the other.
      let traces = all.flatMap(\.traces).sorted { $0.form.text.count > $1.form.text.count }
      let findings = Findings(traces: traces, calls: all.flatMap(\.calls))
      let redaction = Redaction(tenant: tenant, numbers: forms.map(\.text), pseudonym: pseudonym, names: names)
      try records.erase(customer, findings, with: redaction, at: now)
      try records.log(StaffAction(.customerErased), by: staff, at: now)
    }
  }
}

extension RecordTransaction {
  /// The number of a second record of this customer, with or without `+91`. Where the ten digits are a local number,
  /// they may be somebody else's, so the name must be the same.
  fileprivate func duplicate(of customer: Customer) throws -> PhoneNumber? {
    guard case (let phone, let other?)? = try otherForm(of: customer.phone, customer.tenant) else { return nil }
    let rule = try settings(of: customer.tenant).phoneRule(.tenDigits)
    let lines = Set([phone, customer.phone].compactMap { rule.international($0) })
    return lines.count == 1 || other.name.folded == customer.name.folded ? phone : nil
  }

  /// The customer's name, and those under which they have ordered.
  fileprivate func names(of customer: Customer) throws -> Set<String> {
    let used = try values(
      String?.self,
      """
      SELECT name FROM order_participants WHERE tenant = $1 AND phone = $2
      UNION SELECT customer_name FROM orders WHERE tenant = $1 AND phone = $2 AND collaborative_order IS NULL
      """, customer.tenant, customer.phone)
    // Somebody who was only invited may have no name of their own.
    return Set(used.compactMap(\.self) + [customer.name]).subtracting([Redaction.guest])
  }

  fileprivate func search(_ tenant: TenantID, _ forms: [PhoneNumber], _ names: Set<String>, in period: Range<Timestamp>)
    throws -> Findings
  {
    Findings(
      traces: try forms.map { (form: $0, found: try traces(tenant, of: $0, in: period)) },
      calls: try calls(tenant, naming: names, in: period))
  }

  fileprivate func erase(
    _ customer: Customer, _ findings: Findings, with redaction: Redaction, at now: Timestamp
  ) throws {
    let (tenant, phone, pseudonym) = (customer.tenant, customer.phone, redaction.pseudonym)
    try eraseFromCalls(try eraseContacts(of: customer, as: pseudonym), tenant, as: pseudonym)
    var guestSeats: [Circle.Seat] = []
    let memberships = try memberships(tenant, of: phone)
    for (circle, member) in memberships {
      guard member.phone != nil else {
        // The guest may be somebody else, who has typed the number or opened the link.
        try changeCircle(tenant, circle.id) { $0.change(member, at: now) { $0.name = Redaction.guest } }
        let candidates = memberships.filter { $0.circle.id == circle.id }.map(\.member)
        if circle.isLikely(member, customer, among: candidates), try eraseProfile(ofGuest: member, in: circle) {
          guestSeats += try seats(of: member, in: circle) + [member.origin].compactMap(\.self)
        }
        continue
      }
      guestSeats += try seats(of: member, in: circle)
      try changeCircle(tenant, circle.id) { $0.erase(member, as: pseudonym, at: now) }
      for browser in member.browsers { try forgetVisitor(browser: browser) }
    }
    var redaction = redaction
    let mentions = findings.traces.flatMap(\.found.collaborativeOrders)
    var changed = try eraseParticipant(phone, mentions: mentions, guestSeats: guestSeats, with: &redaction, at: now)
    for var order in try allOrders(tenant, of: phone) {
      order.erase(customer: customer.phone, named: customer.name, as: pseudonym, at: now)
      try update(order)
      changed.append(order.id)
    }
    for (form, found) in findings.traces {
      for id in found.orders {
        guard var order = try order(tenant, id) else { continue }
        order.erase(participant: form, as: pseudonym, at: now)
        if order.contact?.phone?.text.hasSuffix(form.text) == true { order.contact = nil }
        try redactInvoices(of: order, form, as: pseudonym)
        try update(order)
      }
      changed += found.orders
    }
    let open = try Set(changed).sorted().compactMap { try order(tenant, $0) }.filter { !$0.status.isEnd }
    redaction.openOrders.formUnion(open.map(\.id))
    for (_, found) in findings.traces {
      try redact(found.copies, with: redaction)
      for session in found.sessions { try deleteSession(session) }
      try delete(found.calls + found.links)
      for browser in found.browsers { try forget(browser: browser) }
    }
    try redact(findings.calls, with: redaction)
    // So that desks forget the name.
    for order in open { try publish(RecordEvent(.orderStatusUpdated, of: order), toWebhooks: false) }
    try forgetBrowsers("tenant = $1 AND phone = $2 AND phone <> ''", tenant, phone)
    for sql in Erasure.renaming { try run(sql, tenant, phone, pseudonym.text) }
    for sql in Erasure.deleting { try run(sql, tenant, phone) }
    try deleteErasedParticipants(at: now)
  }
}

extension RecordTransaction {
  /// With the guests whom an order connects with this customer.
  fileprivate func memberships(_ tenant: TenantID, of phone: PhoneNumber) throws -> [(
    circle: Circle, member: Circle.Member
  )] {
    try allCircles(tenant, of: phone).map { ($0, try $0.requireMember(phone, mayBePending: true)) }
      + guestsInCircles(tenant, knownAs: phone).compactMap { id, member in
        try circle(tenant, id).flatMap { circle in circle[id: member].flatMap { $0.phone == nil ? (circle, $0) : nil } }
      }
  }

  func allCircles(_ tenant: TenantID, of phone: PhoneNumber) throws -> [Circle] {
    try all { try circles(tenant, of: phone, size: Self.pageSize, after: $0) }
  }

  fileprivate func allOrders(_ tenant: TenantID, of phone: PhoneNumber) throws -> [PlacedOrder] {
    try all { try page(OrderQueries.ofCustomer, tenant, phone, size: Self.pageSize, after: $0) }
  }

  /// Each statement has its own timeout, so long lists are read in pages.
  private static var pageSize: Int { 200 }

  private func all<Entry>(_ page: (PageToken?) throws -> Page<Entry>) throws -> [Entry] {
    var entries: [Entry] = []
    var token: PageToken?
    repeat {
      let next = try page(token)
      entries += next.entries
      token = next.next
    } while token != nil
    return entries
  }
}

extension Circle {
  /// Whether a guest who has used a customer's number is that customer. Relatives type each other's numbers, and must not lose
  /// their allergy note for it.
  ///
  /// - Parameter candidates: all members who have used the number.
  fileprivate func isLikely(_ guest: Member, _ customer: Customer, among candidates: [Member]) -> Bool {
    func hasTheName(_ member: Member) -> Bool {
      member.name.split(separator: " ").first.map { String($0).folded }
        == customer.name.split(separator: " ").first.map { String($0).folded }
    }
    if hasTheName(guest) { return true }
    return !activeMembers.contains(where: hasTheName) && activeMembers.first(where: candidates.contains) == guest
  }
}

extension CollaborativeOrders {
  /// Removes a customer from their running orders, and then from all records.
  ///
  /// - Throws: `customer_not_found`, `version_mismatch`.
  package func eraseCustomer(
    _ tenant: TenantID, _ phone: PhoneNumber, by staff: StaffMember? = nil, if condition: Precondition = .none
  ) async throws {
    let customer = try await directory.customers.get(tenant, phone)
    try condition.check(customer.version)
    let copy = try await directory.store.readRecords { try $0.duplicate(of: customer) }
    // The longer number first. It contains the other, and would not be found in texts after that was replaced.
    for number in [phone, copy].compactMap(\.self).sorted(by: { $0.text.count > $1.text.count }) {
      try await dismiss(tenant, number)
      try await directory.personalData.eraseCustomer(tenant, number, by: staff, if: number == phone ? condition : .none)
    }
  }
}

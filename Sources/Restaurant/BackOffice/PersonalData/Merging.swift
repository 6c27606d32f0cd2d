package import Customers
package import Ordering
import Orders
import RecordCore
package import RecordTypes
package import RoomCore
import Store
package import Tenants

extension PersonalDataService {
  /// Gives a customer another phone number. If there is a customer with that number already, both become one, whose own
  /// data wins.
  ///
  /// - Throws: `customer_not_found`, `invalid_field`, `version_mismatch`.
  package func changeNumber(
    _ tenant: TenantID, from old: PhoneNumber, to new: PhoneNumber, by staff: StaffMember? = nil,
    if condition: Precondition = .none
  ) async throws -> Customer {
    guard old != new else { throw RecordRejection(.invalidField, "the customer has this number already") }
    let (now, marker) = (directory.now(), directory.makeID())
    let (earlier, recent) = try await searchHistory(of: tenant, at: now) { try $0.traces(tenant, of: old, in: $1) }
    return try await directory.write(tenant) { records in
      let before = try records.requireCustomer(tenant, old)
      try condition.check(before.version)
      let replacements = try records.replacements(tenant, from: old, to: new, marker: marker)
      for number in try records.contactPhones(tenant, of: old) {
        try records.run("UPDATE order_contacts SET phone = $3 WHERE tenant = $1 AND phone = $2", tenant, number, new)
      }
      let other = try records.customer(tenant, new)
      let customer = other?.adding(before, at: now) ?? before.with(new, at: now)
      if other == nil { try records.insert(customer) } else { try records.update(customer) }
      for before in try records.allCircles(tenant, of: old) {
        let both = before.members.filter { $0.phone == old || $0.phone == new }
        if both.count == 2 { try records.merge(both[1], into: both[0], of: before) }
        var circle = before
        circle.changeNumber(from: old, to: new, at: now)
        try records.update(circle, from: before)
      }
      // Whoever has the browser may not be who has the new number.
      try records.unsubscribeBrowsers(tenant, of: old)
      for sql in NumberChange.statements {
        try records.run(sql, tenant, old, new)
      }
      for traces in earlier + [try records.traces(tenant, of: old, in: recent)] {
        for (from, to) in replacements { try records.rewrite(traces, from: from, to: to) }
      }
      try records.log(StaffAction(.customerMerged), by: staff, at: now)
      return customer
    }
  }
}

/// The tables with a customer's number, beside those of circles and contacts. `$1` is the tenant, `$2` the old number,
/// `$3` the new one.
private enum NumberChange {
  static let statements = [
    "UPDATE circles SET created_by = $3 WHERE tenant = $1 AND created_by = $2 AND status IN ('active', 'closed')",
    "UPDATE orders SET phone = $3, version = version + 1 WHERE tenant = $1 AND phone = $2",
    // Both may have taken part in an order.
    """
    UPDATE order_participants SET phone = $3 WHERE tenant = $1 AND phone = $2 AND NOT EXISTS (
      SELECT 1 FROM order_participants AS other
      WHERE other.collaborative_order = order_participants.collaborative_order AND other.phone = $3)
    """,
    "DELETE FROM order_participants WHERE tenant = $1 AND phone = $2 AND phone <> $3",
    "UPDATE assistant_sessions SET phone = $3 WHERE tenant = $1 AND phone = $2",
    "UPDATE notices SET phone = $3 WHERE tenant = $1 AND phone = $2",
    "DELETE FROM customers WHERE tenant = $1 AND phone = $2 AND phone <> $3",
  ]
}

extension RecordTransaction {
  /// What to replace in texts, in this order. They may also have the old ten digits behind `+91`, as this customer's
  /// number or another's. A marker stands in for that meanwhile, or it would become `+91+91…`.
  fileprivate func replacements(
    _ tenant: TenantID, from old: PhoneNumber, to new: PhoneNumber, marker: String
  ) throws -> [(from: String, to: String)] {
    guard !old.text.hasPrefix("+"), let (long, other) = try otherForm(of: old, tenant) else {
      return [(old.text, new.text)]
    }
    let isCustomer = other != nil
    guard try isCustomer || long == new || !contacts(tenant, with: long).isEmpty else { return [(old.text, new.text)] }
    return [(long.text, marker), (old.text, new.text), (marker, isCustomer ? long.text : new.text)]
  }

  /// Replaces the old number in texts, so that a later erasure finds them by the new one.
  fileprivate func rewrite(_ traces: Traces, from old: String, to new: String) throws {
    for id in traces.orders {
      try run(
        """
        UPDATE orders SET items = replace(items, $1, $2), session_id = replace(session_id, $1, $2),
          contact = replace(contact, $1, $2), version = version + 1
        WHERE id = $3
        """, old, new, id)
    }
    for id in traces.collaborativeOrders {
      try run(
        """
        UPDATE collaborative_orders SET state = replace(state, $1, $2), initiated_by = replace(initiated_by, $1, $2)
        WHERE id = $3
        """, old, new, id)
      try rewriteBill(id, from: old, to: new)
    }
    for delivery in traces.copies.deliveries {
      try run(
        """
        UPDATE webhook_deliveries SET data = replace(data, $1, $2), attempts = replace(attempts, $1, $2)
        WHERE endpoint = $3 AND event = $4
        """, old, new, delivery.endpoint, delivery.event)
    }
    for id in traces.copies.events {
      try run("UPDATE events SET data = replace(data, $1, $2) WHERE id = $3", old, new, id)
    }
    for id in traces.copies.bodies {
      try run("UPDATE event_bodies SET body = replace(body, $1, $2) WHERE id = $3", old, new, id)
    }
    noteRewrite()
    for id in traces.sessions {
      try run("UPDATE assistant_sessions SET order_state = replace(order_state, $1, $2) WHERE id = $3", old, new, id)
    }
    for call in traces.calls {
      try run(
        "UPDATE assistant_calls SET result = replace(result, $1, $2) WHERE session = $3 AND call = $4", old, new,
        call.session, call.call)
    }
    // These links have ended.
    try delete(traces.links)
  }
}

extension Customer {
  fileprivate func with(_ phone: PhoneNumber, at now: Timestamp) -> Customer {
    var customer = Customer(
      tenant: tenant, phone: phone, name: name, email: email, addresses: addresses, isVerified: isVerified,
      language: language, numberChangedAt: now,
      createdAt: createdAt, updatedAt: updatedAt, version: version)
    customer.touch(at: now)
    return customer
  }

  /// With what only the other one had.
  fileprivate func adding(_ other: Customer, at now: Timestamp) -> Customer {
    var customer = self
    customer.email = email ?? other.email
    customer.language = language ?? other.language
    if addresses.isEmpty { customer.addresses = other.addresses }
    if !isVerified { (customer.name, customer.isVerified) = (other.name, other.isVerified) }
    customer.touch(at: now)
    return customer
  }
}

extension Circle {
  /// If both numbers are members, one stays: with the earlier place, and as owner if one of them was.
  fileprivate mutating func changeNumber(from old: PhoneNumber, to new: PhoneNumber, at now: Timestamp) {
    let both = members.filter { $0.phone == old || $0.phone == new }
    guard let first = both.first, let place = members.firstIndex(of: first) else { return }
    var kept = first
    (kept.phone, kept.browsers) = (new, self[new]?.browsers ?? [])
    kept.role = both.contains { $0.role == .owner } ? .owner : .member
    kept.status = both.contains { $0.status == .accepted } ? .accepted : .invited
    kept.needsAcceptance = both.allSatisfy(\.needsAcceptance)
    members[place] = kept
    members.removeAll { $0.id != kept.id && both.contains($0) }
    if createdBy == .customer(old) { createdBy = .customer(new) }
    touch(at: now)
  }
}

import Billing
import Customers
import RecordCore
import RecordTypes
import RoomCore
import Store

extension RecordTransaction {
  /// Erases the addresses of these contacts from the orders that other members of a circle have hosted with them.
  ///
  /// - Returns: the copies, as they were.
  func eraseAddressCopies(of contacts: [OrderContact], _ tenant: TenantID, as pseudonym: Pseudonym) throws -> [Contact]
  {
    let circles = try Set(contacts.map(\.order)).compactMap {
      try first(String.self, "SELECT circle FROM collaborative_orders WHERE id = $1 AND for_members = 1", $0)
    }
    for id in Set(circles) { try circle(tenant, id).map(importProfiles) }
    guard !circles.isEmpty else { return [] }
    var redaction = Redaction(tenant: tenant, numbers: [], pseudonym: pseudonym, names: [])
    redaction.removesContacts = true
    var (sources, erased) = (Set(contacts.map(\.id)), [Contact]())
    while let source = sources.popFirst() {
      for var copy in try select(OrderContact.self, "WHERE address_source = $1", source) {
        sources.insert(copy.id)
        erased.append(copy.contact)
        (copy.contact.address, copy.contact.note) = (nil, nil)
        try update(copy)
        guard copy.isPlaced, let cart = try collaborativeOrder(tenant, copy.order) else { continue }
        let placed = try ordersPlaced(tenant, by: cart.id)
        for var order in placed where order.contact != nil {
          order.contact = copy.contact
          order.version += 1
          try update(order)
        }
        try redactEvents(of: cart, until: placed.map(\.updatedAt).reduce(cart.updatedAt, max), with: redaction)
      }
    }
    return erased
  }
}

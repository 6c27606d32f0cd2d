import Billing
import Customers
import RecordCore
import RecordTypes
import RoomCore
import Store

extension RecordTransaction {
  /// Erases the addresses of these carts from the orders that other members of a circle have hosted with them.
  ///
  /// - Returns: the copies, as they were.
  func eraseAddressCopies(from carts: Set<String>, _ tenant: TenantID, as pseudonym: Pseudonym) throws -> [Contact] {
    let circles = try carts.compactMap {
      try first(String.self, "SELECT circle FROM collaborative_orders WHERE id = $1 AND for_members = 1", $0)
    }
    for id in Set(circles) { try circle(tenant, id).map(importProfiles) }
    guard !circles.isEmpty else { return [] }
    var redaction = Redaction(tenant: tenant, numbers: [], pseudonym: pseudonym, names: [])
    redaction.removesContacts = true
    var erased: [Contact] = []
    for source in carts {
      for var copy in try select(OrderContact.self, "WHERE address_source = $1", source) {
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

import Billing
import Ordering
import RecordTypes
import RoomCore
import Store
import Tenants

/// What staff may do to an order where that depends on the order, and not on the route alone.
///
/// Callers who are no members of staff have the tenant's rights.
extension RecordTransaction {
  /// - Parameter sample: the menu of its tenant until that has its own.
  func menu(_ tenant: TenantID, or sample: Menu?) throws -> Menu? {
    try menu(tenant) ?? (sample?.tenant == tenant ? sample : nil)
  }

  /// Below a manager, staff take orders at the menu's prices. A tenant without a menu has no prices to keep to.
  ///
  /// - Parameter sample: the menu of its tenant until that has its own.
  /// - Throws: `forbidden`, `dish_unavailable`.
  func requireMayPrice(_ order: PlacedOrder, by staff: StaffMember?, sample: Menu?) throws {
    guard let staff, staff.role < .manager, let menu = try menu(order.tenant, or: sample) else { return }
    for (index, item) in order.items.enumerated() {
      let listed = try menu.renewed(item)
      guard listed.price != item.price else { continue }
      throw RecordRejection(
        .forbidden,
        "items[\(index)].price must be \(menu.currency.text(of: listed.price)), which is what \(listed.dishName) costs: "
          + "only a manager may set prices")
    }
  }
}

extension StaffMember {
  /// Cancelling or changing an order with a bill pays money back, or asks for more. That is for the till.
  ///
  /// - Throws: `forbidden`.
  func requireMayChange(_ sale: Sale, to action: String) throws(RecordRejection) {
    guard role < .till, sale.bill != nil else { return }
    throw RecordRejection(.forbidden, "this order has a bill: only the till or a manager may \(action)")
  }
}

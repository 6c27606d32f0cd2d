import Billing
import Orders
import RecordCore
import RoomCore
import Store

/// For reports and audits, which read too many orders to load their sales.
extension RecordTransaction {
  /// The orders that share an invoice with this one, as they are stored, oldest first.
  func ordersInvoiced(with order: PlacedOrder) throws -> [PlacedOrder] {
    let column = order.sitting != nil ? "sitting" : order.collaborativeOrder != nil ? "collaborative_order" : "id"
    return try select(PlacedOrder.self, "WHERE \(column) = $1", order.invoiceSubject)
      .filter { $0.tenant == order.tenant && $0.invoiceSubject == order.invoiceSubject }.oldestFirst
  }

  /// What is left of the orders that share an invoice, after all that was taken off their bill.
  func sold(_ orders: [PlacedOrder]) throws -> [SoldCart] {
    guard let bill = orders.first?.invoiceSubject else { return [] }
    return SoldCart.all(of: orders, entries: try entries(ofBills: [bill], where: "account = 'sales'")[bill] ?? [])
  }
}

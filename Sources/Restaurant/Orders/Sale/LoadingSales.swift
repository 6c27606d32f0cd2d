import Billing
import RecordCore
import RoomCore
import Store

extension TenantTurn {
  /// - Parameter id: the bill's, or that of one of its rounds.
  /// - Throws: `bill_not_found`.
  func sale(ofBill id: String) throws -> Sale {
    try expectEvents()
    try expect { _ = try $0.ordersPlaced(tenant, by: id) }
    let bill = try requireBill(tenant, id)
    return try sitting(of: bill).map(Sale.init) ?? sale(tenant, ofCart: bill.id, with: bill)
  }
}

extension RecordTransaction {
  func sale(of order: PlacedOrder) throws -> Sale {
    let tenant = order.tenant
    if let id = order.sitting { return try sale(of: requireSitting(tenant, id)) }
    guard let id = order.collaborativeOrder else { return Sale(id: order.id, orders: [order]) }
    try expectBillView(tenant, id)
    try expect { _ = try $0.ordersPlaced(tenant, by: id) }
    return try sale(tenant, ofCart: id, with: bill(tenant, id))
  }

  func sale(of sitting: Sitting) throws -> Sale { Sale(try view(of: sitting)) }

  fileprivate func sale(_ tenant: TenantID, ofCart id: String, with bill: OrderBill?) throws -> Sale {
    let carts = try collaborativeOrder(tenant, id).map { [$0] } ?? []
    return Sale(id: id, carts: carts, orders: try ordersPlaced(tenant, by: id), bill: bill)
  }
}

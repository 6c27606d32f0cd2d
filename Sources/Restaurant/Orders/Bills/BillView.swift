package import Billing
import Ordering
package import RecordTypes
import RoomCore
import Store
import Tenants

/// A bill, and the order that it is for.
package struct BillView: Sendable {
  package internal(set) var bill: OrderBill
  /// With the participants' names. For a sitting it is the first round.
  package let order: CollaborativeOrderRecord
  package let ways: [PaymentWay]
  /// Those of its sitting.
  var rounds: [PlacedRound] = []
  /// When its sitting ends unless something happens.
  var endsAt: Timestamp?
  var table: String?
  var cashRounding = Money.zero

  /// Whether nobody has to pay because all is on the house, and not because it was cancelled.
  var isFree: Bool {
    guard bill.status == .cancelled else { return false }
    return rounds.isEmpty ? order.state?.total == .zero : rounds.total == .zero && !rounds.allSatisfy(\.isCancelled)
  }
}

extension RecordTransaction {
  func view(of bill: OrderBill) throws -> BillView { try view(of: bill, in: sitting(of: bill)) }

  /// - Throws: `bill_not_found`.
  func billView(of sale: Sale) throws -> BillView {
    try view(of: sale.requireBill(), in: sale.sittingView, cart: sale.carts.first)
  }

  /// - Parameter cart: the bill's, if the caller has read it.
  func view(of bill: OrderBill, in sitting: SittingView?, cart: CollaborativeOrderRecord? = nil) throws -> BillView {
    guard let cart = try cart ?? sitting?.rounds.first?.order ?? collaborativeOrder(bill.tenant, bill.id) else {
      throw StoreError.corrupt("the order of bill \(bill.id) is missing")
    }
    let settings = try paymentSettings(of: bill.tenant)
    return BillView(
      bill: bill, order: cart, ways: settings.ways, rounds: sitting?.rounds ?? [],
      endsAt: bill.status == .open ? sitting?.sitting.endsAt : nil,
      table: try sitting?.sitting.table ?? tableName(of: bill.room, tenant: bill.tenant),
      cashRounding: settings.cashRounding?.money(in: bill.currency) ?? .zero)
  }

  func expectBillView(_ tenant: TenantID, _ id: String) throws {
    try expect { _ = try ($0.collaborativeOrder(tenant, id), $0.paymentSettings(of: tenant)) }
  }
}

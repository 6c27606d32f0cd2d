import Ordering
import RecordTypes
import RoomCore
import Testing

@testable import Billing

@Suite("What a change of a sale means for its kitchen, sitting and invoices")
struct SaleTests: BillTesting {
  private let now = Self.at(0)

  /// Asha's final cart, with dishes for 100 and 200.
  private func cart(_ room: String = "room") throws -> CollaborativeOrderRecord {
    let items = ([100, 200] as [Int64]).map { price in
      OrderItem(
        id: "\(price)", dishName: "Dish \(price)", dishType: .veg, quantity: 1, price: Money(minorUnits: price),
        customization: nil, choice: nil, addedBy: Self.asha, addedByName: "Asha", addedAt: now)
    }
    let state = try CollaborativeOrder(
      "t", circle: "c", of: Participant(id: Self.asha, name: "Asha", joinedAt: now), items: items, charges: Charges(),
      currency: .inr, at: now)
    return CollaborativeOrderRecord(room: try #require(RoomID(room)), state)
  }

  /// A saved sitting with this many rounds.
  private func table(rounds: Int = 1) throws -> Sale {
    let sitting = Sitting(
      id: try #require(RoomID("table")), tenant: "t", table: "4", hasRounds: true, isOpenedByStaff: false,
      activeAt: now, createdAt: now, updatedAt: now)
    var sale = Sale(id: "table", sitting: sitting)
    for round in 1...rounds {
      sale.addRound(try cart("table:\(round)"), takesPayments: true, at: now)
      try placeAndSave(&sale)
    }
    return sale
  }

  private func placeAndSave(_ sale: inout Sale) throws {
    try #require(sale.pending.placesOrders)
    let cart = try #require(sale.carts.last)
    sale.add(placed: PlacedOrder.placed(of: cart, try #require(cart.state), at: now) { _ in .unknown })
    sale.markSaved()
  }

  private func pay(_ sale: inout Sale) throws {
    try sale.changeBill(at: now) { try $0.take(TillPayment(from: Self.asha, in: .cash), id: "payment", at: now) }
  }

  private func invoice(of sale: Sale, after earlier: [Invoice] = []) -> Invoice? {
    let seller = Invoice.Seller(name: "T", address: nil, phone: nil, taxNumber: nil, timeZone: nil, footer: nil)
    return sale.nextInvoice(after: earlier) { _ in (seller, Invoice.Number(series: "/", serial: 1, prefix: nil), now) }
  }

  @Test("the kitchen gets an order once, when the terms say so", arguments: PaymentTerms.Start.allCases)
  func kitchen(start: PaymentTerms.Start) throws {
    var sale = Sale(finalizing: try cart(), terms: PaymentTerms(start: start), at: now)
    #expect(sale.pending.placesOrders == (start == .finalized) && sale.invoicing == .skip)
    sale.markSaved()
    try pay(&sale)
    #expect(sale.pending.placesOrders == (start != .finalized) && sale.invoicing == .issue)
  }

  @Test("a line that is removed after the payment is refunded, and gets a credit note")
  func removedLine() throws {
    var sale = Sale(finalizing: try cart(), terms: PaymentTerms(), at: now)
    try placeAndSave(&sale)
    try pay(&sale)
    let first = try #require(invoice(of: sale))
    sale.markSaved()
    try sale.changeLine(0, of: sale.orders[0], to: nil, because: "sold out", at: now)
    #expect(sale.bill?.refunds.map(\.amount.minorUnits) == [100])
    let second = try #require(invoice(of: sale, after: [first]))
    #expect([first, second].map(\.effect.total.minorUnits) == [300, -100])
  }

  @Test("cancelling one round leaves the others on the bill, and issues nothing yet")
  func cancelledRound() throws {
    var sale = try table(rounds: 2)
    try sale.cancel(sale.carts[0].id, because: nil, at: now)
    #expect(sale.orders.map(\.status) == [.cancelled, .pending] && sale.bill?.owed.minorUnits == 300)
    #expect(invoice(of: sale) == nil)
  }

  @Test("paying ends a sitting, and undoing the payment reopens it only at once")
  func paidTable() throws {
    var sale = try table(rounds: 2)
    try pay(&sale)
    #expect(sale.sitting?.ending == .paid && sale.pending.freesTable)
    #expect(invoice(of: sale)?.supply.total.minorUnits == 600)
    sale.markSaved()
    try sale.changeBill(at: now) { try $0.reject("payment", at: now) }
    #expect(sale.reopensSitting(at: now) && !sale.reopensSitting(at: Self.at(2)))
  }

  @Test("a round whose cancellation is undone after its sitting has ended gets an invoice")
  func restoredRound() throws {
    var sale = try table()
    try sale.cancel(sale.id, because: nil, at: now)
    sale.endSitting(as: .cleared, at: now)
    #expect(invoice(of: sale) == nil)
    sale.markSaved()
    var order = sale.orders[0]
    _ = try order.goBack(to: .pending, at: now)
    sale.changeStatus(of: order, at: now)
    #expect(invoice(of: sale)?.supply.total.minorUnits == 300)
  }
}

import JSONText
import RecordTypes
import RoomCore
import Testing

@testable import Billing
@testable import Ordering

/// A sitting's sale without a store. Amounts are in minor units, and `table` orders through the waiter.
struct TestTable: BillTesting {
  var sale: Sale
  /// Of each round.
  var charges = Charges()
  private(set) var invoices: [Invoice] = []
  let now = Self.at(0)

  init(_ name: String = "4") throws {
    let id = try #require(RoomID("table-\(name).x"))
    sale = Sale(
      id: id.name,
      sitting: Sitting(
        id: id, tenant: "t", table: name, hasRounds: true, isOpenedByStaff: false, activeAt: now, createdAt: now,
        updatedAt: now))
  }

  var bill: OrderBill { get throws { try sale.requireBill() } }

  /// Asha's, Bela's and Chitra's.
  var owed: [Int64] { get throws { owed(try bill) } }
  var refunds: [Int64] {
    get throws { try Self.people.map { person in try bill.refundTotal { $0.participant == person }.minorUnits } }
  }

  mutating func order(_ dishes: KeyValuePairs<ParticipantID, Int64>, taxClass: String? = nil) throws {
    let people = dishes.map { Participant(id: $0.key, name: $0.key.value, joinedAt: now) }
    let items = dishes.map { person, price in
      OrderItem(
        id: person.value, dishName: "Dish", dishType: .veg, quantity: 1, price: Money(minorUnits: price),
        addedBy: person, addedByName: person.value, addedAt: now, taxClass: person == people[0].id ? taxClass : nil)
    }
    let state = try CollaborativeOrder(
      "t", circle: "c", of: people[0], with: Array(people.dropFirst()), items: items, charges: charges, currency: .inr,
      at: now)
    var (room, isByStaff) = (try #require(RoomID(sale.id)), state.owner == .table)
    if !sale.carts.isEmpty { try sale.changeSitting { room = try $0.nextRoom() } }
    let cart = CollaborativeOrderRecord(
      id: isByStaff ? room.name : "\(room)~0", tenant: "t", circle: "c", room: room, initiatedBy: state.owner,
      kind: .dineIn, isForMembers: false, isOpen: true, state: state, createdAt: now, updatedAt: now)
    try change { sale, now in
      sale.addRound(cart, takesPayments: true, isShared: isByStaff, at: now)
      var placed = PlacedOrder.placed(of: cart, state, at: now) { _ in .unknown }
      placed[0].sitting = sale.id
      sale.add(placed: placed)
    }
  }

  /// Does what saving does, and audits the result. A refused change leaves no trace.
  mutating func change(_ change: (inout Sale, Timestamp) throws -> Void) throws {
    var changed = sale
    try change(&changed, now)
    let seller = Invoice.Seller(name: "T", address: nil, phone: nil, taxNumber: nil, timeZone: nil, footer: nil)
    let next = changed.nextInvoice(after: invoices) { _ in
      (seller, Invoice.Number(series: "/", serial: 1, prefix: nil), now)
    }
    if let next { invoices.append(next) }
    changed.markSaved()
    sale = changed
    guard let bill = sale.bill else { return }
    try #require(AuditedBill(bill: bill, order: nil, placed: [], sitting: sale.sittingView).faults == [])
  }

  mutating func changeBill(_ body: (inout OrderBill, Timestamp) throws -> Void) throws {
    try change { sale, now in try sale.changeBill(at: now) { try body(&$0, now) } }
  }

  mutating func pay(_ person: ParticipantID? = nil, part: Int64? = nil, tip: Int64? = nil, step: Int64 = 0) throws {
    let payment = TillPayment(from: person, in: .cash, part: part.map(Self.major), tip: tip.map(Self.major))
    try changeBill { try $0.take(payment, id: "p\($0.payments.count)", cashStep: Money(minorUnits: step), at: $1) }
  }

  @discardableResult
  mutating func undoLastPayment() throws -> Payment? {
    guard let payment = try bill.payments.last(where: { $0.status == .paid }) else { return nil }
    try changeBill { try $0.reject(payment.id, at: $1) }
    return payment
  }

  /// Staff hand over all refunds that are due.
  mutating func payBack() throws {
    try changeBill { bill, now in
      for refund in bill.refunds.reversed() { try bill.refundedByHand(refund.id, at: now) }
    }
  }

  mutating func cover(_ guest: ParticipantID? = nil, by payer: ParticipantID) throws {
    try changeBill { $0.cover(guest, by: payer, at: $1) }
  }

  mutating func setPrice(_ price: Int64, inRound round: Int) throws {
    var line = sale.orders[round].items[0]
    line.price = Money(minorUnits: price)
    try change { try $0.changeLine(0, of: $0.orders[round], to: line, because: "cold", at: $1) }
  }

  /// Cancels a round, or takes that back.
  mutating func toggle(round: Int) throws {
    var order = sale.orders[round]
    _ = try order.status == .cancelled ? order.goBack(to: .pending, at: now) : order.transition(to: .cancelled, at: now)
    try change { $0.changeStatus(of: order, at: $1) }
  }

  mutating func discount(percent: Int64) throws {
    try change { try $0.setDiscount(.basisPoints(percent * 100), because: "late", at: $1) }
  }

  mutating func discount(_ amount: Int64) throws {
    try change { try $0.setDiscount(.amount(Self.major(amount)), because: "late", at: $1) }
  }

  mutating func merge(_ other: TestTable) throws {
    var ending = other.sale
    try change { sale, now in
      try sale.merge(&ending, at: now)
      sale.move(to: "9", at: now)
    }
  }

  static func major(_ units: Int64) -> DecimalNumber { DecimalNumber(significand: units, exponent: -2) }
}

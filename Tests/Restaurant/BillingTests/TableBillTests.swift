import JSONText
import RecordTypes
import RoomCore
import Testing

@testable import Billing
@testable import Ordering

@Suite("A table's bill with a waiter, a till and complaints")
struct TableBillTests: BillTesting {
  private let asha = Self.asha
  private let bela = Self.bela
  private let chitra = Self.chitra

  @Test("guests share the table's lines, also those who come later, but not who has paid")
  func waiter() throws {
    var table = try TestTable()
    try table.order([.table: 300])
    #expect(try table.bill.owed(by: .table).minorUnits == 300)
    try table.order([asha: 1000, bela: 2000])
    #expect(try table.owed == [1150, 2150, 0])
    try table.pay(asha)
    try table.order([.table: 100, bela: 50])
    #expect(try table.owed == [0, 2300, 0])
    #expect(try table.bill.owed.minorUnits == 2300)
  }

  @Test("a round's refund goes to who paid for that round", arguments: [[0, 100, 0], [1, 0, 300]])
  func refund(row: [Int64]) throws {
    var table = try TestTable()
    try table.order([asha: 0, bela: 100])
    try table.cover(by: asha)
    try table.order([bela: 300])
    try table.pay()
    try table.toggle(round: Int(row[0]))
    #expect(try table.refunds == [row[1], row[2], 0])
    try table.toggle(round: Int(row[0]))
    #expect(try table.refunds == [0, 0, 0])
    #expect(try table.owed == [0, 0, 0])
  }

  @Test("who pays the rest also pays what another had offered to pay")
  func rest() throws {
    var table = try TestTable()
    try table.order([bela: 200, asha: 100, chitra: 400])
    try table.cover(bela, by: asha)
    try table.cover(by: chitra)
    try table.pay(chitra)
    try table.setPrice(0, inRound: 0)
    #expect(try table.refunds == [0, 0, 200])
  }

  @Test("a fixed discount comes back with the dish")
  func fixedDiscount() throws {
    var table = try TestTable()
    table.charges.discount.amount = Money(minorUnits: 5000)
    try table.order([asha: 20000])
    try table.setPrice(6700, inRound: 0)
    #expect(try table.owed[0] == 5025)
    try table.setPrice(20000, inRound: 0)
    #expect(try table.owed[0] == 15000)
  }

  @Test("a discount lowers all rounds with their tax, and replaces the one before")
  func discount() throws {
    var table = try TestTable()
    table.charges.tax.rates = [TaxRate(name: "GST", milliPercent: 5000)]
    try table.order([asha: 10000, bela: 30000])
    try table.order([bela: 20000])
    for (percent, owed) in [(10, [9450, 47250, 0]), (100, [0, 0, 0]), (0, [10500, 52500, 0])] as [(Int64, [Int64])] {
      try table.discount(percent: percent)
      #expect(try table.owed == owed)
    }
    #expect(throws: RecordRejection.self) { try table.change { try $0.setDiscount(.amount(601), because: "", at: $1) } }
  }

  @Test(
    "only the cash that pays the rest is rounded, and undoing it takes its tip back",
    arguments: [[49, -49], [50, 50], [0, 0]])
  func till(row: [Int64]) throws {
    var table = try TestTable()
    try table.order([asha: 333, bela: 1000 + row[0]])
    try table.pay(asha, part: 433, step: 100)
    #expect(try table.owed == [0, 900 + row[0], 0])
    #expect(try table.bill.balance(.money(.cash)) == 433)
    for part in [0, -1, 1000] as [Int64] { #expect(throws: RecordRejection.self) { try table.pay(part: part) } }
    try table.pay(tip: 200, step: 100)
    #expect(
      try table.bill.balance(.money(.cash)) == 1533 + row[0] + row[1] && table.invoices.balance.tip.minorUnits == 200)
    try table.changeBill { try $0.reject($0.payments[1].id, at: $1) }
    #expect(try table.owed == [0, 900 + row[0], 0])
    #expect(try table.bill.balance(.money(.cash)) == 433)
  }

  @Test("a guest cannot take back a tip that they have paid")
  func paidTip() throws {
    var table = try TestTable()
    try table.order([asha: 1000, bela: 1000])
    try table.changeBill { try $0.setTip(2, of: asha, at: $1) }
    try table.pay(asha)
    try table.order([asha: 500])
    try table.changeBill { try $0.setTip(0, of: asha, at: $1) }
    #expect(try table.owed == [500, 1000, 0])
  }

  @Test("a tip at the till stays with a part, and an unpaid one goes when another pays the rest")
  func tipsOfOthers() throws {
    var table = try TestTable()
    try table.order([asha: 2000, bela: 1000])
    try table.pay(asha, part: 1000, tip: 100)
    try table.changeBill { try $0.setTip(0, of: asha, at: $1) }
    try table.changeBill { try $0.setTip(5, of: bela, at: $1) }
    try table.cover(by: asha)
    #expect(try table.owed == [2000, 0, 0])
  }

  @Test("a guest who was paid for shares no later round")
  func paidFor() throws {
    var table = try TestTable()
    try table.order([asha: 100, bela: 100, chitra: 100])
    try table.cover(bela, by: asha)
    try table.pay(asha)
    try table.order([.table: 50])
    #expect(try table.owed == [0, 0, 150])
  }

  @Test(
    "with an order for each guest, a discount skips the cancelled one and can be removed",
    arguments: [
      Split.itemized, .equal, .custom([Self.asha: Money(minorUnits: 10), Self.bela: Money(minorUnits: 190)]),
    ])
  func individualOrders(split: Split) throws {
    var table = try TestTable()
    try table.order([asha: 100, bela: 100])
    var cart = table.sale.carts[0]
    var state = try #require(cart.state)
    (state.split, state.kitchenOrders, state.shares) = (split, .individual, nil)
    state.shares = try OrderLogic.previewShares(of: state)
    cart.state = state
    var orders = PlacedOrder.placed(of: cart, state, at: table.now) { _ in .unknown }
    orders[1].withdraw(because: "left", at: table.now)
    var sale = Sale(id: cart.id, carts: [cart], orders: orders)
    for percent in [50, 100, 0] as [Int64] {
      try sale.setDiscount(.basisPoints(percent * 100), because: "late", at: table.now)
      #expect(sale.orders[0].total.minorUnits == orders[0].total.minorUnits * (100 - percent) / 100)
    }
  }

  @Test("a walk-out is invoiced in full, without its tip")
  func walkOut() throws {
    var table = try TestTable()
    try table.order([asha: 52500])
    try table.changeBill { try $0.setTip(50, of: asha, at: $1) }
    try table.changeBill { try $0.writeOff(at: $1) }
    #expect(table.invoices.map(\.effect.total.minorUnits) == [52500])
    #expect(try table.bill.writtenOff.minorUnits == 52500)
  }

  @Test("merged parties keep their own table's lines, and share later ones")
  func merged() throws {
    var (table, other) = try (TestTable(), TestTable("5"))
    try table.order([asha: 100])
    try table.order([.table: 10])
    try table.change { try $0.changeDivision(to: Division(split: .shares([asha: 1])), at: $1) }
    try other.order([bela: 200])
    try other.order([.table: 20])
    try table.merge(other)
    try table.order([.table: 2])
    #expect(try table.owed == [111, 221, 0])
  }

  @Test("the bill follows the reset split, also if the other party has not ordered yet")
  func mergedEmpty() throws {
    var table = try TestTable()
    try table.order([asha: 100, bela: 300])
    try table.change { try $0.changeDivision(to: Division(split: .equal), at: $1) }
    try table.merge(TestTable("5"))
    #expect(try table.owed == [100, 300, 0])
  }

  @Test("each pays the tax on their own dishes")
  func classes() throws {
    var table = try TestTable()
    table.charges.taxRules = .foodAndDrinks(isIncluded: false)
    try table.order([asha: 1000, bela: 1000], taxClass: "Drinks")
    #expect(try table.owed == [1190, 1070, 0])
  }

  @Test(
    "a GSTIN has its check digit",
    arguments: ["27AAPFU0939F1ZV": true, "27AAPFU0939F1ZW": false, "27AAPFU0939F1Z": false])
  func gstin(number: String, isValid: Bool) {
    #expect(((try? Invoice.Buyer(name: "Firm", taxNumber: number).check(in: .inr)) != nil) == isValid)
  }
}

extension TaxRules {
  static func foodAndDrinks(isIncluded: Bool) -> TaxRules {
    TaxRules(
      standard: TaxClass(name: "", rates: [TaxRate(name: "VAT", milliPercent: 7000)]),
      classes: [TaxClass(name: "Drinks", rates: [TaxRate(name: "VAT", milliPercent: 19000)])],
      deliveryFee: .proportional, isIncluded: isIncluded)
  }
}

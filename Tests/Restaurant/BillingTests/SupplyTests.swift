import Ordering
import TestSupport
import Testing

@testable import Billing

@Suite("What an invoice shows")
struct SupplyTests {
  private static let gst = ["CGST", "SGST"].map { TaxRate(name: $0, milliPercent: 2500) }

  private static func charges(
    on price: Int64, rates: [TaxRate] = [], tax: Int64 = 0, discount: Int64 = 0, delivery: Int64 = 0, tip: Int64 = 0
  ) -> Charges {
    var charges = Charges()
    charges.tax = Charge(amount: Money(minorUnits: tax), allocation: .proportional, rates: rates)
    charges.discount.amount = Money(minorUnits: min(discount, price))
    charges.delivery.amount = Money(minorUnits: delivery)
    charges.tip.amount = Money(minorUnits: tip)
    return charges.taxedUniformly(on: Money(minorUnits: price))
  }

  private static func supply(_ price: Int64, _ charges: Charges, including: [TaxRate] = [], less: Int64 = 0) -> Supply {
    let item = PlacedOrder.Item(dishName: "Dal", quantity: 1, price: Money(minorUnits: price))
    let total = Totals(items: item.price, charges: charges).total
    return Supply([item], charges, including: including, for: max(.zero, total - Money(minorUnits: less)))
  }

  /// Adjustment, taxable value, each tax, delivery, tip.
  private func amounts(_ supply: Supply) -> [Int64] {
    ([supply.adjustment, supply.taxableValue] + supply.taxes.map(\.amount) + [supply.delivery, supply.tip])
      .map(\.minorUnits)
  }

  @Test("tax is on the dishes after the discount, and neither on the delivery nor on the tip")
  func added() {
    let charges = Self.charges(on: 50000, rates: Self.gst, discount: 5000, delivery: 4000, tip: 2000)
    #expect(amounts(Self.supply(50000, charges)) == [0, 45000, 1125, 1125, 4000, 2000])
  }

  @Test(
    "prices that include tax keep their total, and equal rates have equal amounts",
    arguments: [[10500, 10000, 250], [10000, 9524, 238], [1, 1, 0], [29900, 28476, 712]] as [[Int64]])
  func included(row: [Int64]) {
    let supply = Self.supply(row[0], Charges(), including: Self.gst)
    #expect(amounts(supply) == [0, row[1], row[2], row[2], 0, 0] && supply.total.minorUnits == row[0])
  }

  @Test(
    "money that went back lowers the dishes with their tax first, then the delivery, then the tip",
    arguments: [
      [2100, -2000, 8000, 200, 200, 4000, 2000], [11500, -10000, 0, 0, 0, 3000, 2000],
      [15000, -10000, 0, 0, 0, 0, 1500],
    ] as [[Int64]])
  func givenBack(row: [Int64]) {
    let charges = Self.charges(on: 10000, rates: Self.gst, delivery: 4000, tip: 2000)
    #expect(amounts(Self.supply(10000, charges, less: row[0])) == Array(row.dropFirst()))
  }

  @Test("a tax that differs from its rates by a paisa is shown as it was charged")
  func rounded() {
    var charges = Self.charges(on: 10000, rates: Self.gst)
    charges.tax.amount = Money(minorUnits: 501)
    #expect(amounts(Self.supply(10000, charges)) == [0, 10000, 251, 250, 0, 0])
  }

  @Test("a guest's equal part of a group's tax is not shown as the tax on their dish")
  func dividedEqually() {
    var charges = Self.charges(on: 1000, rates: Self.gst)
    charges.tax.amount = Money(minorUnits: 260)
    let supply = Self.supply(1000, charges)
    #expect(amounts(supply) == [200, 1200, 30, 30, 0, 0] && supply.hasTaxByRates)
  }

  @Test("a tax that is a fixed amount shrinks with what went back")
  func fixed() {
    #expect(amounts(Self.supply(9000, Self.charges(on: 9000, tax: 1000), less: 5000)) == [-4500, 4500, 500, 0, 0])
  }

  @Test("any supply adds up to what was kept, and no part of it is negative", arguments: 1...UInt64(5 * rounds))
  func any(seed: UInt64) {
    var random = SplitMix64(seed: seed)
    for _ in 0..<500 {
      let rates = (0..<random.below(11)).map { TaxRate(name: "\($0)", milliPercent: Int64(random.below(100_001))) }
      let (price, isIncluded) = (Int64(random.below(random.pick([10, 100_000, 1 << 45]))), random.once(in: 2))
      let others = (0..<5).map { _ in Int64(random.once(in: 2) ? 0 : random.below(5000)) }
      let charges = Self.charges(
        on: price, rates: isIncluded ? [] : rates, tax: isIncluded ? 0 : others[0], discount: others[1],
        delivery: others[2], tip: others[3])
      let supply = Self.supply(price, charges, including: isIncluded ? rates : [], less: others[4])
      let total = Totals(items: Money(minorUnits: price), charges: charges).total
      #expect(supply.total == max(.zero, total - Money(minorUnits: others[4])))
      #expect(amounts(supply).dropFirst().allSatisfy { $0 >= 0 } && supply - supply == .zero)
      if others[4] == 0 { #expect(supply.adjustment == .zero && (isIncluded || supply.tax == charges.tax.amount)) }
    }
  }

  @Test(
    "a number has at most 16 characters, and loses its prefix before it would have more",
    arguments: [
      (Invoice.Kind.invoice, Int64(123), "HK1/26-27/000123"), (.creditNote, 7, "HK1/26-27/C00007"),
      (.invoice, 1_000_000, "26-27/1000000"), (.creditNote, 100_000, "26-27/C100000"),
    ])
  func numbers(kind: Invoice.Kind, serial: Int64, text: String) {
    let series = Invoice.Number.series(of: kind, in: "26-27")
    #expect(Invoice.Number(series: series, serial: serial, prefix: "HK1").text == text)
  }
}

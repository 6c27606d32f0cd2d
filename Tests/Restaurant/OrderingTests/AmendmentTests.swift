import JSONText
import Ordering
import RoomCore
import TestSupport
import Testing

@Suite("Changing an item of a final order")
struct AmendmentTests {
  private static let people = [ana, ben, cal]
  private static let gst = ["CGST", "SGST"].map { TaxRate(name: $0, milliPercent: 2500) }

  /// A final order of three people.
  ///
  /// - Parameter items: who has chosen each, and its price in minor units.
  private static func order(
    _ items: [(ParticipantID, Int64)], _ split: Split = .itemized, payers: [ParticipantID: ParticipantID] = [:],
    _ change: (inout Charges) -> Void = { _ in }
  ) throws -> CollaborativeOrder {
    var order = Scene(ana, ben, cal).order
    order.items = items.enumerated().map { index, item in
      OrderItem(
        id: "\(index)", dishName: "Dish", dishType: .veg, quantity: 1, price: Money(minorUnits: item.1),
        addedBy: item.0, addedByName: "", addedAt: order.createdAt)
    }
    order.charges.tax.rates = gst
    change(&order.charges)
    order.charges = order.charges.taxedUniformly(on: order.itemsTotal)
    (order.split, order.payers) = (split, payers)
    order.shares = try OrderLogic.previewShares(of: order)
    return order
  }

  /// The differences of the shares, in joining order.
  private func change(_ order: inout CollaborativeOrder, _ index: Int, to price: Int64?) -> [Int64] {
    var item = order.items[index]
    item.price = Money(minorUnits: price ?? 0)
    let amendment = order.amend(index, to: price == nil ? nil : item)
    return Self.people.map { amendment.shares[$0]?.minorUnits ?? 0 }
  }

  private static let dinner: [(ParticipantID, Int64)] = [(ana, 100_00), (ben, 420_00), (cal, 200_00)]

  @Test(
    "the difference with its tax is divided as the order is",
    arguments: [
      (Split.itemized, [0, -84_00, 0] as [Int64]), (.equal, [-28_00, -28_00, -28_00]),
      (.percentage([ana: 5000, ben: 2500, cal: 2500]), [-42_00, -21_00, -21_00]),
      (.shares([ana: 3, cal: 1]), [-63_00, 0, -21_00]),
      (.custom([ana: rupees(504), ben: rupees(252)]), [-56_00, -28_00, 0]),
    ])
  func splits(split: Split, expected: [Int64]) throws {
    var order = try Self.order(Self.dinner, split)
    #expect(change(&order, 1, to: 340_00) == expected)
    #expect(order.total == rupees(672) && order.charges.tax.amount == rupees(32))
  }

  @Test("who pays for somebody gets their dish back, and the owner that of somebody who has left")
  func payers() throws {
    var order = try Self.order(Self.dinner + [(dee, 60_00)], payers: [ben: cal])
    #expect(change(&order, 1, to: nil) == [0, 0, -441_00])
    #expect(change(&order, 2, to: nil) == [-63_00, 0, 0])
  }

  @Test("somebody's only dish comes back whole, although its tax alone would be rounded another way")
  func rounding() throws {
    var order = try Self.order([(ana, 299_00), (ben, 299_00)])
    #expect(order.shares?.map(\.amount.minorUnits) == [313_95, 313_95, 0])
    #expect(change(&order, 1, to: nil) == [0, -313_95, 0])
    #expect(order.total.minorUnits == 313_95)
  }

  @Test("a dish takes its part of the discount with it, and delivery and tip stay")
  func charges() throws {
    var order = try Self.order([(ana, 300_00), (ben, 100_00)]) { charges in
      (charges.discount.amount, charges.delivery.amount, charges.tip.amount) = (rupees(80), rupees(30), rupees(20))
    }
    #expect(change(&order, 1, to: nil) == [0, -84_00, 0])
    #expect(order.totals.discount == rupees(60) && order.shares?[1].amount == rupees(15))
    #expect(change(&order, 0, to: 400_00) == [84_00, 0, 0])
    #expect(order.totals.discount == rupees(80))
    #expect(change(&order, 0, to: 500_00) == [105_00, 0, 0])
  }

  @Test("nobody gets more back than they were charged, if an equal discount has paid for most of their dish")
  func equalDiscount() throws {
    var order = try Self.order([(ana, 300_00), (ben, 100_00)]) { charges in
      charges = Charges(discount: Charge(amount: rupees(100), allocation: .equal))
    }
    #expect(change(&order, 1, to: nil) == [0, -50_00, 0])
    #expect(order.totals.discount == rupees(50) && order.totals.tax == .zero)
  }

  @Test(
    "shares add up and move only the way of the total; if each pays their own, nobody else's moves",
    arguments: 0..<(300 * rounds))
  func anyChanges(seed: Int) throws {
    var random = SplitMix64(seed: UInt64(seed))
    func amount(_ most: Int) -> Int64 { random.once(in: 5) ? 0 : Int64(random.below(most)) }
    func charge(_ most: Int) -> Charge {
      Charge(amount: Money(minorUnits: amount(2) * amount(most)), allocation: random.pick(Allocation.allCases))
    }
    let items = (0...random.below(6)).map { _ in (random.pick(Self.people + [dee]), amount(500_00)) }
    var charges = Charges(tax: charge(50_00), delivery: charge(50_00), tip: charge(50_00), discount: charge(300_00))
    if random.chance(2, in: 3) { charges.tax.rates = Self.gst }
    let payers = random.pick([[:], [:], [ben: ana], [ana: cal, ben: cal]])
    let splits: [Split] = [.itemized, .itemized, .equal, .shares([ana: 2, ben: 5]), .percentage([ana: 1, cal: 9999])]
    var order = try Self.order(items, random.pick(splits), payers: payers) { $0 = charges }
    if payers.isEmpty, random.once(in: 5) {
      order.split = .custom(Dictionary(uniqueKeysWithValues: (order.shares ?? []).map { ($0.participant, $0.amount) }))
    }
    while order.items.count > 1 {
      let (before, index) = (order, random.below(order.items.count))
      let eater = order.eater(of: order.items[index])
      let differences = change(&order, index, to: random.once(in: 2) ? nil : amount(600_00))
      let shares = try #require(order.shares).map(\.amount)
      try #require(shares.reduce(.zero, +) == order.total && shares.allSatisfy { $0 >= .zero })
      let moved = (order.total - before.total).minorUnits
      try #require(differences.reduce(0, +) == moved && differences.allSatisfy { $0 * moved.signum() >= 0 })
      if case .custom(let amounts) = order.split { try #require(amounts.values.reduce(.zero, +) == order.total) }
      guard order.split == .itemized else { continue }
      try #require(differences == Self.people.map { $0 == payers[eater, default: eater] ? moved : 0 })
    }
  }
}

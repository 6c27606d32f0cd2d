import JSONText
import RecordTypes
import RoomCore
import TestSupport
import Testing

@testable import Billing
@testable import Ordering

@Suite("Tables' bills to which anything happens in any order")
struct RandomTableTests: BillTesting {
  private struct Evening: BillTesting {
    var table: TestTable
    var random: SplitMix64

    init(seed: UInt64) throws {
      (table, random) = (try TestTable(), SplitMix64(seed: seed))
      table.charges.discount.amount = Money(minorUnits: random.pick([0, 50]))
      if random.once(in: 2) { table.charges.taxRules = .foodAndDrinks(isIncluded: random.once(in: 2)) }
      try order(for: random.pick(Self.people + [.table]))
    }

    mutating func price() -> Int64 { Int64(100 + random.below(900)) }

    mutating func order(for person: ParticipantID) throws {
      let (other, taxClass) = (random.pick(Self.people), random.pick([nil, "Drinks"]))
      let isAlone = other == person || person == .table && !table.sale.rounds.people.contains(other)
      try table.order(isAlone ? [person: price()] : [person: price(), other: price()], taxClass: taxClass)
    }

    mutating func step() throws {
      let (guest, other) = (random.pick(Self.people), random.pick(Self.people + [nil]))
      let (round, amount) = (random.below(table.sale.orders.count), price())
      switch random.below(14) {
      case 0, 1: try order(for: guest)
      case 2: try order(for: .table)
      case 3, 4: try table.cover(other, by: guest)
      case 5, 6:
        try table.pay(
          other, part: random.pick([nil, amount]), tip: random.pick([nil, 30]), step: random.pick([0, 5]))
      case 7: try table.changeBill { try $0.setTip(TestTable.major(amount / 10), of: guest, at: $1) }
      case 8: try table.toggle(round: round)
      case 9: try table.setPrice(random.pick([0, amount]), inRound: round)
      case 10: try table.discount(percent: random.pick([0, 15, 100]))
      case 11:
        let split: OrderCommand.SplitRequest = random.pick([.equal, .itemized])
        var division = try #require(table.sale.sitting).division
        try division.choose(split, for: table.sale.rounds)
        try table.change { try $0.changeDivision(to: division, at: $1) }
      case 12:
        var neighbours = try TestTable("n\(table.sale.orders.count)")
        try neighbours.order([guest: amount])
        try neighbours.order([.table: amount])
        try table.merge(neighbours)
      default:
        let writesOff = random.once(in: 4)
        try table.changeBill { try writesOff ? $0.writeOff(at: $1) : $0.reject($0.payments.last?.id ?? "", at: $1) }
      }
    }

    func checkSums() throws {
      let (bill, sold) = (try table.bill, table.sale.supply)
      try #require(sold.total == table.sale.rounds.total + bill.tips && sold.total == bill.earned + bill.writtenOff)
      try #require(
        sold.adjustment == .zero && sold.taxGroups.reduce(sold.tip) { $0 + $1.taxableValue + $1.tax } == sold.total)
      if bill.status == .settled { try #require(!(sold - table.invoices.balance).hasValue) }
    }

    /// The table itself owes only what it had before any guest came, and any guest can pay all that is left.
    func checkPayable() throws {
      let rounds = table.sale.rounds
      let unshared = rounds.prefix { $0.isTakenByStaff }.count
      if unshared == 0 { try #require(try table.bill.due(of: .table) == .zero) }
      guard try table.bill.owed > .zero else { return }
      var copy = table
      try copy.cover(by: Self.bela)
      if try copy.bill.owed(by: Self.bela) > .zero { try copy.pay(Self.bela) }
      try #require(try copy.bill.owed == .zero)
    }

    mutating func checkReversible() throws {
      let round = random.below(table.sale.orders.count)
      guard table.sale.orders[round].status != .cancelled, try table.bill.writtenOff == .zero else { return }
      // A split whose payments were all taken back is divided anew by any next change.
      try table.change { $0.divide(at: $1) }
      var copy = table
      if random.once(in: 3) {
        for _ in 1...2 { try copy.toggle(round: round) }
      } else {
        for price in [price(), table.sale.orders[round].items[0].price.minorUnits] {
          try copy.setPrice(price, inRound: round)
        }
      }
      try #require(copy.sale.rounds.total == table.sale.rounds.total)
      try #require(copy.sale.sittingView?.shares == table.sale.sittingView?.shares)
    }
  }

  @Test(
    "the sums agree, every amount can be paid, and a change and its reverse cancel out",
    arguments: 1...UInt64(40 * rounds))
  func walk(seed: UInt64) throws {
    var evening = try Evening(seed: seed)
    for _ in 0..<20 {
      // Guests and staff try what they may not do.
      do { try evening.step() } catch is RecordRejection { continue }
      try evening.checkSums()
      try evening.checkPayable()
      try evening.checkReversible()
    }
  }

  @Test("refunds go to the payer", arguments: 1...UInt64(40 * rounds))
  func refunds(seed: UInt64) throws {
    var (table, random) = (try TestTable(), SplitMix64(seed: seed))
    // Who answers for each round, kept apart from the ledger.
    var model: [(price: Int64, payer: ParticipantID, isPaid: Bool)] = []
    for _ in 0..<16 {
      let (one, other) = (random.pick(Self.people), random.pick(Self.people))
      let open = model.indices.filter { model[$0].payer == one && !model[$0].isPaid }
      if open.isEmpty || random.once(in: 3) {
        let price = Int64(1 + random.below(1000))
        try table.order([one: price])
        model.append((price, one, false))
      } else if one == other {
        try table.pay(one)
        for index in open { model[index].isPaid = true }
      } else {
        try table.cover(one, by: other)
        for index in open { model[index].payer = other }
      }
    }
    if try table.bill.owed > .zero { try table.pay() }
    for (round, expected) in model.enumerated() {
      try table.toggle(round: round)
      try #require(try table.refunds == Self.people.map { $0 == expected.payer ? expected.price : 0 })
      try table.toggle(round: round)
      try #require(try table.refunds == [0, 0, 0])
      try #require(try table.owed == [0, 0, 0])
    }
  }
}

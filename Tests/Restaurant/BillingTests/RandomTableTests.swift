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
    /// What each has handed over without rounding, less what was undone. It is kept apart from the ledger.
    var handedOver: [ParticipantID: Int64] = [:]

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
      switch random.below(21) {
      case 0, 1: try order(for: guest)
      case 2: try order(for: .table)
      case 3, 4: try table.cover(other, by: guest)
      case 5, 6, 13: try pay(other, part: random.pick([nil, amount, amount / 4]), tip: random.pick([nil, 30]))
      case 14: try pay(other, part: 0, tip: 20)
      case 15: try table.payBack()
      case 7: try table.changeBill { try $0.setTip(TestTable.major(amount / 10), of: guest, at: $1) }
      case 8: try toggle(round: round)
      case 18...20: try sequence()
      case 9: try table.setPrice(random.pick([0, amount]), inRound: round)
      case 10:
        let percent: Int64 = random.pick([0, 15, 100])
        try checkPaidUpOweNothing { try $0.discount(percent: percent) }
      case 16: try checkPaidUpOweNothing { try $0.discount(amount / 3) }
      case 11:
        let split: OrderCommand.SplitRequest = random.pick([.equal, .itemized])
        var division = try #require(table.sale.sitting).division
        try division.choose(split, for: table.sale.rounds)
        try table.change { try $0.changeDivision(to: division, at: $1) }
      case 12:
        var neighbours = try TestTable("n\(table.sale.orders.count)")
        try neighbours.order([guest: amount])
        try neighbours.order([.table: amount])
        // Who sits at both tables owes what they had at the other.
        try checkPaidUpOweNothing(except: guest) { try $0.merge(neighbours) }
      default:
        if random.once(in: 4) { return try table.changeBill { try $0.writeOff(at: $1) } }
        try undoLastPayment()
      }
    }

    /// Steps that matter together, and seldom follow each other by chance.
    mutating func sequence() throws {
      let (guest, round) = (random.pick(Self.people), random.below(table.sale.orders.count))
      if random.once(in: 2) {
        try table.cover(by: guest)
        try pay(guest, part: nil, tip: nil)
        try undoLastPayment()
        let debt = try table.bill.owed.minorUnits
        try pay(nil, part: random.pick([debt, debt / 2]), tip: nil)
        return try toggle(round: round)
      }
      try pay(nil, part: table.bill.owed.minorUnits / 2, tip: nil)
      try toggle(round: round)
      if random.once(in: 2) { try undoLastPayment() } else { try pay(guest, part: nil, tip: nil) }
      try toggle(round: round)
    }

    mutating func undoLastPayment() throws {
      guard let payment = try table.undoLastPayment() else { return }
      handedOver[payment.participant, default: 0] -= payment.amount.minorUnits
    }

    /// Who has paid in full, and only for themselves, does not owe again because of a round in which they had no part.
    mutating func toggle(round: Int) throws {
      let before = try table.bill
      try table.toggle(round: round)
      let bill = try table.bill
      let payers = bill.entries.indices.compactMap { bill.ledger.cover(at: $0)?.payer }
      for person in Self.people where before.paid(by: person) > .zero && before.owed(by: person) == .zero {
        guard bill.due(of: person) == before.due(of: person), !payers.contains(person) else { continue }
        try #require(bill.owed(by: person) == .zero)
      }
    }

    /// Covers form no chain, and the table covers nobody without money, unless a discount has made it.
    func checkCovers() throws {
      let bill = try table.bill
      for person in bill.people {
        let covered = bill.covers.reduce(Money.zero) { $1.guest == person ? $0 + $1.amount : $0 }
        try #require(covered <= bill.due(of: person) + bill.tip(of: person))
      }
      guard handedOver[.table, default: 0] == 0, !bill.entries.contains(where: { $0.coverTag == .discount }),
        !bill.entries.contains(where: bill.isWriteOff)
      else { return }
      try #require(!bill.covers.contains { $0.payer == .table })
    }

    mutating func pay(_ person: ParticipantID?, part: Int64?, tip: Int64?) throws {
      let before = try table.bill
      try table.pay(person, part: part, tip: tip, step: random.pick([0, 5]))
      guard person != nil || part != nil || tip != nil || handedOver[.table, default: 0] > 0 else {
        for person in before.people { handedOver[person, default: 0] += before.owed(by: person).minorUnits }
        return
      }
      let owed = person.map(before.owed(by:)) ?? before.owed
      let payer = person ?? (before.people.count == 1 ? before.people[0] : .table)
      handedOver[payer, default: 0] += (part ?? owed.minorUnits) + (tip ?? 0)
    }

    /// Who has paid in full never owes again because of a discount or a merge.
    mutating func checkPaidUpOweNothing(except: ParticipantID? = nil, _ change: (inout TestTable) throws -> Void) throws
    {
      let before = try table.bill
      let paidUp = Self.people.filter { $0 != except && before.paid(by: $0) > .zero && before.owed(by: $0) == .zero }
      try change(&table)
      for person in paidUp { try #require(try table.bill.owed(by: person) == .zero) }
    }

    /// Money belongs to whoever handed it over, and nobody gets more back.
    func checkOwners() throws {
      let bill = try table.bill
      for person in Self.people + [.table] {
        let given = Money(minorUnits: handedOver[person] ?? 0)
        try #require(bill.paid(by: person) + bill.refunded(to: person) == given)
        try #require(bill.refundTotal { $0.participant == person } <= given)
      }
    }

    /// A refund returns what was paid.
    mutating func checkAllGoesBack() throws {
      for (round, order) in table.sale.orders.enumerated() where order.status != .cancelled {
        try table.toggle(round: round)
      }
      try table.payBack()
      let bill = try table.bill
      try #require(bill.balance(.money(.cash)) == 0 && bill.people.allSatisfy { bill.paid(by: $0) == .zero })
    }

    func checkSums() throws {
      let (bill, sold) = (try table.bill, table.sale.supply)
      try #require(sold.total == table.sale.rounds.total + bill.tips && sold.total == bill.earned + bill.writtenOff)
      try #require(
        sold.adjustment == .zero && sold.taxGroups.reduce(sold.tip) { $0 + $1.taxableValue + $1.tax } == sold.total)
      for group in sold.taxGroups {
        let error = abs((group.tax - group.rates.tax(on: group.taxableValue)).minorUnits)
        try #require(error <= table.sale.rounds.count, "tax is rounded once for each round")
      }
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
    "the sums agree, money stays its payer's, every amount can be paid, and a change and its reverse cancel out",
    arguments: 1...UInt64(40 * rounds))
  func walk(seed: UInt64) throws {
    var evening = try Evening(seed: seed)
    for _ in 0..<20 {
      // Guests and staff try what they may not do.
      do { try evening.step() } catch is RecordRejection { continue }
      try evening.checkSums()
      try evening.checkOwners()
      try evening.checkCovers()
      try evening.checkPayable()
      try evening.checkReversible()
    }
    try evening.checkAllGoesBack()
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

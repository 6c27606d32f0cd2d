import JSONText
import RecordTypes
import RoomCore
import Testing

@testable import Billing
@testable import Ordering

@Suite("Whose money it is, and who owes")
struct PayerTests: BillTesting {
  private let asha = Self.asha
  private let bela = Self.bela
  private let chitra = Self.chitra

  private func threeGuests() throws -> TestTable {
    var table = try TestTable()
    for guest in Self.people { try table.order([guest: 3000]) }
    return table
  }

  @Test("who pays more than their share pays for the others, and gets that back")
  func named() throws {
    var table = try threeGuests()
    try table.pay(chitra, part: 4000)
    #expect(try table.owed == [2500, 2500, 0])
    var undone = table
    try undone.changeBill { try $0.reject($0.payments[0].id, at: $1) }
    #expect(try undone.owed == [3000, 3000, 3000])
    try table.toggle(round: 0)
    #expect(try table.refunds == [0, 0, 500])
    #expect(throws: RecordRejection.self) { try table.pay(bela, part: 2501) }
  }

  @Test("money without a payer is the table's, and pays its debts before any goes back")
  func unnamed() throws {
    var table = try threeGuests()
    try table.pay(part: 4500)
    #expect(try table.owed == [1500, 1500, 1500])
    try table.toggle(round: 0)
    #expect(try table.owed == [0, 750, 750] && table.bill.refunds == [])
    try table.toggle(round: 1)
    #expect(try table.bill.refunds.map(\.participant) == [.table] && table.bill.refunds[0].amount.minorUnits == 1500)
  }

  @Test("a round that the table has paid in parts is refunded to the table")
  func parts() throws {
    var table = try TestTable()
    try table.order([asha: 1000, bela: 1000])
    for _ in 1...2 { try table.pay(part: 1000) }
    try table.order([asha: 300])
    try table.pay(asha)
    try table.toggle(round: 0)
    #expect(try table.refunds == [0, 0, 0] && table.bill.surplus(of: .table).minorUnits == 2000)
  }

  @Test("a guest's own order is cancelled also as far as others have paid for it")
  func individualOrder() throws {
    var bill = try Self.bill([100, 200, 300])
    try bill.apply(at: Self.at(1)) { try $0.take(TillPayment(in: .cash, part: 6), id: "p", at: Self.at(1)) }
    let order = PlacedOrder(
      id: "order-1", tenant: "t", orderer: .unknown, kind: .dineIn, currency: .inr, items: [],
      total: Money(minorUnits: 200), status: .cancelled, timeline: [], createdAt: Self.at(0), updatedAt: Self.at(0),
      version: 1)
    bill.apply(at: Self.at(2)) { $0.waive(order: order, of: bela, at: Self.at(2)) }
    #expect(bill.refunds.map(\.participant) == [.table] && bill.earned.minorUnits == 400 && bill.faults == [])
  }

  @Test("the table's rest is the table's, unless its payment was undone", arguments: [false, true])
  func restOfTable(isUndone: Bool) throws {
    var table = try threeGuests()
    try table.pay(part: 4000)
    if isUndone { try table.undoLastPayment() }
    try table.pay()
    try table.toggle(round: 0)
    #expect(try table.bill.refunds.map(\.participant) == [isUndone ? asha : .table])
  }

  @Test("covers move to the next payer after a payment was undone", arguments: [nil, ParticipantID("bela")])
  func undoneCovers(payer: ParticipantID?) throws {
    var table = try threeGuests()
    try table.cover(by: asha)
    try table.pay(asha)
    try table.undoLastPayment()
    if let payer { try table.cover(by: payer) }
    try table.pay(payer, part: 9000)
    for round in 0..<3 {
      try table.toggle(round: round)
      #expect(try table.bill.refunds.map(\.participant) == [payer ?? .table])
      #expect(try table.bill.refunds.map(\.amount.minorUnits) == [3000] && table.bill.owed == .zero)
      try table.toggle(round: round)
      #expect(try table.bill.refunds == [] && table.bill.owed == .zero)
    }
  }

  /// Three owe 3000 each. A payment is taken, Asha's own order is cancelled, and later that is taken back.
  private func restored(
    after payment: TillPayment, isOfSitting: Bool, between change: (inout OrderBill, Timestamp) throws -> Void
  ) throws -> OrderBill {
    if isOfSitting {
      var table = try threeGuests()
      try table.changeBill { try $0.take(payment, id: "first", at: $1) }
      try table.toggle(round: 0)
      try table.changeBill(change)
      try table.toggle(round: 0)
      return try table.bill
    }
    let now = Self.at(1)
    var bill = try Self.bill([3000, 3000, 3000])
    let order = PlacedOrder(
      id: "order-1", tenant: "t", orderer: .unknown, kind: .dineIn, currency: .inr, items: [],
      total: Money(minorUnits: 3000), status: .cancelled, timeline: [], createdAt: now, updatedAt: now, version: 1)
    try bill.apply(at: now) { try $0.take(payment, id: "first", at: now) }
    bill.apply(at: now) { $0.waive(order: order, of: asha, at: now) }
    try bill.apply(at: now) { try change(&$0, now) }
    bill.apply(at: now) { $0.restore(order: order, of: asha, at: now) }
    #expect(bill.faults == [])
    return bill
  }

  @Test("who has paid their rest does not owe again when another's order counts again", arguments: [false, true])
  func restoredAfterRest(isOfSitting: Bool) throws {
    let half = TillPayment(in: .cash, part: 45)
    // At a table, a part of a guest's debt belongs to no round, so it does not come back with one.
    let unchanged = try restored(after: half, isOfSitting: isOfSitting) { _, _ in }
    #expect(owed(unchanged) == (isOfSitting ? [3000, 750, 750] : [1500, 1500, 1500]))
    var bill = try restored(after: half, isOfSitting: isOfSitting) {
      try $0.take(TillPayment(from: bela, in: .cash), id: "rest", at: $1)
    }
    #expect(owed(bill) == (isOfSitting ? [3000, 0, 750] : [2250, 0, 1500]) && bill.owed(by: .table) == .zero)
    try bill.apply(at: Self.at(2)) { try $0.reject($0.payments[0].id, at: Self.at(2)) }
    #expect(owed(bill) == [3000, 2250, 3000] && bill.owed(by: .table) == .zero)
  }

  @Test(
    "an order that counts again is its guest's if the payment for it was undone", arguments: [false, true],
    [nil, ParticipantID("chitra")])
  func restoredAfterUndoing(isOfSitting: Bool, payer: ParticipantID?) throws {
    let bill = try restored(after: TillPayment(from: payer, in: .cash, part: 45), isOfSitting: isOfSitting) {
      try $0.reject($0.payments[0].id, at: $1)
    }
    #expect(owed(bill) == [3000, 3000, 3000] && bill.owed(by: .table) == .zero)
  }

  @Test("a large table can pay in 200 parts, and its ledger stays short")
  func manyParts() throws {
    let now = Self.at(1)
    var bill = try Self.bill([3000, 3000, 3000])
    let others = Dictionary(uniqueKeysWithValues: (4...30).map { (ParticipantID("g\($0)"), Money(minorUnits: 3000)) })
    bill.reprice(by: others, cause: "joined", at: now)
    for number in 0..<200 {
      try bill.apply(at: now) { try $0.take(TillPayment(in: .cash, part: 4), id: "p\(number)", at: now) }
    }
    #expect(bill.entries.count < 1600 && bill.owed.minorUnits == 10_000 && bill.owed(by: .table) == .zero)
    try bill.apply(at: now) { try $0.reject($0.payments[199].id, at: now) }
    #expect(bill.owed.minorUnits == 10_400 && bill.owed(by: .table) == .zero)
    try bill.apply(at: now) { try $0.take(TillPayment(in: .card), id: "rest", at: now) }
    #expect(bill.status == .settled && bill.paid(by: .table).minorUnits == 90_000 && bill.faults == [])
  }

  @Test(
    "a task says what is handed back, and staff may confirm that or the refund", arguments: [1000, 1040] as [Int64])
  func roundedTask(seen: Int64) throws {
    var table = try TestTable()
    try table.order([asha: 1040])
    try table.pay(step: 100)
    try table.toggle(round: 0)
    let task = try #require(try table.bill.tasks.first)
    #expect(task.amount.minorUnits == 1000)
    #expect(throws: RecordRejection.self) { try table.changeBill { try $0.refundedByHand(task.id, 11, at: $1) } }
    for _ in 1...2 { try table.changeBill { try $0.refundedByHand(task.id, TestTable.major(seen), at: $1) } }
    #expect(try table.bill.entries.refundRounding.minorUnits == -40 && table.bill.balance(.money(.cash)) == 0)
  }

  @Test("refunds come to the cash that was given, and never to more", arguments: [[3333, 3300], [24950, 25000]])
  func roundedCash(row: [Int64]) throws {
    var table = try TestTable()
    try table.order([asha: row[0]])
    try table.pay(step: 100)
    #expect(try table.bill.balance(.money(.cash)) == row[1])
    try table.setPrice(10, inRound: 0)
    try table.payBack()
    #expect(try table.bill.balance(.money(.cash)) >= 0)
    try table.toggle(round: 0)
    try table.payBack()
    let bill = try table.bill
    #expect(bill.balance(.money(.cash)) == 0)
    #expect(bill.refunds.reduce(Money.zero) { $0 + $1.amount + bill.rounding(of: $1) }.minorUnits == row[1])
  }

  @Test("a tip can follow its payment, and is at most the bill's total")
  func tips() throws {
    var table = try TestTable()
    try table.order([asha: 3000])
    let mistyped = TillPayment(in: .card, tip: 650, limitsTip: true)
    #expect(throws: RecordRejection.self) { try table.changeBill { try $0.take(mistyped, id: "p", at: $1) } }
    #expect(throws: RecordRejection.self) { try table.pay(part: 0, tip: 600) }
    try table.pay()
    #expect(throws: RecordRejection.self) { try table.pay(part: 0, tip: 3001) }
    try table.pay(part: 0, tip: 600)
    #expect(try table.bill.status == .settled && table.bill.paid(by: asha).minorUnits == 3600)
    #expect(table.invoices.map(\.effect.tip.minorUnits) == [0, 600])
  }

  @Test("who has paid keeps their discount", arguments: [[1500, 11000, 1500], [0, 11500, 1000], [7500, 6000, 7500]])
  func discount(row: [Int64]) throws {
    var table = try TestTable()
    try table.order([asha: 3000, bela: 3000])
    try table.discount(1000)
    try table.pay(asha)
    try table.order([bela: 9000])
    try table.discount(row[0])
    #expect(try table.owed == [0, row[1], 0])
    #expect(table.sale.discount.amount.minorUnits == row[2] && table.sale.discount.reason == "late")
  }

  @Test(
    "a party that joins keeps who pays for whom and its tips, and no round's number is there twice",
    arguments: [false, true])
  func merged(isSplitFixed: Bool) throws {
    var (table, other) = try (TestTable(), TestTable("5"))
    try table.order([asha: 500])
    if isSplitFixed { try table.pay(asha, part: 100) }
    try other.order([bela: 200, chitra: 300])
    try other.change { try $0.changeDivision(to: Division(payers: [chitra: bela]), at: $1) }
    try other.changeBill { try $0.setTip(TestTable.major(50), of: bela, at: $1) }
    try table.merge(other)
    #expect(try table.owed == [isSplitFixed ? 400 : 500, 550, 0])
    try table.order([asha: 1])
    #expect(table.sale.rounds.map(\.number) == [1, 2, 3] && table.sale.orders.map(\.round) == [1, 2, 3])
  }

  @Test("who has paid shares no round of the table while another still owes")
  func staying() throws {
    var table = try TestTable()
    try table.order([asha: 100])
    try table.order([bela: 100])
    try table.order([.table: 50])
    try table.pay(asha)
    try table.toggle(round: 1)
    try table.order([.table: 40])
    #expect(try table.owed == [0, 65, 0])
  }

  @Test("no share goes to the host of a group that can only pay at the door")
  func door() throws {
    var terms = PaymentTerms()
    terms.isOnHandover = true
    var bill = try Self.bill([100, 200, 300], terms)
    #expect(!bill.hasDeadline(bela))
    bill.apply(at: Self.at(15)) { $0.expire(at: Self.at(15)) }
    #expect(owed(bill) == [100, 200, 300])
  }
}

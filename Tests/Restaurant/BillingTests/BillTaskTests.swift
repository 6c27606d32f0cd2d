import JSONText
import Ordering
import RoomCore
import Testing

@testable import Billing
@testable import RecordTypes

@Suite("What providers report is booked, and what needs a person is a task")
struct BillTaskTests: BillTesting {
  /// Asha and Bela owe 250 each, and Bela is on Stripe's page.
  private struct Scene: BillTesting {
    var bill: OrderBill
    var time: Int64 = 0

    init(_ terms: PaymentTerms = PaymentTerms(start: .paid), isPaid: Bool = true) throws {
      bill = try Self.bill([250, 250, 0], terms)
      try change { bill, now in
        _ = try bill.beginPayment(by: Self.bela, with: .stripe, id: "1", at: now)
        try bill.changePayment("1", at: now) { $0.checkout = "c" }
      }
      if isPaid { try pay() }
    }

    var kinds: [BillTask.Kind] { bill.tasks.map(\.kind) }
    var troubles: [String] { AuditedBill(bill: bill, order: nil, placed: []).troubles }
    var atStripe: Int64 { bill.balance(.money(.stripe)) }

    mutating func change(_ change: (inout OrderBill, Timestamp) throws -> Void) throws {
      let now = Self.at(time)
      try bill.apply(at: now) { try change(&$0, now) }
      #expect(bill.faults == [])
    }

    mutating func hear(_ facts: PaymentFact...) throws {
      for fact in facts { try change { try $0.learn(fact, at: $1) } }
    }

    mutating func pay() throws {
      try hear(.paid(checkout: "c", payment: "p", amount: Money(minorUnits: 250), currency: .inr, fee: nil))
    }

    /// Cancels the order, and sends the refund.
    mutating func cancel() throws -> String {
      try change { $0.cancel(at: $1) }
      let id = try #require(bill.refunds.first?.id)
      try change { _ = $0.beginSending(id, at: $1) }
      return id
    }

    mutating func end(_ outcome: BillTask.Outcome) throws {
      let id = try #require(bill.tasks.first?.id)
      try change { try $0.endTask(id, outcome, at: $1) }
    }
  }

  private let returned = ProviderRefund.State.failed(reason: "the card is closed", isDisputed: false)

  private func dispute(_ state: ProviderDispute.State, at minute: Int64) -> PaymentFact {
    let amount = Money(minorUnits: 250)
    return .dispute(
      ProviderDispute(
        id: "d", payment: "p", state: state, amount: amount, taken: state == .won ? .zero : amount, fee: nil,
        currency: .inr, reason: "fraudulent", answerBy: nil, at: Self.at(minute)))
  }

  // MARK: Refunds

  @Test(
    "a refund that a bank returns is paid back by hand, in whatever order it is reported", arguments: [true, false])
  func returnedRefund(isReportedDone: Bool) throws {
    var scene = try Scene()
    let id = try scene.cancel()
    let (done, failed) = (
      PaymentFact.refund("r", of: "p", for: id, 250), PaymentFact.refund("r", of: "p", for: id, 250, returned)
    )
    if isReportedDone { try scene.hear(done) }
    try scene.hear(failed, done)
    #expect(scene.kinds == [.payBack] && scene.troubles.isEmpty)
    try scene.change { try $0.refundedByHand(id, at: $1) }
    try scene.hear(failed, done)
    #expect(scene.kinds == [] && scene.atStripe == 250 && scene.bill.balance(.money(.cash)) == -250)
  }

  @Test(
    "a refund in the dashboard after one in cash is a task, and the order stays cancelled",
    arguments: [(BillTask.Outcome.recovered, 0), (.kept, -250)] as [(BillTask.Outcome, Int64)])
  func twice(outcome: BillTask.Outcome, cash: Int64) throws {
    var scene = try Scene()
    let id = try scene.cancel()
    try scene.change { $0.refundRefused(id, "the balance is too low", at: $1) }
    try scene.change { try $0.refundedByHand(id, at: $1) }
    try scene.hear(.refund("r", of: "p", for: nil, 250))
    #expect(scene.bill.status == .cancelled && scene.bill.placedAt == nil && owed(scene.bill) == [0, 0, 0])
    #expect(scene.troubles == ["bela has got 2.50 INR back twice"] && scene.atStripe == 0)
    try scene.end(outcome)
    #expect(scene.kinds == [] && scene.bill.balance(.money(.cash)) == cash && scene.bill.earned.minorUnits == cash)
  }

  @Test("a bill in which an earlier release has waived more than a share is found and mended")
  func negativeShare() throws {
    var scene = try Scene()
    let id = try scene.cancel()
    try scene.change { $0.refundRefused(id, "the balance is too low", at: $1) }
    try scene.change { try $0.refundedByHand(id, at: $1) }
    let (amount, now) = (Money(minorUnits: 250), Self.at(0))
    scene.bill.post(.refund, "stripe/r", amount, from: .money(.stripe), to: .person(Self.bela), at: now)
    scene.bill.post(.correction, "stripe/r/waived", amount, from: .person(Self.bela), to: .sales, at: now)
    scene.bill.refunds.append(
      Refund(
        id: "r", payment: "1", participant: Self.bela, method: .stripe, amount: amount, status: .done, createdAt: now,
        updatedAt: now))
    #expect(scene.bill.faults.contains("the share of bela is -2.50 INR") && scene.kinds == [.paidTwice])
    try scene.end(.recovered)
    #expect(scene.kinds == [] && scene.bill.status == .cancelled && scene.bill.balance(.money(.cash)) == 0)
  }

  @Test("a refund in the dashboard replaces a failed one as soon as it has begun", arguments: [100, 250] as [Int64])
  func elsewhere(amount: Int64) throws {
    var scene = try Scene()
    let id = try scene.cancel()
    try scene.hear(.refund("r", of: "p", for: id, 250), .refund("r", of: "p", for: id, 250, returned))
    try scene.hear(.refund("s", of: "p", for: nil, amount, .pending))
    #expect(scene.bill.tasks.map(\.amount.minorUnits) == (amount == 250 ? [] : [150]))
    try scene.hear(.refund("s", of: "p", for: nil, amount))
    #expect(scene.atStripe == 250 - amount && scene.troubles.isEmpty)
  }

  @Test("a refused refund is sent again with another id")
  func again() throws {
    var scene = try Scene()
    let id = try scene.cancel()
    try scene.change { $0.refundRefused(id, "the balance is too low", at: $1) }
    try scene.change { try $0.retryRefund(id, at: $1) }
    let refund = try #require(scene.bill.refunds.first)
    #expect(scene.bill.refunds.count == 1 && refund.id != id && refund.sendAt != nil && scene.kinds == [])
  }

  @Test("a refund that the provider reports counts, although its request was refused")
  func refusedAndDone() throws {
    var scene = try Scene()
    let id = try scene.cancel()
    try scene.change { $0.refundRefused(id, "no such key", at: $1) }
    try scene.hear(.refund("r", of: "p", for: id, 250))
    #expect(scene.kinds == [] && scene.atStripe == 0 && scene.bill.refunds.map(\.status) == [.done])
  }

  @Test("a refund from the dashboard that fails is a task", arguments: [true, false])
  func failedElsewhere(wasDone: Bool) throws {
    var scene = try Scene()
    if wasDone { try scene.hear(.refund("r", of: "p", for: nil, 100)) }
    try scene.hear(.refund("r", of: "p", for: nil, 100, returned), .refund("r", of: "p", for: nil, 100))
    #expect(scene.kinds == [wasDone ? .payBack : .refundFailed] && scene.atStripe == 250)
    #expect(scene.bill.tasks.map(\.amount.minorUnits) == [100] && owed(scene.bill) == [250, 0, 0])
  }

  // MARK: Disputes

  @Test(
    "a disputed payment is not paid back until the bank has decided",
    arguments: [ProviderDispute.State.won, .lost], [true, false])
  func disputed(end: ProviderDispute.State, isToldByProvider: Bool) throws {
    var scene = try Scene()
    let id = try scene.cancel()
    try scene.change { $0.refundRefused(id, "it is disputed", isDisputed: true, at: $1) }
    #expect(scene.kinds == [.dispute] && scene.bill.refunds.isEmpty && scene.troubles.count == 1)
    #expect(throws: RecordRejection.self) { try scene.end(.seen) }
    if isToldByProvider {
      try scene.hear(dispute(end, at: 2), dispute(.open, at: 1))
      if end == .lost { try scene.end(.seen) }
    } else {
      try scene.end(end == .won ? .won : .lost)
    }
    #expect(scene.kinds == [] && scene.bill.earned == .zero)
    #expect(scene.bill.refunds.map(\.amount.minorUnits) == (end == .won ? [250] : []))
    #expect(scene.atStripe == (end == .won ? 250 : 0))
  }

  @Test("what a bank takes is missing from the sales, and the guest does not owe it again")
  func lostDispute() throws {
    var scene = try Scene(PaymentTerms())
    try scene.hear(dispute(.open, at: 1))
    try scene.end(.seen)
    try scene.hear(dispute(.open, at: 1))
    #expect(scene.kinds == [] && scene.atStripe == 0)
    try scene.hear(dispute(.lost, at: 2))
    #expect(scene.kinds == [.disputeLost] && scene.bill.earned.minorUnits == 250 && owed(scene.bill) == [250, 0, 0])
  }

  // MARK: Late payments

  @Test(
    "a guest who pays late takes the share back from the host, unless the host has paid it", arguments: [true, false])
  func late(hasHostPaid: Bool) throws {
    var scene = try Scene(PaymentTerms(), isPaid: false)
    scene.time = 15
    try scene.change { $0.expire(at: $1) }
    #expect(owed(scene.bill) == [500, 0, 0] && scene.bill.needsMoney(from: Self.bela))
    if hasHostPaid { try scene.change { try $0.take(TillPayment(from: Self.asha, in: .cash), id: "2", at: $1) } }
    #expect(scene.bill.needsMoney(from: Self.bela) == !hasHostPaid)
    try scene.pay()
    #expect(owed(scene.bill) == [hasHostPaid ? 0 : 250, 0, 0] && scene.bill.refunds.count == (hasHostPaid ? 1 : 0))
    #expect(scene.bill.coverers[Self.bela] == (hasHostPaid ? Self.asha : nil))
  }

  @Test("staff look for a UPI payment that was open when its time ended", arguments: PaymentTerms.Unpaid.allCases)
  func lateUPI(unpaid: PaymentTerms.Unpaid) throws {
    var scene = try Scene(PaymentTerms(start: .paid, unpaid: unpaid), isPaid: false)
    try scene.change { _ = try $0.beginPayment(by: Self.bela, with: .upi, id: "2", at: $1) }
    #expect(scene.kinds == [])
    scene.time = 15
    try scene.change { $0.expire(at: $1) }
    #expect(scene.kinds == [.checkPayment])
    try scene.change { try $0.claim("2", reference: "412345678901", at: $1) }
    try scene.change { try $0.confirm("2", at: $1) }
    #expect(scene.kinds == (unpaid == .cancel ? [.payBack] : []))
    #expect(owed(scene.bill) == [unpaid == .cancel ? 0 : 250, 0, 0])
  }

  @Test("staff look for a UPI payment that was open when the host got the others' shares")
  func hostsUPI() throws {
    var scene = try Scene(PaymentTerms(), isPaid: false)
    try scene.change { _ = try $0.beginPayment(by: Self.asha, with: .upi, id: "2", at: $1) }
    scene.time = 15
    try scene.change { $0.expire(at: $1) }
    #expect(scene.kinds == [.checkPayment] && owed(scene.bill) == [500, 0, 0])
    try scene.change { try $0.confirm("2", at: $1) }
    #expect(scene.kinds == [] && owed(scene.bill) == [250, 0, 0])
  }

  @Test("a payment that an earlier release has booked with the payer's fee keeps its amount")
  func earlierAmount() throws {
    var scene = try Scene(isPaid: false)
    try scene.hear(.paid(checkout: "c", payment: "p", amount: Money(minorUnits: 256), currency: .inr, fee: nil))
    try scene.pay()
    try scene.change { $0.cancel(at: $1) }
    #expect(scene.kinds == [] && scene.bill.refundTotal { $0.method == .stripe }.minorUnits == 256)
  }

  @Test("a payment in another currency does not count, and is a task")
  func otherCurrency() throws {
    var scene = try Scene(isPaid: false)
    let dollars = Currency(code: "USD", minorDigits: 2)
    for _ in 1...2 { try scene.change { try $0.paid(at: "c", "p", Money(minorUnits: 3), in: dollars, at: $1) } }
    #expect(
      scene.troubles == ["payment p of 0.03 USD is in another currency than the bill: refund it in the dashboard"])
    #expect(owed(scene.bill) == [250, 250, 0] && scene.atStripe == 0)
    let stored = Array(JSONWriter.text { scene.bill.incidents.write(to: &$0) }.utf8)
    let read = try JSONReader.read(stored) { reader throws(JSONError) in try [Incident].read(from: &reader) }
    #expect(read == scene.bill.incidents)
  }

  @Test("live keys do not lead to the page of a test")
  func testMode() throws {
    var bill = try Self.bill([250, 0, 0])
    let test = try bill.beginPayment(by: Self.asha, with: .stripe, id: "1", isTest: true, at: Self.at(0))
    let live = try bill.beginPayment(by: Self.asha, with: .stripe, id: "2", at: Self.at(1))
    #expect(test.isTest && !live.isTest && bill.payments.map(\.status) == [.ended, .open])
  }
}

import JSONText
import Ordering
import RoomCore
import Testing

@testable import Billing
@testable import RecordTypes

@Suite("The money of a final order")
struct OrderBillTests: BillTesting {
  // MARK: The kitchen and the time

  @Test("the kitchen begins when the terms say so")
  func kitchen() throws {
    var atOnce = try Self.bill([100, 200, 0])
    var begins = atOnce.settle(at: Self.at(0))
    #expect(begins && atOnce.placedAt == Self.at(0) && atOnce.status == .open)
    begins = atOnce.settle(at: Self.at(1))
    #expect(!begins)

    var paid = try Self.bill([100, 200, 0], PaymentTerms(start: .paid))
    begins = paid.settle(at: Self.at(0))
    #expect(!begins)
    #expect(throws: RecordRejection.self) { try paid.vouch(at: Self.at(0)) }
    try paid.take(TillPayment(from: Self.asha, in: .cash), id: "1", at: Self.at(1))
    begins = paid.settle(at: Self.at(1))
    #expect(!begins)
    try paid.take(TillPayment(from: Self.bela, in: .card), id: "2", at: Self.at(2))
    begins = paid.settle(at: Self.at(2))
    #expect(begins && paid.status == .settled && paid.dueAt == nil)

    var vouched = try Self.bill([100, 200, 0], PaymentTerms(start: .vouched))
    begins = vouched.settle(at: Self.at(0))
    #expect(!begins)
    try vouched.vouch(at: Self.at(1))
    begins = vouched.settle(at: Self.at(1))
    #expect(begins && vouched.status == .open)
  }

  @Test("shares that are not paid in time become the host's, and then the order is cancelled")
  func late() throws {
    var bill = try Self.bill([100, 200, 300], PaymentTerms(start: .paid))
    try bill.take(TillPayment(from: Self.bela, in: .cash), id: "1", at: Self.at(1))
    _ = bill.settle(at: Self.at(1))
    bill.expire(at: Self.at(14))
    #expect(owed(bill) == [100, 0, 300])
    bill.expire(at: Self.at(15))
    _ = bill.settle(at: Self.at(15))
    #expect(owed(bill) == [400, 0, 0] && bill.dueAt == Self.at(30) && bill.coverers[Self.chitra] == Self.asha)
    bill.expire(at: Self.at(30))
    let begins = bill.settle(at: Self.at(30))
    #expect(!begins)
    #expect(bill.status == .cancelled && owed(bill) == [0, 0, 0] && bill.placedAt == nil)
    #expect(bill.refunds.map(\.amount.minorUnits) == [200] && bill.refunds.map(\.participant) == [Self.bela])
  }

  @Test(
    "who has chosen the till keeps their share, and nothing is cancelled for it",
    arguments: PaymentTerms.Unpaid.allCases)
  func till(unpaid: PaymentTerms.Unpaid) throws {
    var bill = try Self.bill([100, 200, 300], PaymentTerms(start: .paid, unpaid: unpaid))
    _ = try bill.beginPayment(by: Self.bela, with: .cash, id: "1", at: Self.at(1))
    try bill.take(TillPayment(from: Self.asha, in: .card), id: "2", at: Self.at(1))
    var late = bill
    try bill.take(TillPayment(from: Self.chitra, in: .upi), id: "3", at: Self.at(1))
    bill.apply(at: Self.at(15)) { $0.expire(at: Self.at(15)) }
    #expect(owed(bill) == [0, 200, 0] && bill.status == .open && bill.dueAt == nil)
    // The deadline of the others holds.
    late.apply(at: Self.at(15)) { $0.expire(at: Self.at(15)) }
    #expect(owed(late) == (unpaid == .host ? [300, 200, 0] : [0, 0, 0]))
  }

  @Test("a tenant may have it cancelled at once, but not before staff have looked at a reference")
  func cancelled() throws {
    var bill = try Self.bill([100, 200, 0], PaymentTerms(start: .paid, unpaid: .cancel))
    let payment = try bill.beginPayment(by: Self.bela, with: .upi, id: "1", at: Self.at(1))
    try bill.claim(payment.id, reference: "412345678901", at: Self.at(2))
    bill.expire(at: Self.at(15))
    #expect(bill.dueAt == Self.at(20) && owed(bill) == [100, 200, 0] && bill.needsStaff)
    try bill.confirm(payment.id, at: Self.at(16))
    bill.expire(at: Self.at(20))
    _ = bill.settle(at: Self.at(20))
    #expect(bill.status == .cancelled && bill.refunds.map(\.amount.minorUnits) == [200])
  }

  @Test("when the kitchen has begun, late shares are the host's for good")
  func lateWithFood() throws {
    var bill = try Self.bill([100, 200, 0])
    _ = bill.settle(at: Self.at(0))
    bill.expire(at: Self.at(15))
    _ = bill.settle(at: Self.at(15))
    #expect(owed(bill) == [300, 0, 0] && bill.dueAt == nil && bill.status == .open)
  }

  // MARK: Paying

  @Test("who asks again gets the same payment, until the amount changes")
  func samePayment() throws {
    var bill = try Self.bill([100, 200, 0])
    let first = try bill.beginPayment(by: Self.asha, with: .stripe, id: "1", at: Self.at(0))
    let second = try bill.beginPayment(by: Self.asha, with: .stripe, id: "2", at: Self.at(1))
    #expect(second == first)
    bill.cover(at: Self.at(2))
    let third = try bill.beginPayment(by: Self.asha, with: .stripe, id: "3", at: Self.at(2))
    #expect(third.amount.minorUnits == 300)
    #expect(throws: RecordRejection(.nothingOwed, "there is nothing to pay for this participant")) {
      try bill.beginPayment(by: Self.bela, with: .stripe, id: "4", at: Self.at(2))
    }
  }

  @Test("a provider's page that is closed, or was never created, is replaced by another one")
  func oldPayment() throws {
    for (checkout, minutes) in [(nil, 25), ("c", 60)] as [(String?, Int64)] {
      var bill = try Self.bill([100, 200, 0])
      let first = try bill.beginPayment(by: Self.asha, with: .stripe, id: "1", at: Self.at(0))
      try bill.changePayment(first.id, at: Self.at(0)) { $0.checkout = checkout }
      let second = try bill.beginPayment(by: Self.asha, with: .stripe, id: "2", at: Self.at(minutes - 1))
      #expect(second.id == "1")
      let third = try bill.beginPayment(by: Self.asha, with: .stripe, id: "3", at: Self.at(minutes))
      #expect(third.id == "3")
    }
  }

  @Test("money that comes twice goes back")
  func surplus() throws {
    var bill = try Self.bill([100, 200, 0])
    for (id, checkout) in [("1", "c1"), ("2", "c2")] {
      _ = try bill.beginPayment(by: Self.bela, with: id == "1" ? .stripe : .razorpay, id: id, at: Self.at(0))
      try bill.changePayment(id, at: Self.at(0)) { $0.checkout = checkout }
    }
    let amount = Money(minorUnits: 200)
    try bill.paid(at: "c1", "p1", amount, fee: Money(minorUnits: 5), at: Self.at(1))
    try bill.paid(at: "c1", "p1", amount, fee: nil, at: Self.at(1))
    _ = bill.settle(at: Self.at(1))
    #expect(bill.refunds.isEmpty && owed(bill) == [100, 0, 0])
    try bill.paid(at: "c2", "p2", amount, fee: nil, at: Self.at(2))
    // The same page, paid a second time.
    try bill.paid(at: "c1", "p3", amount, fee: nil, at: Self.at(2))
    _ = bill.settle(at: Self.at(2))
    #expect(bill.refunds.reduce(0) { $0 + $1.amount.minorUnits } == 400)
    #expect(Set(bill.refunds.map(\.payment)).count == 2)
  }

  @Test("who pays at the till and at a provider gets the provider's money back, without staff")
  func surplusAtTheTill() throws {
    var bill = try Self.bill([100, 0, 0])
    _ = try bill.beginPayment(by: Self.asha, with: .stripe, id: "1", at: Self.at(0))
    try bill.changePayment("1", at: Self.at(0)) { $0.checkout = "c" }
    try bill.take(TillPayment(from: Self.asha, in: .cash), id: "2", at: Self.at(1))
    try bill.paid(at: "c", "p", Money(minorUnits: 100), fee: nil, at: Self.at(2))
    _ = bill.settle(at: Self.at(2))
    #expect(bill.refunds.map(\.method) == [.stripe] && !bill.needsStaff)
  }

  @Test("staff who repeat a request do not take the money twice, even if the guest has begun to pay and owes more now")
  func repeatedAtTheTill() throws {
    var bill = try Self.bill([100, 200, 0])
    _ = try bill.beginPayment(by: Self.asha, with: .cash, id: "1", at: Self.at(0))
    try bill.take(TillPayment(from: Self.asha, in: .cash), id: "2", at: Self.at(1))
    bill.cover(at: Self.at(2))
    try bill.take(TillPayment(from: Self.asha, in: .cash), id: "2", at: Self.at(3))
    #expect(owed(bill) == [200, 0, 0])
    #expect { try bill.take(TillPayment(from: Self.asha, in: .card), id: "2", at: Self.at(3)) } throws: {
      ($0 as? RecordRejection)?.code == .idempotencyConflict
    }
  }

  @Test("a part's key with another amount is refused, and not confirmed with nothing booked")
  func repeatedWithAnotherPart() throws {
    var bill = try Self.bill([1000, 0, 0])
    for _ in 1...2 { try bill.take(TillPayment(in: .cash, part: 2, tip: 1), id: "1", at: Self.at(1)) }
    for other in [TillPayment(in: .cash, part: 3, tip: 1), TillPayment(in: .cash, part: 2)] {
      #expect { try bill.take(other, id: "1", at: Self.at(2)) } throws: {
        ($0 as? RecordRejection)?.code == .idempotencyConflict
      }
    }
    #expect(owed(bill) == [800, 0, 0])
  }

  @Test("staff take what they see, once")
  func taken() throws {
    var bill = try Self.bill([100, 200, 0])
    // The guest has chosen the till before.
    _ = try bill.beginPayment(by: Self.asha, with: .cash, id: "guest", at: Self.at(0))
    try bill.take(TillPayment(from: Self.asha, in: .cash, seen: 1), id: "staff", at: Self.at(1))
    bill.cover(at: Self.at(2))
    try bill.take(TillPayment(from: Self.asha, in: .cash, seen: 1), id: "staff", at: Self.at(2))
    #expect(bill.paid(by: Self.asha).minorUnits == 100 && owed(bill) == [200, 0, 0])
    #expect(throws: RecordRejection(.amountChanged, "this participant now owes 2.00 INR")) {
      try bill.take(TillPayment(from: Self.asha, in: .cash, seen: 1), id: "another", at: Self.at(3))
    }
  }

  @Test("staff pay back what they see, once")
  func paidBack() throws {
    var bill = try Self.bill([100, 200, 0])
    try bill.take(TillPayment(from: Self.asha, in: .cash), id: "1", at: Self.at(0))
    bill.cancel(at: Self.at(1))
    _ = bill.settle(at: Self.at(1))
    let refund = try #require(bill.refunds.first?.id)
    #expect(throws: RecordRejection(.amountChanged, "this refund is now 1.00 INR")) {
      try bill.refundedByHand(refund, 2, at: Self.at(2))
    }
    #expect(bill.needsStaff)
    for minute in 3...4 { try bill.refundedByHand(refund, 1, at: Self.at(Int64(minute))) }
    #expect(bill.paid(by: Self.asha) == .zero && !bill.needsStaff)
  }

  @Test("a bill that is open again has a new deadline, and nobody pays for an outage")
  func newDeadline() throws {
    var bill = try Self.bill([100, 200, 0], PaymentTerms(start: .paid, unpaid: .cancel))
    bill.expire(at: Self.at(20))
    _ = bill.settle(at: Self.at(20))
    #expect(bill.status == .open && bill.dueAt == Self.at(35))
    bill.expire(at: Self.at(35), isCertain: false)
    #expect(bill.dueAt == Self.at(40))
    for (id, person) in [("1", Self.asha), ("2", Self.bela)] {
      try bill.take(TillPayment(from: person, in: .cash), id: id, at: Self.at(36))
    }
    _ = bill.settle(at: Self.at(36))
    #expect(bill.status == .settled && bill.dueAt == nil)
    try bill.reject("1", at: Self.at(50))
    _ = bill.settle(at: Self.at(50))
    #expect(owed(bill) == [100, 0, 0] && bill.dueAt == Self.at(65))
  }
}

import Ordering
import RecordTypes
import RoomCore
import Testing

@testable import BackOffice
@testable import Billing
@testable import BillingTests

@Suite("Bills beside providers' reports")
struct ReportComparisonTests: BillTesting {
  private func compare(_ report: String, _ bill: OrderBill, _ method: PaymentMethod = .stripe) throws -> [String] {
    var comparison = ReportComparison([try ProviderReport(Array(report.utf8), of: method)], of: method)
    return comparison.compare(bill)
  }

  @Test("a dispute in a list of payments is found, unless the bill has it")
  func reportedDispute() throws {
    var bill = try Self.bill([250, 0, 0])
    _ = try bill.beginPayment(by: Self.asha, with: .stripe, id: "1", at: Self.at(0))
    try bill.changePayment("1", at: Self.at(0)) { $0.checkout = "c" }
    try bill.paid(at: "c", "pi_1", Money(minorUnits: 250), fee: nil, at: Self.at(0))
    let report = "PaymentIntent ID,Amount,Currency,Disputed Amount,Dispute Status\npi_1,2.50,inr,2.50,"
    #expect(try compare(report + "won", bill) == [])
    #expect(try compare(report + "lost", bill).map { $0.hasPrefix("payment pi_1 is disputed") } == [true])
    bill.suspectDispute(of: try bill.payment("1"))
    #expect(try compare(report + "needs_response", bill) == [] && compare(report + "lost", bill).count == 1)
    bill.decideDispute(0, isWon: false, at: Self.at(1))
    #expect(try compare(report + "lost", bill) == [])
  }

  @Test("a fee that the guest has borne is no surplus, and agrees with Razorpay's report also after a refund")
  func borneFee() throws {
    var bill = try Self.bill([25000, 0, 0])
    _ = try bill.beginPayment(by: Self.asha, with: .razorpay, id: "1", at: Self.at(0))
    try bill.changePayment("1", at: Self.at(0)) { $0.checkout = "c" }
    try bill.paid(at: "c", "pay_1", Money(minorUnits: 25000), fee: .zero, at: Self.at(0))
    try bill.apply(at: Self.at(1)) { try $0.learn(.refund("rfnd_1", of: "pay_1", for: nil, 25590), at: Self.at(1)) }
    let report = "type,entity_id,amount,fee,currency\npayment,pay_1,255.90,5.90,INR\nrefund,rfnd_1,255.90,0,INR"
    #expect(try compare(report, bill, .razorpay) == [] && bill.faults == [] && !bill.needsStaff)
    #expect(bill.balance(.money(.razorpay)) == -590)
  }
}

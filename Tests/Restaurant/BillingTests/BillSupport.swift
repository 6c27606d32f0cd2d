import Ordering
import RoomCore
import Testing

@testable import Billing
@testable import RecordTypes

/// Bills of three people, of whom Asha is the host.
protocol BillTesting {}

extension BillTesting {
  static var people: [ParticipantID] { ["asha", "bela", "chitra"].map { ParticipantID($0) } }
  static var asha: ParticipantID { people[0] }
  static var bela: ParticipantID { people[1] }
  static var chitra: ParticipantID { people[2] }

  static func bill(_ shares: [Int64], _ terms: PaymentTerms = PaymentTerms()) throws -> OrderBill {
    let room = try #require(RoomID("room"))
    let order = CollaborativeOrderRecord(
      id: "order", tenant: "t", circle: "c", room: room, initiatedBy: asha, kind: .dineIn, isForMembers: false,
      isOpen: true, createdAt: at(0),
      updatedAt: at(0))
    let dues = zip(people, shares).map { Share(participant: $0, name: "", amount: Money(minorUnits: $1)) }
    return try #require(OrderBill(of: order, dues, in: .inr, host: asha, terms: terms, at: at(0)))
  }

  static func at(_ minutes: Int64) -> Timestamp { Timestamp(millis: minutes * 60_000) }

  func owed(_ bill: OrderBill) -> [Int64] { Self.people.map { bill.owed(by: $0).minorUnits } }
}

extension OrderBill {
  func balance(_ account: Account) -> Int64 { sum { $0.account == account }.minorUnits }

  /// What the audit finds in the ledger.
  var faults: [String] {
    AuditedBill(bill: self, order: nil, placed: []).faults.filter { $0 != "the order that it is for is missing" }
  }

  /// A change and what follows from it, as the records do it.
  mutating func apply(at now: Timestamp, _ change: (inout OrderBill) throws -> Void) rethrows {
    var bill = self
    try change(&bill)
    _ = bill.settle(at: now)
    if bill != self { bill.touch(at: now) }
    self = bill
  }
}

extension PaymentFact {
  static func refund(
    _ id: String, of payment: String, for request: String?, _ units: Int64, _ state: ProviderRefund.State = .done
  ) -> PaymentFact {
    .refund(
      ProviderRefund(
        id: id, payment: payment, request: request, amount: Money(minorUnits: units), currency: .inr, state: state))
  }
}

package import Billing
import Link
import Ordering
import RecordCore
import RecordTypes
import RoomCore
package import Store

/// The SQL of bills. A bill is read and written whole: it has few rows.
extension RecordTransaction {
  func bill(_ tenant: TenantID, _ id: String) throws -> OrderBill? {
    try expect { _ = try $0.parts(ofBill: id) }
    return try select(OrderBill.self, "WHERE tenant = $1 AND id = $2", tenant, id).first.map(withParts)
  }

  func hasBill(_ id: String) throws -> Bool { try !run("SELECT 1 FROM bills WHERE id = $1", id).isEmpty }

  /// - Parameter id: the bill's, or that of one of its rounds.
  /// - Throws: `bill_not_found`.
  func requireBill(_ tenant: TenantID, _ id: String) throws -> OrderBill {
    try expectBillView(tenant, id)
    guard let bill = try bill(tenant, id) ?? sitting(ofRound: id).flatMap({ try bill(tenant, $0.id.name) }) else {
      throw RecordRejection.noBill
    }
    return bill
  }

  /// The id of the bill to which a row of another table belongs.
  func bill(_ tenant: TenantID, of id: String, in table: StaticString) throws -> String? {
    try first(String.self, "SELECT bill FROM \(table) WHERE tenant = $1 AND id = $2", tenant, id)
  }

  /// A bill with what other tables have of it.
  package func withParts(_ bill: OrderBill) throws -> OrderBill {
    var bill = bill
    try expect { _ = try $0.parts(ofBill: bill.id) }
    bill.load(try parts(ofBill: bill.id))
    return bill
  }

  func parts(ofBill id: String) throws -> (entries: [LedgerEntry], payments: [Payment], refunds: [Refund]) {
    try (
      select(LedgerRow.self, "WHERE bill = $1 ORDER BY number", id).map(\.entry),
      select(PaymentRow.self, "WHERE bill = $1 ORDER BY created_at, id", id).map(\.payment),
      select(RefundRow.self, "WHERE bill = $1 ORDER BY created_at, id", id).map(\.refund)
    )
  }

  /// The entries of some bills, in any order.
  ///
  /// - Parameter condition: on the ledger's columns.
  package func entries(ofBills ids: some Sequence<String>, where condition: String) throws -> [String: [LedgerEntry]] {
    let rows = try select(
      LedgerRow.self, "WHERE bill \(indexedIn(RowList.select("$1", "wanted text"))) AND (\(condition))",
      RowList(ids.map { [$0] }).text)
    return Dictionary(grouping: rows, by: \.bill).mapValues { $0.map(\.entry) }
  }

  func badDebts(ofBills ids: Set<String>) throws -> [String: Money] {
    let corrections = try entries(ofBills: ids, where: "account = 'sales' AND kind = 'correction'")
    return Dictionary(uniqueKeysWithValues: corrections.map { ($0, $1.badDebt(of: $0)) })
  }

  /// Writes what differs from the stored bill.
  ///
  /// - Parameter old: the stored one; nil if it is new.
  func write(_ bill: OrderBill, insteadOf old: OrderBill?) throws {
    try insert(bill, onConflict: .update)
    // The worker's own polls find what is due later.
    let times = [bill.dueAt] + bill.payments.map(\.askAt) + bill.refunds.map(\.sendAt)
    if let first = times.compactMap(\.self).min(), first <= bill.updatedAt.advanced(by: PaymentWorker.lookAhead * 2) {
      tell(.payments)
    }
    let isCompacted = old.map(bill.isCompaction) ?? false
    if isCompacted { try run("DELETE FROM ledger WHERE bill = $1", bill.id) }
    for (number, entry) in bill.entries.enumerated().dropFirst(isCompacted ? 0 : old?.entries.count ?? 0) {
      try insert(LedgerRow(bill: bill.id, number: number, entry: entry))
    }
    for payment in bill.payments where old?.payments.contains(payment) != true { try write(payment, of: bill) }
    for refund in bill.refunds where old?.refunds.contains(refund) != true {
      try insert(RefundRow(bill: bill.id, tenant: bill.tenant, refund: refund), onConflict: .update)
    }
    for refund in old?.refunds ?? [] where !bill.refunds.contains(where: { $0.id == refund.id }) {
      try run("DELETE FROM refunds WHERE id = $1", refund.id)
    }
  }

  /// For a bill in which no money has moved.
  func deleteBill(_ id: String) throws {
    for table in ["ledger", "payments"] { try run("DELETE FROM \(table) WHERE bill = $1", id) }
    try run("DELETE FROM bills WHERE id = $1", id)
  }

  /// Replaces a customer's number in the participants' ids of an order that began without the records.
  package func rewriteBill(_ order: String, from old: String, to new: String) throws {
    let sitting = try sitting(ofRound: order)
    let id = sitting?.id.name ?? order
    // Before the division is rewritten, because this writes the whole row.
    if var sitting {
      sitting.renameGuests { ParticipantID($0.value.replacing(old, with: new)) }
      try update(sitting)
    }
    for sql in [
      "UPDATE sittings SET division = replace(division, $2, $3) WHERE id = $1",
      "UPDATE bills SET host = replace(host, $2, $3) WHERE id = $1",
      "UPDATE ledger SET account = replace(account, $2, $3), cause = replace(cause, $2, $3) WHERE bill = $1",
      "UPDATE payments SET participant = replace(participant, $2, $3) WHERE bill = $1",
      "UPDATE refunds SET participant = replace(participant, $2, $3) WHERE bill = $1",
    ] {
      try run(sql, id, old, new)
    }
  }

  /// - Throws: `invalid_field` if the bank's reference belongs to another payment.
  private func write(_ payment: Payment, of bill: OrderBill) throws {
    if payment.status == .claimed, let reference = payment.reference {
      let others = try run(
        """
        SELECT id FROM payments
        WHERE tenant = $1 AND way = $2 AND reference = $3 AND id <> $4 AND status IN ('claimed', 'paid')
        """, bill.tenant, payment.method, reference, payment.id)
      guard others.isEmpty else {
        throw RecordRejection(.invalidField, "reference was entered for another payment; ask the restaurant")
      }
    }
    try insert(PaymentRow(bill: bill.id, tenant: bill.tenant, payment: payment), onConflict: .update)
  }
}

extension PlacedOrder {
  /// The id of its bill, if it has one.
  var billID: String? { sitting ?? collaborativeOrder }
}

extension OrderBill {
  static let inStatus = pages(where: "tenant = $1 AND status = $2")
  static let forStaff = pages(where: "tenant = $1 AND needs_staff = 1")
}

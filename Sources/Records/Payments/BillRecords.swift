import JSONText
import Ordering
import RoomCore
import Store

/// The SQL of bills. A bill is read and written whole: it has few rows.
extension RecordTransaction {
  func bill(_ id: String, _ tenant: String) throws -> OrderBill? {
    try run("SELECT \(BillQueries.columns) FROM bills WHERE id = $1 AND tenant = $2", .text(id), .text(tenant)).first
      .map { try bill($0) }
  }

  /// - Throws: `bill_not_found`.
  func requireBill(_ id: String, _ tenant: String) throws -> OrderBill {
    guard let bill = try bill(id, tenant) else { throw RecordRejection.noBill }
    return bill
  }

  /// The id of the bill to which a row of another table belongs.
  func bill(of id: String, in table: StaticString, _ tenant: String) throws -> String? {
    try run("SELECT bill FROM \(table) WHERE id = $1 AND tenant = $2", .text(id), .text(tenant)).first?.text(0)
  }

  /// A row with `BillQueries.columns`, and what belongs to it.
  func bill(_ row: RecordRow) throws -> OrderBill {
    var bill = try OrderBill(row)
    let id = RecordValue.text(bill.id)
    bill.entries = try run(
      "SELECT cause, kind, account, amount, at FROM ledger WHERE bill = $1 ORDER BY number", id
    ).map { try LedgerEntry($0) }
    bill.payments = try run(
      """
      SELECT id, participant, way, amount, status, checkout, url, reference, ask_at, created_at, updated_at, is_test
      FROM payments WHERE bill = $1 ORDER BY created_at, id
      """, id
    ).map { try Payment($0) }
    bill.refunds = try run(
      """
      SELECT id, payment, participant, way, amount, status, reason, tries, send_at, created_at, updated_at, reference, failures
      FROM refunds WHERE bill = $1 ORDER BY created_at, id
      """, id
    ).map { try Refund($0) }
    return bill
  }

  /// Writes what differs from the stored bill.
  ///
  /// - Parameter old: the stored one; nil if it is new.
  func write(_ bill: OrderBill, insteadOf old: OrderBill?) throws {
    try run(
      """
      INSERT INTO bills (
        id, tenant, room, currency, host, terms, status, needs_staff, vouched_at, placed_at, due_at, created_at,
        updated_at, version, incidents)
      VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13, $14, $15)
      ON CONFLICT (id) DO UPDATE SET status = $7, needs_staff = $8, vouched_at = $9, placed_at = $10, due_at = $11,
        updated_at = $13, version = $14, incidents = $15
      """, bill.columns)
    for (number, entry) in bill.entries.enumerated().dropFirst(old?.entries.count ?? 0) {
      try run(
        "INSERT INTO ledger (bill, number, cause, kind, account, amount, at) VALUES ($1, $2, $3, $4, $5, $6, $7)",
        .text(bill.id), RecordValue(number), .text(entry.cause), .text(entry.kind.rawValue), .text(entry.account.text),
        .integer(entry.amount.minorUnits), .integer(entry.at.millis))
    }
    for payment in bill.payments where old?.payments.contains(payment) != true { try write(payment, of: bill) }
    for refund in bill.refunds where old?.refunds.contains(refund) != true { try write(refund, of: bill) }
    for refund in old?.refunds ?? [] where !bill.refunds.contains(where: { $0.id == refund.id }) {
      try run("DELETE FROM refunds WHERE id = $1", .text(refund.id))
    }
  }

  /// Replaces a customer's number in the participants' ids of an order that began without the records.
  func rewriteBill(_ id: String, from old: String, to new: String) throws {
    let values: [RecordValue] = [.text(id), .text(old), .text(new)]
    for sql in [
      "UPDATE bills SET host = replace(host, $2, $3) WHERE id = $1",
      "UPDATE ledger SET account = replace(account, $2, $3), cause = replace(cause, $2, $3) WHERE bill = $1",
      "UPDATE payments SET participant = replace(participant, $2, $3) WHERE bill = $1",
      "UPDATE refunds SET participant = replace(participant, $2, $3) WHERE bill = $1",
    ] {
      try run(sql, values)
    }
  }

  /// - Throws: `invalid_field` if the bank's reference belongs to another payment.
  private func write(_ payment: Payment, of bill: OrderBill) throws {
    if payment.status == .claimed, let reference = payment.reference {
      let others = try run(
        """
        SELECT id FROM payments
        WHERE tenant = $1 AND way = $2 AND reference = $3 AND id <> $4 AND status IN ('claimed', 'paid')
        """, .text(bill.tenant), .text(payment.method.rawValue), .text(reference), .text(payment.id))
      guard others.isEmpty else {
        throw RecordRejection(.invalidField, "reference was entered for another payment; ask the restaurant")
      }
    }
    try run(
      """
      INSERT INTO payments (
        id, bill, tenant, participant, way, amount, status, checkout, url, reference, ask_at, created_at, updated_at,
        is_test)
      VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13, $14)
      ON CONFLICT (id) DO UPDATE SET way = $5, amount = $6, status = $7, checkout = $8, url = $9, reference = $10,
        ask_at = $11, updated_at = $13
      """,
      [
        .text(payment.id), .text(bill.id), .text(bill.tenant), .text(payment.participant.value),
        .text(payment.method.rawValue), .integer(payment.amount.minorUnits), .text(payment.status.rawValue),
        RecordValue(payment.checkout), RecordValue(payment.url), RecordValue(payment.reference),
        RecordValue(payment.askAt?.millis), .integer(payment.createdAt.millis), .integer(payment.updatedAt.millis),
        .integer(payment.isTest ? 1 : 0),
      ])
  }

  private func write(_ refund: Refund, of bill: OrderBill) throws {
    try run(
      """
      INSERT INTO refunds (
        id, bill, tenant, payment, participant, way, amount, status, reason, tries, send_at, created_at, updated_at,
        reference, failures)
      VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13, $14, $15)
      ON CONFLICT (id) DO UPDATE SET amount = $7, status = $8, reason = $9, tries = $10, send_at = $11, updated_at = $13,
        reference = $14, failures = $15
      """,
      [
        .text(refund.id), .text(bill.id), .text(bill.tenant), .text(refund.payment), .text(refund.participant.value),
        .text(refund.method.rawValue), .integer(refund.amount.minorUnits), .text(refund.status.rawValue),
        RecordValue(refund.reason), RecordValue(refund.tries), RecordValue(refund.sendAt?.millis),
        .integer(refund.createdAt.millis), .integer(refund.updatedAt.millis), RecordValue(refund.reference),
        RecordValue(refund.failures),
      ])
  }
}

enum BillQueries {
  static let columns = """
    id, tenant, room, currency, host, terms, status, vouched_at, placed_at, due_at, created_at, updated_at, version,
    incidents
    """

  static let inStatus = """
    SELECT \(columns) FROM bills WHERE tenant = $1 AND status = $2 AND (created_at, id) < ($3, $4)
    ORDER BY created_at DESC, id DESC LIMIT $5
    """

  static let forStaff = """
    SELECT \(columns) FROM bills WHERE tenant = $1 AND needs_staff = 1 AND (created_at, id) < ($2, $3)
    ORDER BY created_at DESC, id DESC LIMIT $4
    """
}

extension RecordRejection {
  static let noBill = RecordRejection(
    .billNotFound, "there is no bill: the order is not final, or nothing is paid here")
}

extension OrderBill {
  fileprivate var columns: [RecordValue] {
    [
      .text(id), .text(tenant), .text(room.name), .text(StoredParts.text(currency)), .text(host.value),
      .text(StoredParts.text(terms)), .text(status.rawValue), .integer(needsStaff ? 1 : 0),
      RecordValue(vouchedAt?.millis), RecordValue(placedAt?.millis), RecordValue(dueAt?.millis),
      .integer(createdAt.millis), .integer(updatedAt.millis), .integer(version),
      RecordValue(incidents.isEmpty ? nil : StoredParts.text(incidents)),
    ]
  }

  fileprivate init(_ row: RecordRow) throws {
    let name = try row.text(2)
    guard let room = RoomID(name) else { throw StoreError.corrupt("'\(name)' is not a room's name") }
    self.init(
      id: try row.text(0), tenant: try row.text(1), room: room, currency: try StoredParts.currency(try row.text(3)),
      host: ParticipantID(try row.text(4)), terms: try StoredParts.value(try row.text(5)), status: try row.value(6),
      vouchedAt: row.timeIfAny(7), placedAt: row.timeIfAny(8), dueAt: row.timeIfAny(9), createdAt: try row.time(10),
      updatedAt: try row.time(11), version: try row.integer(12))
    if let text = row[13].text { incidents = try StoredParts.value(text) }
  }
}

extension LedgerEntry {
  fileprivate init(_ row: RecordRow) throws {
    let name = try row.text(2)
    guard let account = Account(name) else { throw StoreError.corrupt("'\(name)' is not an account") }
    self.init(
      cause: try row.text(0), kind: try row.value(1), account: account, amount: Money(minorUnits: try row.integer(3)),
      at: try row.time(4))
  }
}

extension Payment {
  fileprivate init(_ row: RecordRow) throws {
    self.init(
      id: try row.text(0), participant: ParticipantID(try row.text(1)), method: try row.value(2),
      amount: Money(minorUnits: try row.integer(3)), status: try row.value(4), checkout: row[5].text, url: row[6].text,
      reference: row[7].text, askAt: row.timeIfAny(8), isTest: row[11].integer == 1, createdAt: try row.time(9),
      updatedAt: try row.time(10))
  }
}

extension Refund {
  fileprivate init(_ row: RecordRow) throws {
    self.init(
      id: try row.text(0), payment: try row.text(1), participant: ParticipantID(try row.text(2)),
      method: try row.value(3), amount: Money(minorUnits: try row.integer(4)), status: try row.value(5),
      reference: row[11].text, reason: row[6].text, tries: Int(try row.integer(7)),
      failures: Int(row[12].integer ?? 0), sendAt: row.timeIfAny(8), createdAt: try row.time(9),
      updatedAt: try row.time(10))
  }
}

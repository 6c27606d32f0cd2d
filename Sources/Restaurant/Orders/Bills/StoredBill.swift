package import Billing
package import RecordCore
package import RecordTypes
import RoomCore
package import Store

/// Without its entries, payments and refunds.
extension OrderBill: StoredRecord {
  package enum Column: Int, TableColumn {
    case id, tenant, room, currency, host, terms, status, incidents, version, needsStaff, vouchedAt, placedAt, dueAt
    case createdAt, updatedAt
  }

  package static let sqlTable = Table<Column>(
    "bills", key: [.id], fixed: [.tenant, .room, .currency, .host, .terms, .createdAt])

  /// What is taken off a bill changes the sales of its orders. Each of them has a due, or was placed by the bill.
  package var salesDays: ClosedRange<Int64>? {
    let days = ([createdAt, placedAt ?? createdAt] + entries.filter { $0.kind == .due }.map(\.at)).map(\.utcDay)
    return days.reduce(createdAt.utcDay, min)...days.reduce(createdAt.utcDay, max)
  }

  package func value(of column: Column) -> any ColumnValue {
    switch column {
    case .id: id
    case .tenant: tenant
    case .room: room
    case .currency: currency
    case .host: host
    case .terms: terms
    case .status: status
    case .incidents: incidents.isEmpty ? RecordValue.null : incidents.stored
    case .version: version
    case .needsStaff: needsStaff
    case .vouchedAt: vouchedAt
    case .placedAt: placedAt
    case .dueAt: dueAt
    case .createdAt: createdAt
    case .updatedAt: updatedAt
    }
  }

  package init(_ row: Row<Column>) throws {
    try self.init(
      id: row[.id], tenant: row[.tenant], room: row[.room], currency: row[.currency], host: row[.host],
      terms: row[.terms], status: row[.status], vouchedAt: row[.vouchedAt], placedAt: row[.placedAt],
      dueAt: row[.dueAt], incidents: row[.incidents] ?? [], createdAt: row[.createdAt], updatedAt: row[.updatedAt],
      version: row[.version])
  }
}

struct LedgerRow {
  let bill: String
  let number: Int
  let entry: LedgerEntry
}

extension LedgerRow: StoredRecord {
  enum Column: Int, TableColumn {
    case bill, number, cause, kind, account, amount, at
  }

  static let sqlTable = Table<Column>("ledger", key: [.bill, .number])

  func value(of column: Column) -> any ColumnValue {
    switch column {
    case .bill: bill
    case .number: number
    case .cause: entry.cause
    case .kind: entry.kind
    case .account: entry.account.text
    case .amount: entry.amount
    case .at: entry.at
    }
  }

  init(_ row: Row<Column>) throws {
    let name: String = try row[.account]
    guard let account = Account(name) else { throw StoreError.corrupt("'\(name)' is not an account") }
    (bill, number) = try (row[.bill], row[.number])
    entry = try LedgerEntry(cause: row[.cause], kind: row[.kind], account: account, amount: row[.amount], at: row[.at])
  }
}

struct PaymentRow {
  let bill: String
  let tenant: TenantID
  let payment: Payment
}

extension PaymentRow: StoredRecord {
  enum Column: Int, TableColumn {
    case id, bill, tenant, participant, way, amount, status, checkout, url, reference, askAt, isTest, createdAt
    case updatedAt
  }

  static let sqlTable = Table<Column>(
    "payments", key: [.id], fixed: [.bill, .tenant, .participant, .isTest, .createdAt])

  func value(of column: Column) -> any ColumnValue {
    switch column {
    case .id: payment.id
    case .bill: bill
    case .tenant: tenant
    case .participant: payment.participant
    case .way: payment.method
    case .amount: payment.amount
    case .status: payment.status
    case .checkout: payment.checkout
    case .url: payment.url
    case .reference: payment.reference
    case .askAt: payment.askAt
    case .isTest: payment.isTest
    case .createdAt: payment.createdAt
    case .updatedAt: payment.updatedAt
    }
  }

  init(_ row: Row<Column>) throws {
    (bill, tenant) = try (row[.bill], row[.tenant])
    payment = try Payment(
      id: row[.id], participant: row[.participant], method: row[.way], amount: row[.amount], status: row[.status],
      checkout: row[.checkout], url: row[.url], reference: row[.reference], askAt: row[.askAt],
      isTest: row[.isTest] ?? false, createdAt: row[.createdAt], updatedAt: row[.updatedAt])
  }
}

struct RefundRow {
  let bill: String
  let tenant: TenantID
  let refund: Refund
}

extension RefundRow: StoredRecord {
  enum Column: Int, TableColumn {
    case id, bill, tenant, way, payment, participant, amount, status, reference, reason, tries, failures, sendAt
    case createdAt, updatedAt
  }

  static let sqlTable = Table<Column>(
    "refunds", key: [.id], fixed: [.bill, .tenant, .payment, .participant, .way, .createdAt])

  func value(of column: Column) -> any ColumnValue {
    switch column {
    case .id: refund.id
    case .bill: bill
    case .tenant: tenant
    case .way: refund.method
    case .payment: refund.payment
    case .participant: refund.participant
    case .amount: refund.amount
    case .status: refund.status
    case .reference: refund.reference
    case .reason: refund.reason
    case .tries: refund.tries
    case .failures: refund.failures
    case .sendAt: refund.sendAt
    case .createdAt: refund.createdAt
    case .updatedAt: refund.updatedAt
    }
  }

  init(_ row: Row<Column>) throws {
    (bill, tenant) = try (row[.bill], row[.tenant])
    refund = try Refund(
      id: row[.id], payment: row[.payment], participant: row[.participant], method: row[.way], amount: row[.amount],
      status: row[.status], reference: row[.reference], reason: row[.reason], tries: row[.tries],
      failures: row[.failures] ?? 0, sendAt: row[.sendAt], createdAt: row[.createdAt], updatedAt: row[.updatedAt])
  }
}

extension PaymentTerms: JSONColumn {}
extension LedgerEntry.Kind: TextColumn {}
extension OrderBill.Status: TextColumn {}
extension Payment.Status: TextColumn {}
extension PaymentMethod: TextColumn {}
extension Refund.Status: TextColumn {}

package import Billing
package import RecordCore
import RecordTypes
import RoomCore
package import Store

extension PlacedOrder: StoredRecord {
  package enum Column: Int, TableColumn {
    case id, tenant, number, phone, currency, items, charges, total, status, timeline, repeats, version, customerName
    case sessionID, collaborativeOrder, orderType, statusUpdatedAt, createdAt, updatedAt
    case sitting, includedTaxes, changes, contact, wantedAt, startAt, expectedAt, reason, tableName
    case discountReason, buyer, roundNumber
  }

  package static let sqlTable = Table<Column>("orders", key: [.id], fixed: [.tenant, .collaborativeOrder, .createdAt])
  static let statusUpdate = sqlTable.update(of: [.status, .statusUpdatedAt, .timeline, .reason, .updatedAt, .version])

  package var salesDays: ClosedRange<Int64>? { createdAt.utcDay...createdAt.utcDay }

  package func value(of column: Column) -> any ColumnValue {
    switch column {
    case .id: id
    case .tenant: tenant
    case .number: number
    case .phone: orderer
    case .currency: currency
    case .items: items
    case .charges: charges
    case .total: total
    case .status: status
    case .timeline: timeline
    case .repeats: repeats
    case .version: version
    case .customerName: customerName
    case .sessionID: session
    case .collaborativeOrder: collaborativeOrder
    case .orderType: kind
    case .statusUpdatedAt: timeline.last?.at ?? createdAt
    case .createdAt: createdAt
    case .updatedAt: updatedAt
    case .sitting: sitting
    case .includedTaxes: includedTaxes
    case .changes: changes
    case .contact: contact
    case .wantedAt: wantedAt
    case .startAt: startAt
    case .expectedAt: expectedAt
    case .reason: reason
    case .tableName: tableName
    case .discountReason: discountReason
    case .buyer: buyer
    case .roundNumber: roundNumber
    }
  }

  package init(_ row: Row<Column>) throws {
    try self.init(
      id: row[.id], tenant: row[.tenant], number: row[.number], orderer: row[.phone], customerName: row[.customerName],
      session: row[.sessionID], tableName: row[.tableName], sitting: row[.sitting],
      collaborativeOrder: row[.collaborativeOrder], repeats: row[.repeats],
      kind: row[.orderType], currency: row[.currency], items: row[.items], charges: row[.charges], total: row[.total],
      includedTaxes: row[.includedTaxes], changes: row[.changes], contact: row[.contact], wantedAt: row[.wantedAt],
      startAt: row[.startAt], expectedAt: row[.expectedAt], reason: row[.reason], status: row[.status],
      timeline: row[.timeline], createdAt: row[.createdAt], updatedAt: row[.updatedAt],
      version: row[.version])
    (discountReason, buyer, roundNumber) = try (row[.discountReason], row[.buyer], row[.roundNumber])
  }
}

extension PlacedOrder.Status: TextColumn {}

package import Billing
package import RecordCore
import RecordTypes
import RoomCore
package import Store

extension Invoice: StoredRecord {
  package enum Column: Int, TableColumn {
    case id, tenant, subject, place, kind, series, serial, number, issuedAt, orderedAt, seller, orders, orderType
    case tableName, corrects, currency, supply, total, buyer
  }

  package static let sqlTable = Table<Column>("invoices", key: [.id])

  package var salesDays: ClosedRange<Int64>? { orderedAt.utcDay...orderedAt.utcDay }

  package func value(of column: Column) -> any ColumnValue {
    switch column {
    case .id: id
    case .tenant: tenant
    case .subject: subject
    case .place: place
    case .kind: kind
    case .series: number.series
    case .serial: number.serial
    case .number: number.text
    case .issuedAt: issuedAt
    case .orderedAt: orderedAt
    case .seller: seller
    case .buyer: buyer
    case .orders: orders
    case .orderType: orderType
    case .tableName: table
    case .corrects: corrects
    case .currency: currency
    case .supply: supply
    case .total: supply.total
    }
  }

  package init(_ row: Row<Column>) throws {
    try self.init(
      id: row[.id], tenant: row[.tenant], subject: row[.subject], place: row[.place], kind: row[.kind],
      number: Number(series: row[.series], serial: row[.serial], text: row[.number]), issuedAt: row[.issuedAt],
      orderedAt: row[.orderedAt], seller: row[.seller], buyer: row[.buyer], orders: row[.orders],
      orderType: row[.orderType],
      table: row[.tableName], corrects: row[.corrects], currency: row[.currency], supply: row[.supply])
  }
}

extension Invoice.Kind: TextColumn {}

extension Invoice.Seller: JSONColumn {}
extension Invoice.Buyer: JSONColumn {}
extension Supply: JSONColumn {}

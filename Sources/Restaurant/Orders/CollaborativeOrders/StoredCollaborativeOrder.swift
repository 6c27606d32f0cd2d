package import Billing
import Ordering
package import RecordCore
package import Store

extension CollaborativeOrderRecord: StoredRecord {
  package enum Column: Int, TableColumn {
    case id, tenant, circle, status, state, total, deadline, version, sessionID, initiatedBy, orderType, forMembers
    case isOpen, splitType, finalizedAt, createdAt, updatedAt, reason
  }

  package static let sqlTable = Table<Column>(
    "collaborative_orders", key: [.id],
    fixed: [.tenant, .circle, .sessionID, .initiatedBy, .forMembers, .isOpen, .createdAt])

  package func value(of column: Column) -> any ColumnValue {
    switch column {
    case .id: id
    case .tenant: tenant
    case .circle: circle
    case .status: status
    case .state: state
    case .total: state?.total
    case .deadline: state?.deadline
    case .version: version
    case .sessionID: room
    case .initiatedBy: initiatedBy
    case .orderType: kind
    case .forMembers: isForMembers
    case .isOpen: isOpen
    case .splitType: state.map { "\($0.split.word)" }
    case .finalizedAt: state?.finalizedAt
    case .createdAt: createdAt
    case .updatedAt: updatedAt
    case .reason: reason
    }
  }

  package init(_ row: Row<Column>) throws {
    try self.init(
      id: row[.id], tenant: row[.tenant], circle: row[.circle], room: row[.sessionID], initiatedBy: row[.initiatedBy],
      kind: row[.orderType], isForMembers: row[.forMembers], isOpen: row[.isOpen], status: row[.status],
      state: row[.state], createdAt: row[.createdAt], updatedAt: row[.updatedAt], version: row[.version],
      reason: row[.reason])
  }
}

package import RecordCore
import RecordTypes
package import RoomCore
package import Store

/// Something that a member of staff has done.
package struct StaffAction: Equatable, Sendable {
  package enum Kind: String, Sendable, CaseIterable {
    case orderStatus = "order.status"
    case orderCreated = "order.created"
    case orderChanged = "order.changed"
    case orderDiscounted = "order.discounted"
    case ordersPaused = "orders.paused"
    case ordersResumed = "orders.resumed"
    case invoiceIssued = "invoice.issued"
    case tableOpened = "table.opened"
    case tableMoved = "table.moved"
    case splitChanged = "split.changed"
    case cartChanged = "cart.changed"
    case customerChanged = "customer.changed"
    case customerLinked = "customer.linked"
    case customerLinksRevoked = "customer.links_revoked"
    case customerExported = "customer.exported"
    case customerErased = "customer.erased"
    case customerMerged = "customer.merged"
    case circleChanged = "circle.changed"
    case tableCleared = "table.cleared"
    case tableCodeReplaced = "table.code_replaced"
    case invitationWithdrawn = "invitation.withdrawn"
    case menuChanged = "menu.changed"
    case paymentTaken = "payment.taken"
    case paymentRejected = "payment.rejected"
    case refundPaid = "refund.paid"
    case refundRetried = "refund.retried"
    case taskEnded = "task.ended"
    case billCancelled = "bill.cancelled"
    case billWrittenOff = "bill.written_off"
    case settingsChanged = "settings.changed"
    case staffAdded = "staff.added"
    case staffChanged = "staff.changed"
    case staffRemoved = "staff.removed"
    case codeCreated = "staff.code_created"
    case sessionEnded = "staff.session_ended"
    case signedIn = "staff.signed_in"
  }

  /// The raw value of a `Kind`, which may be one that only a later version knows.
  package let kind: String
  /// The id of the changed record; nil for a customer, whose id contains the phone number.
  package let subject: String?
  /// What it has become, without personal data of customers.
  package let detail: String?

  package init(_ kind: Kind, _ subject: String? = nil, _ detail: String? = nil) {
    self.init(stored: kind.rawValue, subject, detail)
  }

  fileprivate init(stored kind: String, _ subject: String?, _ detail: String?) {
    (self.kind, self.subject, self.detail) = (kind, subject, detail)
  }
}

/// An entry in the log of a tenant's staff.
package struct LoggedAction: Equatable, Sendable {
  package let id: String
  let tenant: TenantID
  /// The member's id and their name at that time.
  package let staff: String
  package let name: String
  package let action: StaffAction
  package let at: Timestamp
}

extension RecordTransaction {
  /// Writes an action down, in the transaction that carries it out.
  ///
  /// - Parameter staff: nil if the caller is no member of staff. Then nothing is written.
  package func log(_ action: StaffAction, by staff: StaffMember?, at now: Timestamp) throws {
    guard let staff else { return }
    let parts = ["\(now.millis)", staff.id, action.kind, action.subject ?? "", action.detail ?? ""]
    let id = shortDigest(parts.joined(separator: "\n"))
    let entry = LoggedAction(id: id, tenant: staff.tenant, staff: staff.id, name: staff.name, action: action, at: now)
    try insert(entry, onConflict: .ignore)
  }
}

extension StaffService {
  /// Writes down an action that changes no record, before it takes effect: a reading, or an operation in a room.
  package func log(_ action: StaffAction, by staff: StaffMember?) async throws {
    guard let staff else { return }
    try await directory.writeNow(staff.tenant) { try $0.log(action, by: staff, at: $1) }
  }

  /// What a tenant's staff have done, newest first.
  package func actions(
    of tenant: TenantID, size: Int = 20, after: PageToken? = nil
  ) async throws -> Page<LoggedAction> {
    try await directory.store.readRecords { try $0.page(LoggedAction.ofTenant, tenant, size: size, after: after) }
  }

  /// Deletes what staff did, their ended sessions, and who has left, after a year.
  ///
  /// - Returns: the number of deleted actions, at most `count`.
  package func deleteOldActions(atMost count: Int = Directory.batchSize) async throws -> Int {
    let limit = directory.now().advanced(by: .seconds(-365 * 24 * 3600))
    return try await directory.store.writeRecords { records in
      try records.run("DELETE FROM staff_sessions WHERE ended_at < $1", limit)
      try records.run("DELETE FROM staff WHERE removed_at < $1", limit)
      return try records.run(
        """
        DELETE FROM staff_actions WHERE id IN (SELECT id FROM staff_actions WHERE at < $1 ORDER BY at LIMIT $2)
        RETURNING id
        """, limit, count
      ).count
    }
  }
}

extension LoggedAction: StoredRecord {
  package enum Column: Int, TableColumn {
    case id, tenant, staff, name, action, subject, detail, at
  }

  package static let sqlTable = Table<Column>("staff_actions", key: [.id])
  static let ofTenant = pages(where: "tenant = $1", by: "at")

  package func value(of column: Column) -> any ColumnValue {
    switch column {
    case .id: id
    case .tenant: tenant
    case .staff: staff
    case .name: name
    case .action: action.kind
    case .subject: action.subject
    case .detail: action.detail
    case .at: at
    }
  }

  package init(_ row: Row<Column>) throws {
    try self.init(
      id: row[.id], tenant: row[.tenant], staff: row[.staff], name: row[.name],
      action: StaffAction(stored: row[.action], row[.subject], row[.detail]), at: row[.at])
  }
}

package import RoomCore
import Store

/// Something that a member of staff has done.
package struct StaffAction: Equatable, Sendable {
  package enum Kind: String, Sendable, CaseIterable {
    case orderStatus = "order.status"
    case orderCreated = "order.created"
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
    case settingsChanged = "settings.changed"
    case staffAdded = "staff.added"
    case staffChanged = "staff.changed"
    case staffRemoved = "staff.removed"
    case codeCreated = "staff.code_created"
    case sessionEnded = "staff.session_ended"
    case signedIn = "staff.signed_in"
  }

  package let kind: Kind
  /// The id of the changed record; nil for a customer, whose id contains the phone number.
  package let subject: String?
  /// What it has become, without personal data of customers.
  package let detail: String?

  package init(_ kind: Kind, _ subject: String? = nil, _ detail: String? = nil) {
    self.kind = kind
    self.subject = subject
    self.detail = detail
  }
}

/// An entry in the log of a tenant's staff.
package struct LoggedAction: Equatable, Sendable {
  package let id: String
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
  func log(_ action: StaffAction, by staff: StaffMember?, at now: Timestamp) throws {
    guard let staff else { return }
    let parts = ["\(now.millis)", staff.id, action.kind.rawValue, action.subject ?? "", action.detail ?? ""]
    try run(
      """
      INSERT INTO staff_actions (id, tenant, staff, name, action, subject, detail, at)
      VALUES ($1, $2, $3, $4, $5, $6, $7, $8) ON CONFLICT (id) DO NOTHING
      """,
      .text(shortDigest(parts.joined(separator: "\n"))), .text(staff.tenant), .text(staff.id), .text(staff.name),
      .text(action.kind.rawValue), RecordValue(action.subject), RecordValue(action.detail), .integer(now.millis))
  }
}

extension Directory {
  /// Writes down an action of another transaction, or of a room.
  package func log(_ action: StaffAction, by staff: StaffMember?) async throws {
    guard staff != nil else { return }
    let now = now()
    try await store.writeRecords { try $0.log(action, by: staff, at: now) }
  }

  /// What a tenant's staff have done, newest first.
  package func staffActions(
    of tenant: String, size: Int = 20, after: PageToken? = nil
  ) async throws -> Page<LoggedAction> {
    let size = try Page<LoggedAction>.checked(size)
    return try await store.readRecords { records in
      let rows = try records.run(
        """
        SELECT id, staff, name, action, subject, detail, at FROM staff_actions
        WHERE tenant = $1 AND (at, id) < ($2, $3) ORDER BY at DESC, id DESC LIMIT $4
        """, DirectoryQueries.page(of: size, after, tenant))
      return Page(try rows.map { try LoggedAction($0) }, size: size) { PageToken(time: $0.at.millis, id: $0.id) }
    }
  }

  /// Deletes what staff did, their ended sessions, and who has left, after a year.
  ///
  /// - Returns: the number of deleted actions, at most `count`.
  package func deleteStaffActions(atMost count: Int = 200) async throws -> Int {
    let limit = now().advanced(by: .seconds(-365 * 24 * 3600))
    return try await store.writeRecords { records in
      try records.run("DELETE FROM staff_sessions WHERE ended_at < $1", .integer(limit.millis))
      try records.run("DELETE FROM staff WHERE removed_at < $1", .integer(limit.millis))
      return try records.run(
        """
        DELETE FROM staff_actions WHERE id IN (SELECT id FROM staff_actions WHERE at < $1 ORDER BY at LIMIT $2)
        RETURNING id
        """, .integer(limit.millis), RecordValue(count)
      ).count
    }
  }
}

extension LoggedAction {
  fileprivate init(_ row: RecordRow) throws {
    self.init(
      id: try row.text(0), staff: try row.text(1), name: try row.text(2),
      action: StaffAction(try row.value(3), row[4].text, row[5].text), at: try row.time(6))
  }
}

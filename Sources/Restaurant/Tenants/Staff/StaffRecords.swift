package import RecordCore
package import RecordTypes
package import RoomCore
package import Store

extension StaffService {
  /// - Parameter staff: who adds them; nil for an operator.
  /// - Returns: the member with their first code.
  /// - Throws: `invalid_field`, `limit_exceeded`.
  package func add(
    _ tenant: TenantID, name: String, role: StaffRole, by staff: StaffMember? = nil
  ) async throws -> (member: StaffMember, code: SignInCode) {
    let (now, code) = (directory.now(), SignInCode(random: directory.makeSecret()))
    let member = try StaffMember.make(id: directory.makeID(), tenant: tenant, name: name, role: role, at: now)
    try await directory.write(tenant) { records in
      try records.add(member)
      try records.set(code, of: member, at: now)
      try records.log(StaffAction(.staffAdded, member.id, "\(name), \(role.rawValue)"), by: staff, at: now)
    }
    return (member, code)
  }

  /// All members who work for a tenant, and the devices on which they are signed in.
  package func list(of tenant: TenantID) async throws -> [(member: StaffMember, sessions: [StaffSession])] {
    let now = directory.now()
    return try await directory.store.readRecords { records in
      let sessions = Dictionary(grouping: try records.openSessions(of: tenant), by: \.member.id)
      return try records.staff(of: tenant).map { member in
        (member, sessions[member.id, default: []].filter { $0.isGood(at: now) })
      }
    }
  }

  /// Changes a member's name or role. Fields that are nil stay as they are.
  ///
  /// - Throws: `staff_not_found`, `invalid_field`, `version_mismatch`.
  package func change(
    _ tenant: TenantID, _ id: String, name: String?, role: StaffRole?, by staff: StaffMember? = nil,
    if condition: Precondition = .none
  ) async throws -> StaffMember {
    try await directory.writeNow(tenant) { records, now in
      var member = try records.requireStaff(tenant, id)
      try condition.check(member.version)
      try member.change(name: name, role: role, at: now)
      try records.update(member)
      try records.log(StaffAction(.staffChanged, id, "\(member.name), \(member.role.rawValue)"), by: staff, at: now)
      return member
    }
  }

  /// Removes a member, and ends their sessions.
  ///
  /// - Returns: the ids of the sessions.
  /// - Throws: `staff_not_found`, `version_mismatch`.
  package func remove(
    _ tenant: TenantID, _ id: String, by staff: StaffMember? = nil, if condition: Precondition = .none
  ) async throws -> [String] {
    try await directory.writeNow(tenant) { records, now in
      var member = try records.requireStaff(tenant, id)
      try condition.check(member.version)
      member.removedAt = now
      member.touch(at: now)
      try records.update(member)
      try records.run("UPDATE staff SET code = NULL, code_expires_at = NULL WHERE id = $1", id)
      try records.log(StaffAction(.staffRemoved, id, member.name), by: staff, at: now)
      return try records.values(
        String.self, "UPDATE staff_sessions SET ended_at = $1 WHERE staff = $2 AND ended_at IS NULL RETURNING id", now,
        id)
    }
  }

  /// Creates a new code, for another device. An earlier one is no longer valid.
  ///
  /// - Throws: `staff_not_found`.
  package func createCode(
    _ tenant: TenantID, _ id: String, by staff: StaffMember? = nil
  ) async throws -> (member: StaffMember, code: SignInCode) {
    let (now, code) = (directory.now(), SignInCode(random: directory.makeSecret()))
    let member = try await directory.write(tenant) { records in
      let member = try records.requireStaff(tenant, id)
      try records.set(code, of: member, at: now)
      try records.log(StaffAction(.codeCreated, id, member.name), by: staff, at: now)
      return member
    }
    return (member, code)
  }
}

extension RecordTransaction {
  /// - Throws: `limit_exceeded`.
  package func add(_ member: StaffMember) throws {
    let most = 500
    guard try staff(of: member.tenant).count < most else {
      throw RecordRejection(.limitExceeded, "a tenant has at most \(most) members of staff")
    }
    try insert(member)
  }

  /// All of them, as there are few.
  package func staff(of tenant: TenantID) throws -> [StaffMember] {
    try select(StaffMember.self, "WHERE tenant = $1 AND removed_at IS NULL ORDER BY created_at, id", tenant)
  }

  fileprivate func requireStaff(_ tenant: TenantID, _ id: String) throws -> StaffMember {
    guard let member = try select(StaffMember.self, "WHERE tenant = $1 AND id = $2", tenant, id).first,
      member.removedAt == nil
    else {
      throw RecordRejection(.staffNotFound, "nobody with this id works here")
    }
    return member
  }

  fileprivate func set(_ code: SignInCode, of member: StaffMember, at now: Timestamp) throws {
    try run(
      "UPDATE staff SET code = $1, code_expires_at = $2 WHERE id = $3", code.digest,
      now.advanced(by: SignInCode.lifetime), member.id)
  }
}

/// Without the code for signing in.
extension StaffMember: StoredRecord {
  package enum Column: Int, TableColumn {
    case id, tenant, name, role, version, createdAt, updatedAt, removedAt
  }

  package static let sqlTable = Table<Column>("staff", key: [.id], fixed: [.tenant, .createdAt])

  package func value(of column: Column) -> any ColumnValue {
    switch column {
    case .id: id
    case .tenant: tenant
    case .name: name
    case .role: role
    case .version: version
    case .createdAt: createdAt
    case .updatedAt: updatedAt
    case .removedAt: removedAt
    }
  }

  package init(_ row: Row<Column>) throws {
    try self.init(
      id: row[.id], tenant: row[.tenant], name: row[.name], role: row[.role], createdAt: row[.createdAt],
      updatedAt: row[.updatedAt], version: row[.version], removedAt: row[.removedAt])
  }
}

extension StaffRole: TextColumn {}

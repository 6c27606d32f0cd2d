package import Ordering
package import RecordCore
package import RecordTypes
package import RoomCore
package import Store
package import Tenants

extension CircleService {
  /// - Parameters:
  ///   - id: the circle's id, derived from the idempotency key so that a retry creates nothing; nil: a new one.
  ///   - isLimited: whether the customer asks for it, and not the tenant.
  /// - Throws: `customer_not_found` for an unknown owner, `idempotency_conflict`, `too_many_circles`.
  package func create(
    _ tenant: TenantID, name: String, kind: Circle.Kind, owner: PhoneNumber, id: String? = nil, isLimited: Bool = false,
    staff: StaffMember? = nil
  ) async throws -> Circle {
    let circle = try Circle.make(
      id: id ?? directory.makeID(), tenant: tenant, name: name, kind: kind, owner: owner, at: directory.now())
    return try await directory.write(tenant) { records in
      if id != nil, let known = try records.circle(tenant, circle.id) {
        guard (known.name, known.kind, known.createdBy) == (name, kind, .customer(owner)) else {
          throw RecordRejection(otherRequest: "a circle")
        }
        return known
      }
      _ = try records.requireCustomer(tenant, owner)
      if isLimited, directory.hasGuestQuotas {
        try records.requirePlaceInCircles(tenant, for: owner)
        try records.use(.circles(tenant, createdBy: owner), at: circle.createdAt)
      }
      try records.insert(circle)
      for member in circle.members { try records.put(member, in: circle) }
      try records.log(StaffAction(.circleChanged, circle.id), by: staff, at: circle.createdAt)
      return circle
    }
  }

  /// An unknown number becomes an unverified customer with the given name.
  ///
  /// - Parameter isLimited: whether the inviter asks for it, and not the tenant.
  package func invite(
    _ tenant: TenantID, _ circle: String, _ phone: PhoneNumber, name: String?, by inviter: PhoneNumber,
    isLimited: Bool = false, staff: StaffMember? = nil, if condition: Precondition = .none
  ) async throws -> Circle {
    try CustomerChange(name: name).check()
    return try await changeCircle(tenant, circle, by: staff, if: condition) { circle, now, records in
      guard try circle.invite(phone, by: inviter, at: now) else { return false }
      if isLimited, directory.hasGuestQuotas {
        try records.requirePlaceInCircles(tenant, for: phone)
        try records.use(.invitations(tenant, by: inviter), at: now)
      }
      if try records.customer(tenant, phone) == nil {
        try records.insert(
          Customer(
            tenant: tenant, phone: phone, name: name ?? "Guest", isVerified: false, createdAt: now, updatedAt: now))
      }
      try records.notify(tenant, .invited, of: circle.id, order: nil, to: [phone], at: now)
      return true
    }
  }

  package func acceptInvitation(
    _ tenant: TenantID, _ circle: String, _ phone: PhoneNumber, staff: StaffMember? = nil,
    if condition: Precondition = .none
  ) async throws -> Circle {
    try await changeCircle(tenant, circle, by: staff, if: condition) { circle, now, _ in
      try circle.accept(phone, at: now)
    }
  }

  package func removeMember(
    _ tenant: TenantID, _ circle: String, _ phone: PhoneNumber, by remover: PhoneNumber,
    staff: StaffMember? = nil, if condition: Precondition = .none
  ) async throws -> Circle {
    try await changeCircle(tenant, circle, by: staff, if: condition) { circle, now, _ in
      try circle.remove(phone, by: remover, at: now)
    }
  }

  package func leave(_ tenant: TenantID, _ circle: String, _ phone: PhoneNumber) async throws -> Circle {
    try await changeCircle(tenant, circle, by: nil, if: .none) { circle, now, _ in
      try circle.leave(phone, at: now)
      return true
    }
  }

  package func transfer(
    _ tenant: TenantID, _ circle: String, to phone: PhoneNumber, by giver: PhoneNumber,
    staff: StaffMember? = nil, if condition: Precondition = .none
  ) async throws -> Circle {
    try await changeCircle(tenant, circle, by: staff, if: condition) { circle, now, _ in
      try circle.transfer(to: phone, by: giver, at: now)
    }
  }

  /// - Throws: `circle_not_found`.
  package func get(_ tenant: TenantID, _ id: String) async throws -> Circle {
    try await directory.store.readWithOneStatement { try $0.requireCircle(tenant, id) }
  }

  /// A customer's circles, last joined first.
  package func list(
    _ tenant: TenantID, of phone: PhoneNumber, size: Int = 50, after: PageToken? = nil
  ) async throws -> Page<Circle> {
    try await directory.store.readRecords { records in
      _ = try records.requireCustomer(tenant, phone)
      return try records.circles(tenant, of: phone, size: size, after: after)
    }
  }

  private func changeCircle(
    _ tenant: TenantID, _ id: String, by staff: StaffMember?, if condition: Precondition,
    _ change: @escaping @Sendable (inout Circle, _ now: Timestamp, any RecordTransaction) throws -> Bool
  ) async throws -> Circle {
    try await directory.writeNow(tenant) { records, now in
      let before = try records.requireCircle(tenant, id)
      try condition.check(before.version)
      var circle = before
      if try change(&circle, now, records) { try records.update(circle, from: before) }
      try records.log(StaffAction(.circleChanged, id), by: staff, at: now)
      return circle
    }
  }
}

extension RecordTransaction {
  package func requireCircle(_ tenant: TenantID, _ id: String) throws -> Circle {
    guard let circle = try circle(tenant, id) else { throw RecordRejection(.circleNotFound, "there is no such circle") }
    return circle
  }

  package func circles(_ tenant: TenantID, of phone: PhoneNumber, size: Int, after: PageToken?) throws -> Page<Circle> {
    try page(Circle.ofCustomer, tenant, phone, size: size, after: after).map { try requireCircle(tenant, $0) }
  }

  fileprivate func requirePlaceInCircles(_ tenant: TenantID, for phone: PhoneNumber) throws {
    let most = Circle.maxPerCustomer
    guard try page(Circle.ofCustomer, tenant, phone, size: most).entries.count < most else {
      throw RecordRejection(.tooManyCircles, "a customer is in at most \(most) circles")
    }
  }

  fileprivate func circle(_ tenant: TenantID, _ id: String) throws -> Circle? {
    let rows = try run(Circle.withMembers, tenant, id)
    guard let row = rows.first else { return nil }
    var circle = try Circle(row: row)
    circle.activeOrders = try (row["running_order"] as String?).map { [$0] } ?? []
    circle.members = try rows.compactMap { row in
      // A circle without members has one row.
      guard let phone = try row["phone"] as PhoneNumber? else { return nil }
      return try Circle.Member(phone: phone, role: row["role"], status: row["membership"], joinedAt: row["joined_at"])
    }
    return circle
  }

  package func update(_ circle: Circle, from before: Circle) throws {
    try update(circle)
    for member in circle.members where before[member.phone] != member { try put(member, in: circle) }
    for member in before.members where circle[member.phone] == nil {
      try run("DELETE FROM circle_members WHERE circle = $1 AND phone = $2", circle.id, member.phone)
    }
  }

  fileprivate func put(_ member: Circle.Member, in circle: Circle) throws {
    try run(
      """
      INSERT INTO circle_members (circle, phone, tenant, role, status, joined_at) VALUES ($1, $2, $3, $4, $5, $6)
      ON CONFLICT (circle, phone) DO UPDATE SET role = excluded.role, status = excluded.status
      """, circle.id, member.phone, circle.tenant, member.role, member.status, member.joinedAt)
  }
}

extension Circle {
  static let ofCustomer = PageQuery(
    "SELECT circle, joined_at FROM circle_members", where: "tenant = $1 AND phone = $2", by: "joined_at", "circle"
  ) { try $0["circle"] as String }

  /// A row for each member, in joining order, with the circle's running order.
  fileprivate static let withMembers = """
    SELECT \(sqlTable.columns(of: "c")), m.phone, m.role, m.status AS membership, m.joined_at, (
      SELECT id FROM collaborative_orders o
      WHERE o.circle = c.id AND for_members = 1 AND o.status IN ('active', 'locked') AND o.tenant = c.tenant
    ) AS running_order
    FROM circles c LEFT JOIN circle_members m ON m.circle = c.id
    WHERE c.tenant = $1 AND c.id = $2 ORDER BY m.joined_at, m.phone
    """
}

/// Without its members and orders.
extension Circle: StoredRecord {
  package enum Column: Int, TableColumn {
    case id, tenant, name, type, status, version, createdBy, createdAt, updatedAt
  }

  package static let sqlTable = Table<Column>("circles", key: [.id], fixed: [.tenant, .createdAt])

  package func value(of column: Column) -> any ColumnValue {
    switch column {
    case .id: id
    case .tenant: tenant
    case .name: name
    case .type: kind
    case .status: status
    case .version: version
    case .createdBy: createdBy
    case .createdAt: createdAt
    case .updatedAt: updatedAt
    }
  }

  package init(_ row: Row<Column>) throws {
    try self.init(
      id: row[.id], tenant: row[.tenant], name: row[.name], kind: row[.type], createdBy: row[.createdBy],
      status: row[.status], members: [], createdAt: row[.createdAt], updatedAt: row[.updatedAt], version: row[.version])
  }
}

extension Circle.Kind: TextColumn {}
extension Circle.Membership: TextColumn {}
extension Circle.Role: TextColumn {}
extension Circle.Status: TextColumn {}

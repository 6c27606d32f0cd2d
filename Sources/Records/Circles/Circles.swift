package import Ordering
import RoomCore
import Store

extension Directory {
  /// - Parameters:
  ///   - id: the circle's id, derived from the idempotency key so that a retry creates nothing; nil: a new one.
  ///   - isLimited: whether the customer asks for it, and not the tenant.
  /// - Throws: `customer_not_found` for an unknown owner, `idempotency_conflict`, `too_many_circles`.
  package func createCircle(
    _ tenant: String, name: String, kind: Circle.Kind, owner: PhoneNumber, id: String? = nil, isLimited: Bool = false
  ) async throws -> Circle {
    let circle = try Circle.make(id: id ?? makeID(), tenant: tenant, name: name, kind: kind, owner: owner, at: now())
    return try await store.writeRecords { records in
      if id != nil, let known = try records.circle(tenant, circle.id) {
        guard (known.name, known.kind, known.createdBy) == (name, kind, .customer(owner)) else {
          throw RecordRejection(otherRequest: "a circle")
        }
        return known
      }
      _ = try records.requireCustomer(tenant, owner)
      if isLimited {
        try records.requirePlaceInCircles(for: owner, tenant)
        try records.use(.circles(createdBy: owner, tenant), at: circle.createdAt)
      }
      try records.insert(circle)
      return circle
    }
  }

  /// An unknown number becomes an unverified customer with the given name.
  ///
  /// - Parameter isLimited: whether the inviter asks for it, and not the tenant.
  package func inviteToCircle(
    _ tenant: String, _ circle: String, _ phone: PhoneNumber, name: String?, by inviter: PhoneNumber,
    isLimited: Bool = false, if condition: Precondition = .none
  ) async throws -> Circle {
    try CustomerChange(name: name).check()
    return try await changeCircle(tenant, circle, if: condition) { circle, now, records in
      guard try circle.invite(phone, by: inviter, at: now) else { return false }
      if isLimited {
        try records.requirePlaceInCircles(for: phone, tenant)
        try records.use(.invitations(by: inviter, tenant), at: now)
      }
      if try records.customer(tenant, phone) == nil {
        try records.insert(
          Customer(
            tenant: tenant, phone: phone, name: name ?? "Guest", isVerified: false, createdAt: now, updatedAt: now))
      }
      try records.notify(.invited, of: circle.id, tenant, order: nil, to: [phone], at: now)
      return true
    }
  }

  package func acceptInvitation(
    _ tenant: String, _ circle: String, _ phone: PhoneNumber, if condition: Precondition = .none
  ) async throws -> Circle {
    try await changeCircle(tenant, circle, if: condition) { circle, now, _ in try circle.accept(phone, at: now) }
  }

  package func removeFromCircle(
    _ tenant: String, _ circle: String, _ phone: PhoneNumber, by remover: PhoneNumber,
    if condition: Precondition = .none
  ) async throws -> Circle {
    try await changeCircle(tenant, circle, if: condition) { circle, now, _ in
      try circle.remove(phone, by: remover, at: now)
    }
  }

  package func leaveCircle(_ tenant: String, _ circle: String, _ phone: PhoneNumber) async throws -> Circle {
    try await changeCircle(tenant, circle, if: .none) { circle, now, _ in
      try circle.leave(phone, at: now)
      return true
    }
  }

  package func transferCircle(
    _ tenant: String, _ circle: String, to phone: PhoneNumber, by giver: PhoneNumber,
    if condition: Precondition = .none
  ) async throws -> Circle {
    try await changeCircle(tenant, circle, if: condition) { circle, now, _ in
      try circle.transfer(to: phone, by: giver, at: now)
    }
  }

  /// - Throws: `circle_not_found`.
  package func circle(_ tenant: String, _ id: String) async throws -> Circle {
    try await store.readWithOneStatement { try $0.requireCircle(tenant, id) }
  }

  /// A customer's circles, last joined first.
  package func circles(
    of phone: PhoneNumber, _ tenant: String, size: Int = 50, after: PageToken? = nil
  ) async throws -> Page<Circle> {
    let size = try Page<Circle>.checked(size)
    return try await store.readRecords { records in
      _ = try records.requireCustomer(tenant, phone)
      let rows = try records.run(
        DirectoryQueries.circlesOfCustomer, DirectoryQueries.page(of: size, after, tenant, phone.text))
      let found = try rows.map { row in
        let id = try row.text(0)
        return (circle: try records.requireCircle(tenant, id), token: PageToken(time: try row.integer(1), id: id))
      }
      let page = Page(found, size: size) { $0.token }
      return Page(entries: page.entries.map(\.circle), next: page.next)
    }
  }

  private func changeCircle(
    _ tenant: String, _ id: String, if condition: Precondition,
    _ change: @escaping @Sendable (inout Circle, _ now: Timestamp, any RecordTransaction) throws -> Bool
  ) async throws -> Circle {
    let now = now()
    return try await store.writeRecords { records in
      let before = try records.requireCircle(tenant, id)
      try condition.check(before.version)
      var circle = before
      if try change(&circle, now, records) { try records.update(circle, from: before) }
      return circle
    }
  }
}

extension RecordTransaction {
  func requireCircle(_ tenant: String, _ id: String) throws -> Circle {
    guard let circle = try circle(tenant, id) else { throw RecordRejection(.circleNotFound, "there is no such circle") }
    return circle
  }

  fileprivate func requirePlaceInCircles(for phone: PhoneNumber, _ tenant: String) throws {
    let most = Circle.maxPerCustomer
    let rows = try run(DirectoryQueries.circlesOfCustomer, DirectoryQueries.page(of: most, nil, tenant, phone.text))
    guard rows.count < most else { throw RecordRejection(.tooManyCircles, "a customer is in at most \(most) circles") }
  }

  fileprivate func circle(_ tenant: String, _ id: String) throws -> Circle? {
    let rows = try run(DirectoryQueries.circleWithMembers, [.text(id), .text(tenant)])
    guard let row = rows.first else { return nil }
    // A circle without members has one row.
    let members = try rows.filter { $0[8] != .null }.map { row in
      Circle.Member(
        phone: try row.phone(8), role: try row.value(9), status: try row.value(10), joinedAt: try row.time(11))
    }
    return Circle(
      id: id, tenant: tenant, name: try row.text(0), kind: try row.value(1), createdBy: try row.person(2),
      status: try row.value(3), members: members, activeOrders: row[7].text.map { [$0] } ?? [],
      createdAt: try row.time(4), updatedAt: try row.time(5), version: try row.integer(6))
  }

  fileprivate func insert(_ circle: Circle) throws {
    try run(
      """
      INSERT INTO circles (id, tenant, name, type, created_by, status, created_at, updated_at, version)
      VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9)
      """,
      [
        .text(circle.id), .text(circle.tenant), .text(circle.name), .text(circle.kind.rawValue),
        .text(circle.createdBy.text), .text(circle.status.rawValue), .integer(circle.createdAt.millis),
        .integer(circle.updatedAt.millis), .integer(circle.version),
      ])
    for member in circle.members { try put(member, in: circle) }
  }

  func update(_ circle: Circle, from before: Circle) throws {
    try run(
      "UPDATE circles SET name = $1, created_by = $2, status = $3, updated_at = $4, version = $5 WHERE id = $6",
      [
        .text(circle.name), .text(circle.createdBy.text), .text(circle.status.rawValue),
        .integer(circle.updatedAt.millis), .integer(circle.version), .text(circle.id),
      ])
    for member in circle.members where before[member.phone] != member { try put(member, in: circle) }
    for member in before.members where circle[member.phone] == nil {
      try run(
        "DELETE FROM circle_members WHERE circle = $1 AND phone = $2", [.text(circle.id), .text(member.phone.text)])
    }
  }

  private func put(_ member: Circle.Member, in circle: Circle) throws {
    try run(
      """
      INSERT INTO circle_members (circle, phone, tenant, role, status, joined_at) VALUES ($1, $2, $3, $4, $5, $6)
      ON CONFLICT (circle, phone) DO UPDATE SET role = excluded.role, status = excluded.status
      """,
      [
        .text(circle.id), .text(member.phone.text), .text(circle.tenant), .text(member.role.rawValue),
        .text(member.status.rawValue), .integer(member.joinedAt.millis),
      ])
  }
}

extension DirectoryQueries {
  /// A row for each member, in joining order, with the circle's running order.
  static let circleWithMembers = """
    SELECT c.name, c.type, c.created_by, c.status, c.created_at, c.updated_at, c.version, (
      SELECT id FROM collaborative_orders o
      WHERE o.circle = c.id AND for_members = 1 AND o.status IN ('active', 'locked') AND o.tenant = c.tenant),
      m.phone, m.role, m.status, m.joined_at
    FROM circles c LEFT JOIN circle_members m ON m.circle = c.id
    WHERE c.id = $1 AND c.tenant = $2 ORDER BY m.joined_at, m.phone
    """
}

extension RecordRow {
  func time(_ column: Int) throws -> Timestamp { Timestamp(millis: try integer(column)) }

  func timeIfAny(_ column: Int) -> Timestamp? { self[column].integer.map { Timestamp(millis: $0) } }

  /// An enumeration's value.
  func value<Value: RawRepresentable<String>>(_ column: Int) throws -> Value {
    let text = try text(column)
    guard let value = Value(rawValue: text) else { throw StoreError.corrupt("\(text) is no \(Value.self)") }
    return value
  }

  func person(_ column: Int) throws -> Person {
    if try text(column).isEmpty { return .unknown }
    if let pseudonym = Pseudonym(stored: try text(column)) { return .erased(pseudonym) }
    return .customer(try phone(column))
  }

  /// Not checked again, because the rule may have changed since it was stored.
  func phone(_ column: Int) throws -> PhoneNumber {
    let text = try text(column)
    do {
      return try PhoneNumber(text, rule: text.hasPrefix("+") ? .e164 : .tenDigits)
    } catch {
      throw StoreError.corrupt("a stored phone number is not valid: it \(error.message)")
    }
  }
}

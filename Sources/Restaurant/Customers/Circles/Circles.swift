package import Ordering
package import RecordCore
package import RecordTypes
package import RoomCore
package import Store
package import Tenants

/// What is done to a circle in the name of a customer, who is named by their number, and what staff do.
extension CircleService {
  /// - Parameters:
  ///   - id: the circle's id, derived from the idempotency key so that a retry creates nothing; nil: a new one.
  ///   - isLimited: whether the customer asks for it, and not the tenant.
  /// - Throws: `customer_not_found` for an unknown owner, `idempotency_conflict`, `too_many_circles`.
  package func create(
    _ tenant: TenantID, name: String, kind: Circle.Kind, owner: PhoneNumber, id: String? = nil, isLimited: Bool = false,
    staff: StaffMember? = nil
  ) async throws -> Circle {
    try TextRule.name.require(name, "name")
    let circleID = id ?? directory.makeID()
    return try await directory.writeNow(tenant) { records, now in
      if id != nil, let known = try records.circle(tenant, circleID) {
        guard (known.name, known.kind, known.createdBy) == (name, kind, .customer(owner)) else {
          throw RecordRejection(otherRequest: "a circle")
        }
        return known
      }
      let member = Circle.Member(phone: owner, name: try records.requireCustomer(tenant, owner).name)
      if isLimited, directory.hasGuestQuotas {
        try records.requireBelowMaxCircles(tenant, for: owner)
        try records.use(.circles(tenant, createdBy: owner), at: now)
      }
      let circle = try Circle.make(id: circleID, tenant: tenant, name: name, kind: kind, owner: member, at: now)
      try records.add(circle)
      try records.log(StaffAction(.circleChanged, circle.id), by: staff, at: now)
      return circle
    }
  }

  /// Any member may invite others. Existing members stay unchanged.
  ///
  /// - Parameter isLimited: whether the inviter asks for it with their link, and not the tenant. It is pending then.
  package func invite(
    _ tenant: TenantID, _ circle: String, _ phone: PhoneNumber, name: String?, by inviter: PhoneNumber,
    isLimited: Bool = false, staff: StaffMember? = nil, if condition: Precondition = .none
  ) async throws -> Circle {
    try CustomerChange(name: name).check()
    return try await change(tenant, circle, by: staff, if: condition) { circle, now, records in
      try invite(
        phone, called: name, to: &circle, by: inviter, isLimited: isLimited, needsAcceptance: isLimited, in: records,
        at: now)
    }
  }

  /// - Returns: whether the tenant's servers were asked to send a message.
  @discardableResult
  func invite(
    _ phone: PhoneNumber, called name: String?, to circle: inout Circle, by inviter: PhoneNumber, isLimited: Bool,
    needsAcceptance: Bool, in records: any RecordTransaction, at now: Timestamp
  ) throws -> Bool {
    try circle.requireMember(inviter)
    try circle.requireActive()
    var isSent = false
    if let known = circle[orPending: phone] {
      guard known.isPending, !needsAcceptance else { return false }
      circle.change(known, at: now) { $0.needsAcceptance = false }
    } else {
      isSent = try records.invite(phone, called: name, to: &circle, needsAcceptance: needsAcceptance, at: now)
    }
    if isLimited, directory.hasGuestQuotas {
      try records.requireBelowMaxCircles(circle.tenant, for: phone, pending: needsAcceptance)
      try records.use(.invitations(circle.tenant, by: inviter), at: now)
    }
    return isSent
  }

  package func acceptInvitation(
    _ tenant: TenantID, _ circle: String, _ phone: PhoneNumber, staff: StaffMember? = nil,
    if condition: Precondition = .none
  ) async throws -> Circle {
    try await change(tenant, circle, by: staff, if: condition) { circle, now, records in
      let member = try circle.requireMember(phone, mayBePending: true)
      try circle.requireActive()
      if member.status == .invited { try accept(member, in: &circle, records, at: now) }
    }
  }

  /// The link that was made for them ends, so that nobody else takes their place with it.
  package func accept(
    _ member: Circle.Member, in circle: inout Circle, _ records: any RecordTransaction, at now: Timestamp
  ) throws {
    if let phone = member.phone, member.isPending, directory.hasGuestQuotas {
      try records.requireBelowMaxCircles(circle.tenant, for: phone)
    }
    circle.accept(member, at: now)
    try records.withdrawInvitations(to: circle, for: member)
  }

  package func transfer(
    _ tenant: TenantID, _ circle: String, to phone: PhoneNumber, by giver: PhoneNumber,
    staff: StaffMember? = nil, if condition: Precondition = .none
  ) async throws -> Circle {
    try await change(tenant, circle, by: staff, if: condition) { circle, now, _ in
      try circle.transfer(to: circle[phone], by: circle[giver], at: now)
    }
  }

  /// Its members can no longer open it or start an order. One that is running goes on.
  package func close(
    _ tenant: TenantID, _ circle: String, by staff: StaffMember? = nil, if condition: Precondition = .none
  ) async throws -> Circle {
    try await change(tenant, circle, by: staff, if: condition) { circle, now, records in
      circle.close(at: now)
      try records.withdrawInvitations(to: circle)
      for member in circle.members { try records.store(profile: nil, of: member, in: circle) }
    }
  }

  /// - Throws: `circle_not_found`.
  package func get(_ tenant: TenantID, _ id: String) async throws -> Circle {
    try await directory.store.readWithOneStatement { try $0.requireCircle(tenant, id) }
  }

  /// A customer's circles, last joined first.
  ///
  /// - Parameter includingPending: only for the customer's own eyes.
  package func list(
    _ tenant: TenantID, of phone: PhoneNumber, size: Int = 50, after: PageToken? = nil, includingPending: Bool = false
  ) async throws -> Page<Circle> {
    try await directory.store.readRecords { records in
      _ = try records.requireCustomer(tenant, phone)
      if includingPending { return try records.circles(tenant, of: phone, size: size, after: after) }
      let page = try records.page(Circle.ofActiveCustomer, tenant, phone, size: size, after: after)
        .map { try records.requireCircle(tenant, $0) }
      return Page(entries: page.entries.filter { $0[phone] != nil }, next: page.next)
    }
  }

  /// A tenant's circles, newest first.
  package func list(_ tenant: TenantID, size: Int, after: PageToken?) async throws -> Page<Circle> {
    try await directory.store.readRecords { records in
      try records.page(Circle.ofTenant, tenant, size: size, after: after).map { try records.requireCircle(tenant, $0) }
    }
  }

  /// Loads, changes and saves a circle in its tenant's turn.
  @discardableResult
  package func change(
    _ tenant: TenantID, _ id: String, by staff: StaffMember? = nil, if condition: Precondition = .none,
    _ change: @escaping @Sendable (inout Circle, _ now: Timestamp, any RecordTransaction) throws -> Void
  ) async throws -> Circle {
    try await directory.writeNow(tenant) { records, now in
      let circle = try records.changeCircle(tenant, id) { circle in
        try condition.check(circle.version)
        try change(&circle, now, records)
      }
      try records.log(StaffAction(.circleChanged, id), by: staff, at: now)
      return circle
    }
  }

  /// Deletes old links and device codes, and the guests and browsers of circles that have neither ordered nor changed for a year.
  package func deleteExpired() async throws {
    let now = directory.now()
    try await directory.deleteRows(of: "device_codes", where: "expires_at", isBefore: now)
    // A link that has just expired says so.
    try await directory.deleteRows(
      of: "circle_invitations", key: "code", where: "expires_at", isBefore: now.advanced(by: .seconds(-30 * 86400)))
    let limit = now.advanced(by: .zero - Circle.retention)
    while true {
      let unused: [(TenantID, String)] = try await directory.store.readWithOneStatement { records in
        try records.run(
          "SELECT tenant, id FROM circles WHERE used_at < $1 ORDER BY used_at LIMIT $2", limit, Directory.batchSize
        ).map { try ($0["tenant"], $0["id"]) }
      }
      for (tenant, id) in unused {
        try await change(tenant, id) { circle, now, records in
          let expired = try records.run(
            "UPDATE circles SET used_at = NULL WHERE id = $1 AND used_at < $2 RETURNING id", id, limit)
          guard !expired.isEmpty else { return }
          for member in circle.members {
            if member.phone == nil { circle.leave(member, at: now) }
            circle.change(member, at: now) { $0.browsers = [] }
          }
        }
      }
      if unused.count < Directory.batchSize { return }
    }
  }
}

extension RecordTransaction {
  /// Adds an invited customer, and tells them. An unknown number becomes an unverified customer with the given name.
  ///
  /// - Returns: whether the tenant's servers were asked to send a message.
  func invite(
    _ phone: PhoneNumber, called name: String?, to circle: inout Circle, needsAcceptance: Bool, at now: Timestamp
  ) throws -> Bool {
    let known = try customer(circle.tenant, phone)
    var member = Circle.Member(phone: phone, name: known?.name ?? name ?? "Guest", status: .invited)
    if needsAcceptance { (member.needsAcceptance, member.invitedAs) = (true, name) }
    member = try circle.add(member, at: now)
    if known == nil {
      try insert(
        Customer(
          tenant: circle.tenant, phone: phone, name: member.name, isVerified: false, createdAt: now, updatedAt: now))
    }
    let quotas = needsAcceptance ? Quota.pendingInvitations(circle.tenant, to: phone, circle: circle.id) : []
    guard try quotas.allSatisfy({ try count($0, at: now) == nil }) else { return false }
    let isSent = try wouldSendMessage(to: phone, of: circle.tenant, at: now)
    try notify(.invited, of: circle, order: nil, to: [member], at: now)
    return isSent
  }

  /// Pending invitations are counted apart, or strangers could keep somebody out of all other circles.
  func requireBelowMaxCircles(_ tenant: TenantID, for phone: PhoneNumber, pending: Bool = false) throws {
    let max = Circle.maxPerPerson
    let rows = try run(
      "SELECT circle FROM circle_members WHERE tenant = $1 AND phone = $2 AND \(pending ? "" : "NOT") \(Circle.isPending) LIMIT $3",
      tenant, phone, max)
    guard rows.count < max else {
      throw RecordRejection(.tooManyCircles, "a customer is \(pending ? "invited to" : "in") at most \(max) circles")
    }
  }
}

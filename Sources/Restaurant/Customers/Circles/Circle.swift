package import Ordering
package import RecordTypes
package import RoomCore

/// A family or group of friends who order together.
package struct Circle: Versioned, Equatable, Sendable {
  package enum Kind: String, Sendable, CaseIterable { case family, friends }
  package enum Status: String, Sendable { case active, closed }
  package enum Role: String, Sendable { case owner, member }
  /// Invited members may order, too.
  package enum Membership: String, Sendable { case invited, accepted }

  package struct Member: Equatable, Sendable {
    package let phone: PhoneNumber
    package var role: Role
    package var status: Membership
    package let joinedAt: Timestamp

    package init(phone: PhoneNumber, role: Role, status: Membership, joinedAt: Timestamp) {
      self.phone = phone
      self.role = role
      self.status = status
      self.joinedAt = joinedAt
    }
  }

  package static let maxMembers = 100
  /// The circles that customers can bring themselves or each other into.
  package static let maxPerCustomer = 100

  package let id: String
  package let tenant: TenantID
  package var name: String
  package let kind: Kind
  package var createdBy: Person
  package var status: Status = .active
  /// In joining order, the owner included.
  package var members: [Member]
  /// The circle's running collaborative orders, newest first.
  package var activeOrders: [String] = []
  package let createdAt: Timestamp
  package var updatedAt: Timestamp
  /// Counts changes, from 1.
  package var version: Int64

  /// A new circle with its owner.
  package static func make(
    id: String, tenant: TenantID, name: String, kind: Kind, owner: PhoneNumber, at now: Timestamp
  ) throws(RecordRejection) -> Circle {
    try TextRule.name.require(name, "name")
    return Circle(
      id: id, tenant: tenant, name: name, kind: kind, createdBy: .customer(owner),
      members: [Member(phone: owner, role: .owner, status: .accepted, joinedAt: now)], createdAt: now, updatedAt: now,
      version: 1)
  }

  package subscript(_ phone: PhoneNumber) -> Member? { members.first { $0.phone == phone } }

  package var owner: PhoneNumber? { members.first { $0.role == .owner }?.phone }

  // MARK: Changes; each returns whether anything has changed

  /// Any member may invite others. Existing members stay unchanged.
  package mutating func invite(
    _ phone: PhoneNumber, by inviter: PhoneNumber, at now: Timestamp
  ) throws(RecordRejection) -> Bool {
    try requireMember(inviter)
    guard self[phone] == nil else { return false }
    guard members.count < Self.maxMembers else {
      throw RecordRejection(.limitExceeded, "a circle has at most \(Self.maxMembers) members")
    }
    members.append(Member(phone: phone, role: .member, status: .invited, joinedAt: now))
    touch(at: now)
    return true
  }

  package mutating func accept(_ phone: PhoneNumber, at now: Timestamp) throws(RecordRejection) -> Bool {
    try requireMember(phone)
    guard let place = members.firstIndex(where: { $0.phone == phone && $0.status == .invited }) else { return false }
    members[place].status = .accepted
    touch(at: now)
    return true
  }

  /// The owner may remove others. Members may remove themselves, except the owner.
  package mutating func remove(
    _ phone: PhoneNumber, by remover: PhoneNumber, at now: Timestamp
  ) throws(RecordRejection) -> Bool {
    try requireMember(remover)
    guard phone != owner else {
      throw RecordRejection(.ownerStays, "the owner cannot be removed; the circle can be handed over first")
    }
    guard remover == phone || remover == owner else {
      throw RecordRejection(.notOwner, "only the circle's owner may remove others")
    }
    guard self[phone] != nil else { return false }
    members.removeAll { $0.phone == phone }
    touch(at: now)
    return true
  }

  /// Removes a member who leaves. The owner may leave, too.
  package mutating func leave(_ phone: PhoneNumber, at now: Timestamp) throws(RecordRejection) {
    try requireMember(phone)
    takeOut(phone)
    touch(at: now)
  }

  package mutating func transfer(
    to phone: PhoneNumber, by giver: PhoneNumber, at now: Timestamp
  ) throws(RecordRejection) -> Bool {
    guard giver == owner else { throw RecordRejection(.notOwner, "only the circle's owner may hand it over") }
    try requireMember(phone)
    guard phone != giver else { return false }
    for index in members.indices {
      if members[index].phone == giver { members[index].role = .member }
      if members[index].phone == phone { members[index].role = .owner }
    }
    touch(at: now)
    return true
  }

  /// Removes somebody from all fields. If no member is left, the circle's name is removed, too.
  package mutating func erase(_ phone: PhoneNumber, as pseudonym: Pseudonym, at now: Timestamp) {
    takeOut(phone)
    if createdBy == .customer(phone) { createdBy = .erased(pseudonym) }
    if members.isEmpty { name = Self.closedName }
    touch(at: now)
  }

  /// If the owner leaves, the longest member becomes the owner, accepted ones first. Without members the circle is
  /// closed.
  private mutating func takeOut(_ phone: PhoneNumber) {
    let wasOwner = phone == owner
    members.removeAll { $0.phone == phone }
    if members.isEmpty {
      status = .closed
    } else if wasOwner {
      members[members.firstIndex { $0.status == .accepted } ?? 0].role = .owner
    }
  }

  package static let closedName = "closed"

  package func requireMember(_ phone: PhoneNumber) throws(RecordRejection) {
    guard self[phone] != nil else { throw RecordRejection(.notMember, "only members of the circle may do this") }
  }
}

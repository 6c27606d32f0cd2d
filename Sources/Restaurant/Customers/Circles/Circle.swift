package import Ordering
package import RecordTypes
package import RoomCore

/// A family or group of friends who order together.
package struct Circle: Versioned, Equatable, Sendable {
  package enum Kind: String, Sendable, CaseIterable { case family, friends }
  package enum Status: String, Sendable { case active, closed }
  package enum Role: String, Sendable { case owner, member }
  /// Customers whom the tenant or its agents have invited may order, too, through the tenant's programs.
  package enum Membership: String, Sendable { case invited, accepted }

  /// Somebody's part in an order. Only their browser's secret gives this id.
  package struct Seat: Equatable, Sendable {
    package let room: RoomID
    package let participant: ParticipantID

    package init(room: RoomID, participant: ParticipantID) { (self.room, self.participant) = (room, participant) }
  }

  /// A customer, or a guest who is known by their browsers.
  package struct Member: Equatable, Sendable {
    /// Unique in the circle, and without personal data.
    package fileprivate(set) var id = ""
    /// Nil for a guest.
    package var phone: PhoneNumber?
    /// A customer's is that of their record.
    package var name: String
    package var role = Role.member
    package var status: Membership
    package fileprivate(set) var joinedAt = Timestamp(millis: 0)
    /// Those that act for them.
    package var browsers: Set<String> = []
    /// The order from which the circle was made, if that has brought this guest in.
    package var origin: Seat?
    /// Whether somebody has typed their number on a page, and they have not accepted.
    package var needsAcceptance = false
    /// The name that was typed with the number.
    var invitedAs: String?

    /// Anybody can invite anybody on a page, so that counts for nothing until it is accepted.
    package var isPending: Bool { status == .invited && (phone == nil || needsAcceptance) }

    package init(
      phone: PhoneNumber? = nil, name: String, status: Membership = .accepted, browsers: Set<String> = [],
      origin: Seat? = nil
    ) {
      (self.phone, self.name, self.status, self.browsers, self.origin) = (phone, name, status, browsers, origin)
    }

    func joined(as id: String, at time: Timestamp) -> Member {
      var member = self
      (member.id, member.joinedAt) = (id, time)
      return member
    }
  }

  package static let maxMembers = 100
  /// The circles that people can bring themselves or each other into.
  package static let maxPerPerson = 100
  package static let maxBrowsersPerMember = 10
  /// How long guests and browsers are kept after the last order or change.
  package static let retention = Duration.seconds(365 * 86400)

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
  /// The id of the collaborative order whose people were saved as this circle, all at once.
  package var savedFrom: String?
  /// When staff closed it.
  package var closedAt: Timestamp?
  package let createdAt: Timestamp
  package var updatedAt: Timestamp
  /// Counts changes, from 1.
  package var version: Int64
  /// Whether a member's `needsAcceptance` is not stored, because 0.5.0 has invited them.
  var hasInferredInvitations = false

  /// A new circle with its owner.
  package static func make(
    id: String, tenant: TenantID, name: String, kind: Kind, owner: Member, at now: Timestamp
  ) throws(RecordRejection) -> Circle {
    try TextRule.name.require(name, "name")
    var owner = owner.joined(as: "1", at: now)
    owner.role = .owner
    return Circle(
      id: id, tenant: tenant, name: name, kind: kind, createdBy: owner.phone.map(Person.customer) ?? .unknown,
      members: [owner], createdAt: now, updatedAt: now, version: 1)
  }

  /// Without pending invitations.
  package var activeMembers: [Member] { members.filter { !$0.isPending } }

  package subscript(_ phone: PhoneNumber) -> Member? { members.first { $0.phone == phone && !$0.isPending } }

  package subscript(orPending phone: PhoneNumber) -> Member? { members.first { $0.phone == phone } }

  package subscript(id id: String) -> Member? { members.first { $0.id == id } }

  package var owner: Member? { members.first { $0.role == .owner } }

  /// The room of its running order.
  package var activeRoom: RoomID? { activeOrders.first.flatMap { RoomID($0) } }

  // MARK: Changes

  /// - Returns: the member with their id, which is the circle's version, so that it is never used again.
  @discardableResult
  package mutating func add(_ newcomer: Member, at now: Timestamp) throws(RecordRejection) -> Member {
    guard members.count < Self.maxMembers else {
      throw RecordRejection(.limitExceeded, "a circle has at most \(Self.maxMembers) members")
    }
    return addWithoutLimit(newcomer, at: now)
  }

  /// For the people of an order, who may be more.
  @discardableResult
  package mutating func addWithoutLimit(_ newcomer: Member, at now: Timestamp) -> Member {
    touch(at: now)
    members.append(newcomer.joined(as: "\(version)", at: now))
    return members[members.count - 1]
  }

  package mutating func change(_ member: Member, at now: Timestamp, _ body: (inout Member) -> Void) {
    guard let place = members.firstIndex(where: { $0.id == member.id }) else { return }
    let before = members[place]
    body(&members[place])
    if members[place] != before { touch(at: now) }
  }

  mutating func accept(_ member: Member, at now: Timestamp) {
    change(member, at: now) { ($0.status, $0.needsAcceptance, $0.invitedAs) = (.accepted, false, nil) }
  }

  package mutating func rename(to name: String, at now: Timestamp) throws(RecordRejection) {
    try TextRule.name.require(name, "name")
    guard name != self.name else { return }
    self.name = name
    touch(at: now)
  }

  package mutating func close(at now: Timestamp) {
    guard status == .active else { return }
    (status, closedAt) = (.closed, now)
    touch(at: now)
  }

  /// The owner may remove others. Members may remove themselves, except the owner.
  ///
  /// - Parameter member: nil if they are none, which changes nothing.
  package mutating func remove(_ member: Member?, by remover: Member, at now: Timestamp) throws(RecordRejection) {
    guard member?.role != .owner else {
      throw RecordRejection(.ownerStays, "the owner cannot be removed; the circle can be handed over first")
    }
    if remover.id != member?.id { try remover.requireOwner(to: "remove others") }
    if let member { leave(member, at: now) }
  }

  /// If the owner leaves, the longest member becomes the owner, accepted ones first. Without members the circle is
  /// closed. Pending invitations do not count.
  package mutating func leave(_ member: Member, at now: Timestamp) {
    members.removeAll { $0.id == member.id }
    let heir = members.firstIndex { $0.status == .accepted } ?? members.firstIndex { !$0.isPending }
    if let heir {
      if owner == nil { members[heir].role = .owner }
    } else {
      (members, status) = ([], .closed)
      // No erasure would find it.
      if member.phone == nil { name = Self.closedName }
    }
    touch(at: now)
  }

  /// - Parameter heir: nil if they are no member.
  package mutating func transfer(to heir: Member?, by giver: Member?, at now: Timestamp) throws(RecordRejection) {
    guard let giver, giver.role == .owner else {
      throw RecordRejection(.notOwner, "only the circle's owner may hand it over")
    }
    guard let heir else { throw .notMember }
    guard heir.id != giver.id else { return }
    for index in members.indices { members[index].role = members[index].id == heir.id ? .owner : .member }
    touch(at: now)
  }

  /// Removes somebody from all fields. If no member is left, the circle's name is removed, too.
  package mutating func erase(_ member: Member, as pseudonym: Pseudonym, at now: Timestamp) {
    leave(member, at: now)
    if member.phone.map(Person.customer) == createdBy { createdBy = .erased(pseudonym) }
    if members.isEmpty { name = Self.closedName }
  }

  package static let closedName = "closed"

  @discardableResult
  package func requireMember(_ phone: PhoneNumber, mayBePending: Bool = false) throws(RecordRejection) -> Member {
    guard let member = mayBePending ? self[orPending: phone] : self[phone] else { throw .notMember }
    return member
  }

  package func requireActive() throws(RecordRejection) {
    guard status == .active else { throw RecordRejection(.circleClosed, "the circle is closed") }
  }
}

extension Circle.Member {
  package func requireOwner(to action: String) throws(RecordRejection) {
    guard role == .owner else { throw RecordRejection(.notOwner, "only the circle's owner may \(action)") }
  }
}

extension RecordRejection {
  package static let notMember = RecordRejection(.notMember, "only members of the circle may do this")
}

import Billing
import Customers
import Ordering
import RecordCore
import RecordTypes
import RoomCore
import Store

/// The address that a member has entered for a delivery of their circle, with the note for the rider.
///
/// Forms send back what they were offered, so the same street or note in another member's order is taken for a use of this
/// address. It keeps its author and its audience, also if that member has corrected a part of it.
struct MemberAddress: Sendable {
  let author: Circle.Member
  let entered: OrderContact
  let usedAt: Timestamp

  fileprivate var isOriginal: Bool { entered.addressSource == nil }

  fileprivate func isShared(with member: Circle.Member) -> Bool {
    member.id == author.id ? !entered.isHidden : entered.audience?.contains(member.id) == true
  }

  fileprivate func equals(_ other: Contact) -> Bool {
    (other.address, other.note) == (entered.contact.address, entered.contact.note)
  }

  func overlaps(_ other: Contact) -> Bool {
    other.address?.street?.folded == entered.contact.address?.street?.folded
      || other.note != nil && other.note == entered.contact.note
  }
}

extension [MemberAddress] {
  /// A correction is visible only together with its original.
  func visible(to member: Circle.Member) -> [MemberAddress] {
    let shared = filter { $0.isShared(with: member) }
    return shared.filter { one in
      one.isOriginal || shared.contains { $0.isOriginal && $0.overlaps(one.entered.contact) }
    }
  }

  /// The address that a member's contact repeats or corrects; their own before those of others.
  func source(of contact: Contact, by member: Circle.Member) -> MemberAddress? {
    let all = filter { $0.author.id == member.id } + filter { $0.author.id != member.id }
    return all.first { $0.equals(contact) } ?? all.first { $0.isOriginal && $0.overlaps(contact) }
  }
}

extension Circle {
  /// Who sees an address that a member enters. Somebody who has not accepted has agreed to nothing.
  func audience(for author: Member) -> [Member] {
    author.status == .accepted ? activeMembers.filter { $0.id != author.id } : []
  }
}

extension OrderContact {
  /// Sets whose address it has, and who may see it.
  mutating func attribute(to host: Circle.Member, among known: [MemberAddress], newAudience: [Circle.Member]) {
    let source = known.source(of: contact, by: host)
    if let source, source.author.id == host.id {
      (audience, addressSource) = (source.entered.audience, source.entered.addressSource)
    } else {
      (audience, addressSource) = (newAudience.map(\.id), source?.entered.id)
    }
  }
}

extension RecordTransaction {
  /// Last used first.
  func addresses(in circle: Circle) throws -> [MemberAddress] {
    try run(
      """
      SELECT id, profile FROM circle_members WHERE circle = $1 AND profile IS NOT NULL
      UNION ALL SELECT id, profile FROM circle_guests WHERE circle = $1 AND profile IS NOT NULL
      """, circle.id
    ).compactMap { row -> MemberAddress? in
      let profile: MemberProfile = try row["profile"]
      guard let author = circle[id: try row["id"]], let entered = try profile.address.flatMap(contact(withID:)),
        entered.contact.address?.street != nil
      else { return nil }
      return MemberAddress(author: author, entered: entered, usedAt: profile.addressUsedAt ?? entered.createdAt)
    }.sorted { ($1.usedAt, $1.author.id) < ($0.usedAt, $0.author.id) }
  }

  /// Stores a placed order's contact with the member who has entered it.
  ///
  /// - Returns: the contact, with the source of its address.
  @discardableResult
  func remember(_ placed: OrderContact, in room: RoomID, of circle: Circle) throws -> OrderContact {
    guard let host = try placed.enteredBy.flatMap({ try members(of: circle, in: room)[$0] }) else { return placed }
    if placed.contact.phone != nil { try changeProfile(of: host, in: circle) { $0.contact = placed.id } }
    guard placed.contact.address?.street != nil else { return placed }
    let known = try addresses(in: circle)
    var placed = placed
    if placed.audience == nil {
      placed.attribute(
        to: host, among: known, newAudience: circle.audience(for: host).filter { $0.joinedAt <= placed.createdAt })
      try update(placed)
    }
    let source = known.first { $0.entered.id == placed.addressSource }
    if let source, source.equals(placed.contact) {
      try changeProfile(of: source.author, in: circle) { $0.addressUsedAt = placed.createdAt }
    } else if placed.addressSource == nil || source != nil {
      try changeProfile(of: host, in: circle) { ($0.address, $0.addressUsedAt) = (placed.id, placed.createdAt) }
    }
    return placed
  }

  /// Changes who sees the members' addresses, and those that were entered for orders that the kitchen has not got yet.
  func changeAudiences(in circle: Circle, _ change: (_ author: Circle.Member, _ audience: inout [String]) -> Void)
    throws
  {
    var contacts = try addresses(in: circle).map { ($0.author, $0.entered) }
    let last = try first(
      RoomID.self,
      "SELECT id FROM collaborative_orders WHERE \(CollaborativeOrderRecord.isPlacedByMembers) ORDER BY created_at DESC LIMIT 1",
      circle.tenant, circle.id, circle.createdAt)
    for room in [circle.activeRoom, last].compactMap(\.self) {
      let members = try members(of: circle, in: room)
      for entered in try select(OrderContact.self, "WHERE collaborative_order = $1", room) where !entered.isPlaced {
        if let author = entered.enteredBy.flatMap({ members[$0] }) { contacts.append((author, entered)) }
      }
    }
    for (author, var entered) in contacts {
      guard var audience = entered.audience else { continue }
      change(author, &audience)
      guard audience != entered.audience else { continue }
      entered.audience = audience
      try update(entered)
    }
  }
}

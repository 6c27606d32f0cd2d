import Billing
import Customers
import Ordering
import RecordCore
import RecordTypes
import RoomCore
import Store

/// The address that a member has entered for a delivery of their circle, with the note for the rider.
///
/// Forms send back what they were offered, so the same street in another member's order is taken for a use of this address.
/// What that member changes in it holds only for their order.
struct MemberAddress: Sendable {
  let author: Circle.Member
  let entered: OrderContact
  /// Without name and number.
  let contact: Contact
  fileprivate let isShownToAuthor: Bool
  fileprivate let usedAt: Timestamp

  func isVisible(to member: Circle.Member) -> Bool {
    member.id == author.id && isShownToAuthor || entered.audience?.contains(member.id) == true
  }
}

extension Contact {
  /// Also if one of them has further words behind it, such as "near the temple".
  func hasStreet(of other: Contact) -> Bool {
    let (own, theirs) = (streetWords, other.streetWords)
    return !own.isEmpty && !theirs.isEmpty && zip(own, theirs).allSatisfy(==)
  }

  private var streetWords: [Substring] { address?.street?.folded.split { " ,.".contains($0) } ?? [] }
}

extension [MemberAddress] {
  func visible(to member: Circle.Member) -> [MemberAddress] { filter { $0.isVisible(to: member) } }

  /// The address that a member's contact uses: an equal one first, and their own before those of others.
  func source(of contact: Contact, by member: Circle.Member) -> MemberAddress? {
    let all = (filter { $0.author.id == member.id } + filter { $0.author.id != member.id }).filter {
      $0.contact.hasStreet(of: contact)
    }
    return all.first { ($0.contact.address, $0.contact.note) == (contact.address, contact.note) } ?? all.first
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
    switch known.source(of: contact, by: host) {
    case nil: audience = newAudience.map(\.id)
    case let own? where own.author.id == host.id: audience = own.entered.audience
    case let other?: (audience, addressSource) = ([], other.entered.order)
    }
  }
}

extension RecordTransaction {
  /// Last used first.
  func addresses(in circle: Circle) throws -> [MemberAddress] {
    try profiles(in: circle).compactMap { id, profile -> MemberAddress? in
      guard let author = circle[id: id], let entered = try profile.address.flatMap(contact(withID:)) else { return nil }
      return MemberAddress(
        author: author, entered: entered,
        contact: Contact(address: entered.contact.address, note: profile.omitsRiderNote ? nil : entered.contact.note),
        isShownToAuthor: try isShown(entered, to: author, of: circle),
        usedAt: profile.addressUsedAt ?? entered.createdAt)
    }.sorted { ($1.usedAt, $1.author.id) < ($0.usedAt, $0.author.id) }
  }

  /// Whether a member still sees a contact that they have entered. For a new phone, 0.5.0 ends the seat instead of hiding it.
  func isShown(_ entered: OrderContact, to author: Circle.Member, of circle: Circle) throws -> Bool {
    guard let reader = entered.reader, let room = RoomID(entered.order) else { return false }
    return try participant(author, of: circle, in: room) == reader || seats(in: room)[reader] == author.id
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
    if placed.addressSource == nil {
      let noteAuthors = known.filter { $0.contact.note == placed.contact.note && $0.isVisible(to: host) }.map(
        \.author.id)
      try changeProfile(of: host, in: circle) { profile in
        (profile.address, profile.addressUsedAt) = (placed.id, placed.createdAt)
        profile.omitsRiderNote = !noteAuthors.isEmpty && !noteAuthors.contains(host.id)
      }
    } else if let source = known.first(where: { $0.entered.order == placed.addressSource }) {
      try changeProfile(of: source.author, in: circle) { $0.addressUsedAt = placed.createdAt }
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
      guard entered.addressSource == nil, var audience = entered.audience else { continue }
      change(author, &audience)
      guard audience != entered.audience else { continue }
      entered.audience = audience
      try update(entered)
    }
  }
}

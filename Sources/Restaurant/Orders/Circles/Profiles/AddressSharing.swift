package import Customers
import Ordering
import RecordCore
import RecordTypes
import RoomCore
import Store

/// What the form tells a member about who sees the address, by names.
struct AddressSharing: Sendable {
  /// Who would see a new address.
  let members: [String]
  /// Who sees the present one, if it is the member's own.
  var sharedWith: [String]?
  /// Whose it is otherwise.
  var author: String?
}

/// A member's address as its author sees it.
package struct OwnAddress: Sendable {
  let contact: Contact?
  /// Members' ids.
  let sharedWith: [String]
}

extension RecordTransaction {
  private func membership(of participant: ParticipantID?, in room: RoomID, _ state: CollaborativeOrder) throws -> (
    Circle, Circle.Member
  )? {
    guard state.isForMembers, let participant, let circle = try circle(of: state, in: room) else { return nil }
    return try members(of: circle, in: room)[participant].map { (circle, $0) }
  }

  /// A new contact with the author and the audience of its address, if a circle's member has entered it.
  func attributed(_ entered: OrderContact, in room: RoomID, _ state: CollaborativeOrder) throws -> OrderContact {
    guard let (circle, host) = try membership(of: entered.enteredBy, in: room, state) else { return entered }
    try importProfiles(of: circle)
    try persistMemberIDs(of: circle)
    var (entered, audience) = (entered, circle.audience(for: host))
    // Forms send the address again with each change, and somebody may have joined since.
    if let last = try contact(of: state), last.enteredBy == entered.enteredBy, last.addressSource == nil,
      let first = last.audience,
      let street = last.contact.address?.street, street == entered.contact.address?.street
    {
      audience.removeAll { !first.contains($0.id) }
    }
    entered.attribute(to: host, among: try addresses(in: circle).visible(to: host), newAudience: audience)
    return entered
  }

  /// An order's contact. Until it is placed, it loses another member's address when they leave or withdraw it.
  func currentContact(in room: RoomID, _ state: CollaborativeOrder) throws -> OrderContact? {
    guard var entered = try contact(of: state) else { return nil }
    guard entered.addressSource != nil, !entered.isPlaced else { return entered }
    let visible =
      try membership(of: entered.enteredBy, in: room, state).map { try addresses(in: $0).visible(to: $1) } ?? []
    if !visible.contains(where: { $0.overlaps(entered.contact) }) {
      (entered.contact.address, entered.contact.note) = (nil, nil)
    }
    return entered
  }

  /// - Returns: nil unless the reader hosts an order of their circle.
  func sharing(of entered: OrderContact?, in room: RoomID, _ state: CollaborativeOrder, for reader: ParticipantID)
    throws -> AddressSharing?
  {
    guard reader == state.owner, let (circle, host) = try membership(of: reader, in: room, state) else { return nil }
    var sharing = AddressSharing(members: circle.audience(for: host).map(\.shownName))
    guard let entered, let contact = entered.shown(to: reader), contact.address != nil else { return sharing }
    if entered.addressSource == nil {
      sharing.sharedWith = entered.audience?.compactMap { circle[id: $0]?.shownName }
    } else {
      sharing.author = try addresses(in: circle).visible(to: host).first {
        $0.author.id != host.id && $0.overlaps(contact)
      }?.author.shownName
    }
    return sharing
  }
}

extension Circle.Member {
  /// The record of a customer who has not accepted is not shown to the others.
  fileprivate var shownName: String { status == .invited ? phone.map { "…" + $0.ending } ?? name : name }
}

extension OwnCircles {
  /// The visitor's own address in a circle.
  ///
  /// - Parameter audience: the ids of the members who see it from now on; nil changes nothing.
  /// - Throws: `circle_not_found`, `not_member`, `circle_closed`, `member_not_found`, `invalid_field`.
  package func address(in id: String, of visitor: Visitor, sharingWith audience: [String]? = nil) async throws
    -> OwnAddress
  {
    try await changeProfile(in: id, of: visitor) { records, circle, member in
      let own = try records.addresses(in: circle).visible(to: member).first { $0.author.id == member.id }?.entered
      guard let audience else {
        return OwnAddress(contact: own?.contact, sharedWith: own?.audience?.filter { circle[id: $0] != nil } ?? [])
      }
      guard own != nil || audience.isEmpty else {
        throw RecordRejection(.invalidField, "the member has no address in this circle")
      }
      for id in audience where try circle.requireMember(id: id).isPending {
        throw RecordRejection(.invalidField, "sharedWith must name members who have accepted")
      }
      let ids = circle.audience(for: member).map(\.id).filter(audience.contains)
      try records.changeAudiences(in: circle) { if $0.id == member.id { $1 = ids } }
      return OwnAddress(contact: own?.contact, sharedWith: ids)
    }
  }

  /// The circle no longer offers the visitor's address. Orders that were placed keep it.
  ///
  /// - Throws: `circle_not_found`, `not_member`, `circle_closed`.
  package func deleteAddress(in id: String, of visitor: Visitor) async throws {
    try await changeProfile(in: id, of: visitor) { records, circle, member in
      try records.changeAudiences(in: circle) { if $0.id == member.id { $1 = [] } }
      try records.changeProfile(of: member, in: circle) { ($0.address, $0.addressUsedAt) = (nil, nil) }
    }
  }

  private func changeProfile<Result: Sendable>(
    in id: String, of visitor: Visitor, _ body: @escaping @Sendable (TenantTurn, Circle, Circle.Member) throws -> Result
  ) async throws -> Result {
    try await directory.write(visitor.tenant) { records in
      let circle = try records.requireCircle(visitor.tenant, id)
      let member = try circle.requireMember(visitor)
      try records.importProfiles(of: circle)
      return try body(records, circle, member)
    }
  }
}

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
  /// The addresses that the member may choose, with their authors unless it is their own.
  let choices: [(author: String?, contact: Contact)]
  /// Who sees the present one, if it is the member's own.
  var sharedWith: [String]?
  /// Whose it is otherwise.
  var author: String?
}

/// A member's address as its author sees it.
package struct OwnAddress: Sendable {
  let contact: Contact?
  /// Whether they have one that this phone may not see.
  let isHidden: Bool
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
    var entered = entered
    let visible = try addresses(in: circle).visible(to: host)
    entered.attribute(to: host, among: visible, newAudience: circle.audience(for: host))
    // Forms send the address again with each change. Somebody may have joined since, or its author may have withdrawn it.
    let earlier = try select(OrderContact.self, "WHERE collaborative_order = $1", entered.order)
      .first { $0.enteredBy == entered.enteredBy && $0.audience != nil && $0.contact.hasStreet(of: entered.contact) }
    if let earlier, visible.source(of: entered.contact, by: host) == nil {
      entered.addressSource = earlier.addressSource
      entered.audience = earlier.addressSource == nil ? earlier.audience : [host.id]
    }
    return entered
  }

  /// An order's contact. Until it is placed, it loses another member's address when they leave or withdraw it,
  /// unless the host has entered it again since.
  func currentContact(in room: RoomID, _ state: CollaborativeOrder) throws -> OrderContact? {
    guard var entered = try contact(of: state) else { return nil }
    guard entered.addressSource != nil, !entered.isPlaced, entered.audience == [] else { return entered }
    let visible =
      try membership(of: entered.enteredBy, in: room, state).map { try addresses(in: $0).visible(to: $1) } ?? []
    if !visible.contains(where: { $0.contact.hasStreet(of: entered.contact) }) {
      (entered.contact.address, entered.contact.note) = (nil, nil)
    }
    return entered
  }

  /// - Returns: nil unless the reader hosts a running order of their circle. A lost phone can still open its past orders.
  func sharing(of entered: OrderContact?, in room: RoomID, _ state: CollaborativeOrder, for reader: ParticipantID)
    throws -> AddressSharing?
  {
    guard reader == state.owner, !state.status.isTerminal,
      let (circle, host) = try membership(of: reader, in: room, state)
    else { return nil }
    let visible = try addresses(in: circle).visible(to: host)
    var sharing = AddressSharing(
      members: circle.audience(for: host).map(\.shownName),
      choices: visible.map { ($0.author.id == host.id ? nil : $0.author.shownName, $0.contact) })
    guard let entered, let contact = entered.shown(to: reader), contact.address != nil else { return sharing }
    if entered.addressSource == nil {
      sharing.sharedWith = entered.audience?.filter { $0 != host.id }.compactMap { circle[id: $0]?.shownName }
    } else {
      sharing.author = visible.source(of: contact, by: host)?.author.shownName
      if sharing.author == nil { sharing.sharedWith = [] }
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
      let stored = try records.addresses(in: circle).first { $0.author.id == member.id }
      let own = stored?.isVisible(to: member) == true ? stored : nil
      guard let audience else {
        let ids = circle.audience(for: member).filter { stored?.isVisible(to: $0) == true }.map(\.id)
        return OwnAddress(contact: own?.contact, isHidden: stored != nil && own == nil, sharedWith: ids)
      }
      guard own != nil || audience.isEmpty else {
        throw RecordRejection(.invalidField, "the member has no address in this circle")
      }
      for id in audience where try circle.requireMember(id: id).isPending {
        throw RecordRejection(.invalidField, "sharedWith must name members who have accepted")
      }
      let ids = circle.audience(for: member).map(\.id).filter(audience.contains)
      try records.changeAudiences(in: circle) { if $0.id == member.id { $1 = ids + $1.filter { $0 == member.id } } }
      return OwnAddress(contact: own?.contact, isHidden: stored != nil && own == nil, sharedWith: ids)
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

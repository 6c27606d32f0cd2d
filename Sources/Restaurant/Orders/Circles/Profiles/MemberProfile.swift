import Billing
package import Customers
import JSONText
import Ordering
import RecordCore
package import RecordTypes
import RoomCore
package import Store

/// What a circle's orders remember of a member. It is stored with the membership, and ends with it.
///
/// It names contacts instead of copying them, so that erasure, retention and a change of number need not know of it.
struct MemberProfile: Equatable, Sendable {
  /// Empty if they have removed it, and nil if they have never said anything.
  var dietaryNote: String?
  /// The `OrderContact` with their last name and number.
  var contact: String?
  /// The `OrderContact` with their address.
  var address: String?
  /// When anybody last ordered to it.
  var addressUsedAt: Timestamp?
}

extension MemberProfile: StorableObject, JSONColumn {
  func writeFields(to writer: inout JSONWriter) {
    writer.field("dietaryNote", dietaryNote)
    writer.field("contact", contact)
    writer.field("address", address)
    writer.field("addressUsedAt", addressUsedAt)
  }

  static func read(from object: inout StoredObject) throws(JSONError) -> MemberProfile {
    try MemberProfile(
      dietaryNote: object.optional("dietaryNote"), contact: object.optional("contact"),
      address: object.optional("address"), addressUsedAt: object.optional("addressUsedAt"))
  }
}

extension RecordTransaction {
  func profile(of member: Circle.Member, in circle: Circle) throws -> MemberProfile {
    try storedProfile(of: member, in: circle) ?? MemberProfile()
  }

  /// A closed circle remembers nothing.
  func changeProfile(of member: Circle.Member, in circle: Circle, _ change: (inout MemberProfile) throws -> Void) throws
  {
    guard circle.status == .active else { return }
    let before = try profile(of: member, in: circle)
    var profile = before
    try change(&profile)
    guard profile != before else { return }
    try persistMemberIDs(of: circle)
    try store(profile: profile.storedText, of: member, in: circle)
  }

  /// Empty if they have none. Until they say something, it is that of the order from which the circle was made.
  func dietaryNote(of member: Circle.Member, in circle: Circle) throws -> String {
    try profile(of: member, in: circle).dietaryNote
      ?? member.origin.flatMap { try order(in: $0.room, of: circle.tenant)?.state?.dietaryNotes[$0.participant] } ?? ""
  }

  /// Stores what a room's report says of members' notes. Only an event of the author removes one.
  ///
  /// Call it BEFORE the order's record is updated, or `importProfiles` takes the order for one of 0.5.0.
  func rememberDietaryNotes(after event: OrderEvent, in state: CollaborativeOrder, _ order: CollaborativeOrderRecord)
    throws
  {
    let change: (author: ParticipantID, note: String?)? =
      if case .dietaryNoteSet(let id, let note) = event { (id, note) } else { nil }
    guard change != nil || state.isForMembers && state.status.isTerminal,
      let circle = try circle(of: state, in: order.room)
    else { return }
    try importProfiles(of: circle)
    let members = try members(of: circle, in: order.room)
    if let change {
      guard let author = members[change.author] else { return }
      return try changeProfile(of: author, in: circle) { $0.dietaryNote = change.note ?? "" }
    }
    // A node of 0.5.0 reports notes only with the order's end. Those of somebody who was erased are just for the kitchen.
    for person in state.participants where person.name != Redaction.guest {
      guard let member = members[person.id], let note = state.dietaryNotes[person.id] else { continue }
      try changeProfile(of: member, in: circle) {
        if $0.dietaryNote?.hasAllLines(of: note) != true { $0.dietaryNote = note }
      }
    }
    try markImported(circle, until: order.createdAt)
  }

  /// A member's note, and their own address with the note for the rider.
  package func exportProfile(of member: Circle.Member, in circle: Circle) throws -> (
    dietaryNote: String?, address: Contact?
  ) {
    let profile = try profile(of: member, in: circle)
    let entered = try profile.address.flatMap(contact(withID:)).flatMap { $0.addressSource == nil ? $0.contact : nil }
    return (
      profile.dietaryNote?.isEmpty == false ? profile.dietaryNote : nil,
      entered.map { Contact(address: $0.address, note: $0.note) }
    )
  }

  /// Erases the profile of a guest who has used an erased customer's number, after that customer's contacts.
  ///
  /// - Returns: false if they have given another number since. They are somebody else then, who needs their note.
  package func eraseProfile(ofGuest member: Circle.Member, in circle: Circle) throws -> Bool {
    try importProfiles(of: circle)
    guard try profile(of: member, in: circle).contact.flatMap(contact(withID:)) == nil else { return false }
    try changeProfile(of: member, in: circle) { $0 = MemberProfile(dietaryNote: "") }
    return true
  }
}

extension String {
  var noteLines: [Substring] { split(whereSeparator: \.isNewline) }

  func hasAllLines(of other: String) -> Bool { Set(other.noteLines).isSubset(of: noteLines) }
}

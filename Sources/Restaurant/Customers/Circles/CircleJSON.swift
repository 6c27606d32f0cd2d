package import JSONText
package import Ordering
import RecordTypes
import RoomCore
package import Wire

/// `{name, type, owner}`; `owner` is a phone number.
package struct CircleRequest: Equatable, Sendable {
  package let name: String
  package let kind: Circle.Kind
  package let owner: String
}

extension CircleRequest {
  /// - Parameter asker: the owner, if it is known from the request's authentication.
  package init(_ body: [UInt8], by asker: PhoneNumber? = nil) throws(WireError) {
    self = try readRequest(body) { body throws(WireError) in
      try Self(name: body.required("name"), kind: body.required("type"), owner: body.phone("owner", of: asker))
    }
  }
}

/// `{phone, by, name?}`: a member, and who acts, by their phone numbers.
package struct MemberRequest: Equatable, Sendable {
  package let phone: String
  package let by: String
  package let name: String?
}

extension MemberRequest {
  /// - Parameter asker: who acts, if it is known from the request's authentication.
  package init(_ body: [UInt8], by asker: PhoneNumber? = nil) throws(WireError) {
    self = try readRequest(body) { body throws(WireError) in
      try Self(
        phone: body.phone(), by: body.phone("by", of: asker), name: body.optional("name", emptyIsAbsent: true))
    }
  }
}

/// `{name?, ownerId?}`
package struct CircleChangeRequest: RecordRequest {
  package let name: String?
  package let owner: String?

  package init(from body: inout InputObject) throws(WireError) {
    (name, owner) = try (body.optional("name"), body.optional("ownerId"))
  }
}

/// `{}` for anybody, `{phone, name?}` or `{memberId}`
package struct CircleInvitationRequest: RecordRequest {
  package let phone: String?
  package let name: String?
  package let member: String?

  package init(from body: inout InputObject) throws(WireError) {
    phone = try (body.optional("phone") as PhoneText?)?.text
    name = try body.optional("name", emptyIsAbsent: true)
    member = try body.optional("memberId")
    guard phone == nil || member == nil else { throw WireError(.invalidMessage, "give phone or memberId, not both") }
  }
}

/// `{code, memberName?, merge?}`: that of an invitation or of a device.
package struct CodeRequest: RecordRequest {
  package let code: String
  package let memberName: String?
  package let merge: Bool

  package init(from body: inout InputObject) throws(WireError) {
    code = try body.required("code")
    guard code.isName(maxBytes: 200) else { throw WireError(.invalidMessage, "code must have 1 to 200 bytes of text") }
    memberName = try body.optional("memberName", emptyIsAbsent: true)
    merge = try body.optional("merge") ?? false
  }
}

extension Circle.Kind: FieldValue {}

extension JSONWriter {
  package mutating func circle(_ circle: Circle) {
    field("id", circle.id)
    field("tenantId", circle.tenant)
    field("name", circle.name)
    field("type", circle.kind.rawValue)
    field("createdBy", circle.createdBy.text)
    field("status", circle.status.rawValue)
    members(of: circle)
    array("activeOrders", circle.activeOrders) { writer, order in writer.string(order) }
    times(circle.createdAt, circle.updatedAt, circle.version)
  }

  /// Programs expect a number for each of `members`, so guests have a list of their own.
  package mutating func members(of circle: Circle) {
    objects("members", circle.members.filter { $0.phone != nil }) { $0.member($1) }
    let guests = circle.members.filter { $0.phone == nil }
    if !guests.isEmpty { objects("guests", guests) { $0.member($1) } }
  }

  private mutating func member(_ member: Circle.Member) {
    field("id", member.id)
    field("phone", member.phone?.text)
    field("name", member.name)
    field("role", member.role.rawValue)
    field("status", member.status.rawValue)
    if member.needsAcceptance { field("needsAcceptance", true) }
    field("joinedAt", member.joinedAt.millis)
  }

  /// A circle in a member's data export, without the others.
  package mutating func membership(_ member: Circle.Member, in circle: Circle) {
    field("id", circle.id)
    field("name", circle.name)
    field("type", circle.kind.rawValue)
    field("role", member.role.rawValue)
    field("status", member.status.rawValue)
    field("joinedAt", member.joinedAt.millis)
    if let phone = member.phone {
      if circle.createdBy == .customer(phone) { field("createdBy", phone.text) }
    } else {
      field("guestName", member.name)
    }
    if !member.browsers.isEmpty { field("devices", member.browsers.count) }
  }

  /// A circle as a customer sees it, with the others' names.
  package mutating func circle(_ circle: Circle, seenBy phone: PhoneNumber) {
    field("id", circle.id)
    field("name", circle.name)
    field("type", circle.kind.rawValue)
    field("status", circle.status.rawValue)
    objects("members", circle.members) { $0.member($1, isReader: $1.phone == phone) }
    array("activeOrders", circle[phone] == nil ? [] : circle.activeOrders) { writer, order in writer.string(order) }
  }

  /// Of customers who have not accepted, only the last digits of the number are shown, and the name that was typed.
  package mutating func member(_ member: Circle.Member, isReader: Bool) {
    if let phone = member.phone, member.status == .invited, !isReader {
      field("phone", "********" + phone.ending)
      field("name", member.invitedAs)
    } else {
      field("name", member.name)
    }
    field("role", member.role.rawValue)
    field("status", member.status.rawValue)
    if isReader { field("isYou", true) }
  }

  /// Who invites to what. Whoever has the link sees no other member.
  ///
  /// - Parameter name: under which they want to join.
  package mutating func invitation(_ link: InvitationPreview, seenBy visitor: Visitor, called name: String?) {
    field("circleName", link.circle.name)
    field("type", link.circle.kind.rawValue)
    field("inviterName", link.inviter.name)
    field("memberCount", link.circle.members.count { $0.status == .accepted })
    if let own = link.circle[visitor], own.status == .accepted, own.id != link.member?.id {
      field("circleId", link.circle.id)
      field("ownName", own.name)
    }
    field("replacesName", link.lostMember?.name)
    let others = link.circle.members.filter { $0.status == .accepted && $0.id != link.member?.id }
    if let name = name?.folded, others.contains(where: { $0.name.folded == name }) { field("isNameTaken", true) }
  }
}

extension InputObject {
  /// The field, unless the caller is known already.
  fileprivate mutating func phone(_ name: StaticString, of asker: PhoneNumber?) throws(WireError) -> String {
    if let asker { asker.text } else { try phone(name) }
  }
}

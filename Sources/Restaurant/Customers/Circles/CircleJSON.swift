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

  package mutating func members(of circle: Circle) {
    objects("members", circle.members) { writer, member in
      writer.field("phone", member.phone.text)
      writer.field("role", member.role.rawValue)
      writer.field("status", member.status.rawValue)
      writer.field("joinedAt", member.joinedAt.millis)
    }
  }

  /// A circle in a member's data export, without the others' numbers.
  package mutating func membership(_ circle: Circle, of phone: PhoneNumber) {
    guard let member = circle[phone] else { preconditionFailure("a circle of somebody who is not in it") }
    field("id", circle.id)
    field("name", circle.name)
    field("type", circle.kind.rawValue)
    field("role", member.role.rawValue)
    field("status", member.status.rawValue)
    field("joinedAt", member.joinedAt.millis)
    if circle.createdBy == .customer(phone) { field("createdBy", phone.text) }
  }

  /// A circle as a member sees it, with the others' names. Of invited people who have not accepted, only the last
  /// digits of the number are shown.
  package mutating func circle(_ circle: Circle, with names: [PhoneNumber: String], seenBy phone: PhoneNumber) {
    field("id", circle.id)
    field("name", circle.name)
    field("type", circle.kind.rawValue)
    field("status", circle.status.rawValue)
    objects("members", circle.members) { writer, member in
      if member.status == .accepted || member.phone == phone {
        writer.field("name", names[member.phone])
      } else {
        writer.field("phone", "********" + member.phone.ending)
      }
      writer.field("role", member.role.rawValue)
      writer.field("status", member.status.rawValue)
      if member.phone == phone { writer.field("isYou", true) }
    }
    array("activeOrders", circle.activeOrders) { writer, order in writer.string(order) }
  }
}

extension InputObject {
  /// The field, unless the caller is known already.
  fileprivate mutating func phone(_ name: StaticString, of asker: PhoneNumber?) throws(WireError) -> String {
    if let asker { asker.text } else { try phone(name) }
  }
}

package import JSONText
import RecordTypes
import RoomCore
package import Wire

extension StaffRole: FieldValue {}

/// `{name, role}`
package struct StaffRequest: RecordRequest, Equatable {
  package static let readOnlyFields = Set.recordFields.union(["sessions"])

  package let name: String
  package let role: StaffRole

  package init(from body: inout InputObject) throws(WireError) {
    name = try body.required("name")
    role = try body.required("role")
  }
}

/// `{name?, role?}`; missing fields stay unchanged.
package struct StaffChangeRequest: RecordRequest, Equatable {
  package static let readOnlyFields = StaffRequest.readOnlyFields

  package let name: String?
  package let role: StaffRole?

  package init(from body: inout InputObject) throws(WireError) {
    name = try body.optional("name", emptyIsAbsent: true)
    role = try body.optional("role", emptyIsAbsent: true)
  }
}

/// `{code, device?}`
package struct SignInRequest: RecordRequest, Equatable {
  package let code: String
  package let device: String

  package init(from body: inout InputObject) throws(WireError) {
    code = try body.required("code")
    device = try body.optional("device", emptyIsAbsent: true) ?? "browser"
  }
}

extension JSONWriter {
  /// - Parameter sessions: the devices on which they are signed in; nil to leave them out.
  package mutating func staff(_ member: StaffMember, _ sessions: [StaffSession]? = nil) {
    field("id", member.id)
    field("tenantId", member.tenant)
    field("name", member.name)
    field("role", member.role.rawValue)
    if let sessions {
      objects("sessions", sessions) { writer, session in
        writer.field("id", session.id)
        writer.field("device", session.device)
        writer.field("createdAt", session.createdAt.millis)
        writer.field("lastUsedAt", session.lastUsedAt.millis)
      }
    }
    times(member.createdAt, member.updatedAt, member.version)
  }

  package mutating func action(_ entry: LoggedAction) {
    field("id", entry.id)
    field("staffId", entry.staff)
    field("name", entry.name)
    field("action", entry.action.kind)
    field("subject", entry.action.subject)
    field("detail", entry.action.detail)
    field("at", entry.at.millis)
  }
}

package import JSONText
import Ordering
import RecordTypes
package import RoomCore
package import Wire

/// `{guest, code?, tenantId?, sessionId?, name?}`: a guest, by a secret of their browser, who comes by invitation,
/// starts an order at a tenant, or returns to a room.
package struct GuestRequest: RecordRequest, Equatable {
  package enum Way: Equatable, Sendable {
    case invitation(code: String)
    case tenant(TenantID)
    case room(String)
  }

  package let key: String
  package let way: Way
  /// Nil if they give their name when they join.
  package let name: String?

  package init(from body: inout InputObject) throws(WireError) {
    // Whoever has this secret counts as the same person.
    guard let key: String = try body.optional("guest"), (16...200).contains(key.utf8.count) else {
      throw WireError(.invalidMessage, "guest must be a secret of 16 to 200 bytes that the guest's browser keeps")
    }
    self.key = key
    let code: String? = try body.optional("code", emptyIsAbsent: true)
    let tenant: String? = try body.optional("tenantId", emptyIsAbsent: true)
    let room: String? = try body.optional("sessionId", emptyIsAbsent: true)
    switch (code, tenant, room) {
    case (let code?, nil, nil): way = .invitation(code: code)
    case (nil, let tenant?, nil): way = .tenant(TenantID(tenant))
    case (nil, nil, let room?): way = .room(room)
    default: throw WireError(.invalidMessage, "exactly one of code, tenantId and sessionId must be given")
    }
    name = try body.optional("name", emptyIsAbsent: true)
  }
}

/// `{expiresAt?, maxGuests?}`, or an empty body
package struct InvitationRequest: Equatable, Sendable {
  package let terms: Invitation.Terms

  package init(_ body: [UInt8]) throws(WireError) {
    terms = try readRequest(body.isEmpty ? Array("{}".utf8) : body) { body throws(WireError) in
      let end: TimeText? = try body.optional("expiresAt")
      let most: Int64? = try body.optional("maxGuests")
      return Invitation.Terms(expiresAt: end?.time, mostGuests: most.map { Int(clamping: $0) })
    }
  }
}

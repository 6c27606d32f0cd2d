package import Ordering
package import RecordCore
import RecordTypes
package import RoomCore
package import Store

/// A link into a circle. Anybody may have it, so it never opens a customer's records.
package struct CircleInvitation: Equatable, Sendable {
  /// Whom a member invites.
  package enum Invitee: Equatable, Sendable {
    /// Everybody who gets the link.
    case anybody
    /// A customer, who may be new.
    case phone(PhoneNumber, name: String?)
    /// Somebody who has not accepted yet, or has lost their phone.
    case member(String)
  }

  private static let lifetime = Duration.seconds(7 * 86400)
  /// A link that is shown again is good for at least this long.
  fileprivate static let minLifetime = Duration.seconds(2 * 86400)

  /// The secret in the link.
  package let code: String
  let circle: String
  let invitedBy: String
  /// The member whose place it gives, once; nil if it is for anybody.
  package let member: String?
  package let expiresAt: Timestamp

  /// - Parameter pages: the base URL of the server's pages. The code is in the fragment, which no preview fetches.
  package func url(on pages: String, of tenant: TenantID) -> String { "\(pages)/at/\(tenant)/me?join#\(code)" }
}

extension CircleInvitation {
  fileprivate init(code: String, to circle: Circle, by inviter: Circle.Member, for member: String?, at now: Timestamp) {
    self.init(
      code: code, circle: circle.id, invitedBy: inviter.id, member: member, expiresAt: now.advanced(by: Self.lifetime))
  }
}

extension CircleService {
  /// Makes a link. That for anybody stays the same for some days; one for a person replaces their earlier one.
  ///
  /// - Returns: also whether the tenant's servers were asked to send a message.
  /// - Throws: `circle_not_found`, `not_member`, `circle_closed`, `not_owner`, `member_not_found`, `too_many_invitations`,
  ///   `already_member`, `too_many_circles`, `limit_exceeded`.
  package func invite(
    _ invitee: CircleInvitation.Invitee, to id: String, by visitor: Visitor
  ) async throws -> (invitation: CircleInvitation, isSent: Bool) {
    let (tenant, code) = (visitor.tenant, directory.makeID())
    if case .phone(_, let name) = invitee {
      try CustomerChange(name: name).check()
      // Counted also if it is refused, or members could find each other's numbers by trying.
      try await directory.writeNow(tenant) { records, now in
        _ = try records.requireCircle(tenant, id).requireMember(visitor)
        try directory.use(.message, by: visitor, in: records, at: now)
      }
    }
    return try await directory.writeNow(tenant) { records, now in
      let before = try records.requireCircle(tenant, id)
      let inviter = try before.requireMember(visitor)
      var (circle, isSent) = (before, false)
      var member: Circle.Member?
      switch invitee {
      case .anybody:
        let known = try records.select(
          CircleInvitation.self, "WHERE circle = $1 AND invited_by = $2 AND member IS NULL AND expires_at > $3", id,
          inviter.id, now.advanced(by: CircleInvitation.minLifetime))
        if let invitation = known.first { return (invitation, false) }
      case .phone(let phone, let name):
        member = circle[orPending: phone]
        guard member?.status != .accepted else {
          throw RecordRejection(.alreadyMember, "this number is that of a member")
        }
        if member == nil {
          try records.requireBelowMaxCircles(tenant, for: phone, pending: true)
          isSent = try records.invite(phone, called: name, to: &circle, needsAcceptance: true, at: now)
          member = circle[orPending: phone]
        }
      case .member(let id):
        member = try circle.requireMember(id: id)
        if member?.status == .accepted { try inviter.requireOwner(to: "invite a member again") }
        guard id != inviter.id else { throw RecordRejection(.invalidField, "memberId must be another member's") }
      }
      try directory.use(.circleLink, by: visitor, in: records, at: now)
      try records.update(circle, from: before)
      let invitation = CircleInvitation(code: code, to: circle, by: inviter, for: member?.id, at: now)
      try records.add(invitation, to: circle)
      return (invitation, isSent)
    }
  }

  /// Invites a number in the name of a customer, who gets a link to pass on.
  ///
  /// - Returns: no link for a member who has accepted.
  package func inviteWithLink(
    _ tenant: TenantID, _ id: String, _ phone: PhoneNumber, name: String?, by inviter: PhoneNumber
  ) async throws -> (circle: Circle, link: CircleInvitation?, isSent: Bool) {
    try CustomerChange(name: name).check()
    let code = directory.makeID()
    return try await directory.writeNow(tenant) { records, now in
      var isSent = false
      let circle = try records.changeCircle(tenant, id) { circle in
        isSent = try invite(
          phone, called: name, to: &circle, by: inviter, isLimited: true, needsAcceptance: false, in: records, at: now)
      }
      guard let member = circle[phone], member.status == .invited else { return (circle, nil, isSent) }
      // A retry must not end the link that the first call has returned.
      let known = try records.select(
        CircleInvitation.self, "WHERE circle = $1 AND member = $2 AND expires_at > $3", id, member.id,
        now.advanced(by: CircleInvitation.minLifetime))
      if let link = known.first { return (circle, link, isSent) }
      let link = CircleInvitation(
        code: code, to: circle, by: try circle.requireMember(inviter), for: member.id, at: now)
      try records.add(link, to: circle)
      return (circle, link, isSent)
    }
  }

  /// Ends all links. Whoever was invited by number or from an order stays invited.
  ///
  /// - Throws: `circle_not_found`, `not_member`, `circle_closed`, `not_owner`.
  package func withdrawInvitations(to id: String, by visitor: Visitor) async throws {
    try await change(visitor.tenant, id) { circle, _, records in
      try circle.requireMember(visitor).requireOwner(to: "withdraw invitations")
      try records.withdrawInvitations(to: circle)
    }
  }

  /// Changes nothing.
  ///
  /// - Throws: `invitation_not_found`, `invitation_ended`.
  package func preview(_ code: String, for visitor: Visitor) async throws -> InvitationPreview {
    let now = directory.now()
    return try await directory.store.readRecords { try $0.preview(code, of: visitor.tenant, at: now) }
  }

  /// Accepts an invitation by number or from an order.
  ///
  /// - Throws: `circle_not_found`, `not_member`, `circle_closed`.
  package func acceptInvitation(to id: String, by visitor: Visitor) async throws -> Circle {
    try await change(visitor.tenant, id) { circle, now, records in
      let member = try circle.requireMember(visitor, mayBeInvited: true)
      guard member.status == .invited else { return }
      try accept(member, in: &circle, records, at: now)
      // So the circle outlasts a customer's link.
      try circle.add(browser: visitor.browser, to: member, at: now)
    }
  }
}

extension Circle {
  /// - Throws: `member_not_found`.
  package func requireMember(id: String) throws -> Member {
    guard let member = self[id: id] else { throw RecordRejection(.memberNotFound, "the circle has no such member") }
    return member
  }
}

extension RecordTransaction {
  /// - Parameter member: nil for all links.
  package func withdrawInvitations(to circle: Circle, for member: Circle.Member? = nil) throws {
    try persistInferredInvitations(of: circle)
    if let member {
      try run("DELETE FROM circle_invitations WHERE circle = $1 AND member = $2", circle.id, member.id)
    } else {
      try run("DELETE FROM circle_invitations WHERE circle = $1", circle.id)
    }
  }

  fileprivate func add(_ invitation: CircleInvitation, to circle: Circle) throws {
    try persistMemberIDs(of: circle)
    if let member = invitation.member.flatMap({ circle[id: $0] }) { try withdrawInvitations(to: circle, for: member) }
    try insert(invitation)
  }

  package func preview(_ code: String, of tenant: TenantID, at now: Timestamp) throws -> InvitationPreview {
    guard let invitation = try select(CircleInvitation.self, "WHERE code = $1", code).first,
      let circle = try circle(tenant, invitation.circle), circle.status == .active,
      let inviter = circle[id: invitation.invitedBy], invitation.member.map({ circle[id: $0] != nil }) ?? true
    else { throw RecordRejection(.invitationNotFound, "this link was used or withdrawn: ask for a new one") }
    guard now < invitation.expiresAt else { throw RecordRejection(.invitationEnded, "this invitation has expired") }
    return InvitationPreview(circle: circle, inviter: inviter, member: invitation.member.flatMap { circle[id: $0] })
  }
}

extension CircleInvitation: StoredRecord {
  package enum Column: Int, TableColumn {
    case code, circle, invitedBy, member, expiresAt
  }

  package static let sqlTable = Table<Column>("circle_invitations", key: [.code])

  package func value(of column: Column) -> any ColumnValue {
    switch column {
    case .code: code
    case .circle: circle
    case .invitedBy: invitedBy
    case .member: member
    case .expiresAt: expiresAt
    }
  }

  package init(_ row: Row<Column>) throws {
    try self.init(
      code: row[.code], circle: row[.circle], invitedBy: row[.invitedBy], member: row[.member],
      expiresAt: row[.expiresAt])
  }
}

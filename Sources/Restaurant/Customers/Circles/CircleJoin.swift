import RecordCore
import RecordTypes
package import RoomCore
package import Store

/// What a link says before it is used.
package struct InvitationPreview: Sendable {
  package let circle: Circle
  package let inviter: Circle.Member
  /// Whose place it gives.
  let member: Circle.Member?

  /// The member for whose new phone it is.
  var lostMember: Circle.Member? { member?.status == .accepted ? member : nil }
}

/// What happens to a circle when a visitor uses a link. Nothing changes for a member, unless it is for a new phone.
///
/// Whoever takes a customer's place without that customer's own link is a guest from then on.
package struct CircleJoin: Sendable {
  package let link: InvitationPreview
  package private(set) var circle: Circle
  /// The member whose browsers or number no longer count, as they were.
  package private(set) var replaced: Circle.Member?
  /// The other member that the visitor was.
  package private(set) var twin: Circle.Member?
  fileprivate let visitor: Visitor

  /// Whether only the link, which may have been forwarded, says that the visitor is `replaced`.
  package var isUnproven: Bool { link.circle[visitor]?.id != replaced?.id }

  /// - Parameters:
  ///   - name: what a guest is called.
  ///   - merge: whether the visitor has confirmed that they are the link's member, too.
  /// - Throws: `invalid_field`, `limit_exceeded`, `merge_required`, `already_member`.
  package init(by link: InvitationPreview, as visitor: Visitor, called name: String?, merge: Bool, at now: Timestamp)
    throws
  {
    (self.link, self.visitor, circle) = (link, visitor, link.circle)
    guard let own = circle[visitor] else {
      let newcomer = try visitor.member(called: name)
      guard let member = link.member else {
        try circle.add(newcomer, at: now)
        return
      }
      replaced = member
      circle.change(member, at: now) {
        ($0.phone, $0.name, $0.browsers, $0.origin) = (newcomer.phone, newcomer.name, newcomer.browsers, nil)
      }
      circle.accept(member, at: now)
      return
    }
    if let lost = link.lostMember {
      replaced = lost
      circle.change(lost, at: now) { ($0.browsers, $0.origin) = ([], nil) }
      if own.id != lost.id {
        twin = own
        circle.change(lost, at: now) { $0.phone = nil }
        try circle.merge(own, into: lost, isConfirmed: merge, at: now)
      }
    } else if own.status == .accepted {
      return
    }
    circle.accept(replaced ?? own, at: now)
    // So the circle outlasts a customer's link.
    try circle.add(browser: visitor.browser, to: replaced ?? own, at: now)
  }
}

extension CircleService {
  /// The link for the visitor's place ends.
  ///
  /// - Throws: `too_many_circles`.
  package func save(_ join: CircleJoin, in records: any RecordTransaction, at now: Timestamp) throws {
    let (before, visitor) = (join.link.circle, join.visitor)
    guard join.circle != before else { return }
    if before[visitor]?.needsAcceptance ?? true { try records.requireBelowMaxCircles(for: visitor) }
    if before[visitor] == nil { try directory.use(.circleJoin, by: visitor, in: records, at: now) }
    try records.update(join.circle, from: before)
    try records.withdrawInvitations(to: join.circle, for: try join.replaced ?? join.circle.requireMember(visitor))
  }
}

import Ordering
import RecordTypes
package import RoomCore

/// A twin is a second member that somebody has become by opening the circle's link in another browser.
extension Circle {
  /// Makes a twin and a member one, with the member's id and the rights of both.
  ///
  /// The code that names the member may be a stranger's, and the browser may be a relative's. So all but an evident twin need
  /// the user's confirmation.
  ///
  /// - Throws: `merge_required`, `already_member`, `limit_exceeded`.
  package mutating func merge(_ twin: Member, into member: Member, isConfirmed: Bool, at now: Timestamp) throws {
    guard twin.phone == nil || member.phone == nil else {
      throw RecordRejection(.alreadyMember, "this browser is another customer in \(name): leave that circle first")
    }
    guard isConfirmed || twin.isPending || isEvidentTwin(twin, of: member) else {
      throw RecordRejection(
        .mergeRequired,
        "this browser is \(twin.name) in \(name): if that is the same person as \(member.name), repeat the request with merge"
      )
    }
    members.removeAll { $0.id == twin.id }
    touch(at: now)
    change(member, at: now) { kept in
      if let phone = twin.phone { (kept.phone, kept.name) = (phone, twin.name) }
      if twin.role == .owner { kept.role = .owner }
      kept.origin = kept.phone == nil ? kept.origin ?? twin.origin : nil
    }
    if twin.status == .accepted { accept(member, at: now) }
    for browser in twin.browsers { try add(browser: browser, to: member, at: now) }
  }

  private func isEvidentTwin(_ twin: Member, of member: Member) -> Bool {
    let hasJoinedLater = members.last { $0.id == twin.id || $0.id == member.id }?.id == twin.id
    return hasJoinedLater && twin.name.folded == member.name.folded && member.status == .accepted
      && twin.role == .member && twin.phone == nil && twin.browsers.count == 1
  }
}

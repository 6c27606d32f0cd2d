package import Customers
import Ordering
import RecordCore
import RecordTypes
import RoomCore
package import Store

/// What happens to a member's seats and profile when a link gives their place to another browser, or their twin goes.
///
/// Call these BEFORE the changed circle is saved, with the circle as it was.
extension RecordTransaction {
  /// The link may have been forwarded. So a new phone gets the member's note and shares, but nothing that they have entered as
  /// a contact, and only the address of whoever has made the link. An invited place comes with nothing.
  ///
  /// - Parameter running: their seat in the running order, which ends.
  func handOver(_ member: Circle.Member, by join: CircleJoin, running: Circle.Seat?) throws {
    let (circle, hadAccepted) = (join.link.circle, member.status == .accepted)
    try importProfiles(of: circle)
    let note = try dietaryNote(of: member, in: circle)
    try changeProfile(of: member, in: circle) { if hadAccepted { $0.dietaryNote = note } else { $0 = MemberProfile() } }
    var endedRooms = running.map { [$0.room] } ?? []
    if join.isUnproven {
      try changeAudiences(in: circle) { author, audience in
        if !hadAccepted || author.id != join.link.inviter.id { audience.removeAll { $0 == member.id } }
      }
      let canHide = try supports(.memberProfiles)
      for seat in try seats(of: member, in: circle) where hadAccepted {
        let hidden = try run(
          "UPDATE order_contacts SET is_hidden = 1 WHERE collaborative_order = $1 AND entered_by = $2 RETURNING id",
          orderID(notedAs: seat.room.name), seat.participant)
        if hidden.isEmpty || canHide { try add(seat, to: member, in: circle) } else { endedRooms.append(seat.room) }
      }
    }
    for room in endedRooms { try run("DELETE FROM circle_seats WHERE room = $1 AND member = $2", room, member.id) }
  }

  /// Gives a member the seats, the note and the address of their twin.
  ///
  /// - Throws: `limit_exceeded` if the two notes do not fit into one.
  package func merge(_ twin: Circle.Member, into member: Circle.Member, of circle: Circle) throws {
    try importProfiles(of: circle)
    let (own, theirs) = try (dietaryNote(of: member, in: circle), dietaryNote(of: twin, in: circle))
    let note = (own.noteLines + theirs.noteLines.filter { !own.noteLines.contains($0) }).joined(separator: "\n")
    guard note.unicodeScalars.count <= TextRule.note.maxLength else {
      throw RecordRejection(
        .limitExceeded, "the two dietary notes have more than \(TextRule.note.maxLength) characters: shorten one first")
    }
    try changeAudiences(in: circle) { _, audience in
      if audience.contains(twin.id), !audience.contains(member.id) { audience.append(member.id) }
    }
    let other = try profile(of: twin, in: circle)
    try changeProfile(of: member, in: circle) { profile in
      (profile.dietaryNote, profile.contact) = (note, other.contact ?? profile.contact)
      guard let used = other.addressUsedAt, used >= profile.addressUsedAt ?? used else { return }
      // A correction cannot replace its original.
      guard try profile.address == nil || other.address.flatMap(contact(withID:))?.addressSource == nil else { return }
      (profile.address, profile.addressUsedAt) = (other.address, used)
    }
    // A customer's seats follow their number.
    if twin.phone == nil { for seat in try seats(of: twin, in: circle) { try add(seat, to: member, in: circle) } }
  }

  /// A seat that they have in that room stays.
  private func add(_ seat: Circle.Seat, to member: Circle.Member, in circle: Circle) throws {
    try run(
      "INSERT INTO circle_seats (room, member, circle, participant) VALUES ($1, $2, $3, $4) ON CONFLICT DO NOTHING",
      seat.room, member.id, circle.id, seat.participant)
  }
}

extension OwnCircles {
  /// Brings a merge into the running order: the member gets both notes, and the twin leaves unless they have dishes or host it.
  ///
  /// - Parameter twin: the seat that the twin had in it.
  func finishMerge(in circle: Circle, of visitor: Visitor, twin: Circle.Seat?) async throws {
    let now = directory.now()
    guard let member = circle[visitor],
      let own = try await directory.store.readRecords({ try $0.runningSeat(of: member, in: circle, at: now) }),
      let state = try await reachableOrder(in: own.room), !state.status.isTerminal,
      state.participant(own.participant) != nil
    else { return }
    let view = try await orders.ask(nil, inOrderOf: own.room)
    _ = try await orders.restoreDietaryNote(of: member.id, in: circle, as: own.participant, to: view)
    guard let id = twin?.participant, id != own.participant, id != state.owner,
      !state.items.contains(where: { $0.addedBy == id })
    else { return }
    try await orders.dismiss(id, from: own.room)
  }
}

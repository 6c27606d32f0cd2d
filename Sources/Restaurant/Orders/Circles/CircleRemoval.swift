package import Customers
import Ordering
import RecordCore
package import RecordTypes
package import RoomCore
import Store
package import Tenants

/// Why somebody is no longer in a circle.
package enum CircleDeparture: Sendable {
  case left
  /// By the route of a visit, whose clients expect to stay in the running order.
  case leftSavedGroup
  /// The links into the circle and into its running order end, because they may know them.
  case removed
  /// By a request that names phone numbers. The order's invitations stay, because its sender may have given them to guests.
  case removedByNumber
}

private struct CircleRemoval: Sendable {
  let before, after: Circle
  let gone: [Circle.Member]
  /// Theirs in the running order.
  let seats: [Circle.Seat]
  let departure: CircleDeparture
}

extension CollaborativeOrders {
  /// Makes a change by which people lose their seats in a running order.
  ///
  /// They leave the room first: if it cannot be reached, nothing has changed and the request can be repeated. They leave it
  /// again afterwards, because they may have come back in between.
  ///
  /// - Parameter change: also returns the seats that it has ended.
  func write<Result: Sendable>(
    _ tenant: TenantID, dismissing seats: @escaping @Sendable (any RecordTransaction) throws -> [Circle.Seat],
    _ change: @escaping @Sendable (TenantTurn) throws -> (Result, [Circle.Seat])
  ) async throws -> Result {
    for seat in try await directory.store.readRecords(seats) { try await dismiss(seat.participant, from: seat.room) }
    let (result, ended) = try await directory.write(tenant) { try change($0) }
    for seat in ended { try await dismiss(seat.participant, from: seat.room) }
    return result
  }

  /// Takes people out of a circle and out of its running order.
  @discardableResult
  package func removeMembers(
    _ tenant: TenantID, of id: String, by staff: StaffMember? = nil, if condition: Precondition = .none,
    _ remove: @escaping @Sendable (inout Circle, _ now: Timestamp) throws -> CircleDeparture
  ) async throws -> Circle {
    let now = directory.now()
    @Sendable func plan(in records: any RecordTransaction) throws -> CircleRemoval {
      let before = try records.requireCircle(tenant, id)
      try condition.check(before.version)
      var circle = before
      let departure = try remove(&circle, now)
      let gone = before.members.filter { circle[id: $0.id] == nil }
      let seats =
        departure == .leftSavedGroup ? [] : try gone.compactMap { try records.runningSeat(of: $0, in: before, at: now) }
      return CircleRemoval(before: before, after: circle, gone: gone, seats: seats, departure: departure)
    }
    return try await write(tenant) { records in
      try plan(in: records).seats
    } _: { records in
      let removal = try plan(in: records)
      // Or the copies of their address in orders of 0.5.0 would pass for those of others.
      try records.importProfiles(of: removal.before)
      try records.update(removal.after, from: removal.before)
      if removal.departure == .left || removal.departure == .leftSavedGroup {
        try records.noteLeavers(removal.gone, of: removal.after)
      } else if removal.gone.contains(where: { $0.status == .accepted }) {
        try records.withdrawInvitations(to: removal.after)
        if removal.departure == .removed, let room = removal.before.activeRoom {
          try records.run(
            "UPDATE invitations SET withdrawn_at = $2 WHERE session_id = $1 AND withdrawn_at IS NULL", room, now)
        }
      }
      try records.log(StaffAction(.circleChanged, id), by: staff, at: now)
      return (removal.after, removal.seats)
    }
  }
}

import Billing
import Customers
package import Ordering
import RecordCore
import RecordTypes
package import RoomCore
import Store

/// The outcome of a reminder.
package struct Reminder: Equatable, Sendable {
  /// Who has not chosen yet and is told so.
  package let told: [ParticipantID]
  /// Who has not chosen either, and cannot be reached.
  package let missed: [ParticipantID]
}

extension Notices {
  /// How long a host must wait before the next reminder.
  package static let reminderPause = Duration.seconds(120)

  /// Asks those who have not chosen yet, and members of the order's circle who have not come.
  ///
  /// - Parameter state: the order's present state.
  /// - Throws: `order_not_found` if the records do not know the order, `order_ended`, `limit_exceeded`.
  package func remind(_ state: CollaborativeOrder, in room: RoomID) async throws -> Reminder {
    let (now, id) = (directory.now(), CollaborativeOrderRecord(room: room, state).id)
    guard !state.status.isTerminal else { throw RecordRejection(.orderEnded, "the order is \(state.status.rawValue)") }
    // The room may have reported its beginning just now.
    try await directory.carts.project(room)
    return try await directory.write(state.tenant) { records in
      guard let order = try records.collaborativeOrder(state.tenant, id) else {
        throw RecordRejection(.orderNotFound, "the records do not know this order")
      }
      let isFirst = try records.run(
        """
        UPDATE collaborative_orders SET reminded_at = $2 WHERE id = $1 AND (reminded_at IS NULL OR reminded_at <= $3)
        RETURNING id
        """, id, now, now.advanced(by: .zero - Self.reminderPause))
      guard !isFirst.isEmpty else {
        throw RecordRejection(.limitExceeded, "they were reminded less than two minutes ago")
      }
      let waiting = state.undecided
      let told = try waiting.filter { try records.canReach($0, of: order, about: .choose, at: now) }
      try records.notify(.choose, of: order, to: waiting, at: now)
      if order.isForMembers { try records.notifyAbsent(.choose, from: order, at: now) }
      return Reminder(told: told, missed: waiting.filter { !told.contains($0) })
    }
  }
}

extension CollaborativeOrder {
  /// Participants without a dish who have not said that they are done. The host places the order in any case.
  fileprivate var undecided: [ParticipantID] {
    let eaters = Set(items.map(\.addedBy))
    return participants.filter { !$0.isReady && $0.id != owner && !eaters.contains($0.id) }.map(\.id)
  }
}

extension RecordTransaction {
  /// Tells members of an order's circle who do not take part.
  func notifyAbsent(_ kind: NoticeKind, from order: CollaborativeOrderRecord, at now: Timestamp) throws {
    let (customers, guests) = try (Set(participants(of: order).map(\.phone)), Set(seats(in: order.room).values))
    let circle = try requireCircle(order.tenant, order.circle)
    let absent = circle.activeMembers.filter { !guests.contains($0.id) && $0.phone.map(customers.contains) != true }
    try notify(kind, of: circle, order: order.id, to: absent, at: now)
  }

  /// Whether a browser of theirs gets notices of this kind, or the tenant's servers may send a message.
  fileprivate func canReach(
    _ participant: ParticipantID, of order: CollaborativeOrderRecord, about kind: NoticeKind, at now: Timestamp
  ) throws -> Bool {
    var subscriptions = try subscriptions(of: .participant(participant, in: order.room))
    if let phone = try self.participant(participant, of: order)?.phone, try mayNotify(phone, of: order.tenant, at: now)
    {
      if try sendsMessages(order.tenant) { return true }
      subscriptions += try self.subscriptions(of: .customer(phone, of: order.tenant))
    }
    return subscriptions.contains { $0.kinds.contains(kind) }
  }
}

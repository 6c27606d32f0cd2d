package import Billing
import Customers
import Ordering
import RecordCore
package import RecordTypes
package import RoomCore
package import Store

extension RecordTransaction {
  /// Tells participants of an order. Call this in the transaction that causes it, so that they are told if and only if
  /// that transaction commits.
  ///
  /// It only writes a row for each of them. A worker finds out how they can be reached.
  package func notify(
    _ kind: NoticeKind, of order: CollaborativeOrderRecord, to participants: some Sequence<ParticipantID>,
    at now: Timestamp
  ) throws {
    let phones = try phones(in: order)
    for participant in participants {
      var phone = phones[participant]
      // A host can repeat these at will, and each may be a text message.
      if kind == .choose || kind == .deadline, let number = phone,
        try count(.notices(order.tenant, to: number), at: now) != nil
      {
        phone = nil
      }
      try add(
        Notice(
          kind: kind, tenant: order.tenant, subject: order.id, participant: (order.room, participant),
          phone: phone, circle: order.isForMembers ? order.circle : nil, at: now))
    }
  }

  /// Tells everybody who gets something from a placed order.
  func notify(_ kind: NoticeKind, of placed: PlacedOrder, at now: Timestamp) throws {
    try expect { _ = try placed.collaborativeOrder.map($0.participants(ofCart:)) }
    if let id = placed.collaborativeOrder, let order = try collaborativeOrder(placed.tenant, id), !order.isOfCounter {
      return try notify(kind, of: order, to: order.eaters(of: placed), at: now)
    }
    guard case .customer(let phone) = placed.orderer else { return }
    try add(
      Notice(
        kind: kind, tenant: placed.tenant, subject: placed.id, participant: nil, phone: phone, circle: nil, at: now))
  }
}

extension CollaborativeOrder {
  /// All but the owner; and the owner, too, if the deadline has placed the order.
  var participantsWhoDidNotPlaceIt: [ParticipantID] {
    let isByDeadline = deadline.map { $0 <= finalizedAt ?? updatedAt } ?? false
    return participants.map(\.id).filter { isByDeadline || $0 != owner }
  }
}

extension CollaborativeOrderRecord {
  /// Who gets something from one of the order's placed orders.
  fileprivate func eaters(of placed: PlacedOrder) -> [ParticipantID] {
    guard let state else { return [] }
    return state.share(of: placed).map { [$0.participant] } ?? state.participants.map(\.id)
  }
}

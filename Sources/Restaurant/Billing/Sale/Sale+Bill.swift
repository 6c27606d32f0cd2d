import Ordering
package import RecordTypes
package import RoomCore

extension Sale {
  package var isBillChanged: Bool { bill != storedBill }

  /// - Throws: `bill_not_found`.
  package func requireBill() throws(RecordRejection) -> OrderBill {
    guard let bill else { throw .noBill }
    return bill
  }

  /// Changes the bill, if there is one. Refunds, the kitchen and the sitting follow.
  ///
  /// - Parameter refundDelay: how long refunds wait, because the change may be a mistake.
  package mutating func changeBill(
    at now: Timestamp, refundDelay: Duration = .zero, _ change: (inout OrderBill) throws -> Void
  ) rethrows {
    guard var changed = bill else { return }
    try change(&changed)
    applyBill(changed, at: now, refundDelay: refundDelay)
  }

  /// Each new or changed bill passes here.
  mutating func applyBill(_ changed: OrderBill, at now: Timestamp, refundDelay: Duration = .zero) {
    var new = changed
    let startsKitchen = new.settle(at: now, refundDelay: refundDelay)
    guard new != bill else { return }
    if let old = bill {
      new.closePages(since: old, at: now, delay: refundDelay)
      new.touch(at: now)
      if startsKitchen { notify(.placed, participants) }
    }
    bill = new
    // After lost commits a room can report its end again, which places its orders before they are paid.
    if startsKitchen, orders.isEmpty { pending.placesOrders = true }
    pending.changesSitting = true
    if new.status == .settled { endSitting(as: new.writtenOff > .zero ? .cleared : .paid, at: now) }
  }

  /// Cancels an order that the kitchen has not got, for its host.
  ///
  /// - Throws: `bill_not_found`, `invalid_transition`.
  package mutating func cancelAsHost(at now: Timestamp) throws(RecordRejection) {
    let old = try requireBill()
    guard old.placedAt == nil else {
      throw RecordRejection(.invalidTransition, "the kitchen has begun; only the restaurant can cancel the order")
    }
    // Who orders alone needs no reason, and has not heard of a host.
    if old.status != .cancelled, participants.count != 1 {
      recordCancellation(because: CommonReason.hostCancelled.rawValue, by: old.host)
    }
    changeBill(at: now) { $0.cancel(at: now) }
  }

  /// Decides about shares that were not paid in time.
  ///
  /// - Parameter isCertain: whether the providers have reported on all open payments.
  package mutating func expireBill(isCertain: Bool, at now: Timestamp) throws(RecordRejection) {
    let old = try requireBill()
    changeBill(at: now) { $0.expire(at: now, isCertain: isCertain) }
    let new = try requireBill()
    if new.status == .cancelled, old.status != .cancelled { recordCancellation(because: CommonReason.notPaid.rawValue) }
    if new.owed(by: new.host) > old.owed(by: new.host) { notify(.due, [new.host]) }
  }

  /// Tells the guests that the kitchen will not get their order.
  mutating func recordCancellation(because reason: String?, by host: ParticipantID? = nil) {
    guard !carts.isEmpty else { return }
    carts[0].reason = reason
    pending.changedCarts.insert(carts[0].id)
    notify(.cancelled, participants.filter { $0 != host })
  }

  /// A bill with a deadline, or one that the kitchen waits for, has a single cart.
  private var participants: [ParticipantID] { carts.first?.state?.participants.map(\.id) ?? [] }

  private mutating func notify(_ kind: NoticeKind, _ participants: [ParticipantID]) {
    if let cart = carts.first { pending.notifications.append(.participants(kind, cart, participants)) }
  }
}

extension RecordRejection {
  static let nothingOwedByParticipant = RecordRejection(.nothingOwed, "there is nothing to pay for this participant")
  package static let noBill = RecordRejection(
    .billNotFound, "there is no bill: the order is not final, or nothing is paid here")
}

import Ordering
package import RecordTypes
package import RoomCore

/// These do nothing to a sale without a sitting.
extension Sale {
  package init(_ view: SittingView) {
    self.init(
      id: view.sitting.id.name, carts: view.rounds.map(\.order), orders: view.rounds.flatMap(\.placed),
      sitting: view.sitting, bill: view.bill)
  }

  package var rounds: [PlacedRound] {
    guard let sitting else { return [] }
    let placed = Dictionary(grouping: orders, by: \.collaborativeOrder)
    return zip(sitting.rounds, carts).compactMap { round, cart in
      cart.state.map {
        PlacedRound(round, order: cart, state: $0, placed: placed[cart.id] ?? [])
      }
    }
  }

  package var sittingView: SittingView? { sitting.map { SittingView(sitting: $0, rounds: rounds, bill: bill) } }

  /// For a change that leaves the shares as they are.
  package mutating func changeSitting(_ change: (inout Sitting) throws -> Void) rethrows {
    guard var changed = sitting else { return }
    try change(&changed)
    (sitting, pending.changesSitting) = (changed, true)
  }

  /// Tells the others at the table that somebody has begun a round.
  package mutating func beginRound(_ cart: CollaborativeOrderRecord, by host: ParticipantID, at now: Timestamp) {
    changeSitting { $0.noteActivity(at: now) }
    pending.notifications.append(.participants(.round, cart, rounds.guests.filter { $0 != host }))
  }

  /// Asks staff for the bill, and tells the others who have to pay.
  ///
  /// - Throws: `sitting_ended`, `nothing_owed`.
  package mutating func requestBill(by guest: ParticipantID, at now: Timestamp) throws {
    try changeSitting { try $0.requestBill(at: now) }
    guard let bill, let last = rounds.last(where: { !$0.isTakenByStaff }) else { return }
    let owing = rounds.guests.filter { $0 != guest && bill.owed(by: $0) > .zero }
    pending.notifications.append(.participants(.due, last.order, owing))
  }

  /// Frees the table. What is not paid stays on the bill.
  package mutating func endSitting(as ending: Sitting.Ending, at now: Timestamp) {
    guard sitting?.isOpen == true else { return }
    changeSitting { ($0.ending, $0.endedAt) = (ending, now) }
    pending.freesTable = true
    requestInvoice()
  }

  /// Undoing a payment gives the party its table back only at once, because it may have gone.
  package func reopensSitting(at now: Timestamp) -> Bool {
    isBillChanged && bill?.status == .open && sitting?.wasPaid(within: .seconds(60), at: now) == true
  }

  /// Puts a final cart on the sitting's bill, and gives it to the kitchen.
  ///
  /// - Parameters:
  ///   - takesPayments: whether the restaurant does.
  ///   - isShared: whether the guests share the lines of `ParticipantID.table`.
  package mutating func addRound(
    _ cart: CollaborativeOrderRecord, takesPayments: Bool, isShared: Bool = false, at now: Timestamp
  ) {
    guard sitting != nil else { return }
    let sharers = isShared ? sittingView?.stayingGuests : nil
    changeSitting { sitting in
      var round = Sitting.Round(order: cart.id, isTakenByStaff: cart.isOfCounter, sharedBy: sharers)
      let number = sitting.roundNumber(of: cart.room)
      if number != cart.room.round { (round.number, sitting.roomCount) = (number, number) }
      sitting.add(round, at: now)
      if takesPayments, cart.state?.total ?? .zero > .zero { sitting.hasBill = true }
    }
    carts.append(cart)
    pending.placesOrders = true
    divide(after: cart.id, at: now)
  }

  /// - Throws: `split_fixed`.
  package mutating func changeDivision(to division: Division, at now: Timestamp) throws(RecordRejection) {
    guard sittingView?.isSplitFixed != true else {
      throw RecordRejection(.splitFixed, "somebody has paid already, so the split stays as it is")
    }
    changeSitting { $0.division = division }
    divide(at: now, compactsLedger: true)
  }

  /// Makes the bill ask for the current shares of the rounds.
  ///
  /// - Parameter cart: the id of the round that is new or has changed.
  mutating func divide(
    after cart: String? = nil, at now: Timestamp, refundDelay: Duration = .zero, compactsLedger: Bool = false
  ) {
    guard let view = sittingView else { return }
    if !view.isSplitFixed { changeSitting { $0.shareRounds(among: view.rounds.presentGuests) } }
    let (rounds, round) = (rounds, carts.firstIndex { $0.id == cart })
    changeSitting { if !view.isSplitFixed { $0.division.divide(rounds) } }
    guard let sitting, sitting.hasBill, let host = rounds.guests.first ?? rounds.people.first else { return }
    var bill = bill ?? OrderBill(of: sitting, in: rounds.currency, host: host, at: now)
    let shares = sitting.division.shares(of: rounds)
    bill.setTipsCancelled(rounds.allSatisfy(\.isCancelled), at: now)
    // One by one, so that the bill lists people in the order in which they came.
    for person in rounds.people {
      let difference = (shares[person] ?? .zero) - bill.due(of: person)
      guard difference != .zero else { continue }
      bill.reprice(person, by: difference, inRound: round, at: now)
    }
    if compactsLedger { bill.compactLedger(at: now) }
    applyBill(bill, at: now, refundDelay: refundDelay)
  }
}

extension OrderBill {
  /// A sitting's bill, without dues. The kitchen does not wait for it.
  fileprivate init(of sitting: Sitting, in currency: Currency, host: ParticipantID, at now: Timestamp) {
    self.init(
      id: sitting.id.name, tenant: sitting.tenant, room: sitting.id, currency: currency, host: host,
      terms: PaymentTerms(isOfSitting: true), placedAt: now, createdAt: now, updatedAt: now)
  }
}

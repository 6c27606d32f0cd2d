import Ordering
package import RecordTypes
package import RoomCore

/// A party changes tables. Its rooms keep their names.
extension Sale {
  /// The kitchen's tickets follow.
  package mutating func move(to table: String, at now: Timestamp) {
    changeSitting { sitting in
      sitting.table = table
      sitting.noteActivity(at: now)
    }
    let (id, rounds) = (id, sitting?.rounds ?? [])
    changeOrders(at: now) { order in
      (order.sitting, order.tableName) = (id, table)
      order.roundNumber = rounds.first { $0.order == order.collaborativeOrder }?.number
    }
    // The bill's event has the table.
    bill?.touch(at: now)
  }

  /// Whether money has moved or may be on its way, so that its bill must stay.
  package var hasPayments: Bool {
    guard let bill else { return false }
    return bill.hasMovedMoney || bill.payments.contains { $0.method != .cash }
  }

  /// Takes over the rounds of another sitting, which ends. The other's bill is cancelled, and must then be deleted.
  ///
  /// - Parameter other: has neither payments nor invoices.
  /// - Throws: `limit_exceeded`, `invalid_transition`.
  package mutating func merge(_ other: inout Sale, at now: Timestamp) throws(RecordRejection) {
    guard let own = sitting, let theirs = other.sitting, own.hasRounds, theirs.hasRounds,
      Set((orders + other.orders).map(\.currency)).count <= 1
    else {
      throw RecordRejection(.invalidTransition, "only tables that pay at the end, in one currency, can be merged")
    }
    guard own.rounds.count + theirs.rounds.count <= Sitting.maxRounds else {
      throw RecordRejection(.limitExceeded, "a sitting has at most \(Sitting.maxRounds) rounds")
    }
    let isSplitFixed = sittingView?.isSplitFixed == true
    changeSitting { sitting in
      // A split among one party would leave the other out.
      if !isSplitFixed { sitting.division.split = nil }
      sitting.roomCount += theirs.roomCount
      sitting.hasBill = own.hasBill || theirs.hasBill
      for index in sitting.rounds.indices { sitting.rounds[index].isBeforeMerge = true }
    }
    divide(at: now)
    orders += other.orders
    // One by one, so that the ledger has each round's dues.
    for (var round, cart) in zip(theirs.rounds, other.carts) {
      round.isBeforeMerge = true
      round.number = own.roomCount + (round.number ?? cart.room.round)
      changeSitting { $0.add(round, at: now) }
      carts.append(cart)
      divide(after: cart.id, at: now)
    }
    takeOverArrangements(of: theirs.division, other.bill, isSplitFixed: isSplitFixed, at: now)
    other.orders = []
    other.changeBill(at: now) { $0.cancel(at: now) }
    other.changeSitting { ($0.rounds, $0.division, $0.hasBill, $0.mergedInto) = ([], Division(), false, own.id) }
    other.endSitting(as: .cleared, at: now)
  }

  /// A party that joins keeps who pays for whom, and its tips.
  private mutating func takeOverArrangements(
    of division: Division, _ old: OrderBill?, isSplitFixed: Bool, at now: Timestamp
  ) {
    let payers = division.payers.sorted { $0.key < $1.key }
    if !isSplitFixed {
      changeSitting { sitting in
        for (guest, payer) in payers {
          sitting.division.payers = OrderLogic.payers(sitting.division.payers, after: payer, paysFor: guest, true)
        }
      }
      divide(at: now)
    }
    // A fixed split does not change, so there the payers take the shares over on the bill.
    let fixed =
      isSplitFixed ? payers.map { Cover(guest: $0.key, payer: $0.value, amount: division.parts[$0.key] ?? .zero) } : []
    guard let old else { return }
    changeBill(at: now) { bill in
      for cover in fixed + old.covers {
        let amount = min(cover.amount, bill.owed(by: cover.guest))
        if amount > .zero { bill.takeOver(amount, of: cover.guest, by: cover.payer, at: now) }
      }
      for person in old.people where bill.owed(by: person) > .zero {
        bill.addTip(old.tip(of: person), of: person, at: now)
      }
    }
  }
}

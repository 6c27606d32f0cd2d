import Ordering
package import RoomCore

/// A part of one guest's share that another has taken over.
struct Cover {
  let guest: ParticipantID
  let payer: ParticipantID
  /// Negative if it was given back.
  var amount: Money
}

extension OrderBill {
  /// Each payment in proportion posts a cover for each guest. With so many covers, a ledger gets no more of that.
  private static let maxProportionalCovers = 300

  /// Takes over unpaid shares.
  ///
  /// - Parameters:
  ///   - person: nil for everybody's.
  ///   - payer: nil for the host. Others may only cover at a table.
  package mutating func cover(_ person: ParticipantID? = nil, by payer: ParticipantID? = nil, at now: Timestamp) {
    let payer = payer ?? host
    for other in people where other != payer && (person == nil || person == other) {
      dropUnpaidTip(of: other, at: now)
      takeOver(owed(by: other), of: other, by: payer, at: now)
    }
  }

  /// Takes over a part of what the others owe, in proportion, so that none of them is singled out as having paid. In a long
  /// ledger it pays the largest debts first, which takes few entries.
  ///
  /// - Parameter tag: by which `returnCovers` finds them.
  mutating func coverDebts(_ amount: Money, by payer: ParticipantID, tag: CoverTag, at now: Timestamp) {
    guard amount > .zero else { return }
    let others = debtors.filter { $0 != payer }
    let debts = others.map { owed(by: $0) }
    guard !debts.isEmpty else { return }
    var rest = min(amount, debts.reduce(.zero, +))
    if ledger.covers.postedCount < Self.maxProportionalCovers {
      let parts = Apportionment.divide(rest, by: debts.map(\.minorUnits))
      for (other, part) in zip(others, parts) { takeOver(part, of: other, by: payer, tag: tag, at: now) }
      return
    }
    for (other, debt) in zip(others, debts).sorted(by: { $0.1 > $1.1 }) where rest > .zero {
      takeOver(min(rest, debt), of: other, by: payer, tag: tag, at: now)
      rest -= min(rest, debt)
    }
  }

  /// What the debtor has taken over and not paid moves directly, so that covers never form a chain. A cheaper share would
  /// not reach who has paid for it along one.
  ///
  /// - Parameter amount: at most what the debtor owes.
  mutating func takeOver(
    _ amount: Money, of debtor: ParticipantID, by payer: ParticipantID, tag: CoverTag? = nil, at now: Timestamp
  ) {
    guard amount > .zero else { return }
    var rest = amount
    let taken = covers.filter { $0.payer == debtor }
    if !taken.isEmpty {
      let unpaid = ledger.covers(at: debtPositions(of: debtor)).filter { $0.payer == debtor }
      rest -= transfer(unpaid, to: payer, atMost: rest, tag: tag, at: now)
      // Older ones are unpaid too, as far as the debt is more than the debtor's own share.
      let own = covers.reduce(due(of: debtor) + tip(of: debtor)) { $1.guest == debtor ? $0 - $1.amount : $0 }
      rest -= transfer(taken, to: payer, atMost: rest - max(.zero, own), tag: tag, at: now)
    }
    post(.cover, newCause(.cover, tag: tag), rest, from: .person(debtor), to: .person(payer), at: now)
  }

  /// - Returns: how much has moved to the new payer.
  private mutating func transfer(
    _ covers: [Cover], to payer: ParticipantID, atMost limit: Money, tag: CoverTag?, at now: Timestamp
  ) -> Money {
    var moved = Money.zero
    for cover in covers where moved < limit {
      let part = min(limit - moved, cover.amount, covered(for: cover.guest, by: cover.payer))
      uncover(part, of: cover, newCause(.movedUncover), at: now)
      post(.cover, newCause(.movedCover, tag: tag), part, from: .person(cover.guest), to: .person(payer), at: now)
      moved += part
    }
    return moved
  }

  /// Gives back covers whose money is gone.
  ///
  /// - Returns: how much that was.
  @discardableResult
  mutating func returnCovers(_ covers: [Cover], as tag: CoverTag, atMost limit: Money, at now: Timestamp) -> Money {
    var returned = Money.zero
    for cover in covers where returned < limit {
      let back = min(limit - returned, cover.amount, covered(for: cover.guest, by: cover.payer))
      uncover(back, of: cover, newCause(.uncover, tag: tag), at: now)
      returned += back
    }
    return returned
  }

  /// A cover cannot go back while its order is cancelled. If its payment was undone in that time, it goes back when the
  /// order counts again.
  ///
  /// - Parameter guest: nil for everybody's.
  mutating func returnUnfundedCovers(
    of guest: ParticipantID?, by payer: ParticipantID, atMost limit: Money, at now: Timestamp
  ) {
    let undone = payments.filter { $0.participant == payer && $0.status == .ended }.map { CoverTag.payment($0.id) }
    var rest = min(limit, owed(by: payer))
    guard rest > .zero, !undone.isEmpty, guest != payer else { return }
    let positions = Dictionary(grouping: ledger.positions(in: .person(guest ?? payer))) { entries[$0].coverTag }
    for tag in undone {
      let unfunded = ledger.covers(at: positions[tag] ?? []).filter { $0.payer == payer }
      rest -= returnCovers(unfunded, as: tag, atMost: rest, at: now)
    }
  }

  mutating func uncover(_ amount: Money, of cover: Cover, _ cause: String, at now: Timestamp) {
    post(.cover, cause, amount, from: .person(cover.payer), to: .person(cover.guest), at: now)
  }

  /// Those that stand, oldest first, one for each guest and payer.
  var covers: [Cover] { ledger.covers.standing }

  func covers(tagged tag: CoverTag, by payer: ParticipantID) -> [Cover] {
    let end = tag.suffix
    return ledger.covers(at: ledger.positions(in: .person(payer)).filter { entries[$0].cause.hasSuffix(end) })
  }

  /// Those that came back with a cancelled order or a price, newest first.
  func restoredCovers(by payer: ParticipantID) -> [Cover] {
    ledger.positions(in: .person(payer)).reversed().compactMap { position -> Cover? in
      let entry = entries[position]
      guard entry.amount > .zero else { return nil }
      if entry.has(.anyRoundCover, in: id) { return ledger.cover(at: position) }
      guard entry.kind == .correction, let guest = people.first(where: { entry.cause.hasSuffix(Self.mark(for: $0)) })
      else { return nil }
      return Cover(guest: guest, payer: payer, amount: entry.amount)
    }
  }

  /// Who has taken over each guest's share.
  package var coverers: [ParticipantID: ParticipantID] { Dictionary(covers.map { ($0.guest, $0.payer) }) { $1 } }

  /// How much of the payer's share is this guest's.
  func covered(for guest: ParticipantID, by payer: ParticipantID) -> Money {
    ledger.covers.standing(for: guest, by: payer).map(rest) ?? .zero
  }

  /// Without what was cancelled with the guest's order.
  func rest(of cover: Cover) -> Money {
    let mark = Self.mark(for: cover.guest)
    let corrections = ledger.totals(of: cover.payer).corrections
    return max(.zero, corrections.reduce(cover.amount) { $1.cause.hasSuffix(mark) ? $0 + $1.amount : $0 })
  }

  /// Ends the cause of a change to a payer's share that is about another participant's order.
  static func mark(for person: ParticipantID) -> String { "/for/\(person)" }

  /// Whether money from this participant would count. Otherwise it would only be sent back.
  package func needsMoney(from person: ParticipantID) -> Bool {
    owed(by: person) > .zero
      || covers.contains { $0.guest == person && rest(of: $0) > .zero && owed(by: $0.payer) > .zero }
  }

  /// Gives back what others have taken over beyond a guest's share.
  mutating func trimCovers(of guest: ParticipantID, cause: String, at now: Timestamp) {
    let all = covers
    let forOthers = all.reduce(Money.zero) { $1.payer == guest ? $0 + $1.amount : $0 }
    for cover in all.reversed() where cover.guest == guest {
      let back = min(forOthers - share(of: guest), rest(of: cover), share(of: cover.payer))
      uncover(back, of: cover, "\(cause)/uncover/\(entries.count)", at: now)
    }
  }
}

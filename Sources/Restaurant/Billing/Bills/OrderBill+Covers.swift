import Ordering
package import RoomCore

/// A part of one guest's share that another has taken over.
struct Cover {
  let guest: ParticipantID
  let payer: ParticipantID
  /// Negative if it was given back.
  var amount: Money
}

/// Two guests can cover each other, so the direction of an entry does not say whose share it is. Its cause does: the prefix `cover`
/// takes a share over, as does `compacted` in a compacted ledger. Any other gives it back.
extension OrderBill {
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

  /// Takes over a part of what the others owe, in proportion, so that none of them is singled out as having paid.
  ///
  /// - Parameter tag: by which `returnCovers` finds them.
  mutating func coverInProportion(_ amount: Money, by payer: ParticipantID, tag: String, at now: Timestamp) {
    guard amount > .zero else { return }
    let others = debtors.filter { $0 != payer }
    let debts = others.map { owed(by: $0) }
    guard !debts.isEmpty else { return }
    let parts = Apportionment.divide(min(amount, debts.reduce(.zero, +)), by: debts.map(\.minorUnits))
    for (other, part) in zip(others, parts) { takeOver(part, of: other, by: payer, tag: tag, at: now) }
  }

  /// - Parameter amount: at most what the debtor owes.
  mutating func takeOver(
    _ amount: Money, of debtor: ParticipantID, by payer: ParticipantID, tag: String? = nil, at now: Timestamp
  ) {
    let end = tag.map(Self.suffix) ?? ""
    var rest = amount
    // What the debtor has taken over and not paid moves directly, so that covers never form a chain.
    for cover in covers(in: debtEntries(of: debtor)) where cover.payer == debtor {
      let part = min(cover.amount, rest)
      uncover(part, of: cover, newCause(.movedUncover), at: now)
      post(.cover, newCause(.movedCover) + end, part, from: .person(cover.guest), to: .person(payer), at: now)
      rest -= part
    }
    post(.cover, newCause(.cover) + end, rest, from: .person(debtor), to: .person(payer), at: now)
  }

  /// Gives back covers whose money is gone.
  mutating func returnCovers(tagged tag: String, atMost limit: Money, at now: Timestamp) {
    guard limit > .zero else { return }
    let end = Self.suffix(for: tag)
    var rest = limit
    for cover in covers(in: entries.indices.filter { entries[$0].cause.hasSuffix(end) }) {
      let back = min(rest, cover.amount, covered(for: cover.guest, by: cover.payer))
      uncover(back, of: cover, newCause(.uncover) + end, at: now)
      rest -= back
    }
  }

  private static func suffix(for tag: String) -> String { "\(LedgerEntry.tagMarker)\(tag)" }

  mutating func uncover(_ amount: Money, of cover: Cover, _ cause: String, at now: Timestamp) {
    post(.cover, cause, amount, from: .person(cover.payer), to: .person(cover.guest), at: now)
  }

  /// Those that stand, oldest first, one for each guest and payer.
  var covers: [Cover] { covers(in: entries.indices) }

  private func covers(in range: some Sequence<Int>) -> [Cover] {
    var sums: [Cover] = []
    for cover in range.lazy.compactMap({ self.postedCover(at: $0) }) {
      let same = sums.firstIndex { $0.guest == cover.guest && $0.payer == cover.payer }
      if let same { sums[same].amount += cover.amount } else { sums.append(cover) }
    }
    return sums.filter { $0.amount > .zero }
  }

  /// Nil unless this entry is the second of a cover's two.
  func postedCover(at index: Int) -> Cover? {
    let entry = entries[index]
    guard entry.kind == .cover, entry.amount < .zero, index > 0, case .person(let from) = entry.account,
      case .person(let to) = entries[index - 1].account
    else { return nil }
    let isTaken = entry.has(.cover, in: id) || entry.has(.compacted, in: id)
    return isTaken
      ? Cover(guest: from, payer: to, amount: .zero - entry.amount)
      : Cover(guest: to, payer: from, amount: entry.amount)
  }

  /// Who has taken over each guest's share.
  package var coverers: [ParticipantID: ParticipantID] { Dictionary(covers.map { ($0.guest, $0.payer) }) { $1 } }

  /// How much of the payer's share is this guest's.
  func covered(for guest: ParticipantID, by payer: ParticipantID) -> Money {
    covers.first { $0.guest == guest && $0.payer == payer }.map(rest) ?? .zero
  }

  /// Without what was cancelled with the guest's order.
  func rest(of cover: Cover) -> Money {
    let mark = Self.mark(for: cover.guest)
    return max(.zero, cover.amount + sum { $0.account == .person(cover.payer) && $0.cause.hasSuffix(mark) })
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

extension LedgerEntry {
  fileprivate static let tagMarker = "/with/"

  /// Whether it belongs to a cover that somebody has asked for, and that does not follow from a payment or a discount.
  var isChosenCover: Bool { kind == .cover && !cause.contains(Self.tagMarker) }
}

import Ordering
import RoomCore

/// Who has paid for which round of a sitting. The ledger says so: dues name their round, and a cover is for what its guest
/// owed at that time.
extension OrderBill {
  /// Passes a change of a guest's due for a round on to those who have taken over that round. So its refund goes to who
  /// has paid for it, and undoing the change charges them again. Call it before the due changes.
  mutating func moveCovers(of guest: ParticipantID, inRound round: Int, by difference: Money, at now: Timestamp) {
    let (due, spans) = coveredSpans(of: guest, inRound: round)
    let changed = min(due, due + difference)..<max(due, due + difference)
    let (returned, retaken) = (CausePrefix.roundUncover(round), CausePrefix.roundCover(round))
    var left = changed.upperBound - changed.lowerBound
    for span in spans {
      let cover = span.cover
      let overlap = span.range.clamped(to: changed)
      var amount = min(left, overlap.upperBound - overlap.lowerBound)
      if difference < .zero {
        amount = min(amount, covered(for: guest, by: cover.payer), share(of: cover.payer))
        uncover(amount, of: cover, newCause(returned), at: now)
      } else {
        let moves = ledger.positions(in: .person(guest))
          .filter { entries[$0].has(returned, in: id) || entries[$0].has(retaken, in: id) }
          .compactMap { ledger.cover(at: $0) }.filter { $0.guest == guest && $0.payer == cover.payer }
        amount = min(amount, moves.reduce(.zero) { $0 - $1.amount })
        post(.cover, newCause(retaken), amount, from: .person(guest), to: .person(cover.payer), at: now)
        returnUnfundedCovers(of: guest, by: cover.payer, atMost: amount, at: now)
      }
      left -= amount
    }
  }

  /// Replays a guest's entries for their due for a round, and the parts of it that others have taken over.
  private func coveredSpans(of guest: ParticipantID, inRound round: Int) -> (due: Money, spans: [RoundReplay.Span]) {
    let (ofRound, positions) = (CausePrefix.round(round).text(in: id), ledger.positions(in: .person(guest)))
    guard positions.contains(where: { entries[$0].kind == .cover }),
      let first = ledger.positions(in: .sales).first(where: { entries[$0].cause.hasPrefix(ofRound) })
    else { return (.zero, []) }
    // The account that gets an amount has the first of its two entries.
    let start = entries[first].amount < .zero ? first - 1 : first
    var (replay, balance) = (RoundReplay(), Money.zero)
    for position in positions {
      let entry = entries[position]
      balance += entry.amount
      guard position >= start else { continue }
      if let cover = ledger.cover(at: position), cover.guest == guest {
        if entry.has(.movedUncover, in: id) {
          let debt = debtPositions(of: cover.payer, before: position)
          replay.detachSpans(of: cover.payer, unpaidSince: debt.first ?? position)
        } else if entry.has(.movedCover, in: id) {
          replay.attachSpans(to: cover, at: position)
        } else if cover.amount > .zero, !entry.has(.anyRoundCover, in: id) {
          replay.pending.append(cover)
        }
      }
      if entry.kind == .due, entry.cause.hasPrefix(ofRound) { replay.due += entry.amount }
      if balance <= .zero { replay.addPendingSpans(at: position) }
      if entry.kind == .payment { replay.applyPayment(isReversal: entry.amount > .zero, clearsDebt: balance <= .zero) }
    }
    return (replay.due, replay.spans)
  }
}

/// One guest's due for one round, at some position in the ledger.
private struct RoundReplay {
  /// A part of the due, which another has taken over.
  struct Span {
    let cover: Cover
    let range: Range<Money>
    /// Where in the ledger it became the payer's.
    let position: Int
  }

  var due = Money.zero
  /// Covers of a part of the guest's debt. Which rounds they are for is only settled when all of it is paid or covered.
  var pending: [Cover] = []
  private(set) var spans: [Span] = []
  /// Up to where the due is paid or covered; nil if that is unknown.
  private var settled: Money?
  /// Spans on their way from one payer to the next.
  private var detached: [Span] = []

  /// The covers span from what was paid or covered before up to what is due now.
  mutating func addPendingSpans(at position: Int) {
    guard !pending.isEmpty else { return }
    var highest = due
    for cover in pending.reversed() {
      let lowest = max(highest - cover.amount, settled ?? highest - cover.amount)
      guard lowest < highest else { continue }
      spans.append(Span(cover: cover, range: lowest..<highest, position: position))
      highest = lowest
    }
    (pending, settled) = ([], due)
  }

  mutating func detachSpans(of payer: ParticipantID, unpaidSince start: Int) {
    detached = spans.filter { $0.cover.payer == payer && $0.position >= start }
    spans.removeAll { $0.cover.payer == payer && $0.position >= start }
    settled = detached.first?.range.lowerBound ?? settled
  }

  mutating func attachSpans(to cover: Cover, at position: Int) {
    spans += detached.map { Span(cover: cover, range: $0.range, position: position) }
    settled = detached.last?.range.upperBound ?? settled
  }

  mutating func applyPayment(isReversal: Bool, clearsDebt: Bool) {
    if clearsDebt { settled = due } else if isReversal { settled = nil }
  }
}

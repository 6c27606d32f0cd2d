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
        let moves = entries.indices.filter { entries[$0].has(returned, in: id) || entries[$0].has(retaken, in: id) }
          .compactMap { self.postedCover(at: $0) }.filter { $0.guest == guest && $0.payer == cover.payer }
        amount = min(amount, moves.reduce(.zero) { $0 - $1.amount })
        post(.cover, newCause(retaken), amount, from: .person(guest), to: .person(cover.payer), at: now)
      }
      left -= amount
    }
  }

  /// Replays the ledger for a guest's due for a round, and the parts of it that others have taken over.
  private func coveredSpans(of guest: ParticipantID, inRound round: Int) -> (due: Money, spans: [RoundReplay.Span]) {
    let ofRound = CausePrefix.round(round).text(in: id)
    guard entries.contains(where: { $0.kind == .cover }),
      let start = entries.firstIndex(where: { $0.cause.hasPrefix(ofRound) })
    else { return (.zero, []) }
    var replay = RoundReplay()
    var balances: [ParticipantID: Money] = [:]
    for (index, entry) in entries.enumerated() {
      guard case .person(let person) = entry.account else { continue }
      balances[person, default: .zero] += entry.amount
      guard index >= start else { continue }
      if let cover = postedCover(at: index), cover.guest == guest {
        if entry.has(.movedUncover, in: id) {
          replay.detachUnpaidSpans(of: cover.payer)
        } else if entry.has(.movedCover, in: id) {
          replay.attachSpans(to: cover)
        } else if cover.amount > .zero, !entry.has(.anyRoundCover, in: id) {
          replay.pending.append(cover)
        }
      }
      let owesNothing = balances[person, default: .zero] <= .zero
      if owesNothing { replay.markSpansPaid(by: person) }
      guard person == guest else { continue }
      if entry.kind == .due, entry.cause.hasPrefix(ofRound) { replay.due += entry.amount }
      if owesNothing { replay.addPendingSpans { balances[$0, default: .zero] <= .zero } }
      if entry.kind == .payment { replay.applyPayment(isReversal: entry.amount > .zero, clearsDebt: owesNothing) }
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
    var isPaid = false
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
  mutating func addPendingSpans(hasPaid: (ParticipantID) -> Bool) {
    guard !pending.isEmpty else { return }
    var highest = due
    for cover in pending.reversed() {
      let lowest = max(highest - cover.amount, settled ?? highest - cover.amount)
      guard lowest < highest else { continue }
      spans.append(Span(cover: cover, range: lowest..<highest, isPaid: hasPaid(cover.payer)))
      highest = lowest
    }
    (pending, settled) = ([], due)
  }

  mutating func detachUnpaidSpans(of payer: ParticipantID) {
    detached = spans.filter { $0.cover.payer == payer && !$0.isPaid }
    spans.removeAll { $0.cover.payer == payer && !$0.isPaid }
    settled = detached.first?.range.lowerBound ?? settled
  }

  mutating func attachSpans(to cover: Cover) {
    spans += detached.map { Span(cover: cover, range: $0.range) }
    settled = detached.last?.range.upperBound ?? settled
  }

  mutating func markSpansPaid(by payer: ParticipantID) {
    for index in spans.indices where spans[index].cover.payer == payer { spans[index].isPaid = true }
  }

  mutating func applyPayment(isReversal: Bool, clearsDebt: Bool) {
    if clearsDebt { settled = due } else if isReversal { settled = nil }
  }
}

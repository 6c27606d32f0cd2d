import Ordering
import RoomCore

/// Who has paid for which round of a sitting. The ledger says so: dues name their round, and a cover is for what its guest
/// owed at that time.
extension OrderBill {
  /// Begins the causes of what a round of a sitting has added to the dues, or taken off.
  func cause(ofRound round: Int) -> String { "\(id)/round/\(round)/" }

  /// Passes a change of a guest's due for a round on to those who have taken over that round. So its refund goes to who
  /// has paid for it, and undoing the change charges them again. Call it before the due changes.
  mutating func moveCovers(of guest: ParticipantID, inRound round: Int, by difference: Money, at now: Timestamp) {
    let (due, spans) = coveredSpans(of: guest, inRound: round)
    let changed = min(due, due + difference)..<max(due, due + difference)
    let (returned, retaken) = ("\(id)/uncover/round/\(round)/", "\(id)/cover/round/\(round)/")
    var left = changed.upperBound - changed.lowerBound
    for span in spans {
      let cover = span.cover
      let overlap = span.range.clamped(to: changed)
      var amount = min(left, overlap.upperBound - overlap.lowerBound)
      if difference < .zero {
        amount = min(amount, covered(for: guest, by: cover.payer), share(of: cover.payer))
        uncover(amount, of: cover, "\(returned)\(entries.count)", at: now)
      } else {
        let moves = entries.indices.filter { [returned, retaken].contains(where: entries[$0].cause.hasPrefix) }
          .compactMap { self.postedCover(at: $0) }.filter { $0.guest == guest && $0.payer == cover.payer }
        amount = min(amount, moves.reduce(.zero) { $0 - $1.amount })
        post(.cover, "\(retaken)\(entries.count)", amount, from: .person(guest), to: .person(cover.payer), at: now)
      }
      left -= amount
    }
  }

  /// A part of a guest's due for a round, which another has taken over.
  private struct Span {
    let cover: Cover
    let range: Range<Money>
    var isPaid = false
  }

  /// Replays a guest's due for a round. A cover spans from what was paid or covered before up to what was due then.
  private func coveredSpans(of guest: ParticipantID, inRound round: Int) -> (due: Money, spans: [Span]) {
    let ofRound = cause(ofRound: round)
    guard entries.contains(where: { $0.kind == .cover }),
      let start = entries.firstIndex(where: { $0.cause.hasPrefix(ofRound) })
    else { return (.zero, []) }
    var (due, settled, balances): (Money, Money?, [ParticipantID: Money]) = (.zero, nil, [:])
    var (spans, moving): ([Span], [Span]) = ([], [])
    for (index, entry) in entries.enumerated() {
      guard case .person(let person) = entry.account else { continue }
      balances[person, default: .zero] += entry.amount
      guard index >= start else { continue }
      if let cover = postedCover(at: index), cover.guest == guest {
        if entry.cause.hasPrefix("\(id)/uncover/moved/") {
          moving = spans.filter { $0.cover.payer == cover.payer && !$0.isPaid }
          spans.removeAll { $0.cover.payer == cover.payer && !$0.isPaid }
          settled = moving.first?.range.lowerBound ?? settled
        } else if entry.cause.hasPrefix("\(id)/cover/moved/") {
          spans += moving.map { Span(cover: cover, range: $0.range) }
          settled = moving.last?.range.upperBound ?? settled
        } else if cover.amount > .zero, !entry.cause.hasPrefix("\(id)/cover/round/") {
          let lowest = max(due - cover.amount, settled ?? due - cover.amount)
          if lowest < due { spans.append(Span(cover: cover, range: lowest..<due)) }
          settled = due
        }
      }
      let owesNothing = balances[person, default: .zero] <= .zero
      for place in spans.indices where owesNothing && spans[place].cover.payer == person { spans[place].isPaid = true }
      guard person == guest else { continue }
      if entry.kind == .due, entry.cause.hasPrefix(ofRound) { due += entry.amount }
      if entry.kind == .payment { settled = owesNothing ? due : entry.amount > .zero ? nil : settled }
    }
    return (due, spans)
  }
}

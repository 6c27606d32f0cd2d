import Ordering
import RoomCore

extension OrderBill {
  /// The shares of the order have changed. `settle` then sends back what was paid too much.
  ///
  /// A lower share is first taken off what the participant pays, and then off what others have taken over for them. A
  /// higher one is the participant's: the others have only agreed to what was owed then.
  ///
  /// - Parameters:
  ///   - differences: by participant, who may be new to the bill. No share of the order may become negative.
  ///   - cause: unique in this bill. The same cause changes nothing again.
  mutating func reprice(by differences: [ParticipantID: Money], cause: String, at now: Timestamp) {
    beforeWriteOff(at: now) { $0.changeDues(by: differences, cause: cause, at: now) }
  }

  /// The same for one guest of a sitting.
  ///
  /// - Parameter round: the position of the round that has changed; nil if it is the split, or several rounds.
  mutating func reprice(_ guest: ParticipantID, by difference: Money, inRound round: Int?, at now: Timestamp) {
    let cause = round.map { newCause(.round($0)) } ?? "\(id)/divided/\(entries.count)"
    beforeWriteOff(at: now) { bill in
      if let round { bill.moveCovers(of: guest, inRound: round, by: difference, at: now) }
      bill.changeDues(by: [guest: difference], cause: cause, at: now)
    }
  }

  /// Replaces a long ledger in which no money has moved with each person's due, covers and tip. Otherwise each change of a
  /// large table's split would make all later ones slower.
  mutating func compactLedger(at now: Timestamp) {
    guard entries.count > Self.maxUncompactedEntries, !hasMovedMoney else { return }
    let (old, cause) = (self, newCause(.compacted, key: "\(version)"))
    entries = []
    for person in old.people {
      postSigned(.due, "\(cause)/due/\(person)", old.due(of: person), from: .sales, to: .person(person), at: now)
    }
    for cover in old.covers {
      post(
        .cover, "\(cause)/cover/\(entries.count)", cover.amount, from: .person(cover.guest), to: .person(cover.payer),
        at: now)
    }
    for person in old.people { addTip(old.tip(of: person), of: person, at: now) }
  }

  /// Whether this bill's ledger replaces that of `old`, instead of continuing it.
  package func isCompaction(of old: OrderBill) -> Bool {
    !old.hasMovedMoney && !entries.starts(with: old.entries.prefix(1))
  }

  var hasMovedMoney: Bool { entries.contains { $0.kind != .due && $0.kind != .cover && !$0.isTip(of: id) } }

  private static let maxUncompactedEntries = 300

  private mutating func changeDues(by differences: [ParticipantID: Money], cause: String, at now: Timestamp) {
    let changed = differences.sorted { $0.key < $1.key }
    for (person, difference) in changed {
      postSigned(.due, "\(cause)/due/\(person)", difference, from: .sales, to: .person(person), at: now)
    }
    for (person, _) in changed { trimCovers(of: person, cause: cause, at: now) }
  }
}

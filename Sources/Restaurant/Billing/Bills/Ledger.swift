import Ordering
import RoomCore

/// A bill's entries, with an index and running totals. A change asks for each guest's balance and covers, often several
/// times, and must not read all entries for each answer.
struct Ledger: Sendable {
  struct Totals: Sendable {
    var share = Money.zero
    var paid = Money.zero
    var corrections: [LedgerEntry] = []
  }

  private let bill: String
  private(set) var entries: [LedgerEntry] = []
  /// In the order of their first entries.
  private(set) var people: [ParticipantID] = []
  private(set) var covers = CoverSums()
  private var personTotals: [ParticipantID: Totals] = [:]
  private var accountPositions: [Account: [Int]] = [:]
  /// The position of each cause's last entry.
  private var causePositions: [String: Int] = [:]

  init(of bill: String, _ entries: [LedgerEntry] = []) {
    self.bill = bill
    for entry in entries { append(entry) }
  }

  mutating func append(_ entry: LedgerEntry) {
    let position = entries.count
    entries.append(entry)
    causePositions[entry.cause] = position
    accountPositions[entry.account, default: []].append(position)
    guard case .person(let person) = entry.account else { return }
    if personTotals[person] == nil { people.append(person) }
    personTotals[person, default: Totals()].add(entry)
    if entry.amount < .zero, let cover = cover(at: position) { covers.add(cover) }
  }

  func totals(of person: ParticipantID) -> Totals { personTotals[person] ?? Totals() }

  func positions(in account: Account) -> [Int] { accountPositions[account] ?? [] }

  func contains(cause: String) -> Bool { causePositions[cause] != nil }

  /// What a cause has moved into an account.
  func amount(of cause: String, in account: Account) -> Money {
    guard let last = causePositions[cause] else { return .zero }
    return entries[...last].suffix(2).first { $0.cause == cause && $0.account == account }?.amount ?? .zero
  }

  /// Whether it belongs to a payment that staff have undone, or to the undoing.
  func isUndonePayment(_ entry: LedgerEntry) -> Bool {
    entry.kind == .payment && (entry.cause.hasSuffix("/back") || contains(cause: "\(entry.cause)/back"))
  }

  /// The cover that has one of its two entries at this position.
  ///
  /// Two guests can cover each other, so the direction of an entry does not say whose share it is. Its cause does: the
  /// prefix `cover` takes a share over, as does `compacted` in a compacted ledger. Any other gives it back.
  func cover(at position: Int) -> Cover? {
    let second = entries[position].amount < .zero ? position : position + 1
    guard entries[position].kind == .cover, second > 0, second < entries.count,
      case .person(let from) = entries[second].account, case .person(let to) = entries[second - 1].account
    else { return nil }
    let entry = entries[second]
    return entry.has(.cover, in: bill) || entry.has(.compacted, in: bill)
      ? Cover(guest: from, payer: to, amount: .zero - entry.amount)
      : Cover(guest: to, payer: from, amount: entry.amount)
  }

  /// What stands of the covers among some entries of one account.
  func covers(at positions: [Int]) -> [Cover] {
    var sums = CoverSums()
    for position in positions { if let cover = cover(at: position) { sums.add(cover) } }
    return sums.standing
  }
}

extension Ledger: Equatable {
  /// All else follows from the entries.
  static func == (left: Ledger, right: Ledger) -> Bool { left.entries == right.entries }
}

extension Ledger.Totals {
  fileprivate mutating func add(_ entry: LedgerEntry) {
    switch entry.kind {
    case .due, .cover, .correction: share += entry.amount
    case .payment, .refund: paid -= entry.amount
    case .fee: break
    }
    if entry.kind == .correction { corrections.append(entry) }
  }
}

/// Covers, added up for each guest and payer.
struct CoverSums: Sendable {
  private struct Pair: Hashable {
    let guest: ParticipantID
    let payer: ParticipantID
  }

  private var sums: [Cover] = []
  private var positions: [Pair: Int] = [:]
  /// How many were added, with those that give a share back.
  private(set) var postedCount = 0

  /// Oldest first.
  var standing: [Cover] { sums.filter { $0.amount > .zero } }

  func standing(for guest: ParticipantID, by payer: ParticipantID) -> Cover? {
    guard let position = positions[Pair(guest: guest, payer: payer)], sums[position].amount > .zero else { return nil }
    return sums[position]
  }

  mutating func add(_ cover: Cover) {
    postedCount += 1
    let pair = Pair(guest: cover.guest, payer: cover.payer)
    if let position = positions[pair] {
      sums[position].amount += cover.amount
    } else {
      positions[pair] = sums.count
      sums.append(cover)
    }
  }
}

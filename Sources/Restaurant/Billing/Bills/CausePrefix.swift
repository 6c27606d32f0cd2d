/// The part of a ledger entry's cause, after the bill's id, that tells covers, tips and rounds apart. The paths are stored,
/// so they never change. They nest: an entry with `movedCover` also has `cover`.
struct CausePrefix {
  private let path: String

  /// A share is taken over.
  static let cover = Self(path: "cover")
  /// A share is given back.
  static let uncover = Self(path: "uncover")
  /// An unpaid cover leaves a payer whose own share is taken over.
  static let movedUncover = Self(path: "uncover/moved")
  /// That cover reaches its new payer.
  static let movedCover = Self(path: "cover/moved")
  /// The dues and covers with which a compacted ledger begins.
  static let compacted = Self(path: "compacted")

  /// What a round of a sitting has added to the dues, or taken off.
  static func round(_ round: Int) -> Self { Self(path: "round/\(round)") }
  /// A cover shrinks with the due for a round.
  static func roundUncover(_ round: Int) -> Self { Self(path: "uncover/round/\(round)") }
  /// That cover grows again.
  static func roundCover(_ round: Int) -> Self { Self(path: "\(anyRoundCover.path)/\(round)") }
  static let anyRoundCover = Self(path: "cover/round")

  static let anyTip = Self(path: "tip")
  static let guestTip = Self(path: "tip/guest")
  static let cancelledTip = Self(path: "tip/cancelled")
  static func tillTip(payment: String) -> Self { Self(path: "tip/\(payment)") }

  func text(in bill: String) -> String { "\(bill)/\(path)/" }
}

/// The end of a cover's cause, which says why it was posted although nobody has asked for it. The names are stored, so they
/// never change.
struct CoverTag: Hashable {
  private static let marker = "/with/"

  private let name: String

  /// The table's money pays other debts than it did at first.
  static let surplus = Self(name: "surplus")
  /// What the table had paid of a share counts again, but its money has gone to other debts for good.
  static let spent = Self(name: "spent")
  /// A discount would make somebody owe who has paid.
  static let discount = Self(name: "discount")
  /// A payment at the till is for others' shares.
  static func payment(_ id: String) -> Self { Self(name: id) }

  var suffix: String { Self.marker + name }

  fileprivate static func parse(_ cause: String) -> Self? {
    cause.firstRange(of: marker).map { Self(name: String(cause[$0.upperBound...])) }
  }
}

extension LedgerEntry {
  var coverTag: CoverTag? { kind == .cover ? CoverTag.parse(cause) : nil }

  /// Whether it belongs to a cover that somebody has asked for, and that does not follow from a payment or a discount.
  var isChosenCover: Bool { kind == .cover && coverTag == nil }

  func has(_ prefix: CausePrefix, in bill: String) -> Bool { cause.hasPrefix(prefix.text(in: bill)) }

  func isTip(of bill: String) -> Bool { kind == .correction && has(.anyTip, in: bill) }
}

extension OrderBill {
  /// - Parameter key: makes the cause unique; by default the position of the next entry.
  func newCause(_ prefix: CausePrefix, key: String? = nil, tag: CoverTag? = nil) -> String {
    prefix.text(in: id) + (key ?? "\(entries.count)") + (tag?.suffix ?? "")
  }
}

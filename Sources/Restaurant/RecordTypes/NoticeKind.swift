import Wire

/// What people are told when they do not look at the page.
package enum NoticeKind: String, Sendable, CaseIterable, FieldValue {
  /// Their circle orders, or somebody wants them in a circle.
  case invited
  /// The others wait for what they choose.
  case choose
  /// The order closes in ten minutes.
  case deadline
  case placed
  /// They have to pay their share.
  case due
  /// The deadline has placed the order without one of their dishes.
  case leftOut = "left_out"
  /// Somebody at their table has begun the next round.
  case round
  /// The restaurant has changed one of their dishes.
  case changed
  case ready
  /// The restaurant has refused or cancelled their order.
  case cancelled
  /// A customer has asked for the link to their own page. No browser gets it.
  case link

  /// The kinds that a browser can choose.
  package static let topics = allCases.filter { $0.topic == $0 }

  /// The kind that a browser must have chosen to get this one.
  package var topic: NoticeKind {
    switch self {
    case .leftOut, .changed, .cancelled: .placed
    case .round: .choose
    case .link: .invited
    default: self
    }
  }

  /// Later kinds replace earlier ones of the same moment.
  package var rank: Int { Self.allCases.firstIndex(of: self) ?? 0 }

  /// After this time it is not worth telling any more.
  package var life: Duration {
    switch self {
    case .deadline: .seconds(5 * 60)
    case .choose, .round, .link: .seconds(30 * 60)
    case .invited, .placed, .due, .leftOut, .changed, .ready, .cancelled: .seconds(2 * 3600)
    }
  }

  /// Whether it is worth waking a device that saves its battery (RFC 8030 section 5.3).
  package var isUrgent: Bool {
    switch self {
    case .choose, .deadline, .due, .leftOut, .round, .changed, .ready, .cancelled: true
    case .invited, .placed, .link: false
    }
  }
}

/// The languages of notices.
package enum NoticeLanguage: String, Sendable, CaseIterable, FieldValue {
  case en, hi

  /// - Parameter tag: a language tag such as `hi-IN`. Others than these are English.
  package init(tag: String) {
    self = Self(rawValue: tag.prefix { $0 != "-" && $0 != "_" }.lowercased()) ?? .en
  }
}

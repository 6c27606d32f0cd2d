public import RoomCore
internal import Synchronization

/// The time of day: the system's, unless a comparison with the store's clock shows that it is far off.
///
/// Either clock may be the wrong one, and following it would expire carts and delete records. So a third decides. While both
/// agree, their time is tied to the monotonic clock, and the one that then jumps away from it is wrong. A process that
/// starts while they differ believes the store only if other processes have agreed with it lately.
public final class CheckedClock: Sendable {
  /// Smaller differences are left to NTP.
  private static let tolerance = Duration.seconds(60)

  enum Verdict {
    case agreed, systemIsWrong, storeIsWrong
    /// They differ, and nothing shows which is wrong. The system's is used.
    case unknown
  }

  private let system: @Sendable () -> Timestamp
  private let start = ContinuousClock.now
  /// The right time at `start`, in milliseconds; `.min` while it is unknown.
  private let origin = Atomic<Int64>(.min)

  public init(system: @escaping @Sendable () -> Timestamp) { self.system = system }

  public func now() -> Timestamp {
    let own = system()
    guard let expected, !Self.agree(own, expected) else { return own }
    return expected
  }

  private var expected: Timestamp? {
    let millis = origin.load(ordering: .relaxed)
    return millis == .min ? nil : Timestamp(millis: millis).advanced(by: .now - start)
  }

  static func agree(_ one: Timestamp, _ other: Timestamp) -> Bool {
    abs(one.millis - other.millis) <= tolerance.clampedMillis
  }

  /// - Parameter agreedAt: when, by the store's clock, any process last agreed with it.
  /// - Returns: also how far the system's clock is ahead.
  func compare(with store: Timestamp, agreedAt: Timestamp?) -> (verdict: Verdict, offset: Duration) {
    let own = system()
    let verdict: Verdict
    if Self.agree(own, store) {
      verdict = .agreed
    } else if let expected {
      verdict = abs(store.millis - expected.millis) < abs(own.millis - expected.millis) ? .systemIsWrong : .storeIsWrong
    } else {
      // A store whose clock has jumped back is before that time. If it has jumped ahead, it is long after.
      let maxAge = own > store ? .max : 10 * Self.tolerance.clampedMillis
      let isTrusted = agreedAt.map { (0...maxAge).contains(store.millis - $0.millis) } ?? false
      verdict = isTrusted ? .systemIsWrong : .unknown
    }
    if verdict != .unknown {
      origin.store((verdict == .systemIsWrong ? store : own).advanced(by: start - .now).millis, ordering: .relaxed)
    }
    return (verdict, .milliseconds(own.millis - store.millis))
  }
}

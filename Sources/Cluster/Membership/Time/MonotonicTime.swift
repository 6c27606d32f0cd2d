internal import RoomCore

/// The time of a clock that never goes back and also runs while the process is stopped.
///
/// In nanoseconds from an arbitrary start. Times of two processes cannot be compared.
public struct MonotonicTime: Hashable, Sendable, Comparable, CustomStringConvertible {
  public let nanoseconds: Int64

  public init(nanoseconds: Int64) { self.nanoseconds = nanoseconds }

  public static let zero = MonotonicTime(nanoseconds: 0)
  public static let distantPast = MonotonicTime(nanoseconds: .min)
  /// Later than any event.
  public static let distantFuture = MonotonicTime(nanoseconds: .max)

  public static func < (left: MonotonicTime, right: MonotonicTime) -> Bool { left.nanoseconds < right.nanoseconds }

  /// Does not overflow: the result is `distantFuture` at most.
  public static func + (time: MonotonicTime, duration: Duration) -> MonotonicTime {
    let span = duration.clampedNanoseconds
    let (sum, overflow) = time.nanoseconds.addingReportingOverflow(span)
    return MonotonicTime(nanoseconds: overflow ? (span > 0 ? .max : .min) : sum)
  }

  public static func - (time: MonotonicTime, span: Duration) -> MonotonicTime { time + (Duration.zero - span) }

  /// Negative if `earlier` is later.
  public static func - (time: MonotonicTime, earlier: MonotonicTime) -> Duration {
    .nanoseconds(time.nanoseconds) - .nanoseconds(earlier.nanoseconds)
  }

  public var description: String {
    let millis = nanoseconds / 1_000_000
    return "\(millis / 1000).\(String(millis % 1000 + 1000).dropFirst()) s"
  }
}

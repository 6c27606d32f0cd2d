/// A rate limit: `burst` at once, refilled steadily.
///
/// It uses a clock's nanoseconds. If the clock is set back, refilling continues from there.
public struct TokenBucket: Sendable, Equatable {
  private let burst: Double
  private let perNanosecond: Double
  private var tokens: Double
  private var refilledAt: UInt64
  /// Threads that share a bucket read the clock before they get the lock. A time that is late by less than this does
  /// not mean that the clock was set back, which would refill the bucket twice.
  private static let overtaking: UInt64 = 5_000_000_000

  /// - Parameter perSecond: 0 means no limit.
  public init(burst: Int, perSecond: Double, now: UInt64) {
    self.burst = Double(burst)
    perNanosecond = perSecond / 1e9
    tokens = Double(burst)
    refilledAt = now
  }

  /// For log messages that strangers cause.
  public static func onceAMinute(now: UInt64) -> TokenBucket { TokenBucket(burst: 1, perSecond: 1 / 60, now: now) }

  /// Takes a token; false if there is none.
  public mutating func take(now: UInt64) -> Bool {
    guard perNanosecond > 0 else { return true }
    refill(now: now)
    guard tokens >= 1 else { return false }
    tokens -= 1
    return true
  }

  /// Returns a token that was not needed.
  public mutating func giveBack() { tokens = min(burst, tokens + 1) }

  /// The number of tokens that are left.
  public mutating func available(now: UInt64) -> Int {
    refill(now: now)
    return Int(tokens)
  }

  public mutating func isFull(now: UInt64) -> Bool {
    refill(now: now)
    return tokens >= burst
  }

  private mutating func refill(now: UInt64) {
    if now > refilledAt {
      tokens = min(burst, tokens + Double(now - refilledAt) * perNanosecond)
    } else if refilledAt - now <= Self.overtaking {
      return
    }
    refilledAt = now
  }
}

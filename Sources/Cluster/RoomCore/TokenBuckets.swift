import Synchronization

/// A rate limit per key. It may be used from any thread.
public final class TokenBuckets: Sendable {
  /// The maximum number of keys. Further keys are not limited, which protects memory.
  public static let maxKeys = 100_000

  /// A key's state when it was counted.
  public struct Reading: Sendable, Equatable {
    public let isAdmitted: Bool
    public let remaining: Int
  }

  public let burst: Int
  private let perSecond: Double
  private let buckets = Mutex<[String: TokenBucket]>([:])

  public init(burst: Int, perSecond: Double) {
    self.burst = burst
    self.perSecond = perSecond
  }

  public convenience init(perHour: Int) { self.init(burst: perHour, perSecond: Double(perHour) / 3600) }

  /// - Returns: nil if the key is not limited.
  public func take(_ key: String, now: UInt64) -> Reading? {
    buckets.withLock { buckets in
      if buckets.count >= Self.maxKeys, buckets[key] == nil {
        // A full bucket can be removed.
        buckets = buckets.compactMapValues { bucket in
          var bucket = bucket
          return bucket.isFull(now: now) ? nil : bucket
        }
        if buckets.count >= Self.maxKeys { return nil }
      }
      var bucket = buckets[key] ?? TokenBucket(burst: burst, perSecond: perSecond, now: now)
      defer { buckets[key] = bucket }
      return Reading(isAdmitted: bucket.take(now: now), remaining: bucket.available(now: now))
    }
  }

  /// Takes a token, and returns false if the key has none left.
  public func admit(_ key: String, at now: Timestamp) -> Bool { take(key, now: now.nanoseconds)?.isAdmitted != false }

  /// Returns a token that was not needed.
  public func giveBack(_ key: String) { buckets.withLock { $0[key]?.giveBack() } }

  public var count: Int { buckets.withLock { $0.count } }
}

extension Timestamp {
  /// Since 1970, for token buckets.
  public var nanoseconds: UInt64 { UInt64(clamping: millis) &* 1_000_000 }
}

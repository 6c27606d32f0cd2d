import RoomCore
import Testing

@Suite("Token buckets")
struct TokenBucketTests {
  private static let second: UInt64 = 1_000_000_000

  /// A bucket that is asked at times set by the test.
  private final class Tap {
    var bucket: TokenBucket

    init(_ bucket: TokenBucket) { self.bucket = bucket }

    /// Tries to take `count` tokens.
    ///
    /// - Returns: how many it got.
    func take(_ count: Int = 1, at now: UInt64) -> Int { (0..<count).count { _ in bucket.take(now: now) } }

    func isFull(at now: UInt64) -> Bool { bucket.isFull(now: now) }
  }

  @Test("A bucket allows a burst, then the rate, and never saves more than a burst")
  func rate() {
    let tap = Tap(TokenBucket(burst: 3, perSecond: 2, now: 0))
    #expect(tap.take(5, at: 0) == 3)
    #expect(tap.take(5, at: Self.second / 2 - 1) == 0)
    #expect(tap.take(5, at: Self.second / 2) == 1)
    #expect(tap.take(5, at: Self.second * 3 / 2) == 2)
    #expect(tap.take(5, at: Self.second * 1000) == 3)
  }

  @Test("The available tokens can be taken")
  func available() {
    var bucket = TokenBucket(burst: 3, perSecond: 2, now: 0)
    #expect(bucket.available(now: 0) == 3)
    _ = bucket.take(now: 0)
    #expect(bucket.available(now: 0) == 2)
    #expect(bucket.available(now: Self.second / 2 - 1) == 2)
    #expect(bucket.available(now: Self.second / 2) == 3)
    #expect(bucket.available(now: Self.second * 1000) == 3)
  }

  @Test("If the clock goes back, no tokens are added, and the bucket fills from the earlier time")
  func clock() {
    let tap = Tap(TokenBucket(burst: 2, perSecond: 1, now: 10 * Self.second))
    #expect(tap.take(at: 10 * Self.second) == 1)
    #expect(tap.take(at: 0) == 1)
    #expect(tap.take(at: Self.second / 2) == 0)
    #expect(tap.take(at: Self.second) == 1)
  }

  @Test("Two threads with slightly different clock readings do not fill a bucket twice")
  func threads() {
    let tap = Tap(TokenBucket(burst: 1, perSecond: 1, now: Self.second))
    #expect(tap.take(at: Self.second) == 1)
    let early = 2 * Self.second - Self.second / 4
    for _ in 0..<10 {
      #expect(tap.take(at: early - Self.second / 2) == 0)
      #expect(tap.take(at: early) == 0)
    }
    #expect(tap.take(2, at: 2 * Self.second) == 1)
  }

  @Test("Returned tokens can be taken again, up to a burst")
  func giveBack() {
    let tap = Tap(TokenBucket(burst: 1, perSecond: 0.001, now: 0))
    #expect(tap.isFull(at: 0))
    #expect(tap.take(2, at: 0) == 1)
    #expect(!tap.isFull(at: 0))
    tap.bucket.giveBack()
    tap.bucket.giveBack()
    #expect(tap.isFull(at: 0))
    #expect(tap.take(2, at: 0) == 1)
    #expect(tap.isFull(at: 1000 * Self.second))
  }

  @Test("Without a rate there is no limit")
  func unlimited() {
    let tap = Tap(TokenBucket(burst: 1, perSecond: 0, now: 0))
    #expect(tap.take(10, at: 0) == 10)
  }
}

import HTTPTypes
import RoomCore

/// Request rates per caller: a burst, refilled steadily.
struct RequestRates: Sendable {
  /// The burst, in seconds' worth of requests.
  static let burstSeconds = 2

  private let buckets: TokenBuckets

  init(perSecond: Int) {
    buckets = TokenBuckets(burst: perSecond * Self.burstSeconds, perSecond: Double(perSecond))
  }

  /// - Returns: nil if the caller is not counted.
  func take(_ caller: String, now: UInt64) -> TokenBuckets.Reading? { buckets.take(caller, now: now) }

  var callerCount: Int { buckets.count }

  /// When the next request is allowed after a refusal, in whole seconds. The rate is at least one per second.
  private static let moreInSeconds = 1

  /// Adds the headers of draft-ietf-httpapi-ratelimit-headers-10 (quota, window, remaining, reset), and `Retry-After`
  /// with the same time.
  func note(_ reading: TokenBuckets.Reading, in headers: inout HTTPFields) {
    headers[.rateLimitPolicy] = "\"default\";q=\(buckets.burst);w=\(Self.burstSeconds)"
    headers[.rateLimit] = "\"default\";r=\(reading.remaining);t=\(Self.moreInSeconds)"
    if !reading.isAdmitted { headers[.retryAfter] = "\(Self.moreInSeconds)" }
  }
}

import RoomCore

/// When a failed delivery is repeated: the schedule of Standard Webhooks, from some seconds after the first attempt to
/// a day before the last. So a receiver may be offline for three days.
package struct RetrySchedule: Sendable, Equatable {
  package enum Outcome: Sendable, Equatable {
    /// - Parameter retryAfter: the receiver's `Retry-After`, if it sent one.
    case answered(status: Int, retryAfter: Duration?)
    case noAnswer
  }

  /// The delay after each attempt except the last.
  package var delays: [Duration] = [
    .seconds(5), .seconds(5 * 60), .seconds(30 * 60), .seconds(2 * 3600), .seconds(5 * 3600), .seconds(10 * 3600),
    .seconds(14 * 3600), .seconds(20 * 3600), .seconds(24 * 3600),
  ]
  /// How much a delay varies at most, as a fraction, so that failed deliveries are not repeated all at once.
  var jitter = 0.2
  /// The answers of receivers that want nothing more.
  package var endings: Set<Int> = [410]
  /// The longest `Retry-After` that is respected.
  var longestWish: Duration = .seconds(24 * 3600)

  var attempts: Int { delays.count + 1 }

  /// - Parameters:
  ///   - number: of the attempt, from 1.
  ///   - now: when the attempt ended.
  ///   - chance: random, 0 to 1.
  func verdict(after number: Int, _ outcome: Outcome, at now: Timestamp, chance: Double) -> DeliveryVerdict {
    if case .answered(let status, _) = outcome {
      if 200..<300 ~= status { return .delivered }
      if endings.contains(status) { return .gone }
    }
    guard number < attempts else { return .failed }
    return .retry(at: now.advanced(by: delay(after: number, outcome, chance: chance)))
  }

  /// - Parameter number: of a failed attempt that is not the last.
  package func delay(after number: Int, _ outcome: Outcome, chance: Double) -> Duration {
    let delay = delays[max(number, 1) - 1] * (1 + jitter * (2 * chance - 1))
    guard case .answered(_, let wish?) = outcome else { return delay }
    // Never earlier than scheduled, or all attempts would be used up quickly.
    return max(delay, min(wish, longestWish))
  }
}

extension RetrySchedule {
  package static func with(delays: [Duration]) -> Self { Self(delays: delays) }
}

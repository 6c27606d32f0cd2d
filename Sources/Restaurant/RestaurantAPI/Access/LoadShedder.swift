import NIOCore
import Synchronization

/// Says when to refuse new orders, so that the running ones can finish.
///
/// Letting a guest in takes the store and the room's node, so its latency shows the queues of the whole cluster. Refusing
/// new orders while its moving average is above a target keeps these queues short and never empty, whatever the capacity.
final class LoadShedder: Sendable {
  /// The average is over time, so that a burst of requests weighs no more than one. Shorter: noise starts and ends the
  /// shedding. Longer: too many orders get in before it reacts.
  private static let window = TimeAmount.milliseconds(200)
  /// With `maxSample` it keeps a single slow request from starting the shedding.
  private static let maxWeight = 0.2
  /// In multiples of the target.
  private static let maxSample = 3.0
  /// Refused requests are not measured. After this time without a sample, orders are admitted until there is one.
  private static let maxSampleAge = TimeAmount.milliseconds(500)

  private let target: TimeAmount
  /// The average is in multiples of the target.
  private let state = Mutex((average: 0.0, sampledAt: NIODeadline.distantPast))

  init(target: TimeAmount) { self.target = target }

  func record(from start: NIODeadline, to end: NIODeadline) {
    let sample = min((end - start) / target, Self.maxSample)
    state.withLock { state in
      guard end > state.sampledAt else { return }
      state.average += (sample - state.average) * min((end - state.sampledAt) / Self.window, Self.maxWeight)
      state.sampledAt = end
    }
  }

  func isOverloaded(at now: NIODeadline) -> Bool {
    state.withLock { $0.average > 1 && now < $0.sampledAt + Self.maxSampleAge }
  }
}

private func / (left: TimeAmount, right: TimeAmount) -> Double { Double(left.nanoseconds) / Double(right.nanoseconds) }

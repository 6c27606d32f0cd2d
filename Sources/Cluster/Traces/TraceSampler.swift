package import RoomCore
import Synchronization

/// Decides which requests and operations are traced. The gateway decides once, and all later parts follow.
///
/// Anybody can send a parent that asks for a trace. So these have a rate of their own, and cannot fill the exporter's
/// queue or crowd out the traces that are drawn here. Draws do not depend on a trace's id, which its sender chooses.
package final class TraceSampler: Sendable {
  private let ratio: Double
  private let chance: @Sendable () -> Double
  private let drawn: Mutex<TokenBucket>
  private let asked: Mutex<TokenBucket>

  /// - Parameters:
  ///   - ratio: the share of the work without a parent that is traced, from 0 to 1.
  ///   - perSecond: the most traces a second of each kind: drawn, and asked for.
  ///   - chance: a random number from 0 to below 1.
  package init(ratio: Double, perSecond: Int, chance: @escaping @Sendable () -> Double) {
    precondition(perSecond > 0, "a rate of \(perSecond) would be no limit")
    self.ratio = ratio
    self.chance = chance
    let bucket = TokenBucket(burst: perSecond, perSecond: Double(perSecond), now: 0)
    drawn = Mutex(bucket)
    asked = Mutex(bucket)
  }

  /// - Parameter now: a steady clock's nanoseconds.
  package func samples(_ parent: TraceParent?, now: UInt64) -> Bool {
    if let parent { return parent.isSampled && asked.withLock { $0.take(now: now) } }
    return chance() < ratio && drawn.withLock { $0.take(now: now) }
  }
}

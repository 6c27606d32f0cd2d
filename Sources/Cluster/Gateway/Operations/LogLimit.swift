import NIOCore
import RoomCore
import Synchronization

/// Keeps strangers from filling the log: allows one line a minute.
package final class LogLimit: Sendable {
  private let lines: Mutex<TokenBucket>

  /// - Parameter burst: how many lines are allowed at once after a quiet time.
  package init(burst: Int = 1) {
    lines = Mutex(TokenBucket(burst: burst, perSecond: 1 / 60, now: NIODeadline.now().uptimeNanoseconds))
  }

  /// - Returns: whether a line may be logged now.
  package func take() -> Bool { lines.withLock { $0.take(now: NIODeadline.now().uptimeNanoseconds) } }
}

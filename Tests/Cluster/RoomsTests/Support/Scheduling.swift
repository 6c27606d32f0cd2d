import Dispatch
import RoomCore
import Rooms
import Synchronization
import TestSupport

/// A lane on a serial queue. It rings after each job, so that tests can wait for a room's work.
final class QueueLane: RoomLane {
  private let queue: DispatchQueue
  private let bell: Bell

  init(_ number: Int, bell: Bell) {
    queue = DispatchQueue(label: "lane \(number)")
    self.bell = bell
  }

  func checkIsolated() { dispatchPrecondition(condition: .onQueue(queue)) }

  func post(_ work: @escaping @Sendable () -> Void) {
    queue.async {
      work()
      self.bell.ring()
    }
  }

  /// Waits until all enqueued jobs have run, and the jobs that these enqueued.
  func drain() async {
    for _ in 0..<4 {
      await withCheckedContinuation { continuation in queue.async { continuation.resume() } }
    }
  }
}

/// A clock that only moves when a test says so.
final class TestTime: TimeSource {
  private let present = Mutex(Timestamp(millis: 1_000_000))

  func now() -> Timestamp { present.withLock { $0 } }
  func advance(by duration: Duration) { present.withLock { $0 = $0.advanced(by: duration) } }
}

/// Ends a loop at its first sleep, so that it runs once.
struct OnePassClock: Clock {
  typealias Instant = ContinuousClock.Instant

  struct Over: Error {}

  var now: Instant { ContinuousClock().now }
  var minimumResolution: Duration { .zero }
  func sleep(until deadline: Instant, tolerance: Duration?) async throws { throw Over() }
}

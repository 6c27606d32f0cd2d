package import NIOCore

/// Sleeps with the loop's own timer. `ContinuousClock` wakes two threads of Dispatch on its way to the loop.
package struct LoopClock: Clock {
  private let loop: any EventLoop

  package init(_ loop: any EventLoop) { self.loop = loop }

  package var now: ContinuousClock.Instant { .now }
  package var minimumResolution: Duration { .nanoseconds(1) }

  package func sleep(until deadline: ContinuousClock.Instant, tolerance: Duration?) async throws {
    try Task.checkCancellation()
    let timer = loop.scheduleTask(in: TimeAmount(deadline - now)) {}
    try await withTaskCancellationHandler {
      do { try await timer.futureResult.get() } catch { throw CancellationError() }
    } onCancel: {
      timer.cancel()
    }
  }
}

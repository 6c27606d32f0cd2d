import NIOCore

/// Starts work at a given rate, whether or not earlier work is done. All calls must be on one event loop.
final class ArrivingWork {
  private let eventLoop: any EventLoop
  private let atOnce: Int
  private let patience: TimeAmount
  private var hasBegunAll = false
  private var isStopped = false
  private(set) var open = 0
  private(set) var isOver = false

  /// - Parameters:
  ///   - atOnce: the most work that may be in progress. Without a limit, it would grow without bound if the server is
  ///     slower than the rate.
  ///   - patience: the time limit for the last work.
  init(on eventLoop: any EventLoop, atOnce: Int, patience: TimeAmount) {
    self.eventLoop = eventLoop
    self.atOnce = atOnce
    self.patience = patience
  }

  /// - Parameters:
  ///   - begin: starts one piece of work, which must call `done` at its end, even if it failed.
  ///   - leftOut: called instead if too much work is in progress.
  func arrive(
    in window: LoadWindow, perSecond rate: Double,
    warp: @escaping OpenLoopSchedule.Warp = { $0 },
    begin: @escaping (_ number: Int, _ due: UInt64) -> Void,
    leftOut: @escaping (_ number: Int, _ due: UInt64) -> Void
  ) {
    let schedule = OpenLoopSchedule(start: window.start, rate: rate, warp: warp)
    let isWanted = { !self.isStopped }
    schedule.run(on: eventLoop, until: window.end - 1, while: isWanted) { number, due in
      guard isWanted() else { return }
      guard self.open < self.atOnce else { return leftOut(number, due) }
      self.open += 1
      begin(number, due)
    }.assumeIsolated().whenComplete { _ in self.hasBegunAll = true }
  }

  func done() { open -= 1 }

  /// Begins no more work, although the window has not ended.
  func stop() { isStopped = true }

  /// Waits for the last work.
  ///
  /// - Returns: how many pieces were not done in time. Their results are ignored from then on.
  func drained() -> EventLoopFuture<Int> {
    eventLoop.wait(lookingEvery: .milliseconds(5), for: patience) {
      (self.hasBegunAll || self.isStopped) && self.open == 0
    }
    .assumeIsolated().map {
      self.isOver = true
      return self.open
    }.nonisolated()
  }
}

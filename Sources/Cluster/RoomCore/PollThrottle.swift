import Synchronization

/// Lets a worker that is told of its work skip most polls of the store. They are only the safety net for lost news.
///
///     await clock.repeatEvery(.seconds(1)) { if throttle.shouldPoll() { await poll() } }
package final class PollThrottle: Sendable {
  /// An idle worker polls at one of this many ticks.
  package static let idleTicks = 5

  private let state = Mutex((skipped: 0, forced: 1))

  private let isDisabled: @Sendable () -> Bool

  /// - Parameter isDisabled: whether each tick must poll for now.
  package init(unless isDisabled: @escaping @Sendable () -> Bool = { false }) { self.isDisabled = isDisabled }

  /// The next ticks all poll, because work is left or will soon be due.
  package func force(ticks: Int = 1) { state.withLock { $0.forced = max($0.forced, ticks) } }

  /// Call it once at each tick.
  package func shouldPoll() -> Bool {
    if isDisabled() { force() }
    return state.withLock { state in
      let polls = state.forced > 0 || state.skipped + 1 >= Self.idleTicks
      state = (polls ? 0 : state.skipped + 1, max(0, state.forced - 1))
      return polls
    }
  }
}

import Link
import Synchronization

/// Runs a link's jobs in virtual time, which passes only in `advance(to:)`.
final class ManualScheduler: LinkScheduler {
  private struct State {
    var now = Duration.zero
    var timers: [(due: Duration, body: @Sendable () -> Void)] = []
  }

  private let state = Mutex(State())

  func run(after delay: Duration, _ body: @escaping @Sendable () -> Void) {
    state.withLock { $0.timers.append(($0.now + delay, body)) }
  }

  func advance(to time: Duration) {
    while let body = takeTimer(dueBy: time) { body() }
    state.withLock { $0.now = time }
  }

  private func takeTimer(dueBy time: Duration) -> (@Sendable () -> Void)? {
    state.withLock { state in
      guard let first = state.timers.enumerated().min(by: { $0.element.due < $1.element.due }),
        first.element.due <= time
      else { return nil }
      state.now = first.element.due
      return state.timers.remove(at: first.offset).body
    }
  }
}

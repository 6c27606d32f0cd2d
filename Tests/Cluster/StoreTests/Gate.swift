import Dispatch
import Synchronization
import TestSupport
import Testing

/// Blocks all threads that call `pass` while it is shut.
final class Gate: Sendable {
  private let state = Mutex((isShut: false, waiting: 0))
  private let semaphore = DispatchSemaphore(value: 0)

  var waiting: Int { state.withLock { $0.waiting } }

  func shut() { state.withLock { $0.isShut = true } }

  func open() {
    let waiting = state.withLock { state in
      defer { state = (isShut: false, waiting: 0) }
      return state.waiting
    }
    for _ in 0..<waiting { semaphore.signal() }
  }

  @Sendable func pass() {
    let mustWait = state.withLock { state in
      if state.isShut { state.waiting += 1 }
      return state.isShut
    }
    if mustWait { semaphore.wait() }
  }

  /// Used as a fault of COMMIT: blocks the transaction while the gate is shut.
  @Sendable func hold(_ commit: () -> Int32) -> Int32 {
    pass()
    return commit()
  }
}

/// Polls until another thread has made the condition true.
func until(_ condition: () async throws -> Bool) async {
  do {
    try await eventually("another thread", condition)
  } catch {
    Issue.record(error)
  }
}

import Dispatch
import Synchronization

/// Blocks all threads that call `pass` while it is shut.
package final class Gate: Sendable {
  private let state = Mutex((isShut: false, waiting: 0))
  private let semaphore = DispatchSemaphore(value: 0)

  package init() {}

  package var waiting: Int { state.withLock { $0.waiting } }

  package func shut() { state.withLock { $0.isShut = true } }

  package func open() {
    let waiting = state.withLock { state in
      defer { state = (isShut: false, waiting: 0) }
      return state.waiting
    }
    for _ in 0..<waiting { semaphore.signal() }
  }

  @Sendable package func pass() {
    let mustWait = state.withLock { state in
      if state.isShut { state.waiting += 1 }
      return state.isShut
    }
    if mustWait { semaphore.wait() }
  }

  /// Used as a fault of COMMIT: blocks the transaction while the gate is shut.
  @Sendable package func hold(_ commit: () -> Int32) -> Int32 {
    pass()
    return commit()
  }
}

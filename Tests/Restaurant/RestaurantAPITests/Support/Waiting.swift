import Synchronization
import TestSupport

/// A value that one task sets and other tasks wait for.
final class Promised<Value: Sendable>: Sendable {
  private let state = Mutex<Value?>(nil)
  private let bell = Bell()

  func fulfil(_ value: Value) {
    state.withLock { $0 = $0 ?? value }
    bell.ring()
  }

  var isFulfilled: Bool { state.withLock { $0 != nil } }

  /// Waits also in a cancelled task.
  var value: Value {
    get async {
      while true {
        if let value = state.withLock({ $0 }) { return value }
        await Task { await bell.until { self.isFulfilled } }.value
      }
    }
  }
}

import Synchronization

/// Passes on new history ids of the store. A listener that comes late gets the latest.
package final class StoreHistories: Sendable {
  private struct State {
    var latest: String?
    var listeners: [@Sendable (String) -> Void] = []
  }

  private let state = Mutex(State())

  /// Called on a thread of the store.
  func tell(_ history: String) {
    state.withLock { state in
      state.latest = history
      for listener in state.listeners { listener(history) }
    }
  }

  package func listen(_ body: @escaping @Sendable (String) -> Void) {
    state.withLock { state in
      state.listeners.append(body)
      // Under the lock, so that a later history cannot overtake this one.
      if let latest = state.latest { body(latest) }
    }
  }
}

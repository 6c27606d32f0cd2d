import Synchronization

/// Passes on new history ids of the store. A listener that comes late gets the latest.
final class StoreHistories: Sendable {
  private struct State {
    var latest: String?
    var listeners: [@Sendable (String) -> Void] = []
  }

  private let state = Mutex(State())

  /// Called on a thread of the store.
  func tell(_ history: String) {
    state.withLock { state in
      guard exchange(&state.latest, with: history) != history else { return }
      // Under the lock, so that a later history cannot overtake this one.
      for listener in state.listeners { listener(history) }
    }
  }

  func listen(_ body: @escaping @Sendable (String) -> Void) {
    let latest = state.withLock { state in
      state.listeners.append(body)
      return state.latest
    }
    if let latest { body(latest) }
  }
}

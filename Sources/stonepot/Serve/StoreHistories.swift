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
    let listeners = state.withLock { state in
      state.latest = history
      return state.listeners
    }
    for listener in listeners { listener(history) }
  }

  func listen(_ body: @escaping @Sendable (String) -> Void) {
    let latest = state.withLock { state in
      state.listeners.append(body)
      return state.latest
    }
    if let latest { body(latest) }
  }
}

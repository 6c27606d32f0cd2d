import Synchronization

/// Lets tasks wait for something that happens once.
package final class Latch<Value: Sendable>: Sendable {
  private struct State {
    var value: Value?
    var waiting: [Int: UnsafeContinuation<Value?, Never>] = [:]
    var lastWaiter = 0
  }

  private let state = Mutex(State())

  package init() {}

  /// Sets the value and resumes all waiting tasks. Later calls have no effect.
  ///
  /// - Returns: whether this call has set the value.
  @discardableResult
  package func open(_ value: Value) -> Bool {
    let waiting = state.withLock { state -> [Int: UnsafeContinuation<Value?, Never>]? in
      guard state.value == nil else { return nil }
      state.value = value
      defer { state.waiting = [:] }
      return state.waiting
    }
    guard let waiting else { return false }
    for waiter in waiting.sorted(by: { $0.key < $1.key }) { waiter.value.resume(returning: value) }
    return true
  }

  /// Removes the value, so that tasks wait again.
  package func reset() { state.withLock { $0.value = nil } }

  /// Waits for the value.
  ///
  /// - Returns: nil if the task is cancelled first.
  package func wait() async -> Value? {
    let number = state.withLock { state in
      state.lastWaiter += 1
      return state.lastWaiter
    }
    return await withTaskCancellationHandler {
      await withUnsafeContinuation { continuation in
        let (isOver, value) = state.withLock { state -> (Bool, Value?) in
          if state.value != nil || Task.isCancelled { return (true, state.value) }
          state.waiting[number] = continuation
          return (false, nil)
        }
        if isOver { continuation.resume(returning: value) }
      }
    } onCancel: {
      state.withLock { $0.waiting.removeValue(forKey: number) }?.resume(returning: nil)
    }
  }

  /// - Returns: nil if the time is over first, too.
  package func wait(atMost limit: Duration, on clock: some Clock<Duration>) async -> Value? {
    let waiting = Task { await wait() }
    let timer = Task {
      try await clock.sleep(for: limit)
      waiting.cancel()
    }
    defer { timer.cancel() }
    return await withTaskCancellationHandler {
      await waiting.value
    } onCancel: {
      waiting.cancel()
    }
  }
}

extension Latch<Void> {
  package func open() { open(()) }
}

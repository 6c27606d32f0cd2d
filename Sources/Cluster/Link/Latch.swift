import Synchronization

/// Lets tasks wait for something that happens once. Public, so that other modules specialize it.
public final class Latch<Value: Sendable>: Sendable {
  private struct Waiter {
    let number: Int
    let continuation: UnsafeContinuation<Value?, Never>
  }

  private struct State {
    var value: Value?
    var waiting: [Waiter] = []
    var lastWaiter = 0
  }

  private let state = Mutex(State())

  public init() {}

  /// Sets the value and resumes all waiting tasks. Later calls have no effect.
  ///
  /// - Returns: whether this call has set the value.
  @discardableResult
  public func open(_ value: Value) -> Bool {
    let waiting = state.withLock { state -> [Waiter]? in
      guard state.value == nil else { return nil }
      state.value = value
      defer { state.waiting = [] }
      return state.waiting
    }
    guard let waiting else { return false }
    for waiter in waiting { waiter.continuation.resume(returning: value) }
    return true
  }

  /// Removes the value, so that tasks wait again.
  public func reset() { state.withLock { $0.value = nil } }

  /// Waits for the value.
  ///
  /// - Returns: nil if the task is cancelled first.
  public func wait() async -> Value? {
    let number = state.withLock { state in
      state.lastWaiter += 1
      return state.lastWaiter
    }
    return await withTaskCancellationHandler {
      await withUnsafeContinuation { continuation in
        let (isOver, value) = state.withLock { state -> (Bool, Value?) in
          if state.value != nil || Task.isCancelled { return (true, state.value) }
          state.waiting.append(Waiter(number: number, continuation: continuation))
          return (false, nil)
        }
        if isOver { continuation.resume(returning: value) }
      }
    } onCancel: {
      let waiter = state.withLock { state in
        state.waiting.firstIndex { $0.number == number }.map { state.waiting.remove(at: $0) }
      }
      waiter?.continuation.resume(returning: nil)
    }
  }

  /// - Returns: nil if the time is over first, too.
  public func wait(atMost limit: Duration, on clock: some Clock<Duration>) async -> Value? {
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
  public func open() { open(()) }
}

import Synchronization

/// Rung when something may have changed, so that waiting tests check their conditions again.
package final class Bell: Sendable {
  private struct Waiter {
    let number: Int
    let condition: @Sendable () -> Bool
    let continuation: CheckedContinuation<Void, Never>
  }

  private struct State {
    var waiters: [Waiter] = []
    var count = 0
  }

  private let state = Mutex(State())

  package init() {}

  /// Must not be called while holding a lock that a condition needs.
  package func ring() {
    let ready = state.withLock { state in
      let firstReady = state.waiters.partition { $0.condition() }
      defer { state.waiters.removeSubrange(firstReady...) }
      return Array(state.waiters[firstReady...])
    }
    for waiter in ready { waiter.continuation.resume() }
  }

  /// Returns when the condition holds, or when the test is cancelled.
  package func until(_ condition: @escaping @Sendable () -> Bool) async {
    let number = state.withLock { state in
      state.count += 1
      return state.count
    }
    await withTaskCancellationHandler {
      await withCheckedContinuation { continuation in
        let isOver = state.withLock { state in
          if condition() || Task.isCancelled { return true }
          state.waiters.append(Waiter(number: number, condition: condition, continuation: continuation))
          return false
        }
        if isOver { continuation.resume() }
      }
    } onCancel: {
      let waiter = state.withLock { state in
        state.waiters.firstIndex { $0.number == number }.map { state.waiters.remove(at: $0) }
      }
      waiter?.continuation.resume()
    }
  }

  /// - Returns: false if the condition does not hold in time.
  package func wait(within limit: Duration, until condition: @escaping @Sendable () -> Bool) async throws -> Bool {
    if !condition() {
      await withTaskGroup(of: Void.self) { group in
        group.addTask { await self.until(condition) }
        group.addTask { try? await Task.sleep(for: limit) }
        await group.next()
        group.cancelAll()
      }
    }
    try Task.checkCancellation()
    return condition()
  }
}

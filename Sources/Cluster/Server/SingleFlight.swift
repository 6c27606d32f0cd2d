import Link
import Synchronization

/// Lets concurrent callers share one call. A call that times out keeps running, and no other starts until it has ended.
final class SingleFlight<Value: Sendable>: Sendable {
  private let timeout: Duration
  private let running = Mutex<Latch<Value?>?>(nil)

  init(timeout: Duration) { self.timeout = timeout }

  /// - Returns: nil if the call has timed out, or the caller is cancelled.
  @discardableResult
  func run(_ call: @escaping @Sendable () async -> Value) async -> Value? {
    let result = running.withLock { running in
      let result = running ?? start(call)
      running = result
      return result
    }
    return await result.wait() ?? nil
  }

  private func start(_ call: @escaping @Sendable () async -> Value) -> Latch<Value?> {
    let result = Latch<Value?>()
    let timer = Task {
      try await Task.sleep(for: timeout)
      result.open(nil)
    }
    Task {
      let value = await call()
      timer.cancel()
      running.withLock { $0 = nil }
      result.open(value)
    }
    return result
  }
}

import Synchronization

/// A value that one task sets and other tasks wait for.
final class Promised<Value: Sendable>: Sendable {
  private struct State {
    var value: Value?
    var waiting: [UnsafeContinuation<Value, Never>] = []
  }

  private let state = Mutex(State())

  func fulfil(_ value: Value) {
    let waiting = state.withLock { state in
      guard state.value == nil else { return [UnsafeContinuation<Value, Never>]() }
      state.value = value
      defer { state.waiting = [] }
      return state.waiting
    }
    for continuation in waiting { continuation.resume(returning: value) }
  }

  var isFulfilled: Bool { state.withLock { $0.value != nil } }

  var value: Value {
    get async {
      await withUnsafeContinuation { continuation in
        let value = state.withLock { state in
          if state.value == nil { state.waiting.append(continuation) }
          return state.value
        }
        if let value { continuation.resume(returning: value) }
      }
    }
  }
}

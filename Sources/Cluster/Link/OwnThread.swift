import Foundation

/// Runs a call that may hang, such as a DNS lookup or a read from a network disk. In a pool it would delay other work.
package func onOwnThread<Value: Sendable>(_ body: @escaping @Sendable () -> Value) async -> Value {
  await withCheckedContinuation { continuation in
    Thread.detachNewThread { continuation.resume(returning: body()) }
  }
}

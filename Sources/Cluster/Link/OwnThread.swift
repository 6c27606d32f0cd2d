import Foundation
package import NIOCore

/// Runs a call that may hang, such as a DNS lookup or a read from a network disk. In a pool it would delay other work.
package func onOwnThread<Value: Sendable>(_ body: @escaping @Sendable () -> Value) async -> Value {
  await withCheckedContinuation { continuation in
    Thread.detachNewThread { continuation.resume(returning: body()) }
  }
}

extension SocketAddress {
  package static func resolving(_ host: String, port: Int) async throws -> SocketAddress {
    try await onOwnThread { Result { try makeAddressResolvingHost(host, port: port) } }.get()
  }
}

import Dispatch
import NIOCore
import Synchronization

/// DNS in which every name is this machine. Lookups of names that begin with `hangs` wait until `release`.
final class TestNames: Sendable {
  private let state = Mutex((hanging: 0, isMended: false))
  private let released = DispatchSemaphore(value: 0)

  var hanging: Int { state.withLock { $0.hanging } }

  /// Later lookups do not hang.
  func mend() { state.withLock { $0.isMended = true } }

  func release() {
    mend()
    for _ in 0..<hanging { released.signal() }
  }

  func lookUp(host: String, port: Int) throws -> [SocketAddress] {
    let hangs = state.withLock { state in
      guard host.hasPrefix("hangs"), !state.isMended else { return false }
      state.hanging += 1
      return true
    }
    if hangs { released.wait() }
    return [try SocketAddress(ipAddress: "127.0.0.1", port: port)]
  }
}

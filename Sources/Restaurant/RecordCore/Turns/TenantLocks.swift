import Link
package import RoomCore
import Synchronization

/// Lets the tasks of this process run one after the other for each tenant. A task that is cancelled does not wait.
package final class TenantLocks: Sendable {
  private let last = Mutex<[TenantID: Latch<Void>]>([:])

  package func withLock(_ tenant: TenantID, _ body: () async throws -> Void) async rethrows {
    let done = Latch<Void>()
    let previous = last.withLock { $0.updateValue(done, forKey: tenant) }
    defer {
      last.withLock { if $0[tenant] === done { $0[tenant] = nil } }
      done.open()
    }
    _ = await previous?.wait()
    try await body()
  }
}

import RoomCore
import Synchronization

/// Lets one part of a process at a time change a tenant's pushes.
///
/// A tenant's turn replaces pushes, and the sender changes them outside of it. If both met at one row, PostgreSQL would
/// abort the turn, with the orders that share it. Nobody waits here: whoever is second comes back later.
final class PushGate: Sendable {
  private let taken = Mutex<Set<TenantID>>([])

  /// - Returns: the tenants that were free. They must be given to `leave`.
  func enter(_ tenants: [TenantID]) -> Set<TenantID> {
    taken.withLock { taken in Set(tenants.filter { taken.insert($0).inserted }) }
  }

  func leave(_ tenants: Set<TenantID>) { taken.withLock { $0.subtract(tenants) } }
}

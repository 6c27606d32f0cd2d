package import NIOCore
package import RoomCore
import Synchronization

/// Counts connections and messages per second of each tenant's clients on this gateway.
///
/// A client's tenant is the one in its token, or else in its `join`. Until then, and for participants who return
/// without naming it, nothing is counted.
package final class TenantLimits: Sendable {
  /// Shared by a tenant's connections.
  package final class TenantUsage: Sendable {
    fileprivate let tenant: TenantID
    /// Nil: no limit.
    private let messages: Mutex<TokenBucket?>

    fileprivate init(tenant: TenantID, messagesPerSecond: Int?, now: NIODeadline) {
      self.tenant = tenant
      messages = Mutex(
        messagesPerSecond.map { rate in
          // Room for a burst when the tenant's clients reconnect.
          TokenBucket(burst: rate * 5, perSecond: Double(rate), now: now.uptimeNanoseconds)
        })
    }

    /// Counts a message; false if it exceeds the tenant's rate.
    func takeMessage(now: NIODeadline) -> Bool {
      messages.withLock { $0?.take(now: now.uptimeNanoseconds) ?? true }
    }
  }

  private struct Entry {
    let usage: TenantUsage
    var connections = 0
  }

  private let maxConnections: Int?
  private let messagesPerSecond: Int?
  private let entries = Mutex<[TenantID: Entry]>([:])

  /// - Returns: nil if there are no limits.
  init?(settings: GatewaySettings) {
    if settings.connectionsPerTenant == nil, settings.messagesPerTenant == nil { return nil }
    maxConnections = settings.connectionsPerTenant
    messagesPerSecond = settings.messagesPerTenant
  }

  /// Whether the tenant may have one more connection. Handshakes in progress are not counted yet.
  func hasPlace(for tenant: TenantID) -> Bool {
    guard let maxConnections else { return true }
    return entries.withLock { $0[tenant]?.connections ?? 0 } < maxConnections
  }

  /// Counts a tenant's connection until it leaves; nil if there are too many.
  package func enter(_ tenant: TenantID, now: NIODeadline) -> TenantUsage? {
    entries.withLock { entries in
      var entry =
        entries[tenant]
        ?? Entry(usage: TenantUsage(tenant: tenant, messagesPerSecond: messagesPerSecond, now: now))
      guard entry.connections < maxConnections ?? .max else { return nil }
      entry.connections += 1
      entries[tenant] = entry
      return entry.usage
    }
  }

  package func leave(_ usage: TenantUsage) {
    entries.withLock { entries in
      guard let entry = entries[usage.tenant] else { preconditionFailure("\(usage.tenant) left without entering") }
      if entry.connections > 1 {
        entries[usage.tenant]?.connections -= 1
      } else {
        entries[usage.tenant] = nil
      }
    }
  }
}

public import RoomCore

/// For whom a task uses the records. It decides the task's share of the connections.
///
///     try await StoreWorkload.$current.withValue(.reports(tenant)) { try await store.readRecords(…) }
public enum StoreWorkload: Hashable, Sendable {
  /// Tenants' turns and background work. They limit their own concurrency.
  case shared
  /// The shared work that a room waits for before it can serve its guests.
  case roomLoads
  /// Requests of a tenant's staff, servers and guests.
  case requests(TenantID)
  /// Reads whose cost grows with the tenant's history.
  case reports(TenantID)

  @TaskLocal public static var current = StoreWorkload.shared

  var isShared: Bool { self == .shared || self == .roomLoads }
  var isReport: Bool { if case .reports = self { true } else { false } }
}

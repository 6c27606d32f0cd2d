public import RoomCore

/// For whom a task uses the records. It decides the task's share of the connections.
///
///     try await StoreWorkload.$current.withValue(.reports(tenant)) { try await store.readRecords(…) }
public enum StoreWorkload: Hashable, Sendable {
  /// Rooms, tenants' turns and background work. They limit their own concurrency.
  case shared
  /// Requests of a tenant's staff, servers and guests.
  case requests(TenantID)
  /// Reads whose cost grows with the tenant's history.
  case reports(TenantID)

  @TaskLocal public static var current = StoreWorkload.shared

  var isReport: Bool { if case .reports = self { true } else { false } }
}

public import RoomCore

/// Provides tenants' present settings to rooms.
public struct TenantContexts<Context: Sendable>: Sendable {
  /// Returns nil if the settings must be loaded first. A room without a tenant has general settings.
  let known: @Sendable (_ tenant: TenantID?) -> Context?
  /// Loads a tenant's settings. They stay unknown if that fails.
  let fetch: @Sendable (_ tenant: TenantID?) async -> Void
  /// Whether the settings have changed so recently that a client may have missed it in a failover.
  let hasRecentChange: @Sendable (_ tenant: TenantID) -> Bool

  public init(
    known: @escaping @Sendable (_ tenant: TenantID?) -> Context?,
    fetch: @escaping @Sendable (_ tenant: TenantID?) async -> Void,
    hasRecentChange: @escaping @Sendable (_ tenant: TenantID) -> Bool
  ) {
    self.known = known
    self.fetch = fetch
    self.hasRecentChange = hasRecentChange
  }

  /// The same settings for all tenants.
  public init(_ context: @escaping @Sendable () -> Context) {
    self.init(known: { _ in context() }, fetch: { _ in }, hasRecentChange: { _ in false })
  }
}

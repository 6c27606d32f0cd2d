package import Store

/// A store that was in use before 0.3.0 keeps the defaults of its time: a bill for each order at a table, and no quotas
/// for guests.
package enum LegacyDefaults {
  fileprivate static let key = "legacy_defaults"

  /// Part of a migration of 0.3.0, which a new store passes while it is empty. An export contains the mark.
  package static let markIfInUse = """
    INSERT INTO meta (key, value) SELECT '\(key)', '0.2.0'
    WHERE EXISTS (SELECT 1 FROM tenants) OR EXISTS (SELECT 1 FROM menus) OR EXISTS (SELECT 1 FROM customers)
      OR EXISTS (SELECT 1 FROM invitations) OR EXISTS (SELECT 1 FROM rooms);
    """
}

extension RecordTransaction {
  package func hasLegacyDefaults() throws -> Bool {
    try !run("SELECT 1 FROM meta WHERE key = $1", LegacyDefaults.key).isEmpty
  }
}

extension Directory {
  /// Reads which defaults the store has. That never changes.
  ///
  /// - Parameter guestQuotas: nil for the store's default.
  package mutating func loadDefaults(guestQuotas: Bool?) async throws {
    hasLegacyDefaults = try await store.readRecords { try $0.hasLegacyDefaults() }
    hasGuestQuotas = guestQuotas ?? !hasLegacyDefaults
  }
}

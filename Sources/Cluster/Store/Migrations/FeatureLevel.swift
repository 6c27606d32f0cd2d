/// What every process that uses a store must support.
///
/// Migrations only add what the previous release can ignore. Anything else, such as a new row format, begins when the
/// store's level is raised, after the last older process has gone. Older programs then refuse each new connection.
public enum FeatureLevel: Int, Sendable {
  /// Up to 0.3.0.
  case initial = 1
  /// Writers delete the sales rollups that they outdate.
  case salesRollups = 2
  /// Tax classes, discounts, tips on bills, shared rounds, and sittings that move.
  case tableService = 3
  /// Events and their deliveries share one body, and each change of slots leaves a token.
  case sharedEventBodies = 4

  /// This program's, and that of a new store.
  public static let current = sharedEventBodies
}

extension RecordTransaction {
  package func supports(_ level: FeatureLevel) throws -> Bool {
    try first(String.self, "SELECT value FROM meta WHERE key = 'feature_level'").flatMap { Int($0) } ?? 0
      >= level.rawValue
  }

  package func raiseFeatureLevel() throws {
    guard try !supports(.current) else { return }
    try run("UPDATE meta SET value = $1 WHERE key = 'feature_level'", "\(FeatureLevel.current.rawValue)")
  }
}

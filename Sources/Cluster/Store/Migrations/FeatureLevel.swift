/// What every process that uses a store must support.
///
/// Migrations only add what the previous release can ignore. Anything else, such as a new row format, begins when the
/// store's level is raised, after the last older process has gone. Older programs then refuse each new connection.
/// Until then they may start again, which is the way back from an upgrade.
public enum FeatureLevel: Int, Sendable {
  /// Up to 0.3.0.
  case initial = 1
  /// Writers delete the sales rollups that they outdate.
  case salesRollups = 2
  /// Tax classes, discounts, tips on bills, shared rounds, and sittings that move.
  case tableService = 3
  /// Events and their deliveries share one body, and each change of slots leaves a token.
  case sharedEventBodies = 4
  /// Programs accept the migrations of the next release, and respect a hold.
  case rollback = 5
  /// Remembered splits leave out onlookers, and contacts can be hidden from the participant who has entered them.
  case memberProfiles = 6

  /// No node gets much more than its share of the slots.
  public static let boundedPlacement = memberProfiles
  /// PostgreSQL keeps heartbeats, marks and stats in `PostgresHeartbeats`.
  static let heartbeatTable = memberProfiles

  /// This program's, and that of a new store.
  public static let current = memberProfiles

  static let query = "SELECT CAST(value AS integer) FROM meta WHERE key = 'feature_level'"
}

extension RecordTransaction {
  package func featureLevel() throws -> Int { try number("feature_level") ?? 0 }

  package func supports(_ level: FeatureLevel) throws -> Bool { try featureLevel() >= level.rawValue }

  /// - Returns: false if an operator holds the present level.
  package func raiseFeatureLevel() throws -> Bool {
    let level = try featureLevel()
    guard level < FeatureLevel.current.rawValue else { return true }
    guard try number("held_level") != level else { return false }
    try run("UPDATE meta SET value = $1 WHERE key = 'feature_level'", "\(FeatureLevel.current.rawValue)")
    return true
  }

  /// Keeps the store at its present level, or ends that.
  package func setFeatureLevelHeld(_ isHeld: Bool) throws {
    try run("DELETE FROM meta WHERE key = 'held_level'")
    if isHeld { try run("INSERT INTO meta (key, value) VALUES ('held_level', $1)", "\(try featureLevel())") }
  }

  private func number(_ key: String) throws -> Int? {
    try first(String.self, "SELECT value FROM meta WHERE key = $1", key).flatMap { Int($0) }
  }
}

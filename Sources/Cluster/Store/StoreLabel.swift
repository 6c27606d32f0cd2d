internal import RoomCore

/// A step of the schema, numbered from 1. Released steps are never changed; add a new one.
struct SchemaStep: Sendable {
  let number: Int
  let sql: String
}

/// What a store's table `meta` says about it: whose it is, and which programs can use it.
struct StoreLabel {
  private static let featureLevel = FeatureLevel.current.rawValue
  /// Present in `meta` while a migration is partly done.
  static let progressKey: StaticString = "migration_progress"
  /// The last migration that the previous release must not see: 0.4.0 refuses a `records_version` that it does not know. The
  /// key has `CopiedSchema.notePrefix`. The value begins with a letter, or 0.4.0 would delete it as an old mark.
  static let pendingKey: StaticString = "mark -records_version"

  /// The last migration of the records that was applied.
  static func recordsVersion(_ read: (StaticString) throws -> String?) rethrows -> Int {
    try [read("records_version"), read(pendingKey)].compactMap { $0.flatMap { Int($0.trimmingPrefix("v")) } }.max() ?? 0
  }

  /// The store's name for error messages.
  let place: String
  let cluster: String
  /// The history id for a new store.
  let history: String
  let steps: [SchemaStep]
  let records: [RecordMigration]
  let execute: (String) throws -> Void
  /// Reads a value from `meta`.
  let read: (StaticString) throws -> String?
  let write: (StaticString, String) throws -> Void

  /// A number in `meta`, such as `schema_version`; 0 if it is missing.
  func number(_ key: StaticString) throws -> Int { try read(key).flatMap { Int($0) } ?? 0 }

  /// Runs the next step of the rooms' schema, in the caller's transaction.
  ///
  /// - Parameter begin: runs before the first step of a new store.
  /// - Returns: false if there is none.
  func migrateRooms(begin: () throws -> Void) throws -> Bool {
    let version = try number("schema_version")
    if version > 0 { try check() }
    guard let next = steps.first(where: { $0.number == version + 1 }) else { return false }
    if version == 0 { try begin() }
    try execute(next.sql)
    if version == 0 {
      try write("cluster", cluster)
      try write("slots", "\(Slot.count)")
      try write("history", history)
      try write("feature_level", "\(Self.featureLevel)")
      try write("probe", "0")
    }
    try write("schema_version", "\(next.number)")
    return true
  }

  func markApplied(_ migration: RecordMigration) throws {
    if let level = migration.level, try number("feature_level") < level.rawValue {
      try write(Self.pendingKey, "v\(migration.number)")
    } else {
      try write("records_version", "\(migration.number)")
    }
  }

  /// A later release's migrations are no obstacle until it raises the feature level, which `check` refuses.
  func nextRecordMigration() throws -> RecordMigration? {
    let version = try Self.recordsVersion(read)
    return records.first { $0.number == version + 1 }
  }

  /// - Throws: `StoreError.refused` if this program cannot use the store.
  func identity() throws -> StoreIdentity {
    try check()
    let version = try number("schema_version")
    guard version == steps.last?.number else {
      throw StoreError.refused("\(place) has the older schema \(version); start a server on it once to upgrade it")
    }
    return StoreIdentity(cluster: try read("cluster") ?? "", history: try read("history") ?? "")
  }

  /// - Throws: `StoreError.refused` if the store is another cluster's or a newer program's.
  func check() throws {
    let (schema, known) = (try number("schema_version"), steps.last?.number ?? 0)
    guard schema <= known else {
      throw StoreError.refused(
        "\(place) has schema \(schema), but this program only supports up to \(known): use the newer program")
    }
    let features = try number("feature_level")
    guard features <= Self.featureLevel else {
      throw StoreError.refused(
        "\(place) uses features of level \(features), but this program only supports up to "
          + "\(Self.featureLevel): use the newer program")
    }
    let owner = try read("cluster") ?? ""
    guard owner == cluster else {
      throw StoreError.refused("\(place) belongs to the cluster \"\(owner)\", not to \"\(cluster)\"")
    }
    let slots = try read("slots") ?? ""
    guard slots == "\(Slot.count)" else {
      throw StoreError.refused("\(place) was made with \(slots) slots, and this program has \(Slot.count)")
    }
  }
}

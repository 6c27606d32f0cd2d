package import Store

/// The engines that can store records.
package enum Engine: String, CaseIterable, Sendable {
  case sqlite, postgres
}

/// The data of one test. Any number of handles can be opened on it.
package struct RecordPlace: Sendable {
  private let records: [RecordMigration]
  private let openStore: @Sendable ([RecordMigration]) async throws -> any RoomStore & RecordStore

  /// - Parameter isMigrated: false if an older program is to open it first.
  package init(_ engine: Engine, records: [RecordMigration], isMigrated: Bool = true) async throws {
    self.records = records
    switch engine {
    case .sqlite:
      let file = try TemporaryFile()
      @Sendable func configuration(_ records: [RecordMigration]) -> SQLiteConfiguration {
        var configuration = SQLiteConfiguration(path: file.path, history: "history")
        configuration.records = records
        configuration.mode = .shared
        return configuration
      }
      if isMigrated { try await StoreTemplates.shared.createFile(configuration(records)) }
      openStore = { try await SQLiteStore.open(configuration($0)) }
    case .postgres:
      let database =
        try await isMigrated ? StoreTemplates.shared.createDatabase(with: records) : TestDatabase(on: .shared())
      openStore = { records in
        var configuration = PostgresConfiguration.patient(database.url)
        configuration.records = records
        return try await PostgresStore.open(configuration)
      }
    }
  }

  /// - Parameter records: the migrations that the program knows; nil for those that the place was made with.
  package func open(_ records: [RecordMigration]? = nil) async throws -> any RoomStore & RecordStore {
    try await openStore(records ?? self.records)
  }
}

internal import Foundation
package import Store

/// Empty stores whose migrations have run, once in a process. A copy takes a fraction of the migrations' time.
package actor StoreTemplates {
  package static let shared = StoreTemplates()

  private var files: [[String]: Task<Data, any Error>] = [:]
  private var databases: [[String]: Task<TestDatabase, any Error>] = [:]

  /// Writes a migrated, empty store at `configuration.path`.
  package func createFile(_ configuration: SQLiteConfiguration) async throws {
    let key = [configuration.history] + configuration.records.map(\.sql)
    let template = files[key] ?? Task { try await Self.migrateFile(like: configuration) }
    files[key] = template
    try await template.value.write(to: URL(filePath: configuration.path))
  }

  func createDatabase(with records: [RecordMigration]) async throws -> TestDatabase {
    let key = records.map(\.sql)
    let template = databases[key] ?? Task { try await Self.migrateDatabase(records) }
    databases[key] = template
    return try await TestDatabase(on: .shared(), template: template.value)
  }

  private static func migrateFile(like other: SQLiteConfiguration) async throws -> Data {
    let file = try TemporaryFile()
    var configuration = SQLiteConfiguration(path: file.path, history: other.history)
    configuration.records = other.records
    try await SQLiteStore.open(configuration).close()
    return try withExtendedLifetime(file) { try Data(contentsOf: URL(filePath: file.path)) }
  }

  private static func migrateDatabase(_ records: [RecordMigration]) async throws -> TestDatabase {
    let database = try TestDatabase(on: await .shared())
    var configuration = PostgresConfiguration.patient(database.url)
    configuration.records = records
    try await PostgresStore.open(configuration).close()
    return database
  }
}

import ArgumentParser
import Logging
import Store

struct MigrateStore<Application: CommandApplication>: AsyncParsableCommand {
  static var configuration: CommandConfiguration {
    CommandConfiguration(
      commandName: "migrate", abstract: "Migrate a store to this program's schema, ahead of a roll-out.",
      discussion: """
        A cluster of the previous release keeps serving, and its processes can start again until the feature level rises. \
        An interrupted migration continues where it was stopped.

        Example: \(Application.programName) store migrate --dry-run --store sqlite:data/stonepot.sqlite
        """)
  }

  @OptionGroup var storeOptions: StoreOptions<Application>

  @Flag(help: "List the migrations that are due, and change nothing.")
  var dryRun = false

  func run() async throws {
    let store = try await storeOptions.locate()
    let migrations = Application.migrations
    var version = 0
    // Read-only, so that a mistyped address does not become a new store.
    try await store.withStore { version = try await $0.recordsVersion() }
    guard version < migrations.count else { return print("no migration is due: the records are at version \(version)") }
    if dryRun {
      for migration in migrations[version...] {
        print("migration \(migration.number)")
        for step in migration.steps { print("  \(step)") }
      }
      return print("the records would be migrated from version \(version) to \(migrations.count)")
    }
    let logger = Logger(label: Application.programName) { StreamLogHandler.standardError(label: $0) }
    try await store.withStore(mode: .shared, logger: logger) { _ in }
    print("the records were migrated from version \(version) to \(migrations.count)")
  }
}

import ArgumentParser
import Server
import Store

/// A library program's processes leave the feature level alone, so that it can always be rolled back.
struct FinalizeStore<Application: CommandApplication>: AsyncParsableCommand {
  static var configuration: CommandConfiguration {
    CommandConfiguration(
      commandName: "finalize",
      abstract: "Raise the store's feature level. Programs with an older StonepotRooms refuse it from then on.",
      discussion: """
        Run it when all processes are upgraded. With SQLite, stop them for it.

        Example: \(Application.programName) store finalize --store postgres://stonepot@db/stonepot
        """)
  }

  @OptionGroup var storeOptions: StoreOptions<Application>

  func run() async throws {
    let store = try await storeOptions.locate()
    // Read-only first, so that a mistyped address does not become a new store.
    try await store.withStore { _ in }
    try await store.withStore(mode: .exclusive) { store in
      // Longer than a process takes to stop.
      if try await (store as? PostgresStore)?.isUsedByOtherRelease(within: .seconds(60)) == true {
        throw StartFailure(
          message: "a process with an older StonepotRooms has used the store within a minute: upgrade it, and retry")
      }
      try await store.writeRecords { records in
        try records.setFeatureLevelHeld(false)
        _ = try records.raiseFeatureLevel()
      }
    }
    print("the upgrade is complete: feature level \(FeatureLevel.current.rawValue)")
  }
}

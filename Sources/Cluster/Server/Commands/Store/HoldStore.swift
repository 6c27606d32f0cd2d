import ArgumentParser
import Store

struct HoldStore<Application: CommandApplication>: AsyncParsableCommand {
  static var configuration: CommandConfiguration {
    CommandConfiguration(
      commandName: "hold", abstract: "Keep the store's feature level, so that an upgrade can be rolled back.",
      discussion: """
        Run it before the roll-out. It does not migrate. Features that need the next level wait for `\(Application.programName) store finalize`.

        Example: \(Application.programName) store hold --store sqlite:data/stonepot.sqlite
        """)
  }

  @OptionGroup var storeOptions: StoreOptions<Application>

  func run() async throws {
    let store = try await storeOptions.locate()
    let level = try await store.setFeatureLevelHeld(true)
    print(
      level < FeatureLevel.current.rawValue
        ? "feature level \(level) is held: its release can start until \(Application.programName) store finalize is run"
        : "feature level \(level) is held for the next upgrade. Earlier releases cannot open this store")
  }
}

extension StoreLocation {
  /// - Returns: the level.
  package func setFeatureLevelHeld(_ isHeld: Bool) async throws -> Int {
    // Read-only first, so that a mistyped address does not become a new store.
    try await withStore { _ in }
    var level = 0
    try await withStore(mode: .shared, records: []) { store in
      level = try await store.writeRecords { records in
        try records.setFeatureLevelHeld(isHeld)
        return try records.featureLevel()
      }
    }
    return level
  }
}

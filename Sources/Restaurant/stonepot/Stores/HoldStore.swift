import ArgumentParser
import BackOffice
import RoomCore
import Server
import Store

struct HoldStore: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "hold", abstract: "Keep the store's feature level, so that an upgrade can be rolled back.",
    discussion: """
      Run it before the roll-out. It does not migrate. Features that need the next level wait for `stonepot store finalize`.

      Example: stonepot store hold --store sqlite:data/stonepot.sqlite
      """)

  @OptionGroup var store: StoreOption

  func run() async throws {
    let level = try await store.setFeatureLevelHeld(true)
    print(
      level < FeatureLevel.current.rawValue
        ? "feature level \(level) is held: its release can start until stonepot store finalize is run"
        : "feature level \(level) is held for the next upgrade. Earlier releases cannot open this store")
  }
}

struct FinalizeStore: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "finalize", abstract: "Remove the hold on the feature level. Once that rises, there is no rollback.",
    discussion: """
      A node raises the level when no older process has used the store for a minute. Run this again to see whether it has.

      Example: stonepot store finalize --store sqlite:data/stonepot.sqlite
      """)

  @OptionGroup var store: StoreOption

  func run() async throws {
    let level = try await store.setFeatureLevelHeld(false)
    var time: Timestamp?
    try await store.withStore { store in
      if try await store.hasCurrentRecords() { time = try await store.readRecords { try $0.upgradeTime() } }
    }
    print(
      level < FeatureLevel.current.rawValue
        ? "feature level \(level) is not held, and rises when only this release uses the store"
        : "the upgrade is complete: feature level \(level)\(time.map { " since " + TextTable.time($0.millis) } ?? "")")
  }
}

extension StoreOption {
  /// - Returns: the level.
  fileprivate func setFeatureLevelHeld(_ isHeld: Bool) async throws -> Int {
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

import ArgumentParser
import BackOffice
import RoomCore
import Server
import Store

struct FinalizeStore: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "finalize", abstract: "Remove the hold on the feature level. Once that rises, there is no rollback.",
    discussion: """
      A node raises the level when no older process has used the store for a minute. Run this again to see whether it has.

      Example: stonepot store finalize --store sqlite:data/stonepot.sqlite
      """)

  @OptionGroup var storeOptions: StoreOption

  func run() async throws {
    let store = try await storeOptions.locate()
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

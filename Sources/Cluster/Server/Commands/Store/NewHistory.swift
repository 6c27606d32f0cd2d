package import ArgumentParser
import Foundation
import Store

package struct NewHistory<Application: CommandApplication>: AsyncParsableCommand {
  package static var configuration: CommandConfiguration {
    CommandConfiguration(
      commandName: "new-history",
      abstract: "Start a new history after a restore, so that clients load everything again.",
      discussion: """
        Run this on each restored backup before a server starts on it. Otherwise clients that had seen later changes would \
        show a wrong state. It also makes running servers accept an old primary whose successor is gone.

        Example: \(Application.programName) store new-history --store sqlite:data/stonepot.sqlite
        """)
  }

  @OptionGroup var storeOptions: StoreOptions<Application>

  package init() {}

  package func run() async throws {
    let store = try await storeOptions.locate()
    if case .sqlite(let path) = store.address, !FileManager.default.fileExists(atPath: path) {
      throw StartFailure(message: "there is no \(path)")
    }
    try await require(store)
    let name = randomName()
    try await store.withStore(mode: .exclusive) { try await $0.renewHistory(name) }
    print("the store has the new history \(name)")
  }

  /// Opening a database for writing would create a store in a mistyped one.
  private func require(_ store: StoreLocation<Application>) async throws {
    guard case .postgres = store.address else { return }
    do {
      try await store.withStore { _ in }
    } catch let failure as StartFailure where !failure.message.contains("no Stonepot store") {
      // An old schema is upgraded next; other errors are reported then.
    }
  }
}

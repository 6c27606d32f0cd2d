package import ArgumentParser
import Foundation
import Store

package struct BackUpStore<Application: CommandApplication>: AsyncParsableCommand {
  package static var configuration: CommandConfiguration {
    CommandConfiguration(
      commandName: "backup",
      abstract: "Copy an SQLite store to a new file, even while servers use it, and check the copy.",
      discussion: """
        Example: \(Application.programName) store backup backup.sqlite --store sqlite:data/stonepot.sqlite

        Exit codes: 0 done; 1 failed, or the copy has findings; 64 wrong usage.
        """)
  }

  @OptionGroup var storeOptions: StoreOptions<Application>

  @Argument(help: "The new file, for `\(Application.programName) store restore`.", completion: .file())
  var file: String

  package init() {}

  package func run() async throws {
    let store = try await storeOptions.locate()
    guard case .sqlite(let path) = store.address else {
      throw ValidationError("only an SQLite store can be copied to a file. For PostgreSQL use pg_dump, or store export")
    }
    guard !StoreFiles.exists(file) else { throw StartFailure(message: "\(file) exists: name a new file") }
    // Refuses a missing store, and another program's.
    try await store.withStore { _ in }
    let target = URL(fileURLWithPath: file)
    // The temporary name must differ from that of a server's daily backup.
    let folder = BackupFolder(target.deletingLastPathComponent().path, of: target.path + ".copy")
    try folder.removeUnfinished()
    do {
      try StoreCopy.write(URL(fileURLWithPath: path).path, to: folder.unfinished, leaving: { _ in 0 })
      // Before the check, so that a room that fails it does not cost the others their backup.
      try folder.move(folder.unfinished, to: target.path)
    } catch {
      try folder.removeUnfinished()
      throw error
    }
    let copy = SQLiteConfiguration(path: target.path, cluster: store.clusterName, history: "", mode: .readOnly)
    let check = try await ContentCheck<Application>.closing(SQLiteStore.open(copy))
    if let finding = check.firstFinding {
      throw StartFailure(message: "\(file) was written, but has \(check.findings) findings; the first: \(finding)")
    }
    print("\(file) was written and checked. Rooms: \(check.rooms).")
  }
}

import ArgumentParser
import BackOffice
import Foundation
import Server
import Store
import Synchronization

struct StoreCommand: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "store",
    abstract:
      "Export, import, check, migrate and restore a store, hold its feature level, or convert phone numbers.",
    discussion: "Example: stonepot store export --store sqlite:data/stonepot.sqlite > store.jsonl",
    subcommands: [
      ExportStore.self, ImportStore.self, CheckStore.self, MigrateStore.self, HoldStore.self, FinalizeStore.self,
      RestoreStore.self, NewHistory.self, RewritePhones.self,
    ])
}

private struct ExportStore: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "export", abstract: "Export a store as JSON lines.",
    discussion: """
      The export is consistent, even while servers are running. Its last line confirms that it is complete.

      Example: stonepot store export > store.jsonl
      """)

  @OptionGroup var store: StoreOption

  func run() async throws {
    let output = LineWriter(.standardOutput)
    let count = Mutex(StoreText.Count())
    try await store.withStore(takesLong: true) { store in
      try await store.readAll { records in
        try output.write(StoreText.text(of: .beginning(records: records, at: WallClock().now())))
      } _: { entry in
        count.withLock { $0.add(entry) }
        try output.write(StoreText.text(of: .entry(entry)))
      }
    }
    try output.write(StoreText.text(of: .end(count.withLock { $0 })))
    try output.flush()
  }
}

/// Buffers lines to reduce system calls.
private final class LineWriter: Sendable {
  private let file: FileHandle
  private let buffer = Mutex<[UInt8]>([])

  init(_ file: FileHandle) { self.file = file }

  func write(_ line: [UInt8]) throws {
    let isFull = buffer.withLock { buffer in
      buffer += line
      buffer.append(UInt8(ascii: "\n"))
      return buffer.count > 1 << 16
    }
    if isFull { try flush() }
  }

  func flush() throws {
    let waiting = buffer.withLock { buffer in
      defer { buffer = [] }
      return buffer
    }
    try file.write(contentsOf: waiting)
  }
}

private struct ImportStore: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "import", abstract: "Import an exported store into a new one, completely or not at all.",
    discussion: """
      The new store may have another engine. It gets a new history, so that clients load everything again. No server may \
      be using it.

      Example: stonepot store import store.jsonl --store sqlite:new.sqlite
      """)

  @OptionGroup var store: StoreOption

  @Argument(help: "A file that `stonepot store export` has written; - for standard input.", completion: .file())
  var file: String

  func run() async throws {
    let input = try StoreFile(file)
    let known = DirectorySchema.migrations
    let version = input.records
    guard version <= known.count else {
      throw StartFailure(
        message: "\(file) has records of version \(version), but this program only supports up to \(known.count)")
    }
    // Uses the export's own schema version first. Later steps then upgrade the data like that of any store.
    // After a rollback, the export may also have what the next release's migrations have added.
    let later = known.dropFirst(version)
    let records = Array(known.prefix(version) + later.prefix { $0.level != nil && $0.level == later.first?.level })
    try await store.withStore(mode: .exclusive, records: records, takesLong: true) { store in
      let found = try await store.recordsVersion()
      guard found == records.count else {
        throw StartFailure(message: "the store has records of version \(found), not \(version): import into a new one")
      }
      try await store.fill(input.next)
    }
    try await store.withStore(mode: .exclusive) { _ in }
    print("\(input.count.rooms) rooms and \(input.count.rows) rows of records imported")
  }
}

private struct NewHistory: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "new-history", abstract: "Start a new history after a restore, so that clients load everything again.",
    discussion: """
      Run this on each restored backup before a server starts on it. Otherwise clients that had seen later changes would \
      show wrong orders. It also makes running servers accept an old primary whose successor is gone.

      Example: stonepot store new-history --store sqlite:data/stonepot.sqlite
      """)

  @OptionGroup var store: StoreOption

  func run() async throws {
    if case .sqlite(let path) = try StoreAddress(store.store), !FileManager.default.fileExists(atPath: path) {
      throw StartFailure(message: "there is no \(path)")
    }
    try await requireStore()
    let name = randomName()
    try await store.withStore(mode: .exclusive) { try await $0.renewHistory(name) }
    print("the store has the new history \(name)")
  }

  /// Opening a database for writing would create a store in a mistyped one.
  private func requireStore() async throws {
    guard case .postgres = try StoreAddress(store.store) else { return }
    do {
      try await store.withStore { _ in }
    } catch let failure as StartFailure where !failure.message.contains("no Stonepot store") {
      // An old schema is upgraded next; other errors are reported then.
    }
  }
}

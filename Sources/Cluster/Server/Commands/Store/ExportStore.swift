package import ArgumentParser
import Store
import Synchronization

package struct ExportStore<Application: CommandApplication>: AsyncParsableCommand {
  package static var configuration: CommandConfiguration {
    CommandConfiguration(
      commandName: "export", abstract: "Export a store as JSON lines.",
      discussion: """
        The export is consistent, even while servers are running. Its last line confirms that it is complete.

        Example: \(Application.programName) store export > store.jsonl
        """)
  }

  @OptionGroup var storeOptions: StoreOptions<Application>

  package init() {}

  package func run() async throws {
    let store = try await storeOptions.locate(isExport: true)
    let output = LineWriter()
    let count = Mutex(StoreText.Count())
    try await store.withStore(takesLong: true) { store in
      let program = store.identity.roomProgram
      try await store.readAll { records in
        try output.write(StoreText.text(of: .beginning(records: records, at: WallClock().now(), program: program)))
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
  private let buffer = Mutex<[UInt8]>([])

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
    try writeOutput(waiting)
  }
}

package struct ImportStore<Application: CommandApplication>: AsyncParsableCommand {
  package static var configuration: CommandConfiguration {
    CommandConfiguration(
      commandName: "import", abstract: "Import an exported store into a new one, completely or not at all.",
      discussion: """
        The new store may have another engine. It gets a new history, so that clients load everything again. No server may \
        be using it.

        Example: \(Application.programName) store import store.jsonl --store sqlite:new.sqlite
        """)
  }

  @OptionGroup var storeOptions: StoreOptions<Application>

  @Argument(
    help: "A file that `\(Application.programName) store export` has written; - for standard input.",
    completion: .file())
  var file: String

  package init() {}

  package func run() async throws {
    let store = try await storeOptions.locate()
    let input = try StoreFile(file, hint: Application.commandTexts.otherExport)
    if let program = input.program, program != StoreIdentity.roomProgram(of: store.clusterName) {
      throw StartFailure(message: "\(file) has \(program) rooms: use `\(program) store import`")
    }
    let known = Application.migrations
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

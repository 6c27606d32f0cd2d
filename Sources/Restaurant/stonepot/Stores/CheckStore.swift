import ArgumentParser
import Server
import Store
import Synchronization

struct CheckStore: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "check", abstract: "Check a store or an export, and count its content. Changes nothing.",
    discussion: """
      Replays each room, and compares each picture with its hash. `stonepot rooms verify` checks an SQLite file more \
      thoroughly.

      Example: stonepot store check --store sqlite:data/stonepot.sqlite
      Example: stonepot store check store.jsonl

      Exit codes: 0 nothing is wrong; 1 there are findings, one per line; 2 the store or file cannot be read completely; \
      64 wrong usage.
      """)

  @OptionGroup var store: StoreOption

  @Argument(help: "A file that `stonepot store export` has written; - for standard input.", completion: .file())
  var file: String?

  func run() async throws {
    try await endWithFindings {
      let check = Mutex(ContentCheck(checksPictures: true))
      let look: @Sendable (StoredEntry) -> Void = { entry in
        if let finding = check.withLock({ $0.look(at: entry) }) { print(finding) }
      }
      if let file {
        let input = try StoreFile(file)
        while let entry = try input.next() { look(entry) }
      } else {
        try await store.withStore(takesLong: true) { store in
          try await store.readAll({ _ in }, look)
          for table in try await (store as? PostgresStore)?.tablesWithLaggingSequences() ?? [] {
            let finding = "the sequence of \(table) is behind its rows: start a server as its owner to repair it"
            print(check.withLock { $0.find(finding) })
          }
        }
      }
      let done = check.withLock { $0 }
      print(done.summary)
      return done.findings
    }
  }
}

package import ArgumentParser
import CCrashHandler
import Foundation
import RoomCore
import Store
import Synchronization

package struct CheckStore<Application: CommandApplication>: AsyncParsableCommand {
  package static var configuration: CommandConfiguration {
    CommandConfiguration(
      commandName: "check", abstract: "Check a store or an export, and count its content. Changes nothing.",
      discussion: """
        \(Application.commandTexts.checkScope)

        Example: \(Application.programName) store check --store sqlite:data/stonepot.sqlite
        Example: \(Application.programName) store check store.jsonl

        Exit codes: 0 nothing is wrong; 1 there are findings, one per line; 2 the store or file cannot be read completely; \
        64 wrong usage.
        """)
  }

  @OptionGroup var storeOptions: StoreOptions<Application>

  @Argument(
    help: "A file that `\(Application.programName) store export` has written; - for standard input.",
    completion: .file())
  var file: String?

  package init() {}

  package func run() async throws {
    try await endWithFindings {
      let check = Mutex(ContentCheck<Application>(isThorough: true))
      let replayed = Mutex<RoomID?>(nil)
      reportCrash { replayed.withLock { $0 }.map { "room \($0): replaying it crashes this program" } }
      let look: @Sendable (StoredEntry) -> Void = { entry in
        if case .room(let room, _, _) = entry { replayed.withLock { $0 = room } }
        defer { replayed.withLock { $0 = nil } }
        if let finding = check.withLock({ $0.look(at: entry) }) { print(finding) }
      }
      func note(program: String?) {
        guard let program, program != Application.programName else { return }
        print("these are \(program) rooms, which only their program can replay: run `\(program) store check`")
        check.withLock { $0.replaysRooms = false }
      }
      if let file {
        let input = try StoreFile(file, hint: Application.commandTexts.otherExport)
        note(program: input.program)
        while let entry = try input.next() { look(entry) }
      } else {
        try await storeOptions.locate().withStore(takesLong: true) { store in
          note(program: store.identity.roomProgram)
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

/// Prints a last line if the process crashes.
private func reportCrash(_ line: @escaping @Sendable () -> String?) {
  stonepot_install_crash_handler()
  stonepot_set_crash_report_timeout(3)
  Thread.detachNewThread {
    while stonepot_wait_for_crash(60_000) == STONEPOT_NO_CRASH {}
    if let line = line() { print(line) }
    fflush(nil)
    stonepot_finish_crash()
  }
}

import ArgumentParser
import Foundation
import Load

struct BuiltInDrillOptions: ParsableArguments {
  @Flag(help: "List the built-in drills.")
  var list = false

  @Option(
    help: """
      How to stop and start the processes of your cluster: systemd, compose, kubectl, or the path of a program that takes \
      kill, stop or start and a name. Further words are passed to the command.
      """, transform: CommandAdapter.init)
  var adapter: CommandAdapter?

  @Option(help: ArgumentHelp("Only stop this process. May be repeated.", valueName: "name"))
  var member: [String] = []

  @Flag(help: "Print the steps of a built-in drill instead of running them.")
  var dryRun = false

  @Flag(help: "Apply the built-in drill's own limits where no --max-… is given, and check pushes, as `all` does.")
  var strict = false

  @Option(
    help: ArgumentHelp(
      "A PostgreSQL server for the drill's own cluster: postgres://…. The drill creates a database there, and drops it.",
      valueName: "url"))
  var store: String?

  @Option(
    help: ArgumentHelp("The server to run; by default the stonepot beside this program.", valueName: "path"),
    completion: .file(), transform: executable)
  var program: String?

  @Option(
    help: ArgumentHelp("The previous release's server, for upgrade and rollback.", valueName: "path"),
    completion: .file(), transform: executable)
  var oldProgram: String?

  @Option(
    help: ArgumentHelp("The plans of the drill seeded: a number, or a range. (default: 1-5)", valueName: "first-last"),
    transform: seedRange)
  var seeds: ClosedRange<Int>?

  @Flag(help: "With --adapter: cause the faults without a load, and print them as a script does.")
  var faultsOnly = false

  /// Those that a script cannot have.
  var given: [String] {
    [
      ("--adapter", adapter != nil), ("--member", !member.isEmpty), ("--dry-run", dryRun), ("--strict", strict),
      ("--store", store != nil), ("--program", program != nil), ("--old-program", oldProgram != nil),
      ("--seeds", seeds != nil), ("--faults-only", faultsOnly),
    ].filter(\.1).map(\.0)
  }

  func setup(isLibraryProgram: Bool) throws -> DrillSetup {
    if let store, adapter != nil || !store.contains(/^postgres(ql)?:\/\//) {
      throw ValidationError(
        "--store takes postgres://…, and no --adapter; without it the drill uses a temporary SQLite file")
    }
    if faultsOnly, adapter == nil { throw ValidationError("--faults-only needs --adapter") }
    if isLibraryProgram, adapter == nil, program == nil {
      throw ValidationError("--commands needs --program or --adapter")
    }
    let own = URL(filePath: try FileManager.default.destinationOfSymbolicLink(atPath: "/proc/self/exe"))
    var setup = DrillSetup(program: program ?? own.deletingLastPathComponent().appending(path: "stonepot").path)
    if let oldProgram, FileManager.default.contentsEqual(atPath: oldProgram, andPath: setup.program) {
      throw ValidationError("--old-program is the same program as \(setup.program)")
    }
    (setup.oldProgram, setup.postgresURL, setup.adapter) = (oldProgram, store, adapter)
    (setup.isLibraryProgram, setup.seeds) = (isLibraryProgram, seeds ?? setup.seeds)
    return setup
  }

  static func isProgram(_ path: String) -> Bool {
    FileManager.default.isExecutableFile(atPath: path) && !URL(fileURLWithPath: path).hasDirectoryPath
  }

  private static func executable(_ path: String) throws -> String {
    guard isProgram(path) else { throw ValidationError("it is no executable file") }
    return URL(fileURLWithPath: path).resolvingSymlinksInPath().path
  }

  private static func seedRange(_ text: String) throws -> ClosedRange<Int> {
    guard let match = text.wholeMatch(of: /(\d+)(?:-(\d+))?/), let first = Int(match.1),
      let last = Int(match.2 ?? match.1), (0..<1000).contains(last - first)
    else { throw ValidationError("it must be a number, or a range of at most 1000 such as 1-20") }
    return first...last
  }
}

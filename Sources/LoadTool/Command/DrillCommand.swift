import ArgumentParser
import Foundation
import Load
import Synchronization

/// `stonepot drill`: runs clients that record everything while faults are made in the cluster.
struct DrillCommand: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "drill",
    abstract: "Load a cluster while faults are made in it, and check what its clients were told.",
    discussion: """
      Example: stonepot drill kill --html report.html
      Example: stonepot drill all --store postgres://drill@localhost/postgres --html report.html
      Example: stonepot drill rolling --adapter 'kubectl --namespace staging' --url wss://a.example --dry-run
      Example: stonepot drill ./restart-a-node --url ws://127.0.0.1:1999 --url ws://127.0.0.1:2000
      Example: stonepot drill --seconds 60 --url wss://order.example.com
      Example: stonepot drill ./restart-a-node --orders 3 --api-key-file admin.token --set receiver=127.0.0.1:0

      A built-in drill starts its own cluster on this machine, or acts on yours through an adapter. `all` \
      runs each one that applies, with its own limits. A drill that is interrupted ends its faults, or passes the signal \
      on to its script, and writes a partial report.

      All clients have the same address, so your cluster's limits per address must be off: STONEPOT_ADDRESS_LIMITS=off \
      STONEPOT_ADDRESS_ROOMS=off STONEPOT_MESSAGE_RATE=off, and for whole orders STONEPOT_KEY_RATE=off.

      The script can be any program. The load begins before it starts, and ends when it has exited and the cluster has \
      recovered. It reports on standard output, one line each: `fault TEXT` when a fault begins, `healed TEXT` when it \
      ends, `proof TEXT` for evidence that it happened, `detected MILLIS` for the time until other processes detected \
      it, `note TEXT` for remarks, and `expect closed` if clients may lose their connections. Exit code 0 means that \
      all faults were made, 77 that they are not possible on this machine. Without a script, the load runs for \
      --seconds, and the drill makes no faults.

      Exit codes: 0 passed; 1 failed, the verdict says why; 2 the load could not begin; 64 wrong usage; 77 skipped; \
      128 plus the signal if it was interrupted.
      """)

  private static let defaultURL = "ws://127.0.0.1:1999"

  @Argument(help: "A script that makes the faults, or else the name of a built-in drill, or all.", completion: .file())
  var script: String?

  @OptionGroup var builtIn: BuiltInDrillOptions

  @Option(help: "Without a script: the duration of the load.")
  var seconds: Double?

  @Option(
    help: ArgumentHelp(
      "A gateway: ws://HOST:PORT. May be repeated. Clients that lose their gateway connect to the next one. "
        + "(default: \(Self.defaultURL))",
      valueName: "url"))
  var url: [String] = []

  @OptionGroup var load: DrillLoadOptions

  @Option(
    help: ArgumentHelp("A PEM file with the authority that signed the gateways' certificates.", valueName: "path"),
    completion: .file())
  var authority: String?

  @Option(
    help: ArgumentHelp(
      "Fail if an operation or a step of a whole order waits longer.",
      valueName: "seconds"))
  var maxStall: Double?

  @Option(
    help: ArgumentHelp(
      "Fail if an operation or a step of a whole order is still slow this long after a fault began or ended.",
      valueName: "seconds"))
  var maxRecovery: Double?

  @Option(
    help: ArgumentHelp(
      "Fail if more connections are closed (default: 0, or any after `expect closed`).", valueName: "count"))
  var maxDisconnects: Int?

  @OptionGroup var reports: ReportOptions
  @OptionGroup var tokens: TokenSecret

  @OptionGroup var key: RecordsKey

  @OptionGroup var names: RoomNames

  @Option(help: "Write everything that the clients did and saw to this file as JSON lines.", completion: .file())
  var history: String?

  @Option(help: "Write the verdict to this file as JSON.", completion: .file())
  var json: String?

  @Option(help: "Write the verdict to this file as a page with a timeline.", completion: .file())
  var html: String?

  func validate() throws { try ReportFiles.validate(json, html, reports.junit, history) }

  func run() async throws {
    if builtIn.list { return Self.listDrills() }
    try await cancellingOnSignal(.drill) { try await runNamed() }
  }

  private func runNamed() async throws {
    if builtInName == "all" { return try await runAll() }
    if let drill = builtInName.flatMap(BuiltInDrill.init) { return try await runBuiltIn(drill) }
    let faults = try faults()
    guard builtIn.given.isEmpty else {
      throw ValidationError("these options need a built-in drill: \(builtIn.given.joined(separator: ", "))")
    }
    let (runner, began) = (try makeRunner(for: nil), Date())
    let result = try await reports.orExit(.drill, html: html) {
      try await runLoad(runner, log: StatusLine.drill.say, during: faults)
    }
    try publish(result, began: began)
  }

  /// For a drill's own cluster it has no gateways yet.
  func makeRunner(for drill: BuiltInDrill?, suffix: String = "") throws -> DrillRunner {
    let isOwnCluster = drill != nil && builtIn.adapter == nil
    let prefix = names.prefix(of: "drill") + suffix
    let scenario = try load.scenario(for: drill, prefix: prefix)
    var runner = DrillRunner(scenario: scenario, gateways: isOwnCluster ? [] : try gateways())
    runner.orders = try load.wholeOrders(prefix: prefix, isOwnCluster: isOwnCluster, isStrict: builtIn.strict)
    runner.limits = try limits(
      over: builtIn.strict ? drill?.limits(for: scenario, hasOneURL: runner.gateways.count == 1) : nil)
    runner.progress = { Self.tell(second: $0, issued: $1, unanswered: $2) }
    return runner
  }

  func runLoad(
    _ runner: DrillRunner, log: (String) -> Void, during faults: @Sendable () async throws -> FaultReport
  ) async throws -> DrillRunner.Result {
    defer { StatusLine.drill.clear() }
    var runner = runner
    if let percent = load.loadShare {
      log("measuring the cluster's capacity")
      try await runner.limitRate(toPercentOfCapacity: percent)
    }
    let scenario = runner.scenario
    log(
      "\(scenario.rooms) rooms × \(scenario.participantsPerRoom), \(scenario.operationsPerSecond) operations/s; connecting clients"
    )
    return try await runner.run(during: faults)
  }

  /// Writes the reports, and ends with the verdict's exit code.
  func publish(_ result: DrillRunner.Result, began: Date) throws {
    if result.isSkipped {
      throw reports.exit(because: "the fault is not possible here", isSkipped: true, .drill, html: html)
    }
    let name = script.map { URL(fileURLWithPath: $0).lastPathComponent } ?? "watch"
    let comparison = try reports.comparison(with: result.verdict)
    if let html { StatusLine.drill.say("writing the report to \(html)") }
    let whole = result.verdict.summary(of: name, comparison: comparison)
    reports.printSummary(of: result.verdict, whole: whole, comparison: comparison, pagePath: html)
    let (verdict, date) = (result.verdict, began.formatted(.iso8601))
    try ReportFiles.write(
      [
        (json, { try ReportFiles.json(verdict) }),
        (reports.junit, { Data(verdict.junit(suite: "drill \(name)").utf8) }),
        (html, { Data(verdict.page(name: name, date: date, comparison: comparison).utf8) }),
      ], status: .drill)
    if let history { try write(result, to: history) }
    if !result.verdict.isPassed { throw ExitCode(1) }
  }

  private func faults() throws -> @Sendable () async throws -> FaultReport {
    switch (script, seconds) {
    case (let script?, nil):
      guard FileManager.default.isExecutableFile(atPath: script) else {
        throw ValidationError("\(script) is neither an executable program nor a drill that --list names")
      }
      let signal: @Sendable () -> Int32 = { receivedSignal.load(ordering: .acquiring) }
      return { try await FaultScript(path: script, signal: signal) { StatusLine.drill.say("  \($0)") }.run() }
    case (nil, let seconds?):
      guard (1...86400).contains(seconds) else { throw ValidationError("--seconds must be 1 to 86400") }
      return {
        // An interruption ends it early.
        try? await Task.sleep(for: .seconds(seconds))
        return FaultReport(isOthers: true)
      }
    default: throw ValidationError("give either a built-in drill, a script or --seconds")
    }
  }

  private func limits(over defaults: DrillLimits?) throws -> DrillLimits {
    guard [maxStall, maxRecovery].allSatisfy({ (0...86400).contains($0 ?? 0) }), maxDisconnects ?? 0 >= 0 else {
      throw ValidationError("--max-stall and --max-recovery must be 0 to 86400, and --max-disconnects at least 0")
    }
    guard maxRecovery == nil || script != nil else {
      throw ValidationError("--max-recovery needs a built-in drill, or a script that reports faults")
    }
    return DrillLimits(
      maxStallSeconds: maxStall ?? defaults?.maxStallSeconds,
      maxRecoverySeconds: maxRecovery ?? defaults?.maxRecoverySeconds,
      maxDisconnects: maxDisconnects ?? defaults?.maxDisconnects)
  }

  private var urls: [String] { url.isEmpty ? [Self.defaultURL] : url }

  func gateways() throws -> [LoadTarget] {
    let tokens = try tokens.maker
    return try key.targets(at: urls).map {
      var target = $0
      target.authorityPath = authority
      target.tokens = tokens
      return load.target(at: target)
    }
  }

  private func write(_ result: DrillRunner.Result, to path: String) throws {
    guard FileManager.default.createFile(atPath: path, contents: nil),
      let file = FileHandle(forWritingAtPath: path)
    else { throw CocoaError(.fileWriteUnknown) }
    for room in result.histories { try file.write(contentsOf: Data(room.lines(since: result.start).utf8)) }
    try file.close()
  }

  static func tell(second: Double, issued: Int, unanswered: Int, prefix: String = "") {
    guard second >= 1, StatusLine.isTerminal || Int(second) % 5 == 0 else { return }
    StatusLine.drill.show("\(prefix)\(Int(second)) s, \(issued) operations, \(unanswered) unanswered")
  }
}

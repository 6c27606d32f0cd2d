import ArgumentParser
import Foundation
import Load

/// `stonepot drill`: runs clients that record everything while faults are made in the cluster.
struct DrillCommand: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "drill",
    abstract: "Load a cluster while faults are made in it, and check what its clients were told.",
    discussion: """
      Example: stonepot drill kill --html report.html
      Example: stonepot drill rolling --adapter 'kubectl --namespace staging' --url wss://a.example --dry-run
      Example: stonepot drill ./restart-a-node --url ws://127.0.0.1:1999 --url ws://127.0.0.1:2000
      Example: stonepot drill --seconds 60 --url wss://order.example.com
      Example: stonepot drill ./restart-a-node --orders 3 --api-key-file admin.token --set receiver=127.0.0.1:0

      A built-in drill starts its own cluster on this machine, or acts on yours through an adapter. If it is \
      interrupted, it starts the processes that it has stopped.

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

  @Argument(help: "A script that makes the faults, or else the name of a built-in drill.", completion: .file())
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

  @Option(help: "The number of rooms.")
  var rooms = 200

  @Option(help: "Participants in each room.")
  var participants = 5

  @Option(
    name: .customLong("quiet-rooms"), help: "Additional rooms with one participant each, who changes nothing.")
  var quietRooms = 0

  @Option(help: "Operations per second, over all rooms except quiet ones.")
  var rate = 2000.0

  @Option(
    help: ArgumentHelp(
      "Also place this many whole orders a second, and check them as `stonepot load orders` does.", valueName: "rate"))
  var orders: Double?

  @Option(
    name: .customLong("set"),
    help: ArgumentHelp("Set a parameter of the whole orders. May be repeated.", valueName: "name=value"))
  var changes: [String] = []

  @Option(
    help:
      "Seconds to wait for missing answers after the load, and at the start for a server to answer."
  )
  var patience = 60.0

  @Option(
    help: ArgumentHelp("A PEM file with the authority that signed the gateways' certificates.", valueName: "path"),
    completion: .file())
  var authority: String?

  @Option(help: ArgumentHelp("Fail if a room responds to no operation for longer.", valueName: "seconds"))
  var maxStall: Double?

  @Option(
    help: ArgumentHelp(
      "Fail if an operation is still slow this long after a fault began or ended.", valueName: "seconds"))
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

  func run() async throws {
    if builtIn.list { return Self.listDrills() }
    if let drill = builtInDrill { return try await runBuiltIn(drill) }
    let faults = try faults()
    guard !builtIn.isGiven else { throw ValidationError("--adapter, --member and --dry-run need a built-in drill") }
    try await runAndReport(makeRunner(gateways()), during: faults)
  }

  func makeRunner(_ gateways: [LoadTarget]) throws -> DrillRunner {
    var scenario = DrillScenario(roomPrefix: names.prefix(of: "drill"))
    scenario.rooms = rooms
    scenario.participantsPerRoom = participants
    scenario.quietRooms = quietRooms
    scenario.operationsPerSecond = rate
    scenario.patienceSeconds = patience
    if let complaint = scenario.complaint { throw ValidationError(complaint) }
    var runner = DrillRunner(scenario: scenario, gateways: gateways)
    runner.orders = try wholeOrders(prefix: scenario.roomPrefix)
    runner.limits = try limits()
    runner.progress = { Self.tell(second: $0, issued: $1, unanswered: $2) }
    return runner
  }

  /// Runs the load, and writes the reports.
  func runAndReport(
    _ runner: DrillRunner, auditing cluster: LocalCluster? = nil,
    during faults: @Sendable () async throws -> FaultReport
  ) async throws {
    let began = Date()
    Self.say("\(rooms) rooms × \(participants), \(rate) operations/s; connecting clients")
    var result = try await RunLoadCommand.orExit("drill") { try await runner.run(during: faults) }
    if result.isSkipped {
      Self.say("skipped")
      throw ExitCode(FaultScript.skipped)
    }
    if let cluster { result.verdict.add(failedAudits: try await cluster.audit()) }
    let name = script.map { URL(fileURLWithPath: $0).lastPathComponent } ?? "watch"
    let comparison = try reports.comparison(with: result.verdict)
    if let html { Self.say("writing the report to \(html)") }
    let whole = result.verdict.summary(of: name, comparison: comparison)
    reports.printSummary(of: result.verdict, whole: whole, comparison: comparison, pagePath: html)
    try reports.writeJUnit(result.verdict, suite: "drill \(name)")
    if let history { try write(result, to: history) }
    if let html {
      let page = result.verdict.page(name: name, date: began.formatted(.iso8601), comparison: comparison)
      try RunLoadCommand.write(Data(page.utf8), to: html)
    }
    if let json { try RunLoadCommand.encode(result.verdict).write(to: URL(fileURLWithPath: json), options: .atomic) }
    if !result.verdict.isPassed { throw ExitCode(1) }
  }

  private func faults() throws -> @Sendable () async throws -> FaultReport {
    switch (script, seconds) {
    case (let script?, nil):
      guard FileManager.default.isExecutableFile(atPath: script) else {
        throw ValidationError("\(script) is neither an executable program nor a drill that --list names")
      }
      return { try await FaultScript(path: script) { Self.say("  \($0)") }.run() }
    case (nil, let seconds?):
      guard (1...86400).contains(seconds) else { throw ValidationError("--seconds must be 1 to 86400") }
      return {
        try await Task.sleep(for: .seconds(seconds))
        return FaultReport(isOthers: true)
      }
    default: throw ValidationError("give either a built-in drill, a script or --seconds")
    }
  }

  private func limits() throws -> DrillLimits {
    guard [maxStall, maxRecovery].allSatisfy({ (0...86400).contains($0 ?? 0) }), maxDisconnects ?? 0 >= 0 else {
      throw ValidationError("--max-stall and --max-recovery must be 0 to 86400, and --max-disconnects at least 0")
    }
    guard maxRecovery == nil || script != nil else {
      throw ValidationError("--max-recovery needs a built-in drill, or a script that reports faults")
    }
    var limits = DrillLimits()
    (limits.maxStallSeconds, limits.maxRecoverySeconds, limits.maxDisconnects) = (maxStall, maxRecovery, maxDisconnects)
    return limits
  }

  private func wholeOrders(prefix: String) throws -> OrderScenario? {
    guard let orders else {
      guard changes.isEmpty else { throw ValidationError("--set needs --orders") }
      return nil
    }
    // Faults should meet parties in all their steps. The webhooks of a killed node are sent again after a minute.
    let usual = ["ordersPerSecond=\(orders)", "pauseSeconds=0.2", "patienceSeconds=\(patience + 30)"]
    let plan = try RunLoadCommand.plan("orders", changes: usual + changes, roomPrefix: prefix)
    guard case .orders(let scenario) = plan.workload, !scenario.fillsFirst, scenario.shape == .constant else {
      throw ValidationError("a drill cannot change kind, shape or fillsFirst")
    }
    return scenario
  }

  func gateways() throws -> [LoadTarget] {
    let (tokens, key) = (try tokens.maker, try key.text)
    return try (url.isEmpty ? [Self.defaultURL] : url).map {
      guard var target = LoadTarget(url: $0) else { throw ValidationError("'\($0)' is not of the form ws://HOST:PORT") }
      target.authorityPath = authority
      target.tokens = tokens
      target.recordsKey = key
      return target
    }
  }

  private func write(_ result: DrillRunner.Result, to path: String) throws {
    guard FileManager.default.createFile(atPath: path, contents: nil),
      let file = FileHandle(forWritingAtPath: path)
    else { throw CocoaError(.fileWriteUnknown) }
    for room in result.histories { try file.write(contentsOf: Data(room.lines(since: result.start).utf8)) }
    try file.close()
  }

  static func say(_ text: String) {
    // After a hang-up nobody reads it, and the fault must still be undone.
    try? FileHandle.standardError.write(contentsOf: Data("drill: \(text)\n".utf8))
  }

  private static func tell(second: Double, issued: Int, unanswered: Int) {
    guard second >= 1, Int(second) % 5 == 0 else { return }
    say("\(Int(second)) s, \(issued) operations, \(unanswered) unanswered")
  }
}

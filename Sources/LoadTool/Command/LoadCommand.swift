import ArgumentParser
import Foundation
import Load

/// `stonepot load`: runs benchmark clients against a server and reports the results.
struct LoadCommand: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "load",
    abstract: "Drive a server with benchmark clients and report throughput, latency, processor time and memory.",
    subcommands: [RunLoadCommand.self, CompareLoadsCommand.self, MergeLoadsCommand.self],
    defaultSubcommand: RunLoadCommand.self)
}

struct RunLoadCommand: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "run",
    abstract: "Run a scenario: a file, or a kind of load with default parameters.",
    discussion: """
      Examples: stonepot load benchmarks/scenarios/lunch-rush.json --url wss://orders.example --html rush.html
                stonepot load closed-loop --set rooms=50 --set dialect=2 --pid 4711 --json run.json
                stonepot load orders --url https://a.example --url https://b.example --api-key-file admin.token

      All clients have the same address, so the server's limits per address and key must be off: \
      STONEPOT_ADDRESS_LIMITS=off STONEPOT_ADDRESS_ROOMS=off STONEPOT_MESSAGE_RATE=off STONEPOT_KEY_RATE=off. If the \
      server asks for tokens, give its token secret. To request its records, give a key.

      Kinds of load:
        orders       whole orders, from the first guest to paid and served; it checks that each reaches the desks once
        closed-loop  each participant sends its next operation when it has received the last one
        open-loop    operations are due at a constant rate, however slow the server is
        idle         participants join and do nothing
        rush         orders begin at a constant rate, are filled and finalized
        storm        all clients lose their connections at once and reconnect
        visits       clients open existing rooms and disconnect
        requests     HTTP/2 requests for the state of rooms
        directory    HTTP/2 requests that read and change a tenant's customers, circles and orders
        commands     a file's commands for a program on StonepotRooms; it checks that no event is lost or doubled
      To list the parameters of a kind, set an unknown one: --set x=1.

      Each step's wait counts from when it was due until its result was seen. Ctrl-C ends a run with a partial report.

      Exit codes: 0 no errors, and all thresholds were met; 1 the run had errors; 2 it could not begin; 3 a threshold \
      was missed, or cannot be met; 64 wrong usage; 128 plus the signal if it was interrupted.
      """)

  @Argument(help: "A scenario's file, or a kind of load.", completion: .file(extensions: ["json"]))
  var scenario: String

  @Option(
    help: ArgumentHelp(
      "The server: ws://HOST:PORT or wss://HOST:PORT, optionally with the path before the room's name. May be repeated "
        + "for the kinds orders and commands, whose clients go to the next one if theirs fails.", valueName: "url"))
  var url = ["ws://127.0.0.1:1999"]

  @Option(
    help: ArgumentHelp("A PEM file with the authority that signed the server's certificate.", valueName: "path"))
  var authority: String?

  @Option(
    help: ArgumentHelp("A server process on this machine, to be measured. May be repeated.", valueName: "pid"))
  var pid: [Int32] = []

  @Option(
    name: .customLong("set"),
    help: ArgumentHelp("Set a parameter of the scenario. May be repeated.", valueName: "name=value"))
  var changes: [String] = []

  @Option(help: "The number of source addresses: 127.0.0.1 and those after it.")
  var sources = 1

  @OptionGroup var tokens: TokenSecret

  @OptionGroup var key: RecordsKey

  @Option(
    help: ArgumentHelp(
      "For the kind orders: find the highest rate at which the p99 from final to desk, and that of each step's wait, is at most this.",
      valueName: "milliseconds"))
  var findRate: Double?

  @OptionGroup var output: LoadReportOptions

  @Flag(help: "Do not show progress.")
  var quiet = false

  func run() async throws {
    let plan = try Self.plan(scenario, changes: changes, roomPrefix: RoomNames.new("load"))
    guard (1...200).contains(sources) else { throw ValidationError("sources must be 1 to 200") }
    let targets = try targets()
    var orders: OrderScenario?
    if let findRate {
      guard case .orders(let scenario) = plan.workload else {
        throw ValidationError("--find-rate needs the kind orders")
      }
      guard scenario.shape == .constant else { throw ValidationError("--find-rate needs the shape constant") }
      guard (1...600_000).contains(findRate) else { throw ValidationError("--find-rate must be 1 to 600000") }
      orders = scenario
    }
    if let figure = try targets.last.flatMap({ try plan.impossibleThresholds(at: $0).first })?.figure {
      StatusLine.load.say(
        "the threshold on \(figure) cannot be met: this run has no such figure. Check its name; webhooks need a receiver, "
          + "and the server's figures --pid")
      throw ExitCode(3)
    }

    try await cancellingOnSignal(.load) { [orders] in
      let gateways = plan.workload.usesAllGateways ? targets : targets.suffix(1)
      let deployment = await Deployment(fetchingFrom: gateways)
      var report = try await output.reports.orExit(.load, html: output.html) {
        guard let orders, let findRate else { return try await run(plan.workload, targets) }
        return try await RateSearch.run(orders, p99Millis: findRate) { step in
          if !quiet { StatusLine.load.say("trying \(step.ordersPerSecond) orders/s") }
          return try await run(.orders(step), targets)
        }
      }
      try report.judge(by: plan.thresholds)
      report.deployment = await deployment.refreshed(from: gateways)
      let name = URL(fileURLWithPath: scenario).deletingPathExtension().lastPathComponent
      try output.publish(report, name: name, about: plan.about)
    }
  }

  private func run(_ workload: Workload, _ targets: [LoadTarget]) async throws -> LoadReport {
    // The last one counts, as with other options that are repeated.
    guard let target = targets.last else { throw ValidationError("--url is missing") }
    var runner = LoadRunner(workload, target: target)
    runner.others = targets.dropLast()
    let teller = ProgressTeller(seconds: workload.parameters.measuredSeconds)
    if !quiet { runner.progress = { teller.tell($0) } }
    defer { if !quiet { StatusLine.load.clear() } }
    return try await runner.run()
  }

  private func targets() throws -> [LoadTarget] {
    let tokens = try tokens.maker
    return try key.targets(at: url).map {
      var target = $0
      target.processIDs = pid
      target.sourceAddresses = sources
      target.authorityPath = authority
      target.tokens = tokens
      return target
    }
  }

  /// - Parameter scenario: a file, or a kind of load.
  static func plan(_ scenario: String, changes: [String], roomPrefix: String) throws -> LoadPlan {
    let changes = try changes.map { change in
      guard let sign = change.firstIndex(of: "=") else {
        throw ValidationError("--set takes NAME=VALUE, not \(change)")
      }
      return (name: String(change[..<sign]), value: String(change[change.index(after: sign)...]))
    }
    let isKind = Workload.names.contains(scenario)
    do {
      let file =
        isKind
        ? try JSONSerialization.data(withJSONObject: ["kind": scenario])
        : try Data(contentsOf: URL(fileURLWithPath: scenario))
      return try LoadPlan(json: file, changes: changes, roomPrefix: roomPrefix)
    } catch let failure as LoadFailure {
      throw ValidationError("\(scenario): \(failure)")
    } catch {
      let kinds = Workload.names.joined(separator: ", ")
      throw ValidationError("\(scenario) cannot be read, and is not one of \(kinds): \(error.localizedDescription)")
    }
  }
}

struct CompareLoadsCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "compare", abstract: "Compare two reports figure by figure.",
    discussion: """
      Example: stonepot load compare before.json after.json

      Exit codes: 0 done; 1 a report cannot be read; 64 wrong usage.
      """)

  @Argument(help: "The JSON of the first report.", completion: .file(extensions: ["json"]))
  var before: String

  @Argument(help: "The JSON of the second report.", completion: .file(extensions: ["json"]))
  var after: String

  func run() throws {
    print(try LoadComparison(figures(before), figures(after)).details)
  }

  private func figures(_ path: String) throws -> LoadFigures {
    do {
      return try LoadFigures(path: path)
    } catch {
      FileHandle.standardError.write(Data("load: \(error)\n".utf8))
      throw ExitCode(1)
    }
  }
}

/// The option for the names of a run's rooms.
struct RoomNames: ParsableArguments {
  @Option(help: "The prefix of room names. The default is unique for each run.")
  var prefix: String?

  /// The given prefix, or a unique one.
  func prefix(of command: String) -> String { prefix ?? Self.new(command) }

  static func new(_ command: String) -> String {
    let milliseconds = Int(Date().timeIntervalSince1970 * 1000)
    return "\(command)-\(String(milliseconds, radix: 36))-\(ProcessInfo.processInfo.processIdentifier)"
  }
}

/// The option for the key to a server's records.
struct RecordsKey: ParsableArguments {
  @Option(
    help: ArgumentHelp(
      "A file with an API key of the tenant whose records are requested, or with the admin token.", valueName: "path"),
    completion: .file())
  var apiKeyFile: String?

  var text: String? {
    get throws {
      guard let apiKeyFile else { return nil }
      do {
        let key = try String(contentsOfFile: apiKeyFile, encoding: .utf8).trimmingCharacters(
          in: .whitespacesAndNewlines)
        Secrets.add(key)
        return key
      } catch {
        throw ValidationError("\(apiKeyFile) cannot be read: \(error.localizedDescription)")
      }
    }
  }

  /// The servers at these URLs, each with the key.
  func targets(at urls: [String]) throws -> [LoadTarget] {
    let key = try text
    return try urls.map { url in
      guard var target = LoadTarget(url: url) else {
        throw ValidationError(
          "'\(url.redacted)' is not of the form ws://HOST:PORT, or the same with wss, http or https")
      }
      target.recordsKey = key
      return target
    }
  }
}

/// The secret with which a server in token mode signs.
struct TokenSecret: ParsableArguments {
  @Option(
    help: ArgumentHelp("A file with the server's token secret, if the server asks for tokens.", valueName: "path"),
    completion: .file())
  var tokenSecretFile: String?

  /// Nil if the server is in open mode.
  var maker: RoomTokenMaker? {
    get throws {
      guard let tokenSecretFile else { return nil }
      let secret: String
      do {
        secret = try String(contentsOfFile: tokenSecretFile, encoding: .utf8)
      } catch {
        throw ValidationError("\(tokenSecretFile) cannot be read: \(error.localizedDescription)")
      }
      Secrets.add(secret.trimmingCharacters(in: .newlines))
      let day = 86_400.0
      return RoomTokenMaker(
        secret: secret.trimmingCharacters(in: .newlines), expiry: Int(Date().timeIntervalSince1970 + day))
    }
  }
}

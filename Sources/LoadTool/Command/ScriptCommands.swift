import ArgumentParser
import Foundation
import Load
import NIOCore

/// For `cluster/plan`.
struct PlanCommand: ParsableCommand {
  enum Store: String, ExpressibleByArgument, CaseIterable { case sqlite, postgres }

  static let configuration = CommandConfiguration(
    commandName: "plan", abstract: "Print a random plan of faults. The same seed gives the same plan.",
    discussion: """
      Each line has the milliseconds since the start, the action, and the process or store. Each fault is also ended by the \
      plan. An empty line begins another round, whose times start at 0 again.
      """, shouldDisplay: false)

  @Argument var seed: Int
  @Argument var store = Store.sqlite

  @Option(help: "The processes that may have faults.")
  var only = LocalCluster.names.joined(separator: ",")

  @Flag(help: "Add repeated faults, dropped packets and a full server.")
  var rounds = false

  @Flag(help: "Only long outages of the store.")
  var outages = false

  func run() throws {
    if outages, rounds || store != .postgres { throw ValidationError("--outages needs postgres, and no --rounds") }
    let plan = FaultPlan(seed: seed, hasPostgres: store == .postgres, names: only.components(separatedBy: ","))
    let chosen = outages ? plan.outages : Array(plan.rounds.prefix(rounds ? .max : 1))
    print(chosen.map { $0.map { "\($0)\n" }.joined() }.joined(separator: "\n"), terminator: "")
  }
}

/// For `cluster/proxies`, which describes the ports and the commands.
struct ProxiesCommand: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "proxies",
    abstract:
      "Run proxies for cluster/local. Each line of input is a command, and gets the count of `dropped` in response.",
    shouldDisplay: false)

  private static let portOffset = 20

  @Argument var peerPort: UInt16
  @Argument var postgresPort: UInt16

  func run() async throws {
    let proxies = LinkProxies()
    let address = { (port: UInt16, offset: Int) in try SocketAddress(ipAddress: "127.0.0.1", port: Int(port) + offset) }
    for (index, name) in LocalCluster.names.enumerated() {
      let offset = Self.portOffset + index
      try await proxies.listen(for: .peers, of: name, at: address(peerPort, index), target: address(peerPort, offset))
      try await proxies.listen(
        for: .store, of: name, at: address(postgresPort, offset), target: address(postgresPort, 0))
    }
    while let line = readLine() {
      let words = line.components(separatedBy: " ") + ["", ""]
      let name = words[1]
      switch (words[0], NetworkLink(rawValue: words[2]), Double(words[2])) {
      case ("cut", let link?, _): try await proxies.cut(link, of: name)
      case ("delay", _, let seconds?) where (0...86400).contains(seconds):
        try await proxies.delayStore(of: name, seconds: seconds)
      case ("mend", _, _): try await proxies.mend(name)
      case ("dropped", _, _): break
      default:
        try printNow("invalid")
        continue
      }
      try printNow("\(try await proxies.dropped(of: name))")
    }
  }
}

/// Without a buffer, for a program that waits for the line.
func printNow(_ line: String) throws { try FileHandle.standardOutput.write(contentsOf: Data("\(line)\n".utf8)) }

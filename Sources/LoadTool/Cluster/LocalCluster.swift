package import Foundation
import NIOCore
import Processes
import Synchronization

/// A drill's own cluster: three nodes and two gateways as child processes, in token mode, with a temporary store.
package final class LocalCluster: ClusterAdapter {
  /// Each member has one port of each kind.
  private enum Port: Int, CaseIterable { case http, peers, peersBehindProxy, storeProxy }

  /// Below the ports that the system hands out.
  private static let firstPort = 21_990
  /// A loopback address made of our process id, so that no other drill has the same ports.
  private static let host = "127.\(64 + getpid() / 65536).\(getpid() / 256 % 256).\(getpid() % 256)"
  package static let names = ["node-1", "node-2", "node-3", "gateway-1", "gateway-2"]
  package static let members = names.map {
    ClusterStatus.Member(name: $0, kind: $0.hasPrefix("node") ? .node : .gateway, address: address(.peers, of: $0))
  }

  /// Has the logs, and SQLite's file.
  package let folder = FileManager.default.temporaryDirectory.appending(path: "stonepot-drill-\(UUID())")

  private let drill: BuiltInDrill
  private let setup: DrillSetup
  private let database: DrillDatabase?
  private let secrets = (admin: UUID().uuidString, token: UUID().uuidString, peer: UUID().uuidString)
  private let processes: ClusterProcesses
  private let program: Mutex<String>
  let proxies = LinkProxies()

  /// Creates the database, and starts nothing yet. Call `stop` in the end.
  package init(for drill: BuiltInDrill, setup: DrillSetup) async throws {
    (self.drill, self.setup) = (drill, setup)
    guard FileManager.default.isExecutableFile(atPath: setup.program) else {
      throw DrillError(
        "there is no \(setup.program) to start a cluster: install the package stonepot, or use --adapter")
    }
    program = Mutex(drill.isUpgrade ? setup.oldProgram ?? setup.program : setup.program)
    if let url = setup.postgresURL { database = try await DrillDatabase.create(at: url) } else { database = nil }
    processes = ClusterProcesses(Self.members, folder: folder, variables: database?.environment ?? [:])
  }

  package var gateways: [LoadTarget] { Self.members.filter { $0.kind == .gateway }.map(target) }

  /// Returns when the nodes have divided the slots.
  package func start() async throws {
    try FileManager.default.createDirectory(
      at: folder, withIntermediateDirectories: false, attributes: [.posixPermissions: 0o700])
    if drill.needsProxies { try await startProxies() }
    for member in Self.members { try launch(member) }
    try await withThrowingTaskGroup { group in
      group.addTask { try await ClusterStatusClient(self.gateways).waitUntilSettled(with: Self.members) }
      group.addTask {
        while true {
          try self.processes.checkRunning()
          try await Task.sleep(for: .milliseconds(100))
        }
      }
      try await group.next()
      group.cancelAll()
    }
  }

  /// Drops the database, and keeps the folder.
  package func stop() async throws {
    for member in Self.members.reversed() { try await processes.end(member, by: SIGKILL) }
    try await proxies.close()
    try await database?.drop()
  }

  package static func describe(_ action: ProcessAction, _ member: ClusterStatus.Member) -> String {
    switch action {
    case .kill: "SIGKILL"
    case .stop: "SIGTERM"
    case .start: "stonepot \(member.kind)"
    case .freeze: "SIGSTOP"
    case .thaw: "SIGCONT"
    case .cut, .mend, .delay: "at its proxy"
    }
  }

  package func describe(_ action: ProcessAction, _ member: ClusterStatus.Member) -> String {
    Self.describe(action, member)
  }

  package func perform(_ action: ProcessAction, _ member: ClusterStatus.Member) async throws {
    switch action {
    case .kill, .stop:
      // A restart must not hide a crash.
      try processes.checkRunning()
      let process = try processes.process(of: member)
      try await processes.end(member, by: action == .kill ? SIGKILL : SIGTERM)
      if action == .stop, let exit = process.exit, exit != .code(0) {
        throw DrillError("after SIGTERM \(member.name) \(exit)")
      }
    case .start:
      // It still runs if its kill has failed.
      try await processes.end(member, by: SIGKILL)
      try launch(member)
    case .freeze, .thaw: try processes.process(of: member).send(action == .freeze ? SIGSTOP : SIGCONT)
    case .cut(let link): try await proxies.cut(link, of: member.name)
    case .mend: try await proxies.mend(member.name)
    case .delay(let seconds): try await proxies.delayStore(of: member.name, seconds: seconds)
    }
  }

  package func query(_ query: ProcessQuery, _ member: ClusterStatus.Member) async throws -> String {
    func get(_ path: String) async throws -> String {
      let response = try await LoadDialing(target(of: member)).send(WebRequest("GET", path, bearer: secrets.admin))
      guard response.status == 200 else { throw DrillError("GET \(path) at \(member.name): \(response.inShort)") }
      return String(decoding: response.body, as: UTF8.self)
    }
    return switch query {
    case .pid: "\(try processes.process(of: member).pid)"
    case .url: target(of: member).url
    case .metrics: try await get("/metrics")
    case .view: try await get("/v1/cluster")
    case .log: try processes.log(of: member)
    case .dropped: "\(try await proxies.dropped(of: member.name))"
    }
  }

  package func use(program: String) { self.program.withLock { $0 = program } }

  package func runOnStore(_ command: [String]) async throws -> CommandResult {
    try await CommandResult(of: command + ["--store", store], environment: processes.environment)
  }

  /// Checks the store's rooms, orders and money, and that no process has ended by itself.
  package func audit(into verdict: inout DrillVerdict) async throws {
    do { try processes.checkRunning() } catch { verdict.objections.append("\(error)") }
    var failures: [String: String] = [:]
    for audit in setup.isLibraryProgram ? [["store", "check"]] : [["rooms", "audit"], ["records", "audit"]] {
      let result = try await CommandResult(
        of: [setup.program] + audit + ["--store", store], environment: processes.environment, timeout: nil)
      try Data(result.output.utf8).write(to: folder.appending(path: "\(audit[0]).audit"))
      guard result.exit != .code(0) else { continue }
      let command = ([URL(filePath: setup.program).lastPathComponent] + audit).joined(separator: " ")
      failures[command] = result.output.split(separator: "\n").last.map(String.init) ?? "\(result.exit)"
    }
    verdict.add(failedAudits: failures)
  }

  private var store: String { database?.url() ?? "sqlite:\(folder.path)/stonepot.sqlite" }

  private static func port(_ kind: Port, of name: String) -> Int {
    firstPort + Port.allCases.count * names.prefix { $0 != name }.count + kind.rawValue
  }

  private static func address(_ kind: Port, of name: String) -> String { "\(host):\(port(kind, of: name))" }

  private func target(of member: ClusterStatus.Member) -> LoadTarget {
    var target = LoadTarget(host: Self.host, port: Self.port(.http, of: member.name))
    target.tokens = RoomTokenMaker(secret: secrets.token, expiry: Int(Date().timeIntervalSince1970) + 86_400)
    target.recordsKey = secrets.admin
    return target
  }

  private func startProxies() async throws {
    for name in Self.names {
      let address = { try SocketAddress(ipAddress: Self.host, port: Self.port($0, of: name)) }
      try await proxies.listen(for: .peers, of: name, at: address(.peers), target: address(.peersBehindProxy))
      guard let database else { continue }
      try await proxies.listen(for: .store, of: name, at: address(.storeProxy), target: database.address)
    }
  }

  private func launch(_ member: ClusterStatus.Member) throws {
    var settings = [
      "LISTEN": Self.address(.http, of: member.name), "STORE": store,
      "AUTH": "token", "ADMIN_TOKEN": secrets.admin, "TOKEN_SECRET": secrets.token, "PEER_SECRET": secrets.peer,
      "ADDRESS_LIMITS": "off", "ADDRESS_ROOMS": "off", "MESSAGE_RATE": "off",
    ]
    if !setup.isLibraryProgram { (settings["KEY_RATE"], settings["WEBHOOK_PRIVATE_ADDRESSES"]) = ("off", "true") }
    if drill.needsProxies {
      settings["PEER_LISTEN"] = Self.address(.peersBehindProxy, of: member.name)
      settings["PEER_ADDRESS"] = member.address
      settings["STORE"] = database?.url(proxy: (Self.host, Self.port(.storeProxy, of: member.name))) ?? store
    }
    // Only `serve` responds to the reads that look for stale states.
    let command = member.kind == .node && drill == .freeze ? "serve" : member.kind.rawValue
    try processes.launch(member, command: [program.withLock { $0 }, command], settings: settings)
  }
}

package import Foundation
import Synchronization

/// Three nodes and two gateways as child processes, in token mode, with an SQLite file in a temporary folder.
package final class LocalCluster: ClusterAdapter {
  /// Each member has two ports, below those that the system hands out.
  private static let firstPort = 21_990
  /// Above the 55 s that a process takes to stop.
  private static let stopTimeout = Duration.seconds(90)

  package let members: [ClusterStatus.Member]
  /// Has the store and the logs.
  package let folder = FileManager.default.temporaryDirectory.appending(path: "stonepot-drill-\(UUID())")

  private let program: String
  /// A loopback address made of our process id, so that no other drill has the same ports.
  private let host = "127.\(64 + getpid() / 65536).\(getpid() / 256 % 256).\(getpid() % 256)"
  private let secrets = (admin: UUID().uuidString, token: UUID().uuidString, peer: UUID().uuidString)
  private let processes = Mutex<[String: Subprocess]>([:])

  /// Starts nothing yet.
  package init() throws {
    let own = try FileManager.default.destinationOfSymbolicLink(atPath: "/proc/self/exe")
    program = URL(filePath: own).deletingLastPathComponent().appending(path: "stonepot").path
    guard FileManager.default.isExecutableFile(atPath: program) else {
      throw DrillError("there is no \(program) to start a cluster: install the package stonepot, or use --adapter")
    }
    members = ["node-1", "node-2", "node-3", "gateway-1", "gateway-2"].enumerated().map { [host] index, name in
      ClusterStatus.Member(
        name: name, kind: index < 3 ? .node : .gateway, address: "\(host):\(Self.firstPort + 2 * index + 1)")
    }
  }

  package var gateways: [LoadTarget] {
    members.filter { $0.kind == .gateway }.map { member in
      var target = LoadTarget(host: host, port: httpPort(of: member))
      target.tokens = RoomTokenMaker(secret: secrets.token, expiry: Int(Date().timeIntervalSince1970) + 86_400)
      target.recordsKey = secrets.admin
      return target
    }
  }

  /// Returns when the nodes have divided the slots. Call `stop` afterwards, also if this fails.
  package func start() async throws {
    try FileManager.default.createDirectory(
      at: folder, withIntermediateDirectories: false, attributes: [.posixPermissions: 0o700])
    for member in members { try launch(member) }
    try await withThrowingTaskGroup { group in
      group.addTask { try await ClusterStatusClient(self.gateways).waitUntilSettled(with: self.members) }
      group.addTask { try await self.failOnFirstExit() }
      try await group.next()
      group.cancelAll()
    }
  }

  package func stop() async throws {
    for member in members.reversed() { try await perform(.kill, member) }
  }

  package func describe(_ action: ProcessAction, _ member: ClusterStatus.Member) -> String {
    switch action {
    case .kill: "SIGKILL"
    case .stop: "SIGTERM"
    case .start: "stonepot \(member.kind)"
    }
  }

  package func perform(_ action: ProcessAction, _ member: ClusterStatus.Member) async throws {
    if action == .start { return try launch(member) }
    let process = processes.withLock { $0.removeValue(forKey: member.name) }
    process?.send(action == .kill ? SIGKILL : SIGTERM)
    try await process?.wait(killingAfter: Self.stopTimeout)
  }

  /// Checks the store's rooms, orders and money.
  ///
  /// - Returns: the last line of each audit that has failed, by its command.
  package func audit() async throws -> [String: String] {
    var failures: [String: String] = [:]
    for part in ["rooms", "records"] {
      let log = folder.appending(path: "\(part).audit")
      let exit = try await Subprocess([program, part, "audit", "--store", store], log: log.path).wait()
      guard exit != .code(0) else { continue }
      let lines = String(decoding: try Data(contentsOf: log), as: UTF8.self).split(separator: "\n")
      failures["stonepot \(part) audit"] = lines.last.map(String.init) ?? "\(exit)"
    }
    return failures
  }

  private var store: String { "sqlite:\(folder.path)/stonepot.sqlite" }

  private func failOnFirstExit() async throws {
    while true {
      if let (name, exit) = processes.withLock({ $0.compactMapValues(\.exit).first }) {
        throw DrillError("\(name) \(exit)")
      }
      try await Task.sleep(for: .milliseconds(100))
    }
  }

  private func httpPort(of member: ClusterStatus.Member) -> Int {
    Self.firstPort + 2 * members.prefix { $0.name != member.name }.count
  }

  private func launch(_ member: ClusterStatus.Member) throws {
    let settings = [
      "NAME": member.name, "LISTEN": "\(host):\(httpPort(of: member))", "PEER_LISTEN": member.address,
      "JOIN": members.filter { $0.kind == .node }.map(\.address).joined(separator: ","),
      "STORE": store, "WEBHOOK_PRIVATE_ADDRESSES": "true",
      "AUTH": "token", "ADMIN_TOKEN": secrets.admin, "TOKEN_SECRET": secrets.token, "PEER_SECRET": secrets.peer,
      "ADDRESS_LIMITS": "off", "ADDRESS_ROOMS": "off", "MESSAGE_RATE": "off", "KEY_RATE": "off",
    ]
    // The caller's settings may be those of a real cluster.
    var environment = ProcessInfo.processInfo.environment.filter { !$0.key.hasPrefix("STONEPOT_") }
    for (name, value) in settings { environment["STONEPOT_\(name)"] = value }
    let process = try Subprocess(
      [program, member.kind.rawValue], environment: environment, log: "\(folder.path)/\(member.name).log")
    processes.withLock { $0[member.name] = process }
  }
}

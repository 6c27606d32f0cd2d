import Foundation
import Membership
import NIOCore
import NIOPosix
import RoomCore
import Store
import StoreTesting
import Synchronization
import TestSupport
import Testing

@testable import Load

/// The processes of one cluster on this machine.
final class ProcessCluster: Sendable {
  /// What happens to a node during the test.
  enum Fate: String, CaseIterable, CustomTestStringConvertible {
    case killed = "killed with SIGKILL"
    case stopped = "frozen with SIGSTOP for a while"
    case drained = "told to end with SIGTERM"
    case replaced = "told to end, and started again"

    var testDescription: String { rawValue }
  }

  let begin = Promised<Bool>()
  /// Fulfilled when the node's fate is complete.
  let end = Promised<Bool>()
  private let processes: ClusterProcesses
  /// The nodes, and then the gateway.
  private let state = Mutex<[ServingProcess]>([])
  private let peerPorts: [Int]
  private let kind: Engine
  /// The value of `--store`.
  let store: String
  private let directory: TemporaryDirectory
  private let command: String
  private let arguments: [String]

  static let secret = "a secret of the tests"

  /// - Parameters:
  ///   - command: the command that runs the nodes.
  ///   - arguments: additional arguments of all processes.
  ///   - hasRecords: whether the gateway also serves records.
  init(
    in directory: TemporaryDirectory, on kind: Engine, count: Int = 3, command: String = "serve",
    arguments: [String] = [], hasRecords: Bool = false
  ) async throws {
    self.directory = directory
    self.command = command
    self.arguments = arguments
    self.kind = kind
    store =
      switch kind {
      case .sqlite: "sqlite:" + directory.file("rooms.sqlite")
      case .postgres: try await PostgresServer.shared().makeDatabase()
      }
    peerPorts = try await FreePorts.find(count + 2)
    processes = ClusterProcesses(
      peerPorts.prefix(count).enumerated().map { Self.member(.node, $0, port: $1) },
      folder: URL(filePath: directory.path), inherited: ChildProcess.inheritedEnvironment)
    for index in 0..<count {
      let node = try await startNode(index, port: peerPorts[index])
      state.withLock { $0.append(node) }
    }
    let gateway = try await ServingProcess(
      launchGateway(arguments + (hasRecords ? ["--store", store] : []), at: count))
    state.withLock { $0.append(gateway) }
    let probe = try await RawConnection.open(gateway.port)
    try await eventually("all slots to have an owner") {
      try JSON(parsing: try await probe.get("/v1/cluster").body)["unownedSlots"] == 0
    }
  }

  /// Waits until the node owns these rooms. What befalls a node that is only starting would change nothing.
  func awaitOwnership(of rooms: [String], byNode index: Int) async throws {
    let probe = try await RawConnection.open(gateway.port)
    try await eventually("node-\(index) to own its rooms") {
      let slots = try JSON(parsing: try await probe.get("/v1/cluster/slots").body)["slots"]
      return rooms.allSatisfy { room in
        RoomID(room).map { slots[Slot(of: $0).number]["name"] } == .string("node-\(index)")
      }
    }
  }

  /// Waits until a process knows all others, and each node owns its share of the slots.
  func awaitShares(asSeenBy process: ServingProcess) async throws {
    let probe = try await RawConnection.open(process.port)
    try await eventually("all to know of all, and to own their shares") {
      let members = try JSON(parsing: try await probe.get("/v1/cluster").body)["members"].elements
      return members.count == nodes.count + 1 && members.allSatisfy { $0["status"] == "alive" }
        && nodes.indices.allSatisfy { index in
          members.first { $0["name"] == .string("node-\(index)") }?["slots"].int == share(of: index)
        }
    }
  }

  var nodes: [ServingProcess] { state.withLock { Array($0.dropLast()) } }
  var gateway: ServingProcess { state.withLock { $0[$0.count - 1] } }

  private static func member(_ kind: ClusterStatus.Member.Kind, _ index: Int, port: Int) -> ClusterStatus.Member {
    ClusterStatus.Member(name: "\(kind)-\(index)", kind: kind, address: "127.0.0.1:\(port)")
  }

  private func launch(_ member: ClusterStatus.Member, _ arguments: [String]) throws -> ChildProcess {
    let log = Pipe()
    return try ChildProcess(errors: log) { [processes] in
      try processes.launch(
        member, command: ChildProcess.wrapper + [ChildProcess.stonepot] + arguments,
        settings: ["LISTEN": "127.0.0.1:0", "PEER_SECRET": Self.secret],
        output: log.fileHandleForWriting.fileDescriptor)
      return try processes.process(of: member)
    }
  }

  private func startNode(_ index: Int, port: Int) async throws -> ServingProcess {
    try await ServingProcess(
      launch(Self.member(.node, index, port: port), [command, "--store", store, "--join", peers] + arguments))
  }

  /// The addresses of all possible processes of the cluster, as a value for `--join`.
  var peers: String { peerPorts.map { "127.0.0.1:\($0)" }.joined(separator: ",") }

  /// The port for other processes of the cluster.
  func peerPort(ofNode index: Int) -> Int { peerPorts[index] }

  /// Starts another process with the name of a node, at its own port.
  func startNamesake(ofNode index: Int) async throws -> ServingProcess {
    try await startNode(index, port: peerPorts[peerPorts.count - 1])
  }

  /// Starts a gateway without the cluster's additional arguments, by default at the spare port.
  func launchGateway(_ arguments: [String], at index: Int? = nil) throws -> ChildProcess {
    let index = index ?? peerPorts.count - 1
    let member = Self.member(.gateway, index, port: peerPorts[index])
    return try launch(member, ["gateway", "--message-rate", "off"] + arguments)
  }

  /// The name of a room that placement assigns to a node while all nodes are up.
  func room(of index: Int, _ number: Int) -> String {
    let names = (0...).lazy.map { "room-\($0)" }.filter { self.owner(of: $0) == index }
    return Array(names.prefix(number + 1))[number]
  }

  private var placement: Placement {
    Placement(
      over: nodes.indices.map { Placement.Candidate(node: NodeID("\($0)"), name: "node-\($0)", weight: 100) },
      isBounded: true)
  }

  /// How many slots placement assigns to a node while all nodes are up.
  func share(of index: Int) -> Int {
    let placement = placement
    return Slot.all.count { placement.owner(of: $0) == NodeID("\(index)") }
  }

  /// The node that placement assigns a room to while all nodes are up.
  func owner(of room: String) -> Int {
    let owner = RoomID(room).flatMap { placement.owner(of: Slot(of: $0)) }
    return nodes.indices.first { NodeID("\($0)") == owner } ?? 0
  }

  func gatewayMetric(_ name: String) async throws -> Double {
    let lines = try await RawConnection.open(gateway.port).get("/metrics").body.split(separator: "\n")
    return lines.first { $0.hasPrefix(name + " ") }?.split(separator: " ").last.flatMap { Double($0) } ?? 0
  }

  func befall(_ fate: Fate, node index: Int) async throws {
    let node = nodes[index]
    defer { end.fulfil(true) }
    switch fate {
    case .killed:
      node.child.kill(SIGKILL)
      #expect(await node.child.exit == .signal(SIGKILL))
    case .stopped:
      node.child.kill(SIGSTOP)
      defer { node.child.kill(SIGCONT) }
      // When the node continues, it still believes that it owns slots that others have claimed.
      let probe = try await RawConnection.open(gateway.port)
      try await eventually("the others to take its slots") {
        let report = try JSON(parsing: try await probe.get("/v1/cluster").body)
        let own = report["members"].elements.first { $0["name"] == .string("node-\(index)") }
        return report["unownedSlots"] == 0 && (own?["slots"].int ?? 0) == 0
      }
    case .drained, .replaced:
      node.child.kill(SIGTERM)
      #expect(await node.child.exit == .code(0))
      guard fate == .replaced else { return }
      let again = try await startNode(index, port: peerPorts[index])
      state.withLock { $0[index] = again }
    }
  }

  func stop() async throws {
    for process in nodes + [gateway] where !process.child.hasExited { process.child.kill(SIGTERM) }
    for process in nodes + [gateway] { _ = await process.child.exit }
  }

  func openStore() async throws -> any RoomStore {
    switch kind {
    case .sqlite:
      return try await SQLiteStore.open(
        SQLiteConfiguration(path: directory.file("rooms.sqlite"), history: "", mode: .readOnly))
    case .postgres:
      var configuration = PostgresConfiguration.patient(store, history: "")
      configuration.migrates = false
      return try await PostgresStore.open(configuration)
    }
  }
}

/// Finds ports for processes that are started later.
enum FreePorts {
  /// The kernel gives none of these to an outgoing connection.
  private static let range = 15_000..<32_000
  /// The UDP port of the same number is the lock, also for tests in other processes.
  private static let reservations = Mutex<[any Channel]>([])

  static func find(_ count: Int) async throws -> [Int] {
    var ports: [Int] = []
    while ports.count < count {
      let port = Int.random(in: range)
      do {
        let group = MultiThreadedEventLoopGroup.singleton
        let reservation = try await DatagramBootstrap(group: group).bind(host: "127.0.0.1", port: port).get()
        reservations.withLock { $0.append(reservation) }
        let channel = try await ServerBootstrap(group: group).bind(host: "127.0.0.1", port: port).get()
        try await channel.close().get()
        ports.append(port)
      } catch let error as IOError where error.errnoCode == EADDRINUSE {
        continue
      }
    }
    return ports
  }
}

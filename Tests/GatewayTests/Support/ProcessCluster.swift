import Foundation
import Load
import Membership
import NIOCore
import NIOPosix
import RoomCore
import Store
import StoreTesting
import Synchronization
import TestSupport
import Testing

/// The processes of one cluster on this machine.
final class ProcessCluster: Sendable {
  let begin = Promised<Bool>()
  /// Fulfilled when the node's fate is complete.
  let end = Promised<Bool>()
  private let state: Mutex<[ServingProcess]>
  let gateway: ServingProcess
  private let peerPorts: [Int]
  private let kind: ClusterTests.StoreKind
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
    in directory: TemporaryDirectory, on kind: ClusterTests.StoreKind, count: Int = 3, command: String = "serve",
    arguments: [String] = [], hasRecords: Bool = false
  ) async throws {
    self.directory = directory
    self.command = command
    self.arguments = arguments
    self.kind = kind
    store =
      switch kind {
      case .sqlite: "sqlite:" + directory.file("rooms.sqlite")
      case .postgres: try await Self.makeDatabase()
      }
    peerPorts = try await FreePorts.find(count + 2)
    var nodes: [ServingProcess] = []
    for index in 0..<count {
      nodes.append(try await Self.start(command, index, peerPorts, store, arguments))
    }
    state = Mutex(nodes)
    gateway = try await ServingProcess(
      try ChildProcess(
        ChildProcess.stonepot,
        Self.gatewayArguments(peerPorts, at: count, count) + arguments + (hasRecords ? ["--store", store] : [])))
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

  private static func makeDatabase() async throws -> String {
    try await PostgresServer.shared().makeDatabase()
  }

  var nodes: [ServingProcess] { state.withLock { $0 } }

  private static func start(
    _ command: String, _ index: Int, _ ports: [Int], _ store: String, _ arguments: [String], at place: Int? = nil
  ) async throws -> ServingProcess {
    let seeds = ports.map { "127.0.0.1:\($0)" }.joined(separator: ",")
    return try await ServingProcess(
      try ChildProcess(
        ChildProcess.stonepot,
        [
          command, "--listen", "127.0.0.1:0", "--store", store, "--peer-listen", "127.0.0.1:\(ports[place ?? index])",
          "--join", seeds, "--name", "node-\(index)", "--peer-secret", secret,
        ] + arguments))
  }

  /// The addresses of all possible processes of the cluster, as a value for `--join`.
  var peers: String { peerPorts.map { "127.0.0.1:\($0)" }.joined(separator: ",") }

  /// The port for other processes of the cluster.
  func peerPort(ofNode index: Int) -> Int { peerPorts[index] }

  /// Starts another process with the name of a node, at its own port.
  func startNamesake(ofNode index: Int) async throws -> ServingProcess {
    try await Self.start(command, index, peerPorts, store, arguments, at: peerPorts.count - 1)
  }

  private static func gatewayArguments(
    _ ports: [Int], at index: Int, _ count: Int, cluster: String? = nil, secret: String? = nil
  ) -> [String] {
    let seeds = ports.prefix(count).map { "127.0.0.1:\($0)" }.joined(separator: ",")
    return [
      "gateway", "--listen", "127.0.0.1:0", "--peer-listen", "127.0.0.1:\(ports[index])", "--join", seeds, "--name",
      "gateway-\(index)", "--peer-secret", secret ?? Self.secret, "--cluster", cluster ?? "stonepot", "--message-rate",
      "off",
    ]
  }

  /// The arguments of a gateway at its own port.
  func gatewayArguments(cluster: String?, secret: String?) -> [String] {
    Self.gatewayArguments(
      peerPorts, at: peerPorts.count - 1, nodes.count, cluster: cluster, secret: secret)
  }

  /// The name of a room that placement assigns to a node while all nodes are up.
  func room(of index: Int, _ number: Int) -> String {
    let names = (0...).lazy.map { "room-\($0)" }.filter { self.owner(of: $0) == index }
    return Array(names.prefix(number + 1))[number]
  }

  private var placement: Placement {
    Placement(over: nodes.indices.map { Placement.Candidate(node: NodeID("\($0)"), name: "node-\($0)", weight: 100) })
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

  func befall(_ fate: ClusterTests.Fate, node index: Int) async throws {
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
      let again = try await Self.start(command, index, peerPorts, store, arguments)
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

/// The drills that need no script and no root.
package enum BuiltInDrill: String, Sendable, CaseIterable {
  case kill
  case killTwo = "kill-two"
  case killEach = "kill-each"
  case drain
  case rolling
  case gatewayKill = "gateway-kill"
  case freeze
  case partitionNode = "partition-node"
  case partitionStore = "partition-store"
  case partitionBoth = "partition-both"
  case slowNode = "slow-node"
  case storeCuts = "store-cuts"
  case seeded
  case upgrade
  case rollback

  package var summary: String {
    switch self {
    case .kill: "kill a node, and restart it after 10 s"
    case .killTwo: "kill two nodes in quick succession, and restart them after 10 s"
    case .killEach: "kill and restart all nodes, one after the other"
    case .drain: "stop a node gracefully, and restart it"
    case .rolling: "stop and restart all nodes gracefully, one after the other"
    case .gatewayKill: "kill a gateway, and restart it after 10 s"
    case .freeze: "suspend a node for 20 s"
    case .partitionNode: "cut a node off from its peers for 15 s"
    case .partitionStore: "cut a node off from the store for 15 s"
    case .partitionBoth: "cut a node off from its peers and the store for 15 s"
    case .slowNode: "delay the store's responses to one node by 1.5 s"
    case .storeCuts: "cut all processes off from the store for 15 s, three times"
    case .seeded: "overlap and repeat random faults"
    case .upgrade: "replace an older release, one process after the other"
    case .rollback: "upgrade, roll back, upgrade again and finalize"
    }
  }

  /// The default load; nil for the usual one.
  package var load: (rooms: Int, rate: Double)? {
    switch self {
    case .slowNode, .rollback: (50, 200)
    case .storeCuts, .seeded: (100, 500)
    default: nil
    }
  }

  /// What the cluster keeps on a quiet machine.
  ///
  /// - Parameter hasOneURL: any share of the clients may then be at one gateway.
  package func limits(for scenario: DrillScenario, hasOneURL: Bool = false) -> DrillLimits {
    let (stall, recovery, disconnectsPerClient): (Double, Double, Double?) =
      switch self {
      case .kill, .killTwo, .killEach, .drain, .rolling: (1.5, 3, 0)
      case .gatewayKill: (1.5, 3, hasOneURL ? 1 : 0.5)
      case .freeze, .partitionNode, .partitionBoth: (4, 5, 0)
      case .partitionStore: (6, 8, 0)
      case .slowNode: (6, 10, 0)
      case .storeCuts: (30, 30, nil)
      case .seeded: (12, 15, nil)
      case .upgrade: (3, 8, 1.5)
      case .rollback: (2, 8, 6)
      }
    return DrillLimits(
      maxStallSeconds: stall, maxRecoverySeconds: recovery,
      maxDisconnects: disconnectsPerClient.map { Int(($0 * Double(scenario.clients)).rounded(.up)) })
  }

  /// Why it does not apply; nil if it does.
  package func skipReason(with setup: DrillSetup) -> String? {
    if let adapter = setup.adapter, !accepts(adapter) { return Self.needsOwnCluster }
    if self == .seeded, setup.seeds.allSatisfy({ setup.plan($0).rounds.joined().allSatisfy { $0.action == nil } }) {
      return "these seeds have only faults of disks, clocks and PostgreSQL"
    }
    if needsPostgres, setup.adapter == nil, setup.postgresURL == nil { return "needs PostgreSQL (--store)" }
    if self == .rollback, setup.isLibraryProgram { return "a library program has no feature level" }
    return isUpgrade && setup.oldProgram == nil ? "needs the previous release (--old-program)" : nil
  }

  package static let needsOwnCluster = "needs a cluster of the drill's own (no --adapter)"

  /// Every adapter can run these.
  package var onlyStopsProcesses: Bool { [.kill, .killTwo, .killEach, .drain, .rolling, .gatewayKill].contains(self) }

  /// Only the drill's own proxies count dead sessions.
  private func accepts(_ adapter: CommandAdapter) -> Bool {
    adapter.isProgram ? self != .storeCuts && self != .seeded : onlyStopsProcesses
  }

  /// A file has no link to cut, and a frozen process may hold its only lock.
  private var needsPostgres: Bool { [.freeze, .partitionStore, .partitionBoth, .slowNode, .storeCuts].contains(self) }

  var isUpgrade: Bool { self == .upgrade || self == .rollback }
  var needsProxies: Bool { !onlyStopsProcesses && !isUpgrade && self != .freeze }
  var maxDown: Int { self == .killTwo ? 2 : 1 }

  /// Those with the most slots first.
  func targets(among members: [ClusterStatus.Member], only names: [String]) throws(DrillError) -> [ClusterStatus.Member]
  {
    if isUpgrade || self == .storeCuts, !names.isEmpty {
      throw DrillError("\(rawValue) affects all processes, and takes no --member")
    }
    let kind: ClusterStatus.Member.Kind = self == .gatewayKill ? .gateway : .node
    // A drained node takes no slots, and a restart would end its drain.
    let serving = members.filter { $0.kind == kind && (kind == .gateway || $0.weight > 0) }
    guard serving.count > maxDown else {
      throw DrillError("\(rawValue) needs \(maxDown + 1) serving \(kind)s, and the cluster has \(serving.count)")
    }
    if let unknown = names.first(where: { !serving.map(\.name).contains($0) }) {
      throw DrillError("\(unknown) is not among the serving \(kind)s: \(serving.map(\.name).joined(separator: ", "))")
    }
    let targets = serving.filter { names.isEmpty || names.contains($0.name) }
    guard targets.count >= maxDown else { throw DrillError("\(rawValue) needs \(maxDown) values of --member") }
    if let unsafe = targets.first(where: { $0.name.hasPrefix("-") || $0.address.hasPrefix("-") }) {
      throw DrillError("the name or address of \(unsafe.name) would be read as an option of a command")
    }
    return targets.sorted { $0.slots > $1.slots }
  }
}

package enum DrillStep: Sendable, Equatable {
  case wait(seconds: Double)
  case run(ProcessAction, ClusterStatus.Member)
  /// Waits until these members live and no slot moves.
  case awaitRecovery([ClusterStatus.Member])

  package func describe(with adapter: any ClusterAdapter) -> String {
    switch self {
    case .wait(let seconds): "wait \(seconds) s"
    case .run(let action, let member): "\(action) \(member.name): \(adapter.describe(action, member))"
    case .awaitRecovery(let members): "wait until \(members.map(\.name).joined(separator: ", ")) run and no slot moves"
    }
  }
}

/// The drills that only stop and start processes, and so need no script.
package enum BuiltInDrill: String, Sendable, CaseIterable {
  case kill
  case killTwo = "kill-two"
  case killEach = "kill-each"
  case drain
  case rolling
  case gatewayKill = "gateway-kill"

  package var summary: String {
    switch self {
    case .kill: "kill a node, and restart it after 10 s"
    case .killTwo: "kill two nodes in quick succession, and restart them after 10 s"
    case .killEach: "kill and restart all nodes, one after the other"
    case .drain: "stop a node gracefully, and restart it"
    case .rolling: "stop and restart all nodes gracefully, one after the other"
    case .gatewayKill: "kill a gateway, and restart it after 10 s"
    }
  }

  /// - Parameters:
  ///   - members: the live ones.
  ///   - names: those that the drill may stop; empty for all.
  /// - Throws: if the fault would leave no node or no gateway.
  package func steps(for members: [ClusterStatus.Member], only names: [String]) throws(DrillError) -> [DrillStep] {
    let targets = try targets(among: members, only: names)
    func outage(_ action: ProcessAction, _ down: [ClusterStatus.Member], seconds: Double) -> [DrillStep] {
      down.map { [DrillStep.run(action, $0)] }.joined(separator: [.wait(seconds: 0.3)]) + [.wait(seconds: seconds)]
        + down.map { .run(.start, $0) } + [.awaitRecovery(members.filter { $0.kind == targets[0].kind })]
    }
    let faults: [DrillStep] =
      switch self {
      case .kill, .killTwo, .gatewayKill: outage(.kill, Array(targets.prefix(maxDown)), seconds: 10)
      case .drain: outage(.stop, [targets[0]], seconds: 5)
      case .killEach: targets.flatMap { outage(.kill, [$0], seconds: 4) }
      case .rolling: targets.flatMap { outage(.stop, [$0], seconds: 1) }
      }
    return [.wait(seconds: 5)] + faults
  }

  private var maxDown: Int { self == .killTwo ? 2 : 1 }

  /// Those with the most slots first.
  private func targets(among members: [ClusterStatus.Member], only names: [String]) throws(DrillError) -> [ClusterStatus
    .Member]
  {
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

extension BuiltInDrill {
  /// - Parameters:
  ///   - members: the live ones.
  ///   - names: those that the drill may stop; empty for all.
  /// - Throws: if the fault would leave no node or no gateway.
  package func steps(
    for members: [ClusterStatus.Member], only names: [String], setup: DrillSetup
  ) throws(DrillError) -> [DrillStep] {
    let targets = try targets(among: members, only: names)
    let builder = StepBuilder(members: members, setup: setup)
    let faults: [DrillStep] =
      switch self {
      case .kill, .killTwo, .gatewayKill: builder.outage(.kill, Array(targets.prefix(maxDown)), seconds: 10)
      case .drain: builder.outage(.stop, [targets[0]], seconds: 5)
      case .killEach: targets.flatMap { builder.outage(.kill, [$0], seconds: 4) }
      case .rolling: targets.flatMap { builder.outage(.stop, [$0], seconds: 1) }
      case .freeze: builder.freeze(targets[0])
      case .partitionNode: builder.partition(targets[0], [.peers])
      case .partitionStore: builder.partition(targets[0], [.store])
      case .partitionBoth: builder.partition(targets[0], [.peers, .store])
      case .slowNode: builder.slow(targets[0])
      case .storeCuts: builder.storeCuts
      case .seeded: setup.seeds.flatMap { builder.seeded($0, names: names) }
      case .upgrade: builder.upgrade
      case .rollback: builder.rollback
      }
    // The steady state is measured first.
    return [.wait(seconds: 5)] + faults
  }
}

private struct StepBuilder {
  typealias Member = ClusterStatus.Member

  let members: [Member]
  let setup: DrillSetup

  private var nodes: [Member] { members.filter { $0.kind == .node } }
  private var claimedSlots: DrillProof.Counter { .metric("slots_claimed_total", of: nodes) }
  private var old: String { setup.oldProgram ?? setup.program }

  func outage(_ action: ProcessAction, _ down: [Member], seconds: Double) -> [DrillStep] {
    down.map { [DrillStep.run(action, $0)] }.joined(separator: [.wait(seconds: 0.3)]) + [.wait(seconds: seconds)]
      + down.map { .run(.start, $0) } + down.filter { $0.kind == .node }.map(DrillStep.awaitShare)
      + [.awaitRecovery(members.filter { $0.kind == down[0].kind })]
  }

  // MARK: A node that lives and cannot work

  func freeze(_ node: Member) -> [DrillStep] {
    let frozen: [DrillStep] = [.wait(seconds: 1), .prove(.isFrozen(node)), .wait(seconds: 19)]
    return failover(from: node, by: [.freeze], "is frozen", during: frozen) + [
      .prove(.noStaleReads(node)), .awaitShare(node), .awaitRecovery(nodes), fencedWrites(of: node),
      .prove(.rise(.metric("slots_lost_total", of: [node]), within: nil, "slots that \(node.name) lost")),
    ]
  }

  func partition(_ node: Member, _ links: [NetworkLink]) -> [DrillStep] {
    let proof: DrillProof =
      links.contains(.store)
      ? .servesNothing(node)
      : .rise(.metric("step_downs_total", of: [node]), within: 1...Int.max, "\(node.name) has stepped down")
    let text = "is cut off from " + links.map { $0 == .peers ? "its peers" : "the store" }.joined(separator: " and ")
    let claimed = DrillProof.rise(claimedSlots, within: nil, "slots claimed while it was cut off")
    let cut: [DrillStep] = [.wait(seconds: 15), .prove(proof), .prove(claimed)]
    return failover(from: node, by: links.map(ProcessAction.cut), text, during: cut)
      + [
        .awaitShare(node), .awaitRecovery(nodes), .wait(seconds: 2), claims(atMost: 2 * ClusterStatus.slotCount),
        fencedWrites(of: node),
      ]
  }

  func slow(_ node: Member) -> [DrillStep] {
    let isSlow = DrillProof.rise(
      .metric("slow_node", of: [node]), within: 1...1, "\(node.name) reports that it is slow")
    let checks = [.wait(seconds: 10)] + withRestaurants(.guestLatency) + [.prove(isSlow)]
    return withRestaurants(.usualGuestLatency)
      + failover(from: node, by: [.delay(seconds: 1.5)], "is 1.5 s from the store", during: checks)
      + [.awaitShare(node), .awaitRecovery(nodes), claims(atMost: ClusterStatus.slotCount)]
  }

  /// - Parameter actions: one action ends them all.
  private func failover(from node: Member, by actions: [ProcessAction], _ text: String, during steps: [DrillStep])
    -> [DrillStep]
  {
    let inject = { (actions: [ProcessAction]) in DrillStep.inject(actions.map { .init(action: $0, member: node) }) }
    return [
      .report(.fault("\(node.name) \(text)")), .watch(.takeover(node), during: [inject(actions)] + steps),
      inject(actions.prefix(1).compactMap(\.undo)), .report(.healed("\(node.name) is back")),
    ]
  }

  /// Slots must not go back and forth.
  private func claims(atMost limit: Int) -> DrillStep {
    .prove(.rise(claimedSlots, within: 0...limit, "at most \(limit) slots were claimed"))
  }

  private func fencedWrites(of node: Member) -> DrillStep {
    .prove(.rise(.metric("store_commits_stale_total", of: [node]), within: nil, "fenced writes of \(node.name)"))
  }

  private func withRestaurants(_ proof: DrillProof) -> [DrillStep] { setup.isLibraryProgram ? [] : [.prove(proof)] }

  // MARK: Repeated faults

  var storeCuts: [DrillStep] {
    let cut = FaultPlan.cut(.store, of: members.map(\.name), millis: FaultPlan.longMillis)
    return play([cut, cut, cut], healed: "the store can be reached") { _ in "no process reaches the store" }
  }

  func seeded(_ seed: Int, names: [String]) -> [DrillStep] {
    let rounds = setup.plan(seed, only: names).rounds
    let text = { (entries: [FaultPlan.Entry]) in entries.map(\.description).joined(separator: ", ") }
    let skipped = rounds.joined().filter { $0.action == nil }
    let note = FaultReport.Event.note(
      "plan \(seed) runs without faults of disks, clocks and PostgreSQL: \(text(skipped))")
    let possible = rounds.map { $0.filter { $0.action != nil } }.filter { !$0.isEmpty }
    return [.report(.expectClosed)] + (skipped.isEmpty ? [] : [.report(note)])
      + play(possible, healed: "plan \(seed) has ended its faults") { "plan \(seed): \(text($0))" }
  }

  private func play(_ rounds: [[FaultPlan.Entry]], healed: String, fault: ([FaultPlan.Entry]) -> String) -> [DrillStep]
  {
    if rounds.isEmpty { return [] }
    let steps = rounds.map { round -> [DrillStep] in
      let actions = round.compactMap { entry -> DrillStep.TimedAction? in
        guard let action = entry.action, let member = members.first(where: { $0.name == entry.name }) else {
          return nil
        }
        return .init(millis: entry.millis, action: action, member: member)
      }
      return [.report(.fault(fault(round))), .inject(actions), .report(.healed(healed))]
    }
    let sessions: [DrillStep] = setup.postgresURL == nil ? [] : [.prove(.noDeadSessions)]
    return Array(steps.joined(separator: [.wait(seconds: 5)])) + sessions + withRestaurants(.takesOrders)
      + nodes.map(DrillStep.awaitShare) + [.awaitRecovery(nodes)]
  }

  // MARK: Releases

  var upgrade: [DrillStep] {
    let backup = DrillProof.prints([old, "store", "export"], #"{"end":"#, claim: "the old program has made a backup")
    return withRestaurants(backup) + rollOut(from: old, to: setup.program)
  }

  var rollback: [DrillStep] {
    func store(_ command: String..., prints text: String, retrySeconds: Double = 0, _ claim: String) -> DrillStep {
      .prove(.prints([setup.program, "store"] + command, text, retrySeconds: retrySeconds, claim: claim))
    }
    let (isHeld, isComplete) = ("its release can start", "the upgrade is complete")
    let oldNode = [old, "node", "--listen", "127.0.0.1:0", "--peer-listen", "127.0.0.1:0"]
    var steps = [
      store("migrate", "--dry-run", prints: "would be migrated", "a migration is due"),
      store("hold", prints: isHeld, "the feature level is held"),
    ]
    steps += rollOut(from: old, to: setup.program)
    steps += [
      store("migrate", "--dry-run", prints: "no migration is due", "the store is migrated"),
      // Without the hold, the level would rise after a minute.
      .wait(seconds: 80), store("hold", prints: isHeld, "80 s later the feature level has not risen"),
    ]
    steps += rollOut(from: setup.program, to: old) + rollOut(from: old, to: setup.program)
    steps += [
      .report(.fault("the upgrade is finalized")),
      store("finalize", prints: isComplete, retrySeconds: 90, "the feature level has risen"),
      .report(.healed(isComplete)),
      .prove(.prints(oldNode, "use the newer program", exitCode: 1, claim: "the old program refuses the store")),
      .wait(seconds: 5),
      .prove(.rise(.logLines(isComplete, of: nodes), within: 1...Int.max, "a node has logged that \(isComplete)")),
    ]
    let isPatch = DrillStep.skipIf(
      [setup.program, "store", "hold"], prints: "is held for the next upgrade",
      reason: "both programs have one feature level")
    return [isPatch, .watch(.guestRequests(maxSeconds: 2), during: steps)]
  }

  /// Whole orders pass through each mix of the two programs.
  private func rollOut(from old: String, to new: String) -> [DrillStep] {
    let restarts = (nodes + members.filter { $0.kind == .gateway }).flatMap { member -> [DrillStep] in
      [.prove(.runs(member, program: old))] + outage(.stop, [member], seconds: 0)
        + [.prove(.runs(member, program: new)), .wait(seconds: 1)]
    }
    return [.use(program: new)] + restarts
  }
}

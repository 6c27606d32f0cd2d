/// Runs the steps of a built-in drill.
package actor FaultInjector {
  private let adapter: any ClusterAdapter
  private let cluster: ClusterStatusClient
  private let proofs: ProofChecker
  private let log: @Sendable (FaultReport.Event) -> Void
  private var report = FaultReport()
  /// What ends the present faults.
  private var undos: [DrillStep.TimedAction] = []
  /// When the last command returned.
  private var lastActionAt: UInt64 = 0

  /// - Parameter load: what runs meanwhile.
  package init(
    adapter: any ClusterAdapter, load: DrillRunner, log: @escaping @Sendable (FaultReport.Event) -> Void
  ) async throws {
    (self.adapter, self.log) = (adapter, log)
    cluster = try await ClusterStatusClient(load.gateways)
    proofs = ProofChecker(adapter: adapter, gateways: cluster.gateways, scenario: load.scenario)
  }

  /// After a failure or cancellation it ends its faults.
  package func run(_ steps: [DrillStep]) async -> FaultReport {
    do {
      try await proofs.readBaselines(of: steps)
      try await execute(steps)
    } catch {
      if !Task.isCancelled { report.ending = .unproven("\(error)") }
      for undo in undos {
        do {
          try await perform(undo.action, undo.member)
          record(.healed("\(undo.member.name) is \(undo.action == .start ? "started" : "back")"))
        } catch {
          let text = "the fault of \(undo.member.name) may still last: \(error)"
          record(.note(text))
          if report.ending == .done { report.ending = .unproven(text) }
        }
      }
    }
    return report
  }

  private func execute(_ steps: [DrillStep]) async throws {
    for step in steps {
      try Task.checkCancellation()
      switch step {
      case .wait(let seconds): try await Task.sleep(for: .seconds(seconds))
      case .run(.start, let member):
        try await perform(.start, member)
        record(.healed("\(member.name) is started"))
      case .run(let action, let member): try await end(member, by: action)
      case .inject(let actions): try await inject(actions)
      case .awaitRecovery(let members):
        try await cluster.waitUntilSettled(with: members)
        record(.proof("all \(members.count) \(members[0].kind)s are members again, and each slot has an owner"))
      case .awaitShare(let node):
        try await cluster.wait(for: "\(node.name) to get its share of the slots") { $0.hasShare(node.name) }
      case .skipIf(let command, let text, let reason):
        guard try await adapter.runOnStore(command).output.contains(text) else { continue }
        report.ending = .skipped
        return record(.note(reason))
      case .use(let program): try await adapter.use(program: program)
      case .report(let event): record(event)
      case .prove(let proof):
        record(try await proofs.check(proof, lastMark: report.marks.last?.time ?? DrillRunner.now))
      case .watch(let watch, let steps):
        try await withThrowingTaskGroup { group in
          group.addTask { try await self.observe(watch) }
          try await execute(steps)
          group.cancelAll()
          try await group.next()
        }
      }
    }
  }

  private func perform(_ action: ProcessAction, _ member: ClusterStatus.Member) async throws {
    if let undo = action.undo, !undos.contains(.init(action: undo, member: member)) {
      undos.append(.init(action: undo, member: member))
    }
    try await adapter.perform(action, member)
    lastActionAt = DrillRunner.now
    undos.removeAll { $0 == .init(action: action, member: member) }
  }

  private func end(_ member: ClusterStatus.Member, by action: ProcessAction) async throws {
    guard let current = try await cluster.fetch().liveMembers.first(where: { $0.name == member.name }) else {
      throw DrillError("\(member.name) has ended by itself")
    }
    if member.kind == .gateway { record(.expectClosed) }
    record(.fault("\(action) of \(member.name)"))
    let start = DrillRunner.now
    // The command may return long before or after its signal.
    async let ending = cluster.waitForEnd(of: current, every: .milliseconds(action == .kill ? 10 : 500))
    try await perform(action, member)
    let (detectedAt, heardAt, wasGraceful) = try await ending
    if action == .kill, wasGraceful {
      throw DrillError(
        "\(member.name) was not killed: it has handed its work over, as after SIGTERM (\(adapter.describe(action, member)))"
      )
    }
    if action == .kill {
      let landedAt = max(start, heardAt)
      report.moveLastMark(to: landedAt)
      record(.detected(millis: Int(detectedAt - landedAt) / 1_000_000))
    }
    let rooms = current.figures.map { $0.rooms > 0 ? ", which had \($0.rooms) rooms," : "" } ?? ""
    record(.proof("\(member.name)\(rooms) is no longer a member (\(adapter.describe(action, member)))"))
  }

  private func inject(_ actions: [DrillStep.TimedAction]) async throws {
    let start = ContinuousClock.now
    try await withThrowingDiscardingTaskGroup { group in
      for own in Dictionary(grouping: actions, by: \.member.name).values {
        group.addTask {
          for timed in own {
            try await Task.sleep(until: start + .milliseconds(timed.millis))
            try await self.performWithProof(timed.action, timed.member)
          }
        }
      }
    }
  }

  /// A freeze and a cut are proven just before their end.
  private func performWithProof(_ action: ProcessAction, _ member: ClusterStatus.Member) async throws {
    switch action {
    case .thaw: record(try await proofs.checkFrozen(member, as: "is still stopped"))
    case .mend: record(try await proofs.checkCut(member))
    case .kill, .stop:
      let pid = try await adapter.query(.pid, member)
      try await perform(action, member)
      return record(try await proofs.checkGone(member, pid: pid))
    case .start, .freeze, .cut, .delay: break
    }
    try await perform(action, member)
  }

  /// Judges at the latest when it is cancelled.
  private func observe(_ watch: DrillStep.Watch) async throws {
    switch watch {
    case .guestRequests(let maxSeconds): record(try await proofs.watchGuests(maxSeconds: maxSeconds))
    case .takeover(let node):
      let (start, claim) = (DrillRunner.now, "the other nodes have taken the slots of \(node.name)")
      do {
        let detectedAt = try await cluster.waitForTakeover(from: node.name)
        // A freeze, a cut or a delay has landed when its command returns.
        let landedAt = (start...detectedAt).contains(lastActionAt) ? lastActionAt : start
        record(.detected(millis: Int(detectedAt - landedAt) / 1_000_000))
      } catch is CancellationError {
        throw DrillError(untrue: claim)
      }
      record(.proof(claim))
    }
  }

  private func record(_ event: FaultReport.Event) {
    report.add(event, at: DrillRunner.now)
    log(event)
  }
}

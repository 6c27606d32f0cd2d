/// Runs the steps of a built-in drill, and reports them in the lines of a script. Its proofs come from the cluster's own
/// list of members, so they hold for any adapter.
package actor FaultInjector {
  private let adapter: any ClusterAdapter
  private let cluster: ClusterStatusClient
  private let log: @Sendable (String) -> Void
  private var report = FaultReport()
  /// The members that must be started again.
  private var stopped: [ClusterStatus.Member] = []

  package init(adapter: any ClusterAdapter, cluster: ClusterStatusClient, log: @escaping @Sendable (String) -> Void) {
    self.adapter = adapter
    self.cluster = cluster
    self.log = log
  }

  /// After a failure or cancellation it starts the processes that it has stopped.
  package func run(_ steps: [DrillStep]) async throws -> FaultReport {
    do {
      for step in steps {
        try Task.checkCancellation()
        switch step {
        case .wait(let seconds): try await Task.sleep(for: .seconds(seconds))
        case .run(.start, let member): try await start(member)
        case .run(let action, let member): try await end(member, by: action)
        case .awaitRecovery(let members):
          try await cluster.waitUntilSettled(with: members)
          record("proof all \(members.count) \(members[0].kind)s are members again, and each slot has an owner")
        }
      }
    } catch {
      report.ending = .failed("\(error)")
      for member in stopped {
        do { try await start(member) } catch { record("note \(member.name) may still be stopped: \(error)") }
      }
      try Task.checkCancellation()
    }
    return report
  }

  private func end(_ member: ClusterStatus.Member, by action: ProcessAction) async throws {
    guard let current = try await cluster.fetch().liveMembers.first(where: { $0.name == member.name }) else {
      throw DrillError("\(member.name) has ended by itself")
    }
    if member.kind == .gateway { record("expect closed") }
    record("fault \(action) of \(member.name)")
    stopped.append(member)
    let start = DrillRunner.now
    // The command may return long after its signal.
    async let ending = cluster.waitForEnd(of: current, every: .milliseconds(action == .kill ? 10 : 500))
    try await adapter.perform(action, member)
    let (detectedAt, wasGraceful) = try await ending
    if action == .kill, wasGraceful {
      throw DrillError(
        "\(member.name) was not killed: it has handed its work over, as after SIGTERM (\(adapter.describe(action, member)))"
      )
    }
    let millis = (detectedAt - start) / 1_000_000
    if action == .kill { record("detected \(millis)", unit: " ms") }
    let rooms = current.figures.map { $0.rooms > 0 ? ", which had \($0.rooms) rooms," : "" } ?? ""
    record("proof \(member.name)\(rooms) is no longer a member (\(adapter.describe(action, member)))")
  }

  private func start(_ member: ClusterStatus.Member) async throws {
    try await adapter.perform(.start, member)
    stopped.removeAll { $0 == member }
    record("healed \(member.name) is started")
  }

  private func record(_ line: String, unit: String = "") {
    report.read(line, at: DrillRunner.now)
    log(line + unit)
  }
}

import NIOCore

/// Reads a cluster's status from the first of its gateways that responds.
package struct ClusterStatusClient: Sendable {
  /// For any wait. A pod may have to be scheduled, and a large node gets its slots slowly.
  private static let timeoutSeconds = 300
  /// Longer than nodes wait before they hand slots to a new one.
  private static let quietPeriod = Duration.seconds(3)

  let gateways: [LoadDialing]

  package func fetch() async throws -> ClusterStatus {
    var failure = "there is no gateway"
    for gateway in gateways {
      try Task.checkCancellation()
      do { return try await fetch(from: gateway) } catch { failure = "\(gateway.target.url): \(error)" }
    }
    throw DrillError("GET /v1/cluster failed at \(failure)")
  }

  /// - Returns: when the condition was met, by the clock of histories.
  @discardableResult
  func wait(
    for event: String, every interval: Duration = .milliseconds(250), until condition: (ClusterStatus) -> Bool
  ) async throws -> UInt64 {
    let deadline = ContinuousClock.now + .seconds(Self.timeoutSeconds)
    while true {
      var reason = ""
      do { if condition(try await fetch()) { return DrillRunner.now } } catch { reason = ": \(error)" }
      guard .now < deadline else {
        throw DrillError("timeout after \(Self.timeoutSeconds) s of waiting for \(event)\(reason)")
      }
      try await Task.sleep(for: interval)
    }
  }

  /// - Returns: when the process was no longer a member, when a gateway had last heard from it, and whether it was seen
  ///   to leave or to give up slots before.
  func waitForEnd(
    of member: ClusterStatus.Member, every interval: Duration
  ) async throws -> (time: UInt64, heardAt: UInt64, wasGraceful: Bool) {
    var (heardAt, wasGraceful) = (UInt64(0), false)
    let time = try await wait(for: "the end of \(member.name)", every: interval) { status in
      wasGraceful = wasGraceful || status.members.contains { $0.isLeaving(after: member) }
      guard let live = status.liveMembers.first(where: { $0.node == member.node }) else { return true }
      if let millis = live.heardMillisAgo {
        let now = DrillRunner.now
        heardAt = max(heardAt, now - min(now, UInt64(millis) * 1_000_000))
      }
      return false
    }
    return (time, heardAt, wasGraceful)
  }

  /// Waits until other nodes own all slots of this one.
  ///
  /// - Returns: when it was first seen dead, or with fewer slots.
  func waitForTakeover(from name: String) async throws -> UInt64 {
    let slots = { (status: ClusterStatus) in status.liveMembers.first { $0.name == name }?.slots ?? 0 }
    let (before, event) = (slots(try await fetch()), "the takeover from \(name)")
    let detectedAt = try await wait(for: event, every: .milliseconds(25)) { slots($0) < before }
    try await wait(for: event) { $0.unownedSlots == 0 && !$0.members.contains { $0.name == name && $0.slots > 0 } }
    return detectedAt
  }

  /// Waits until these members live, all slots have an owner, and none has moved for a while.
  func waitUntilSettled(with members: [ClusterStatus.Member]) async throws {
    var (last, changedAt) = ([Int](), ContinuousClock.now)
    try await wait(for: "all members to run and their slots to settle") { status in
      let slots = status.liveMembers.map(\.slots)
      if slots != last { (last, changedAt) = (slots, .now) }
      let isWaitingForSlots = status.liveMembers.contains { $0.kind == .node && $0.weight > 0 && $0.slots == 0 }
      return status.has(members) && status.unownedSlots == 0 && !isWaitingForSlots
        && .now - changedAt > Self.quietPeriod
    }
  }

  private func fetch(from gateway: LoadDialing) async throws -> ClusterStatus {
    let request = try WebRequest("GET", "/v1/cluster", bearer: gateway.target.recordsKey)
    let response = try await gateway.send(request, timeout: .seconds(2))
    guard response.status != 404 else { throw DrillError("404; a proxy may hide this route") }
    guard response.status == 200 else { throw DrillError(response.inShort) }
    return try response.decoded()
  }
}

extension ClusterStatusClient {
  package init(_ targets: [LoadTarget]) async throws {
    var gateways: [LoadDialing] = []
    for target in targets { gateways.append(try await LoadDialing(target)) }
    self.init(gateways: gateways)
  }
}

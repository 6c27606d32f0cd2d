import Foundation
import Processes

/// Checks a built-in drill's claims against the running cluster. Each check throws if its claim is not true.
actor ProofChecker {
  /// After repeated faults, the cluster must be as before within this time.
  private static let recoverySeconds = 30.0
  private static let probeSeconds = 15.0
  /// For a node that has resumed.
  private static let minReadNanoseconds: UInt64 = 6_000_000_000
  private static let minReadAttempts = 100

  private let adapter: any ClusterAdapter
  private let gateways: [LoadDialing]
  private let scenario: DrillScenario
  private let guests: GuestProbe
  private var baselines: [(counter: DrillProof.Counter, value: Int)] = []
  private var usualP99Millis = 0.0

  init(adapter: any ClusterAdapter, gateways: [LoadDialing], scenario: DrillScenario) {
    (self.adapter, self.gateways, self.scenario) = (adapter, gateways, scenario)
    guests = GuestProbe(gateways: gateways, tenant: "\(scenario.roomPrefix)-probe")
  }

  func readBaselines(of steps: [DrillStep]) async throws {
    for step in steps {
      if case .prove(.rise(let counter, _, _)) = step { baselines.append((counter, try await read(counter))) }
      if case .watch(_, let inner) = step { try await readBaselines(of: inner) }
    }
  }

  func check(_ proof: DrillProof, lastMark: UInt64) async throws -> FaultReport.Event {
    var secondsLeft: Double { Self.recoverySeconds - Double(DrillRunner.now - lastMark) / 1e9 }
    switch proof {
    case .rise(let counter, let range, _):
      let rise = try await read(counter) - (baselines.first { $0.counter == counter }?.value ?? 0)
      guard let range else { return .note("\(proof): \(rise)") }
      return try .proof("\(proof) (count: \(rise))", if: range.contains(rise))
    case .isFrozen(let member): return try await checkFrozen(member)
    case .servesNothing(let node):
      return try await .proof("\(proof)", if: adapter.query(.view, node).contains(#""fresh":false"#))
    case .noStaleReads(let node):
      let (reads, stale, early) = try await countStaleReads(at: node)
      return try .proof(
        "\(proof) (\(stale) of \(reads) reads were stale, and \(early) in the first second)",
        if: reads > 0 && stale == 0)
    case .runs(let member, let program):
      let paths = ["/proc/\(try await adapter.query(.pid, member))/exe", program]
      return try .proof("\(proof)", if: Set(paths.map { URL(filePath: $0).resolvingSymlinksInPath().path }).count == 1)
    case .prints(let command, let text, let exitCode, let retrySeconds, _):
      return try await retrying(forSeconds: retrySeconds, every: .seconds(3)) {
        let result = try await adapter.runOnStore(command)
        if result.exit == .code(exitCode), result.output.contains(text) { return .proof("\(proof)") }
        throw DrillError(untrue: "\(proof) (`\(command.joined(separator: " "))` \(result.summary))")
      }
    case .usualGuestLatency:
      usualP99Millis = try await guests.measure(seconds: Self.probeSeconds).p99
      return .note("\(proof), with a p99 of \(usualP99Millis) ms")
    case .guestLatency:
      let p99 = try await guests.measure(seconds: Self.probeSeconds).p99
      return try .proof(
        "\(proof) (\(p99) ms, usually \(usualP99Millis) ms)", if: p99 <= DrillProof.maxLatencyFactor * usualP99Millis)
    case .takesOrders:
      return try await retrying(forSeconds: secondsLeft) {
        try await guests.orderAtEachGateway()
        return try .proof("\(proof) within \(Int(Self.recoverySeconds)) s", if: secondsLeft > 0)
      }
    case .noDeadSessions:
      guard let cluster = adapter as? LocalCluster else { throw DrillError("an adapter cannot count dead sessions") }
      return try await retrying(forSeconds: secondsLeft) {
        let (total, open) = try await cluster.proxies.deadSessions()
        return try .proof("\(proof) (\(open) of \(total) are still open)", if: open == 0)
      }
    }
  }

  func checkGone(_ member: ClusterStatus.Member, pid: String) throws -> FaultReport.Event {
    try .proof(
      "process \(pid), \(member.name), is gone", if: !FileManager.default.fileExists(atPath: "/proc/\(pid)/cwd"))
  }

  func checkFrozen(_ member: ClusterStatus.Member, as state: String = "is stopped") async throws -> FaultReport.Event {
    let pid = try await adapter.query(.pid, member)
    return try await retrying(forSeconds: 5) {
      let status = try String(contentsOfFile: "/proc/\(pid)/status", encoding: .utf8)
      return try .proof("process \(pid), \(member.name), \(state)", if: status.contains("State:\tT"))
    }
  }

  /// On a busy machine a short cut can take effect late.
  func checkCut(_ member: ClusterStatus.Member) async throws -> FaultReport.Event {
    try await retrying(forSeconds: 5) {
      let count = try await adapter.query(.dropped, member)
      return try .proof("packets of \(member.name) did not pass (count: \(count))", if: Int(count) ?? 0 > 0)
    }
  }

  /// Runs until it is cancelled.
  func watchGuests(maxSeconds: Double) async throws -> FaultReport.Event {
    let longest = try await guests.measure(seconds: nil).max
    let request = await guests.slowestRequest
    return try .proof(
      "no guest's request has failed or taken over \(maxSeconds) s (max \(longest) ms: \(request))",
      if: longest <= maxSeconds * 1000)
  }

  private func retrying(
    forSeconds seconds: Double, every interval: Duration = .milliseconds(200),
    _ check: () async throws -> FaultReport.Event
  ) async throws -> FaultReport.Event {
    let deadline = ContinuousClock.now + .seconds(seconds)
    while true {
      do { return try await check() } catch  where .now < deadline { try await Task.sleep(for: interval) }
    }
  }

  private func read(_ counter: DrillProof.Counter) async throws -> Int {
    var sum = 0
    switch counter {
    case .logLines(let text, let members):
      for member in members { sum += try await adapter.query(.log, member).ranges(of: text).count }
    case .metric(let name, let members):
      for member in members {
        let line = try await adapter.query(.metrics, member).split(separator: "\n")
          .first { $0.hasPrefix("stonepot_\(name) ") }
        guard let value = line?.split(separator: " ").last.flatMap({ Double($0) }).flatMap(Int.init(exactly:)) else {
          throw DrillError("\(member.name) has no metric stonepot_\(name)")
        }
        sum += value
      }
    }
    return sum
  }

  /// Reads rooms at a gateway and then at the node, which must not be behind. Stale reads in the first second are `early`.
  private func countStaleReads(at node: ClusterStatus.Member) async throws -> (reads: Int, stale: Int, early: Int) {
    let start = DrillRunner.now
    let url = try await adapter.query(.url, node)
    guard let target = LoadTarget(url: url) else { throw DrillError("'\(url)' is no URL of \(node.name)") }
    let (direct, gateway) = (try await LoadDialing(target), gateways[0])
    var (attempts, reads, stale, early) = (0, 0, 0, 0)
    for number in 0... {
      if attempts >= Self.minReadAttempts, DrillRunner.now - start > Self.minReadNanoseconds { break }
      try await Task.sleep(for: .milliseconds(5))
      let room = "\(scenario.roomPrefix)-\(number % scenario.rooms)"
      let token = gateway.target.tokens?.token(for: DrillRoom.names.id(0), in: room, of: DrillOperation.tenant)
      let request = WebRequest("GET", gateway.target.path + room + (token.map { "?token=\($0)" } ?? ""))
      let position = { (server: LoadDialing) in try await server.send(request).field("seq").flatMap { Int($0) } }
      let isEarly = DrillRunner.now - start <= RoomAudit.staleLimit
      if !isEarly { attempts += 1 }
      guard let before = try await position(gateway), let after = try await position(direct) else { continue }
      if !isEarly { reads += 1 }
      guard after < before else { continue }
      if isEarly { early += 1 } else { stale += 1 }
    }
    return (reads, stale, early)
  }
}

extension FaultReport.Event {
  static func proof(_ claim: String, if isTrue: Bool) throws(DrillError) -> Self {
    guard isTrue else { throw DrillError(untrue: claim) }
    return .proof(claim)
  }
}

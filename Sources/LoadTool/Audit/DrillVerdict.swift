/// The result of a drill.
package struct DrillVerdict: Sendable, Codable {
  /// When a fault began or ended.
  package struct Mark: Sendable, Codable, Equatable {
    package var text: String
    package var isHealing: Bool
    /// Since the start of the load.
    package var second: Double
    /// The time until the last slow operation was answered; 0 if none was slow. Slow is more than half a second.
    /// Operations that were due after the next mark, or became slow only after the next fault, do not count.
    package var recoverySeconds: Double
    /// The part of that time in which a slow operation was waiting.
    package var slowSeconds: Double
    /// Whether normal service was observed afterwards. Otherwise `recoverySeconds` only ends with the observation.
    package var isRecovered: Bool
  }

  /// Half a second of the load.
  package struct Moment: Sendable, Codable, Equatable {
    /// When it began, since the start of the load.
    package var second: Double
    package var acknowledgedPerSecond: Double
    /// Refused operations, and connections that were closed or have failed.
    package var errorsPerSecond: Double
    /// Latency of the operations that were due in this half second. One without a response counts until the drill's end.
    package var p50Millis: Double
    package var p99Millis: Double
    package var maxMillis: Double
  }

  package struct Refusals: Sendable, Codable, Equatable {
    /// By code. These operations were retried.
    package var retried: [String: Int] = [:]
    package var final: [String: Int] = [:]

    var finalCount: Int { final.values.reduce(0, +) }
  }

  package var rooms = 0
  package var clients = 0
  package var seconds = 0.0
  /// The load's rate, and the highest that the cluster has served before it, if that was measured.
  package var operationsPerSecond = 0.0
  package var capacityPerSecond: Double?
  package var ordersPerSecond: Double?
  /// Operations that were due while the load ran.
  package var operations = 0
  package var acknowledged = 0
  /// By a library program's rules, as the scenario expects. They count as responses, and store nothing.
  package var rejected = 0
  /// Those of `operations` that were neither acknowledged nor finally refused.
  package var unanswered = 0
  /// Events that clients received.
  package var deliveries = 0
  package var violations: [String: Int] = [:]
  /// Descriptions of the first few violations.
  package var samples: [String] = []
  package var closed = 0
  /// Closed connections by close code; 0 if there was no code.
  package var closeCodes: [Int: Int] = [:]
  package var closingIsExpected = false
  package var refusals = Refusals()
  /// The time from an operation being due to its ack, over all operations.
  package var latencyMillis = Ranked()
  /// The longest stall of each room in which an operation was due, over all rooms.
  package var stallMillis = Ranked()
  /// Nil if no operation was due before a fault.
  package var steadyState: SteadyState?
  /// By the operations of the busy rooms alone.
  package var marks: [Mark] = []
  /// The same by all steps, also those of whole orders.
  package var recoveries: [Mark] = []
  /// The longest stall of a busy room, or the longest wait.
  package var longestStallMillis = 0.0
  package var waits: WaitReport?
  package private(set) var isInterrupted: Bool?
  private(set) var unauditedRooms = 0
  package var timeline: [Moment] = []
  /// Samples of who owned the slots, as gateways saw it.
  package var ownership: [OwnershipMoment] = []
  package var proofs: [String] = []
  /// The times until faults were detected in the cluster, if measured.
  package var detectionMillis: [Int] = []
  package var notes: [String] = []
  /// Nil if the drill placed no whole orders.
  package var orders: OrderVerdict?
  /// The last line of each audit of the store that has failed, by its command; nil if the drill has no access to the store.
  package private(set) var failedAudits: [String: String]?
  /// The server's options whose limits the load has met.
  package var rateLimits: [String] = []
  package var deployment: Deployment?
  package let limits: DrillLimits
  /// What is wrong with the faults or their proofs; nil if the drill has caused none.
  private(set) var faultObjections: [String]?
  /// Why the drill failed; empty if it passed.
  package var objections: [String] = []

  private static let maxSamples = 12
  /// Operations that take longer count as slow.
  static let slow: UInt64 = 500_000_000

  /// - Parameters:
  ///   - waits: of the busy rooms and the whole orders.
  ///   - start: when the load began.
  ///   - end: when no client waited any more.
  ///   - loadEnd: when the load ended; by default `end`.
  package init(
    on histories: [RoomHistory], waits: WaitTally = WaitTally(), faults report: FaultReport, from start: UInt64,
    to end: UInt64, loadEnd: UInt64? = nil, limits: DrillLimits = DrillLimits(), isInterrupted: Bool = false
  ) {
    let loadEnd = loadEnd ?? end
    (self.limits, self.isInterrupted) = (limits, isInterrupted)
    self.waits = WaitReport(waits, of: "operations", seconds: Double(loadEnd - start) / 1e9)
    seconds = rounded(Double(end - start) / 1e9)
    rooms = histories.count
    var (latencies, stalls): ([UInt64], [UInt64]) = ([], [])
    var (slowest, early) = ([DrillTimes.Operation](), [DrillTimes.Operation]())
    let firstFault = report.marks.first { !$0.isHealing }?.time
    var lastStored: UInt64 = 0
    var moments = MomentTally(from: start, to: end)
    for history in histories {
      clients += history.clients.count
      // An interruption leaves no time to read all journals.
      let isAudited = !isInterrupted || history.outcome.complaint == nil
      if !isAudited { unauditedRooms += 1 }
      for violation in isAudited ? RoomAudit(of: history).violations : [] {
        violations[violation.kind.rawValue, default: 0] += 1
        if samples.count < Self.maxSamples { samples.append("\(violation.kind.rawValue): \(violation.text)".redacted) }
      }
      for client in history.clients { count(client.entries, in: &moments) }
      let times = DrillTimes(of: history.clients, from: start, to: end)
      if !times.operations.isEmpty { stalls.append(times.longestStall) }
      operations += times.operations.count
      early += times.operations.prefix { $0.due < firstFault ?? 0 }
      slowest += times.waiting(longerThan: Self.slow, until: end)
      for operation in times.operations {
        guard let acknowledged = operation.acknowledged else {
          unanswered += 1
          if !operation.isRefused { moments.add(due: operation.due, unansweredAt: end) }
          continue
        }
        if operation.isRejected { rejected += 1 } else { self.acknowledged += 1 }
        if !operation.isRejected { lastStored = max(lastStored, operation.due) }
        moments.add(due: operation.due, acknowledged: acknowledged)
        latencies.append(acknowledged - operation.due)
      }
    }
    unanswered -= refusals.finalCount
    latencyMillis = Ranked(millisOf: latencies)
    stallMillis = Ranked(millisOf: stalls)
    timeline = moments.timeline
    longestStallMillis = max(stallMillis.max, self.waits?.worstMillis.max ?? 0)
    func marks(by slow: [DrillTimes.Operation]) -> [Mark] {
      let slow = slow.sorted { $0.due < $1.due }
      return report.marks.enumerated().map { index, mark in
        Mark(mark, before: report.marks[(index + 1)...], slow: slow, start: start, loadEnd: loadEnd)
      }
    }
    self.marks = marks(by: slowest)
    recoveries = marks(by: slowest + waits.slowWaits.filter { $0.due < loadEnd })
    steadyState = firstFault.flatMap { SteadyState(early, from: start, toFault: $0) }
    proofs = report.proofs
    detectionMillis = report.detections
    notes = report.notes
    closingIsExpected = report.expectsClosing
    judge(report)
    if isInterrupted { interrupt() }
    if rejected > 0, !isInterrupted, lastStored < report.marks.last?.time ?? start {
      objections.append("in the end the rules rejected all commands, so nothing shows that events are stored")
    }
  }

  /// Programs that only read `objections` must not take a partial verdict for a pass.
  package mutating func interrupt() {
    isInterrupted = true
    objections.append(Self.interruption)
  }

  mutating func add(orders: OrderVerdict?) {
    self.orders = orders
    objections += orders?.objections ?? []
    if orders?.retries["request 429 rate_limited"] != nil { rateLimits.append(RateLimit.requests.rawValue) }
  }

  package mutating func add(failedAudits: [String: String]) {
    let failedAudits = failedAudits.mapValues(\.redacted)
    self.failedAudits = failedAudits
    objections += failedAudits.sorted { $0.key < $1.key }.map { "\($0.key): \($0.value)" }
  }

  private mutating func count(_ entries: [ClientHistory.Entry], in moments: inout MomentTally) {
    for entry in entries {
      moments.add(entry)
      switch entry.what {
      case .saw: deliveries += 1
      case .closed(let code):
        closed += 1
        closeCodes[code ?? 0, default: 0] += 1
      case .refused(_, let code, let isFinal):
        if isFinal {
          refusals.final[code, default: 0] += 1
        } else {
          refusals.retried[code, default: 0] += 1
        }
      default: break
      }
    }
  }

  private mutating func judge(_ report: FaultReport) {
    for kind in RoomAudit.Kind.allCases {
      if let count = violations[kind.rawValue] { objections.append("\(count) \(kind.rawValue)") }
    }
    let refused = refusals.finalCount
    if refused > 0 { objections.append("\(refused) operations were refused for good") }
    samples += refusals.final.keys.sorted().prefix(Self.maxSamples).map { "refused: \($0)" }
    if unanswered > 0, isInterrupted != true { objections.append("\(unanswered) operations were never answered") }
    objections += limitChecks.filter { $0.outcome == .failed }.map { "\($0.name) \($0.value)" }
    if operations == 0, isInterrupted != true { objections.append("there was no load") }
    if report.isOthers { return }
    var found: [String] = []
    if case .failed(let reason) = report.ending { found.append("the script failed: \(reason)") }
    if case .unproven(let reason) = report.ending { found.append(reason) }
    if let line = report.unread.first { found.append("the script printed an invalid line: \(line)") }
    if marks.allSatisfy(\.isHealing), isInterrupted != true { found.append("there was no fault") }
    if proofs.isEmpty, isInterrupted != true { found.append("there was no proof of the fault") }
    found = found.map(\.redacted)
    faultObjections = isInterrupted == true && found.isEmpty ? nil : found
    objections += found
  }
}

/// Sorts operations into half seconds.
private struct MomentTally {
  private static let length: UInt64 = 500_000_000

  private let start: UInt64
  private var acknowledged: [Int]
  private var errors: [Int]
  private var latencies: [[UInt64]]

  init(from start: UInt64, to end: UInt64) {
    self.start = start
    let count = Int((max(end, start) - start) / Self.length) + 1
    acknowledged = Array(repeating: 0, count: count)
    errors = acknowledged
    latencies = Array(repeating: [], count: count)
  }

  private func place(of time: UInt64) -> Int { min(Int((max(time, start) - start) / Self.length), latencies.count - 1) }

  mutating func add(due: UInt64, acknowledged time: UInt64) {
    acknowledged[place(of: time)] += 1
    latencies[place(of: due)].append(time - due)
  }

  mutating func add(due: UInt64, unansweredAt end: UInt64) { latencies[place(of: due)].append(max(end, due) - due) }

  mutating func add(_ entry: ClientHistory.Entry) {
    switch entry.what {
    case .refused, .closed, .failed: if entry.time >= start { errors[place(of: entry.time)] += 1 }
    default: break
    }
  }

  var timeline: [DrillVerdict.Moment] {
    latencies.indices.map { place in
      let ranked = Ranked(millisOf: latencies[place])
      return DrillVerdict.Moment(
        second: Double(place) * Double(Self.length) / 1e9,
        acknowledgedPerSecond: Double(acknowledged[place]) * 1e9 / Double(Self.length),
        errorsPerSecond: Double(errors[place]) * 1e9 / Double(Self.length), p50Millis: ranked.p50,
        p99Millis: ranked.p99, maxMillis: ranked.max)
    }
  }
}

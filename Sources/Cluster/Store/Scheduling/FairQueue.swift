internal import DequeModule

/// Decides which waiting call gets the next free connection.
///
/// Tenants are served round-robin, and every second call is shared work. A running call cannot be interrupted, so order
/// alone would not protect against slow ones. Therefore the last free connection is only for shared work and for a tenant
/// with no running request. Reports use at most a third of the connections, and let other calls go first.
///
/// Of the shared work, room loads go first, because workers that poll a slow store always have calls waiting.
struct FairQueue<Job: Sendable>: Sendable {
  /// A tenant's new calls are refused while its oldest one has waited this long.
  static var maxWait: Duration { .seconds(5) }
  /// Far below the limit for all calls, so that one tenant cannot use that up.
  static var maxWaitingPerTenant: Int { 8192 }

  /// How many calls overtake a waiting report at most, and how many room loads overtake other shared work.
  private static var maxOvertakes: Int { 8 }

  /// Lower it while a connection cannot be opened. One call may always run.
  var connections: Int
  private(set) var waits = ConnectionWaits()
  private var waiting: [StoreWorkload: Deque<(job: Job, since: ContinuousClock.Instant)>] = [:]
  /// The tenants' workloads that have waiting calls, in the order of their turns.
  private var turns: Deque<StoreWorkload> = []
  private var running: [StoreWorkload] = []
  private var isSharedNext = true
  private var overtakes = 0
  private var consecutiveLoads = 0

  init(connections: Int) { self.connections = connections }

  /// Why a new call must not be appended; nil if it may.
  func refusal(of workload: StoreWorkload, now: ContinuousClock.Instant) -> StoreError? {
    guard !workload.isShared, let calls = waiting[workload], let oldest = calls.first,
      now - oldest.since >= Self.maxWait || calls.count >= Self.maxWaitingPerTenant
    else { return nil }
    return .unavailable("too many \(workload.isReport ? "reports" : "requests") of this tenant are waiting")
  }

  mutating func append(_ job: Job, of workload: StoreWorkload, now: ContinuousClock.Instant) {
    if waiting[workload] == nil, !workload.isShared { turns.append(workload) }
    waiting[workload, default: []].append((job, now))
  }

  /// Whether `take` would return a call.
  var hasRunnable: Bool { next != nil }

  /// The call counts as running until `finish`.
  mutating func take(now: ContinuousClock.Instant) -> Job? {
    guard let workload = next, let call = waiting[workload]?.popFirst() else { return nil }
    running.append(workload)
    waits.count += 1
    waits.total += now - call.since
    overtakes = workload.isReport || nextReport == nil ? 0 : overtakes + 1
    isSharedNext = !workload.isShared
    if workload.isShared {
      consecutiveLoads = workload == .roomLoads ? consecutiveLoads + 1 : 0
    } else if let index = turns.firstIndex(of: workload) {
      turns.remove(at: index)
      if waiting[workload]?.isEmpty == true { waiting[workload] = nil } else { turns.append(workload) }
    }
    return call.job
  }

  mutating func finish(_ workload: StoreWorkload) {
    if let index = running.firstIndex(of: workload) { running.remove(at: index) }
  }

  mutating func removeWaiting() -> [Job] {
    defer { (waiting, turns) = ([:], []) }
    return waiting.values.flatMap { $0.map(\.job) }
  }

  private var next: StoreWorkload? {
    let free = max(1, connections) - running.count
    guard free > 0 else { return nil }
    if overtakes >= Self.maxOvertakes, let report = nextReport { return report }
    let shared = nextShared
    if let shared, isSharedNext { return shared }
    if let tenant = turns.first(where: { !$0.isReport && (free > 1 || !running.contains($0)) }) { return tenant }
    return shared ?? (free > 1 || running.isEmpty ? nextReport : nil)
  }

  private var nextShared: StoreWorkload? {
    let (hasLoads, hasOthers) = (waiting[.roomLoads]?.isEmpty == false, waiting[.shared]?.isEmpty == false)
    if hasOthers, !hasLoads || consecutiveLoads >= Self.maxOvertakes { return .shared }
    return hasLoads ? .roomLoads : nil
  }

  private var nextReport: StoreWorkload? {
    running.count(where: \.isReport) < max(1, connections / 3) ? turns.first(where: \.isReport) : nil
  }
}

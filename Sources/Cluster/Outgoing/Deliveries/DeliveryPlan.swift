import RoomCore

/// Decides how much a worker claims, and which attempts begin.
///
/// A round trip to the store may take longer than many attempts, so a worker claims ahead. But what it holds for a receiver
/// that hangs is of no use to anybody. So each receiver, and each tenant, starts with a small share, and earns more with
/// each prompt answer of the last second: about as much as it will have taken in the next one. Lanes take turns, both in
/// claiming and in sending, so a long one never stands in front of a short one.
///
/// Times are durations since any fixed moment.
struct DeliveryPlan<Claim: DeliveryClaim>: Sendable {
  /// What a receiver or a tenant has here.
  private struct Load {
    var waiting = 0
    var underWay = 0
    /// Prompt answers in the present period, and in the one before.
    var answers = (new: 0, old: 0)

    var held: Int { waiting + underWay }
    var credit: Int { answers.new + answers.old }
  }

  private let settings: DeliverySettings
  private var waiting: [DeliveryLane: [(claim: Claim, startBy: Duration)]] = [:]
  /// The keys of `waiting`, the next first.
  private var turns: [DeliveryLane] = []
  private var receivers: [String: Load] = [:]
  private var tenants: [TenantID: Load] = [:]
  private var periodEnd = Duration.zero
  /// When something was last claimed of the lanes that are due.
  private var served: [DeliveryLane: Duration] = [:]
  /// What is to be stored, oldest first.
  private(set) var results: [DeliveryResult<Claim>] = []
  private(set) var underWay = 0

  private static var period: Duration { .milliseconds(500) }
  private static var prompt: Duration { .seconds(3) }
  /// The limit of claims that wait, are under way, or whose results are not stored yet.
  private static var mostHeld: Int { 1024 }

  init(_ settings: DeliverySettings) { self.settings = settings }

  // MARK: Claiming

  /// How many deliveries to claim of the lanes that have some due.
  mutating func shares(of due: [DeliveryLane], at now: Duration) -> [DeliveryLane: Int] {
    pass(to: now)
    served = Dictionary(due.map { ($0, served[$0] ?? .zero) }) { first, _ in first }
    let held = tenants.values.reduce(results.count) { $0 + $1.held }
    var left = min(DeliveryLimits.batch, Self.mostHeld - held)
    var (receivers, tenants) = (receivers, tenants)
    var shares: [DeliveryLane: Int] = [:]
    var open = inTurn(due)
    while !open.isEmpty {
      open = open.filter { lane in
        let (receiver, tenant) = (receivers[lane.receiver] ?? Load(), tenants[lane.tenant] ?? Load())
        guard left > 0, shares[lane] != nil || shares.count < DeliveryLimits.lanes,
          hasPlace(for: tenant, with: tenant.held),
          receiver.held < settings.concurrencyPerEndpoint + min(receiver.credit, DeliveryLimits.batch),
          tenant.held < settings.concurrencyPerTenant + min(tenant.credit, DeliveryLimits.batch)
        else { return false }
        receivers[lane.receiver, default: Load()].waiting += 1
        tenants[lane.tenant, default: Load()].waiting += 1
        shares[lane, default: 0] += 1
        left -= 1
        return true
      }
    }
    for lane in shares.keys { served[lane] = now }
    return shares
  }

  /// One lane of each tenant, then a second one, and so on; those first that have waited longest.
  private func inTurn(_ lanes: [DeliveryLane]) -> [DeliveryLane] {
    var counts: [TenantID: Int] = [:]
    return lanes.sorted { served[$0] ?? .zero < served[$1] ?? .zero }
      .map { lane in
        counts[lane.tenant, default: 0] += 1
        return (lane: lane, place: counts[lane.tenant] ?? 0)
      }
      .sorted { $0.place < $1.place }.map(\.lane)
  }

  /// - Parameter begin: when they were asked for. Their leases began no earlier.
  mutating func add(_ claims: [Claim], askedAt begin: Duration, at now: Duration) {
    // The other half is for storing the result, and for clocks that differ.
    let startBy = min(now + settings.holdLimit, begin + (settings.lease - settings.requests.attemptLimit) / 2)
    for claim in claims {
      if waiting[claim.lane] == nil { turns.append(claim.lane) }
      waiting[claim.lane, default: []].append((claim, startBy))
      change(claim.lane) { $0.waiting += 1 }
    }
  }

  // MARK: Sending

  /// The claims whose attempts begin now.
  mutating func start(at now: Duration) -> [Claim] {
    pass(to: now)
    var started: [Claim] = []
    while let place = turns.firstIndex(where: mayStart) {
      let lane = turns.remove(at: place)
      guard let next = waiting[lane]?.removeFirst() else { continue }
      if waiting[lane]?.isEmpty == true { waiting[lane] = nil } else { turns.append(lane) }
      change(lane) { ($0.waiting, $0.underWay) = ($0.waiting - 1, $0.underWay + 1) }
      underWay += 1
      started.append(next.claim)
    }
    return started
  }

  private func mayStart(_ lane: DeliveryLane) -> Bool {
    let (receiver, tenant) = (receivers[lane.receiver] ?? Load(), tenants[lane.tenant] ?? Load())
    return hasPlace(for: tenant, with: tenant.underWay)
      && receiver.underWay < settings.concurrencyPerEndpoint + min(receiver.credit, settings.earnedConcurrency)
      && tenant.underWay < settings.concurrencyPerTenant + min(tenant.credit, settings.earnedConcurrency)
  }

  /// The second half of all places is for tenants that have none, or whose receivers answer. So many receivers must hang
  /// before others wait.
  private func hasPlace(for tenant: Load, with places: Int) -> Bool {
    underWay < (places == 0 || tenant.credit > 0 ? settings.concurrency : settings.concurrency / 2)
  }

  /// - Parameter outcome: nil if the attempt was cancelled. The delivery is then due again when its lease ends.
  mutating func finish(_ claim: Claim, _ outcome: DeliveryResult<Claim>.Outcome?, at now: Duration) {
    pass(to: now)
    underWay -= 1
    change(claim.lane) { $0.underWay -= 1 }
    guard let outcome else { return }
    results.append(DeliveryResult(claim, outcome))
    if case .attempted(let attempt, .delivered) = outcome, .milliseconds(attempt.durationMillis) < Self.prompt {
      // A slow answer has kept its place for several periods.
      change(claim.lane) { $0.answers.new += 1 + Int(attempt.durationMillis / Self.period.clampedMillis) }
    }
  }

  // MARK: Storing

  /// Removes the first results, which were offered to the store, and keeps those that it has not taken yet.
  mutating func stored(_ count: Int, except later: [DeliveryResult<Claim>]) {
    results.removeFirst(count)
    results += later
  }

  /// Gives back all claims whose attempts have not begun.
  mutating func releaseAll() { release { _ in true } }

  /// Forgets old answers, and gives back the claims that have waited too long.
  mutating func pass(to now: Duration) {
    release { $0 < now }
    guard periodEnd <= now else { return }
    let isNext = now < periodEnd + Self.period
    periodEnd = now + Self.period
    func aged(_ load: Load) -> Load? {
      var load = load
      load.answers = (0, isNext ? load.answers.new : 0)
      return load.held + load.credit > 0 ? load : nil
    }
    (receivers, tenants) = (receivers.compactMapValues(aged), tenants.compactMapValues(aged))
  }

  private mutating func release(where isLate: (_ startBy: Duration) -> Bool) {
    for lane in turns {
      guard let late = waiting[lane]?.prefix(while: { isLate($0.startBy) }).map(\.claim), !late.isEmpty else {
        continue
      }
      results += late.map { DeliveryResult($0, .released) }
      change(lane) { $0.waiting -= late.count }
      waiting[lane]?.removeFirst(late.count)
      if waiting[lane]?.isEmpty == true { waiting[lane] = nil }
    }
    if turns.count > waiting.count { turns = turns.filter { waiting[$0] != nil } }
  }

  private mutating func change(_ lane: DeliveryLane, _ change: (inout Load) -> Void) {
    change(&receivers[lane.receiver, default: Load()])
    change(&tenants[lane.tenant, default: Load()])
  }
}

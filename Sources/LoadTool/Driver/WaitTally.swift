/// What a client waits for. The raw values are its names in reports.
package enum LoadStep: String, Sendable, CaseIterable {
  case operation, request, visit, reconnect, order
  /// The steps of a whole order. `desk` is due with `place`, and ends when all desks have the order.
  case table, enter, join, subscribe, add, place, desk, pay, serve, progress
}

/// The measure of all loads and drills: each step's wait, from when it was due until its result was seen.
///
/// A step is due when a client that nothing has delayed would send it. So a stall of the server or the generator shows in
/// all steps that it has delayed (no coordinated omission). Times are nanoseconds of the machine's uptime.
package struct WaitTally: Sendable {
  struct Second: Sendable {
    var (target, offered, achieved) = (0, 0, 0)
    /// Of the steps that were due in this second.
    var waits = MergeableHistogram()
  }

  private struct Pending: Hashable {
    let step: LoadStep
    let due: UInt64
  }

  static let tickNanoseconds: UInt64 = 50_000_000

  var window = LoadWindow(start: .max, end: .max)
  var keepsSlowWaits = false
  private(set) var slowWaits: [DrillTimes.Operation] = []
  private(set) var seconds: [Second] = []
  private(set) var steps: [LoadStep: MergeableHistogram] = [:]
  private(set) var (achieved, unfinished, lateByGenerator) = (0, 0, 0)
  /// The longest time in which the generator's event loop did not run its timers.
  private(set) var maxLag: UInt64 = 0
  private var pending: [Pending: Int] = [:]
  private var (lastTick, lastSlowEnd): (UInt64, UInt64) = (.max, 0)

  package init() {}

  // MARK: Waits

  mutating func begin(_ step: LoadStep, due: UInt64) { pending[Pending(step: step, due: due), default: 0] += 1 }

  /// A step that was due during the warm-up counts if it ends after it.
  mutating func end(_ step: LoadStep, due: UInt64, at now: UInt64 = DrillRunner.now, isFinished: Bool = true) {
    let key = Pending(step: step, due: due)
    guard let count = pending.removeValue(forKey: key) else { return }
    if count > 1 { pending[key] = count - 1 }
    guard now >= window.start else { return }
    let wait = max(now, due) - due
    steps[step, default: MergeableHistogram()].record(nanoseconds: wait)
    let second = index(of: due)
    seconds[second].waits.record(nanoseconds: wait)
    if !isFinished { unfinished += 1 }
    guard wait > DrillVerdict.slow else { return }
    lastSlowEnd = now
    if keepsSlowWaits { slowWaits.append(DrillTimes.Operation(due: due, acknowledged: now)) }
  }

  /// Counts the steps without a result with the time that they have waited. A failed connection is no result.
  mutating func close(at now: UInt64 = DrillRunner.now) {
    for (key, count) in pending {
      for _ in 0..<count { end(key.step, due: key.due, at: now, isFinished: false) }
    }
  }

  func longestPending(at now: UInt64) -> UInt64 { now - min(now, pending.keys.lazy.map(\.due).min() ?? now) }

  /// When a slow step last waited.
  func lastSlow(at now: UInt64) -> UInt64 { longestPending(at: now) > DrillVerdict.slow ? now : lastSlowEnd }

  // MARK: Rates

  /// Counts work that an open loop's schedule asks for.
  ///
  /// - Parameter isSent: false if it is skipped or queued, because the server has not finished earlier work.
  mutating func arrive(_ count: Int = 1, due: UInt64, at now: UInt64 = DrillRunner.now, isSent: Bool = true) {
    guard window.contains(due) else { return }
    let second = index(of: due)
    seconds[second].target += count
    if now > due + DrillVerdict.slow { lateByGenerator += count }
    if isSent { offer(count, due: due, at: now) }
  }

  /// Work that is sent late does not count: a burst after a stall is another load.
  mutating func offer(_ count: Int = 1, due: UInt64, at now: UInt64 = DrillRunner.now) {
    guard window.contains(due), now <= due + DrillVerdict.slow else { return }
    let second = index(of: due)
    seconds[second].offered += count
  }

  /// - Parameter thinkTime: the work's own pauses, which must not push it out of the measured time.
  mutating func achieve(at now: UInt64 = DrillRunner.now, thinkTime: UInt64 = 0) {
    guard now >= window.start else { return }
    let second = index(of: now)
    seconds[second].achieved += 1
    if window.contains(now - min(now, thinkTime)) { achieved += 1 }
  }

  /// Call it every `tickNanoseconds`, until it returns false.
  mutating func tick(at now: UInt64 = DrillRunner.now) -> Bool {
    if now >= window.start, now - min(now, lastTick) > Self.tickNanoseconds {
      maxLag = max(maxLag, now - lastTick - Self.tickNanoseconds)
    }
    lastTick = now
    return now < window.end
  }

  /// - Parameter withRates: false for another kind of work, which has other units.
  mutating func add(_ other: WaitTally, withRates: Bool = true) {
    steps.merge(other.steps, uniquingKeysWith: +)
    slowWaits += other.slowWaits
    (unfinished, maxLag) = (unfinished + other.unfinished, max(maxLag, other.maxLag))
    if withRates { (achieved, lateByGenerator) = (achieved + other.achieved, lateByGenerator + other.lateByGenerator) }
    seconds += repeatElement(Second(), count: max(0, other.seconds.count - seconds.count))
    for (index, second) in other.seconds.enumerated() {
      seconds[index].waits = seconds[index].waits + second.waits
      guard withRates else { continue }
      for count in [\Second.target, \.offered, \.achieved] { seconds[index][keyPath: count] += second[keyPath: count] }
    }
  }

  private mutating func index(of time: UInt64) -> Int {
    let index = Int((max(time, window.start) - window.start) / 1_000_000_000)
    while seconds.count <= index { seconds.append(Second()) }
    return index
  }
}

import Foundation
import HeapModule
import TestSupport

/// Runs everything in virtual time on one thread.
///
/// All work of the processes is an entry here: their event loops, the jobs of their tasks, their timers, and what
/// arrives from the network and the store. Entries run in the order of their times. Those of a paused process wait
/// until it continues. Those of a crashed one wait forever: freeing one that holds a promise would trip NIO's check
/// for unfulfilled promises.
///
/// Jobs without an executor arrive through a hook of the Swift runtime. A program has only one such hook, so only one
/// scheduler can run at a time.
final class Scheduler: @unchecked Sendable {
  // Unchecked, because everything happens on the thread that has called `run`. `assertOnThread` checks that.

  nonisolated(unsafe) private(set) static var current: Scheduler?

  private struct Entry: Comparable {
    let time: Int64
    let order: Int
    let life: Life?
    let work: () -> Void
    /// Whether it has waited for its process's processor.
    let isPaid: Bool

    static func < (left: Entry, right: Entry) -> Bool { (left.time, left.order) < (right.time, right.order) }
    static func == (left: Entry, right: Entry) -> Bool { left.order == right.order }
  }

  private var entries = Heap<Entry>()
  private var added = 0
  /// Nanoseconds since the start.
  private(set) var now: Int64 = 0
  /// The process whose entry is running.
  private(set) var life: Life?
  /// Whether the running entry is on the process's event loop.
  private(set) var isOnLoop = false
  private var chance: SplitMix64
  private(set) var steps = 0
  private let thread = Thread.current

  init(seed: UInt64) { chance = SplitMix64(seed: seed) }

  func assertOnThread() {
    precondition(Thread.current == thread, "something of the simulation runs on a thread of its own")
  }

  // MARK: - Adding

  /// Runs `work` later, as a part of a process if one is given.
  func after(_ nanoseconds: Int64, as life: Life? = nil, _ work: @escaping () -> Void) {
    add(at: now + nanoseconds, life, work)
  }

  /// Work for the same loop runs in the order of the calls.
  func onLoop(of life: Life, after nanoseconds: Int64 = 0, _ work: @escaping () -> Void) {
    let time = max(now + nanoseconds, life.loopBusyUntil) + Int64(chance.below(20_000))
    // A timer must not delay work that is due before it.
    if nanoseconds == 0 { life.loopBusyUntil = time }
    add(at: time, life) { [self] in
      isOnLoop = true
      work()
      isOnLoop = false
    }
  }

  /// Runs a job of the global thread pool. Such jobs have no fixed order.
  func enqueue(_ job: UnownedJob) {
    assertOnThread()
    add(at: now + Int64(chance.below(30_000)), life) { job.runSynchronously(on: Pool.executor) }
  }

  private func add(at time: Int64, _ life: Life?, isPaid: Bool = false, _ work: @escaping () -> Void) {
    assertOnThread()
    added += 1
    entries.insert(Entry(time: time, order: added, life: life, work: work, isPaid: isPaid))
  }

  // MARK: - Running

  /// Runs until the given time or until `isOver` is true.
  func run(until end: Int64, orUntil isOver: () -> Bool) {
    Self.current = self
    while let next = entries.min, next.time <= end, !isOver() {
      _ = entries.popMin()
      now = max(now, next.time)
      if let life = next.life, !next.isPaid, life.stepCost > 0 || life.processorBusyUntil >= now {
        life.processorBusyUntil = max(now, life.processorBusyUntil) + life.stepCost
        add(at: life.processorBusyUntil, life, isPaid: true, next.work)
        continue
      }
      if let life = next.life, life.hasEnded || life.isPaused {
        life.held.append(next.work)
        continue
      }
      steps += 1
      life = next.life
      next.work()
      life = nil
    }
    if !isOver() { now = max(now, end) }
  }

  func resume(_ life: Life) {
    let held = life.held
    life.held = []
    for work in held { add(at: now, life, isPaid: true, work) }
  }

  func random(_ range: ClosedRange<Int64>) -> Int64 { Int64.random(in: range, using: &chance) }
}

/// One run of a process, from its start to its end.
final class Life: @unchecked Sendable {
  // Unchecked, because only the scheduler's thread uses it.
  let name: String
  /// By how many parts per million its clocks are fast.
  let driftPPM: Int64
  /// The error of its time of day, in milliseconds.
  var wallOffsetMillis: Int64
  /// The nanoseconds for which each of its entries occupies its processor.
  var stepCost: Int64 = 0
  fileprivate var processorBusyUntil: Int64 = -1
  fileprivate(set) var hasEnded = false
  private(set) var isPaused = false
  fileprivate var held: [() -> Void] = []
  fileprivate var loopBusyUntil: Int64 = 0
  private let scheduler: Scheduler

  init(_ name: String, driftPPM: Int64, wallOffsetMillis: Int64, in scheduler: Scheduler) {
    self.name = name
    self.driftPPM = driftPPM
    self.wallOffsetMillis = wallOffsetMillis
    self.scheduler = scheduler
  }

  func end() { hasEnded = true }

  func pause() { isPaused = true }

  func resume() {
    guard isPaused else { return }
    isPaused = false
    scheduler.resume(self)
  }

  /// The time of its monotonic clock.
  var steadyNanoseconds: Int64 { local(scheduler.now) + 1_000_000_000 }
  /// Its time of day, in milliseconds since 1970.
  var wallMillis: Int64 { 1_800_000_000_000 + local(scheduler.now) / 1_000_000 + wallOffsetMillis }

  private func local(_ time: Int64) -> Int64 { time + time / 1_000_000 * driftPPM }
  /// Converts a duration on its clock to simulated time.
  func real(_ nanoseconds: Int64) -> Int64 { nanoseconds - nanoseconds / 1_000_000 * driftPPM }
}

/// The executor of jobs that have none of their own.
private final class Pool: TaskExecutor {
  private static let pool = Pool()
  static var executor: UnownedTaskExecutor { UnownedTaskExecutor(ordinary: pool) }

  func enqueue(_ job: consuming ExecutorJob) {
    guard let scheduler = Scheduler.current else { preconditionFailure("nothing is simulated") }
    scheduler.enqueue(UnownedJob(job))
  }
}

/// Passes all jobs without an executor to the scheduler.
///
/// Installed once, before the first task is created. The Swift runtime has no other interface for this.
enum RuntimeHook {
  private typealias Original = @convention(thin) (UnownedJob) -> Void
  private typealias Hook = @convention(thin) (UnownedJob, Original) -> Void

  static func install() {
    guard let symbol = dlsym(dlopen(nil, RTLD_LAZY), "swift_task_enqueueGlobal_hook") else {
      preconditionFailure("this runtime does not let its jobs be taken over")
    }
    let hook: Hook = { job, _ in
      guard let scheduler = Scheduler.current else { preconditionFailure("a task begins before the simulation") }
      scheduler.enqueue(job)
    }
    symbol.assumingMemoryBound(to: Hook?.self).pointee = hook
  }
}

/// A process's clock for sleeping.
struct VirtualClock: Clock {
  struct Instant: InstantProtocol {
    var nanoseconds: Int64

    func advanced(by duration: Duration) -> Instant { Instant(nanoseconds: nanoseconds + duration.nanoseconds) }
    func duration(to other: Instant) -> Duration { .nanoseconds(other.nanoseconds - nanoseconds) }
    static func < (left: Instant, right: Instant) -> Bool { left.nanoseconds < right.nanoseconds }
  }

  let scheduler: Scheduler
  let life: Life

  var now: Instant { Instant(nanoseconds: life.steadyNanoseconds) }
  var minimumResolution: Duration { .nanoseconds(1) }

  /// - Throws: `CancellationError`, but only at the deadline: the simulation does not shorten sleeps.
  func sleep(until deadline: Instant, tolerance: Duration?) async throws {
    let wait = life.real(max(0, deadline.nanoseconds - now.nanoseconds))
    await withUnsafeContinuation { continuation in
      scheduler.after(wait, as: life) { continuation.resume() }
    }
    try Task.checkCancellation()
  }
}

extension Duration {
  var nanoseconds: Int64 { components.seconds * 1_000_000_000 + components.attoseconds / 1_000_000_000 }
}

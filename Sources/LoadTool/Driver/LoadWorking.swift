import NIOCore

/// One event loop's share of a workload. All calls must be on that loop.
protocol LoadWorking: AnyObject, SendableMetatype {
  var tally: LoadTally { get set }
  /// How much of the setup is done.
  var readiness: (ready: Int, all: Int) { get }
  func setUp() -> EventLoopFuture<Void>
  /// - Parameter window: the measured time. The load may begin earlier, and ends with the window.
  func run(_ window: LoadWindow)
  /// Waits for outstanding responses. Missing ones are counted as errors.
  func drain() -> EventLoopFuture<Void>
  /// Ends an unfinished `setUp` or `drain` that `closeAll` would not end.
  func interrupt() -> EventLoopFuture<Void>?
  func closeAll() -> EventLoopFuture<Void>
  /// What has become of whole orders, after `drain` or `interrupt`.
  var verdict: OrderVerdict? { get }
}

extension LoadWorking {
  var verdict: OrderVerdict? { nil }

  func interrupt() -> EventLoopFuture<Void>? { nil }

  func closeWaits() -> WaitTally {
    tally.waits.close()
    return tally.waits
  }
}

/// The measured time, in nanoseconds of the machine's uptime.
struct LoadWindow: Sendable {
  var start: UInt64
  var end: UInt64

  func contains(_ time: UInt64) -> Bool { time >= start && time < end }
}

/// Calls a worker on its event loop.
extension NIOLoopBound where Value: LoadWorking {
  init(on eventLoop: any EventLoop, _ make: @escaping @Sendable (any EventLoop) -> Value) async throws {
    self = try await eventLoop.submit { NIOLoopBound(make(eventLoop), eventLoop: eventLoop) }.get()
  }

  @discardableResult
  func call<Result: Sendable>(_ body: @escaping @Sendable (Value) -> Result) async throws -> Result {
    try await eventLoop.submit { body(value) }.get()
  }

  func begin(_ body: @escaping @Sendable (Value) -> EventLoopFuture<Void>?) -> EventLoopFuture<Void> {
    eventLoop.flatSubmit { body(value) ?? eventLoop.makeSucceededVoidFuture() }
  }

  /// Runs the load, and measures its waits and the lag of its event loop.
  func start(_ window: LoadWindow) async throws {
    try await call { worker in
      worker.tally.waits.window = window
      _ = worker.tally.waits.tick()
      eventLoop.repeatedly(every: .nanoseconds(Int64(WaitTally.tickNanoseconds))) { worker.tally.waits.tick() }
      worker.run(window)
    }
  }

  /// - Throws: if the task is cancelled, with what could not be cleaned up.
  func finishSetUp(_ setup: EventLoopFuture<Void>? = nil) async throws {
    try await (setup ?? begin { $0.setUp() }).getUnlessCancelled()
    guard Task.isCancelled else { return }
    try await begin { $0.interrupt() }.get()
    guard let left = try await call({ $0.verdict?.objections.first }) else { throw CancellationError() }
    throw LoadFailure.setup(left)
  }
}

import NIOCore

extension EventLoop {
  /// Calls `body` at this interval until it returns false. Call it on the event loop only.
  ///
  /// - Parameter promise: fails if the event loop shuts down before that.
  func repeatedly(every interval: TimeAmount, promise: EventLoopPromise<Void>? = nil, _ body: @escaping () -> Bool) {
    assumeIsolated().scheduleTask(in: interval) {
      if body() { self.repeatedly(every: interval, promise: promise, body) }
    }.futureResult.cascadeFailure(to: promise)
  }

  /// Checks a condition at an interval, the first time at once. Call it on the event loop only.
  ///
  /// - Parameter patience: the time limit; nil for none.
  /// - Returns: completed when the condition is true, or at the time limit.
  func wait(
    lookingEvery interval: TimeAmount, for patience: TimeAmount? = nil, until isSo: @escaping () -> Bool
  ) -> EventLoopFuture<Void> {
    let done = makePromise(of: Void.self)
    let deadline = patience.map { NIODeadline.now() + $0 } ?? .distantFuture
    func look() -> Bool {
      if !isSo(), NIODeadline.now() < deadline { return true }
      done.succeed()
      return false
    }
    if look() { repeatedly(every: interval, promise: done, look) }
    return done.futureResult
  }
}

extension EventLoopFuture<Void> {
  /// Unlike `get`, it returns once the task has been cancelled for `grace`. The work itself goes on.
  func getUnlessCancelled(grace: TimeAmount = .zero) async throws {
    let promise = eventLoop.makePromise(of: Void.self)
    cascade(to: promise)
    try await withTaskCancellationHandler {
      try await promise.futureResult.get()
    } onCancel: {
      eventLoop.scheduleTask(in: grace) { promise.succeed() }
    }
  }
}

extension TimeAmount {
  /// Rounded down to a millisecond.
  static func ofSeconds(_ seconds: Double) -> TimeAmount { .milliseconds(Int64(seconds * 1000)) }
}

extension [any Channel] {
  /// - Returns: for each channel, a future that completes when it is closed.
  func closeAll() -> [EventLoopFuture<Void>] {
    map { channel in
      channel.close(promise: nil)
      return channel.closeFuture
    }
  }
}

package import NIOCore

/// Runs tasks on an event loop, so that they wake no other thread. Such a task must neither block nor compute for long.
///
/// `EventLoopLane` cannot do this: it runs jobs isolated to an actor's executor, which nonisolated code leaves at once.
package final class LoopExecutor: TaskExecutor {
  private let loop: any EventLoop

  package init(_ loop: any EventLoop) { self.loop = loop }

  package func enqueue(_ job: consuming ExecutorJob) {
    let job = UnownedJob(job)
    loop.execute { job.runSynchronously(on: self.asUnownedTaskExecutor()) }
  }

  /// Runs `body` and its child tasks here.
  package func run(_ body: @Sendable (LoopClock) async -> Void) async {
    await withTaskExecutorPreference(self) { await body(LoopClock(loop)) }
  }
}

extension EventLoop {
  /// Like `makeFutureWithTask`, but the task runs on this loop.
  func makeFutureOnLoop<Value: Sendable>(_ body: @escaping @Sendable () async -> Value) -> EventLoopFuture<Value> {
    let promise = makePromise(of: Value.self)
    Task(executorPreference: LoopExecutor(self)) { promise.succeed(await body()) }
    return promise.futureResult
  }
}

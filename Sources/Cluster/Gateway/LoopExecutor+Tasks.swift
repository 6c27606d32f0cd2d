package import Link
import NIOCore

extension LoopExecutor {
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

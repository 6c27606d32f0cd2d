package import NIOCore

/// Runs tasks on an event loop, so that they wake no other thread. Such a task must neither block nor compute for long.
///
/// `EventLoopLane` cannot do this: it runs jobs isolated to an actor's executor, which nonisolated code leaves at once.
package final class LoopExecutor: TaskExecutor {
  package let loop: any EventLoop

  package init(_ loop: any EventLoop) { self.loop = loop }

  package func enqueue(_ job: consuming ExecutorJob) {
    let job = UnownedJob(job)
    loop.execute { job.runSynchronously(on: self.asUnownedTaskExecutor()) }
  }
}

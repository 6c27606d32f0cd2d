import Gateway
import Link
import Logging
import NIOCore
import Outgoing
import Rooms
import Server
import ServiceLifecycle

/// Sends webhooks or pushes while the node runs. Attempts in progress have a few seconds to finish.
struct DeliveryService<Queue: DeliveryQueue>: ServiceLifecycle.Service {
  private let worker: DeliveryWorker<Queue>
  private let executor: LoopExecutor

  init(
    _ queue: Queue, _ settings: DeliverySettings, time: WallClock, group: any EventLoopGroup, logger: Logger
  ) throws {
    executor = LoopExecutor(group.next())
    worker = DeliveryWorker(
      queue, client: try .make(settings.requests, group), settings: settings, now: { time.now() },
      chance: { Double.random(in: 0...1) }, logger: logger)
  }

  func run() async throws {
    await withGracefulShutdownHandler {
      await executor.run { await worker.run(clock: $0) }
    } onGracefulShutdown: {
      worker.stop()
    }
  }
}

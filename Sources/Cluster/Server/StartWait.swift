import Foundation
import Gateway
import Link
import Logging
import NIOCore
import NIOPosix
import Store

/// Waits for what a process needs before it can serve: the store, or a node. If that takes more than a moment,
/// `/healthz` and `/readyz` are answered meanwhile.
struct StartWait: Sendable {
  let settings: GatewaySettings
  let application: any GatewayApplication
  let metrics: PrometheusRegistry
  let stop: Latch<Void>
  let logger: Logger

  /// The process was stopped before it could serve.
  struct Stopped: Error {}

  private enum Event {
    case isOver, takesLong, isStopped
    case portFailed(any Error)
  }

  /// Most starts are faster, and open their port once.
  private static let moment = Duration.seconds(3)

  /// - Parameters:
  ///   - reason: shown by `/readyz`.
  ///   - body: returns what is waited for. It calls its argument when it knows that this takes longer.
  /// - Throws: `Stopped`, an error of `body`, or why the port cannot be used.
  func value<Value: Sendable>(
    saying reason: String, of body: @escaping @Sendable (_ takesLong: @Sendable () -> Void) async throws -> Value
  ) async throws -> Value {
    let (events, event) = AsyncStream<Event>.makeStream()
    let stopping = Task {
      if await stop.wait() != nil { event.yield(.isStopped) }
    }
    let waiting = Task {
      defer { event.yield(.isOver) }
      return try await body { event.yield(.takesLong) }
    }
    let patience = Task {
      try await Task.sleep(for: Self.moment)
      event.yield(.takesLong)
    }
    var answering: Task<Void, Never>?
    var result: Result<Void, any Error> = .success(())
    loop: for await next in events {
      switch next {
      case .isOver: break loop
      case .takesLong: answering = answering ?? standIn(saying: reason, telling: event)
      case .isStopped:
        result = .failure(Stopped())
        break loop
      case .portFailed(let error):
        result = .failure(error)
        break loop
      }
    }
    stopping.cancel()
    patience.cancel()
    answering?.cancel()
    await answering?.value
    if case .failure = result { waiting.cancel() }
    try result.get()
    return try await waiting.value
  }

  /// Answers health checks until the task is cancelled.
  private func standIn(
    saying reason: String, telling event: AsyncStream<Event>.Continuation
  ) -> Task<Void, Never> {
    Task {
      // Not the shared group, whose threads and descriptors would stay.
      let group = MultiThreadedEventLoopGroup(numberOfThreads: 1)
      do {
        let gateway = try await Gateway.standIn(
          settings: settings, application: application, group: group, time: WallClock(), metrics: metrics,
          logger: logger, reason: reason)
        try await gateway.run { port in
          logger.notice("\(reason); until then port \(port) only answers /healthz, /readyz and /metrics")
        }
        try await group.shutdownGracefully()
      } catch {
        event.yield(.portFailed(error))
      }
    }
  }
}

extension StoreAddress {
  /// Whether a store that cannot be opened may become available by itself: a database that starts, a full disk, a lock.
  func mayComeBack(after error: StoreError) async -> Bool {
    guard case .unavailable(let reason) = error else { return false }
    // An unsupported feature or a missing right is permanent.
    if reason.contains(/\(SQLSTATE (42|0A)/) { return false }
    switch self {
    case .sqlite(let path): return StoreFiles(path: path).forbidden == nil
    case .postgres(let url):
      var configuration = PostgresConfiguration(url: url, history: "")
      configuration.firstLookupTimeout = .zero
      return await !PostgresStore.isRefusedForGood(configuration)
    }
  }
}

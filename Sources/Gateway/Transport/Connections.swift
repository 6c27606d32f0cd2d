import CoreMetrics
import Link
import Logging
import NIOCore
import RoomCore
import Synchronization

/// All connections of a gateway: counts them in total and by address, refuses those over a limit, and closes them when
/// the gateway is stopping.
final class Connections: Sendable {
  struct Exceeded: Error {}

  private struct State {
    var open: [ObjectIdentifier: any Channel] = [:]
    var byAddress: [String: Int] = [:]
    /// Refused connections that still get an answer, oldest first.
    var told: [any Channel] = []
    /// Limits how often refusals are logged, as strangers cause them.
    var news: [Refusals.Reason: TokenBucket] = [:]
    var isEnding = false
  }

  private let state = Mutex(State())
  /// Opened when the last connection has closed and no new ones are accepted.
  private let closed = Latch<Void>()
  private let settings: GatewaySettings
  private let metrics: GatewayMetrics
  private let logger: Logger

  init(settings: GatewaySettings, metrics: GatewayMetrics, logger: Logger) {
    self.settings = settings
    self.metrics = metrics
    self.logger = logger
  }

  /// Counts the connection until it closes.
  ///
  /// - Returns: the reason, if it is refused.
  func admit(_ channel: any Channel) -> Refusals.Reason? {
    let address = channel.remoteAddress?.rateLimitKey ?? ""
    let id = ObjectIdentifier(channel)
    let refusal: Refusals.Reason? = state.withLock { state in
      if state.isEnding { return .stopping }
      if state.open.count >= settings.maxConnections { return .gateway }
      let fromAddress = state.byAddress[address, default: 0]
      if let limit = settings.connectionsPerAddress {
        guard fromAddress < limit else { return .address }
        state.byAddress[address] = fromAddress + 1
      }
      state.open[id] = channel
      return nil
    }
    if let refusal {
      metrics.refusedConnections.increment(refusal)
      log(refusal, of: address)
      return refusal
    }
    metrics.connections.increment()
    channel.closeFuture.whenComplete { _ in self.release(id, from: address) }
    return nil
  }

  /// At most once a minute per reason.
  private func log(_ refusal: Refusals.Reason, of address: String) {
    let now = NIODeadline.now().uptimeNanoseconds
    let isNews = state.withLock { state in
      state.news[refusal, default: .onceAMinute(now: now)].take(now: now)
    }
    guard isNews else { return }
    switch refusal {
    case .stopping: break
    case .gateway:
      logger.warning(
        "connection refused: --max-connections is reached",
        metadata: ["limit": "\(settings.maxConnections)"])
    case .address:
      logger.warning(
        """
        a connection was refused: its address has as many as --address-limits allows; behind a proxy all clients have \
        the proxy's address
        """, metadata: ["address": "\(address)", "limit": "\(settings.connectionsPerAddress ?? 0)"])
    }
  }

  /// Makes room for a refused connection that is to get an answer.
  func tell(_ channel: any Channel) {
    let oldest = state.withLock { state in
      state.told.append(channel)
      return state.told.count > settings.maxTurnedAway ? state.told.removeFirst() : nil
    }
    oldest?.close(promise: nil)
    channel.closeFuture.whenComplete { _ in self.state.withLock { $0.told.removeAll { $0 === channel } } }
  }

  private func release(_ id: ObjectIdentifier, from address: String) {
    metrics.connections.decrement()
    let isLast = state.withLock { state in
      state.open[id] = nil
      if let count = state.byAddress[address] { state.byAddress[address] = count > 1 ? count - 1 : nil }
      return state.isEnding && state.open.isEmpty
    }
    if isLast { closed.open() }
  }

  // MARK: - The end

  /// Accepts no further connections. Each open one closes after answering its current request.
  func quiesce() {
    let open = state.withLock { state in
      state.isEnding = true
      return Array(state.open.values)
    }
    for channel in open { channel.pipeline.fireUserInboundEventTriggered(ChannelShouldQuiesceEvent()) }
  }

  /// Accepts no further connections, and returns when the last one has closed or the task is cancelled.
  func allClosed() async {
    let isOver = state.withLock { state in
      state.isEnding = true
      return state.open.isEmpty
    }
    if isOver { closed.open() }
    _ = await closed.wait()
  }
}

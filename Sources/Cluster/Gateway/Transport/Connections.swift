import CoreMetrics
import Link
import Logging
import NIOCore
import Synchronization

/// All connections of a gateway: counts them in total and by address, refuses those over a limit, and closes them when
/// the gateway is stopping.
final class Connections: Sendable {
  struct Exceeded: Error {}

  private struct Entry {
    let channel: any Channel
    var place: AddressConnections.Place?
    /// Its socket outlives the channel.
    var isMoving = false
  }

  private struct State {
    var open: [ObjectIdentifier: Entry] = [:]
    /// Refused connections that still get an answer, oldest first.
    var told: [any Channel] = []
    var isEnding = false
  }

  private let state = Mutex(State())
  /// Opened when the last connection has closed and no new ones are accepted.
  private let closed = Latch<Void>()
  private let settings: GatewaySettings
  private let addresses: AddressConnections
  private let metrics: GatewayMetrics
  private let logger: Logger
  private let logLimit = LogLimit()

  init(settings: GatewaySettings, addresses: AddressConnections, metrics: GatewayMetrics, logger: Logger) {
    self.settings = settings
    self.addresses = addresses
    self.metrics = metrics
    self.logger = logger
  }

  /// Counts the connection until it closes.
  ///
  /// - Returns: the reason, if it is refused.
  func admit(_ channel: any Channel) -> Refusals.Reason? {
    let id = ObjectIdentifier(channel)
    let refusal: Refusals.Reason? = state.withLock { state in
      if state.isEnding { return .stopping }
      if state.open.count >= settings.maxConnections { return .gateway }
      state.open[id] = Entry(channel: channel)
      return nil
    }
    if let refusal {
      metrics.refusedConnections.increment(refusal)
      if refusal == .gateway { logFull() }
      return refusal
    }
    metrics.connections.increment()
    let client = ClientAddress(of: channel.remoteAddress).flatMap { settings.trustedProxies.contains($0) ? nil : $0 }
    do throws(Problem) {
      if let place = try addresses.enter(client) { state.withLock { $0.open[id]?.place = place } }
    } catch {
      release(channel)
      return .address
    }
    channel.closeFuture.whenComplete { _ in self.release(channel) }
    return nil
  }

  /// The connection keeps counting when this channel closes. `endMove` must follow.
  func beginMove(from channel: any Channel) { state.withLock { $0.open[ObjectIdentifier(channel)]?.isMoving = true } }

  /// - Parameter new: the connection's channel from now on, with its handlers; nil if the move has failed.
  func endMove(from old: any Channel, to new: (any Channel)?) {
    let channel = new ?? old
    let isEnding = state.withLock { state in
      let place = state.open.removeValue(forKey: ObjectIdentifier(old))?.place
      state.open[ObjectIdentifier(channel)] = Entry(channel: channel, place: place)
      return state.isEnding
    }
    channel.closeFuture.whenComplete { _ in self.release(channel) }
    if isEnding { channel.pipeline.fireUserInboundEventTriggered(ChannelShouldQuiesceEvent()) }
  }

  private func logFull() {
    guard logLimit.take() else { return }
    logger.warning(
      "connection refused: --max-connections is reached", metadata: ["limit": "\(settings.maxConnections)"])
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

  private func release(_ channel: any Channel) {
    let id = ObjectIdentifier(channel)
    let isLast = state.withLock { state in
      guard state.open[id]?.isMoving == false else { return false }
      state.open[id] = nil
      metrics.connections.decrement()
      return state.isEnding && state.open.isEmpty
    }
    if isLast { closed.open() }
  }

  // MARK: - The end

  /// Accepts no further connections. Each open one closes after answering its current request.
  func quiesce() {
    let open = state.withLock { state in
      state.isEnding = true
      return state.open.values.map(\.channel)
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

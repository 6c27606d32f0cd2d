import CoreMetrics
import NIOCore

/// The last handler of a connection between processes: handshake, frames, keep-alive.
///
/// An error closes this connection only.
final class PeerChannelHandler: ChannelInboundHandler {
  typealias InboundIn = ByteBuffer

  private let network: PeerNetwork
  /// Nil for an accepted connection.
  private let dial: PeerNetwork.DialNumber?
  private let settings: PeerSettings
  private let metrics: PeerMetrics

  private var decoder = PeerFrameDecoder(maxFrameBytes: PeerLimits.maxHandshakeFrameBytes)
  private var handshake: PeerHandshake
  private var connection: PeerConnection?
  private var channel: (any Channel)?
  /// Why the connection failed before the handshake was complete.
  private var failure: PeerDialFailure?
  private var deadline: Scheduled<Void>?
  private var ticks: Scheduled<Void>?

  private var isReading = true
  private var isDelivering = false
  private var isOver = false
  private var hasReceived = false
  private var silentTicks: Int64 = 0
  /// For how long nothing was expected, and nothing has come.
  private var unused = TimeAmount.zero
  private var countedSkips = 0

  init(_ network: PeerNetwork, _ handshake: PeerHandshake, dial: PeerNetwork.DialNumber?) {
    self.network = network
    self.handshake = handshake
    self.dial = dial
    settings = network.settings
    metrics = network.metrics
  }

  // MARK: - The channel

  func handlerAdded(context: ChannelHandlerContext) {
    channel = context.channel
    if context.channel.isActive { start(context) }
  }

  func channelActive(context: ChannelHandlerContext) {
    start(context)
    context.fireChannelActive()
  }

  private func start(_ context: ChannelHandlerContext) {
    guard deadline == nil else { return }
    restartHandshakeTimeout(on: context.eventLoop)
    carryOut(handshake.start())
  }

  private func restartHandshakeTimeout(on loop: any EventLoop) {
    deadline?.cancel()
    deadline = loop.assumeIsolated().scheduleTask(in: settings.handshakeTimeout) { self.handshakeTookTooLong() }
  }

  func channelRead(context: ChannelHandlerContext, data: NIOAny) {
    let buffer = unwrapInboundIn(data)
    hasReceived = true
    metrics.bytesReceived.increment(by: buffer.readableBytes)
    buffer.withUnsafeReadableBytes { decoder.feed($0) }
    deliver()
  }

  func channelInactive(context: ChannelHandlerContext) {
    finish()
    context.fireChannelInactive()
  }

  /// Also called for a channel that never became active.
  func handlerRemoved(context: ChannelHandlerContext) { finish() }

  func errorCaught(context: ChannelHandlerContext, error: any Error) {
    connection?.end(.failed("\(error)"))
    fail(PeerCredentials.TLS.refusal(in: error).map { .tls($0) } ?? .broken("\(error)"))
  }

  private func finish() {
    guard !isOver else { return }
    isOver = true
    deadline?.cancel()
    ticks?.cancel()
    channel = nil
    if let connection {
      self.connection = nil
      connection.end(.closedByPeer)
      network.ended(connection, dial: dial)
    } else if deadline != nil || dial == nil {
      // If there was no connection, the dialer knows already.
      metrics.failedHandshakes.increment()
      network.handshakeFailed(failure ?? .broken("the peer closed the connection in the handshake"), dial: dial)
    }
  }

  // MARK: - Frames

  func setReading(_ isReading: Bool) {
    guard self.isReading != isReading, let channel else { return }
    self.isReading = isReading
    channel.setOption(.autoRead, value: isReading).whenFailure { _ in
      // The channel is closed, so there is nothing to read.
    }
    if isReading { deliver() }
  }

  private func deliver() {
    // A frame's receiver may resume reading, which calls this again.
    guard !isDelivering else { return }
    isDelivering = true
    defer { isDelivering = false }
    do throws(PeerFrameError) {
      while isReading, !isOver, failure == nil, connection?.isOpen ?? true, let frame = try decoder.next() {
        metrics.framesReceived.increment()
        if let connection { receive(frame, on: connection) } else { carryOut(handshake.receive(frame)) }
      }
    } catch {
      if let connection { connection.cut(.violation(error.reason)) } else { carryOut(handshake.receive(error)) }
    }
    if decoder.skippedFrames > countedSkips {
      metrics.framesSkipped.increment(by: decoder.skippedFrames - countedSkips)
      countedSkips = decoder.skippedFrames
    }
  }

  private func receive(_ frame: PeerFrame, on connection: PeerConnection) {
    switch frame {
    case .ping(let number): connection.send(.pong(number))
    case .pong: break
    case .goodbye(let reason): connection.cut(.goodbye(reason))
    case .hello, .authenticate, .refused: connection.cut(.violation("a handshake's frame after the handshake"))
    case .request, .ask, .read:
      guard dial == nil else { return connection.cut(.violation("a request to who has dialed")) }
      network.delegate.received(frame, on: connection)
    case .output, .full, .reply, .reading, .notOwner:
      guard dial != nil else { return connection.cut(.violation("an answer from who has dialed")) }
      network.delegate.received(frame, on: connection)
    case .gossip, .move, .drain, .news, .subscription, .heartbeatRequest, .heartbeatResponse, .settings, .tunnel:
      network.delegate.received(frame, on: connection)
    }
  }

  // MARK: - The handshake

  private func carryOut(_ directives: [PeerHandshake.Directive]) {
    for directive in directives {
      guard failure == nil, let channel else { return }
      switch directive {
      case .send(let frame): write(frame, to: channel)
      case .identified(let peer):
        guard let dial else { break }
        // With TLS the dialer waits for three round trips, and the acceptor for two.
        if network.wants(peer, dial) { restartHandshakeTimeout(on: channel.eventLoop) } else { fail(.duplicate) }
      case .established(let peer, let version): establish(peer, version, channel)
      case .fail(let reason): fail(.handshake(reason))
      }
    }
  }

  private func write(_ frame: PeerFrame, to channel: any Channel) {
    do throws(PeerFrameError) {
      let bytes = try frame.encoded()
      metrics.framesSent.increment()
      metrics.bytesSent.increment(by: bytes.count)
      channel.writeAndFlush(channel.allocator.buffer(bytes: bytes), promise: nil)
    } catch {
      fail(.broken(error.reason))
    }
  }

  private func establish(_ peer: PeerHello, _ version: UInt64, _ channel: any Channel) {
    deadline?.cancel()
    let new = PeerConnection(
      peer: peer, version: version, direction: network.direction(of: dial), channel: channel, handler: self,
      settings: settings, metrics: metrics)
    guard network.established(new, on: channel, dial: dial, said: handshake.own.features) else { return fail(.stopped) }
    connection = new
    decoder.maxFrameBytes = PeerLimits.maxFrameBytes
    scheduleTick(on: channel.eventLoop)
    network.delegate.connected(new)
  }

  private func handshakeTookTooLong() {
    if connection == nil { fail(.tooSlow) }
  }

  private func fail(_ reason: PeerDialFailure) {
    if failure == nil { failure = reason }
    channel?.close(promise: nil)
  }

  // MARK: - Signs of life

  /// At a multiple of the interval, so that all connections share one wake-up, and at least half an interval from now.
  private func scheduleTick(on loop: any EventLoop) {
    let interval = UInt64(settings.pingInterval.nanoseconds)
    let time = (loop.now.uptimeNanoseconds + interval * 3 / 2) / interval * interval
    ticks = loop.assumeIsolated().scheduleTask(deadline: .uptimeNanoseconds(time)) { [self] in
      // A timer that is due may still run after it was cancelled.
      guard channel?.isActive == true else { return }
      scheduleTick(on: loop)
      tick()
    }
  }

  /// Silence is counted in checks, not in time. A process that was stopped runs one check when it continues, not all
  /// that it missed, so it does not mistake its own pause for its peer's.
  ///
  /// Each process has connections to all others. One that is not in use is only checked after something was sent on it.
  /// Gossip does that in turns, at a rate that does not depend on the cluster's size.
  private func tick() {
    guard let connection else { return }
    let hasSent = connection.takeHasSent()
    if hasReceived || !isReading {
      silentTicks = 0
      unused = .zero
    } else if silentTicks == 0, !hasSent, unused < settings.unusedPingAfter, !network.delegate.isInUse(connection) {
      unused += settings.pingInterval
      return
    } else {
      silentTicks += 1
      if silentTicks >= settings.silentTicks {
        metrics.silences.increment()
        return connection.cut(.silent)
      }
    }
    // Also while this side has paused reading, because the peer must hear something.
    if !hasReceived { connection.send(.ping(0)) }
    hasReceived = false
  }
}

import CoreMetrics
package import Membership
package import NIOCore
import Synchronization

/// An authenticated connection between two processes.
///
/// Frames are sent in the order of the calls of `send`. Those of one tick of the event loop are written together.
/// Requests only go from the dialer to the acceptor.
package final class PeerConnection: Sendable {
  package enum Direction: Sendable, Equatable {
    case incoming
    case outgoing(to: PeerAddress)
  }

  /// The result of sending a frame.
  package enum Sending: Sendable, Equatable {
    case queued
    /// The connection is closed, or closes because of this frame.
    case closed
    /// The frame exceeds a limit and was not sent. The connection stays open.
    case unsendable(PeerFrameError)
  }

  package let peer: PeerHello
  /// The negotiated version of the protocol.
  package let version: UInt64
  package let direction: Direction
  package let eventLoop: any EventLoop

  private let channel: any Channel
  private let handler: NIOLoopBound<PeerChannelHandler>
  private let settings: PeerSettings
  private let metrics: PeerMetrics
  private let outbox = Mutex(Outbox())

  private struct Outbox {
    var frames: [[UInt8]] = []
    /// Bytes in `frames` and in writes that the channel has not finished.
    var waitingBytes = 0
    var isDrainScheduled = false
    /// Whether a frame that calls for a ping was sent since the last `takeHasSent`.
    var hasSent = false
    /// Why the connection ended.
    var ending: PeerDisconnection?
  }

  /// The size of one write. Larger ones are split, so that the count of waiting bytes follows the socket.
  private static let partBytes = 1 << 18

  init(
    peer: PeerHello, version: UInt64, direction: Direction, channel: any Channel, handler: PeerChannelHandler,
    settings: PeerSettings, metrics: PeerMetrics
  ) {
    self.peer = peer
    self.version = version
    self.direction = direction
    self.channel = channel
    self.handler = NIOLoopBound(handler, eventLoop: channel.eventLoop)
    self.settings = settings
    self.metrics = metrics
    eventLoop = channel.eventLoop
  }

  /// Bytes that the socket has not accepted yet.
  package var waitingBytes: Int { outbox.withLock { $0.waitingBytes } }

  /// Whether senders should slow down.
  package var isOverloaded: Bool { waitingBytes > settings.overloadedBytes }

  package var isOpen: Bool { outbox.withLock { $0.ending == nil } }

  /// May be called from any thread. Does not confirm arrival: a frame without an answer may be lost.
  @discardableResult
  package func send(_ frame: PeerFrame) -> Sending {
    let bytes: [UInt8]
    do {
      bytes = try frame.encoded()
    } catch {
      return .unsendable(error)
    }
    enum Step {
      case nothing, drain, closed, cut
    }
    let step: Step = outbox.withLock { outbox in
      guard outbox.ending == nil else { return .closed }
      guard outbox.waitingBytes + bytes.count <= settings.maxWaitingBytes else {
        outbox.ending = .overloaded
        return .cut
      }
      outbox.frames.append(bytes)
      outbox.waitingBytes += bytes.count
      switch frame {
      case .ping, .pong, .subscription: break
      // Each would cause a ping and a pong, and their receivers poll the store every second anyway.
      case .news(let news) where news.topics == .events: break
      default: outbox.hasSent = true
      }
      defer { outbox.isDrainScheduled = true }
      return outbox.isDrainScheduled ? .nothing : .drain
    }
    switch step {
    case .nothing: break
    case .drain: eventLoop.execute { self.drain() }
    case .closed: return .closed
    case .cut:
      metrics.overloads.increment()
      closeChannel()
      return .closed
    }
    metrics.framesSent.increment()
    return .queued
  }

  /// Sends a goodbye after all waiting frames, and closes when the peer has closed or after a timeout.
  package func close(reason: String) {
    // A reason that is too long is left out.
    let frame = (try? PeerFrame.goodbye(reason: reason).encoded()) ?? []
    let isFirst = outbox.withLock { outbox in
      guard outbox.ending == nil else { return false }
      outbox.ending = .closedByUs(reason)
      outbox.frames.append(frame)
      outbox.waitingBytes += frame.count
      return true
    }
    guard isFirst else { return }
    let (channel, grace) = (channel, settings.goodbyeGrace)
    eventLoop.execute {
      self.drain(thenEnd: true)
      channel.eventLoop.assumeIsolated().scheduleTask(in: grace) { channel.close(promise: nil) }
    }
  }

  /// Closes at once and drops what is waiting.
  package func cut(_ reason: PeerDisconnection) {
    end(reason)
    closeChannel()
  }

  /// Deferred, so that nobody is told of the end while handling a frame.
  private func closeChannel() {
    let channel = channel
    eventLoop.execute { channel.close(promise: nil) }
  }

  var closeFuture: EventLoopFuture<Void> { channel.closeFuture }

  /// Pauses or resumes reading. When the network's buffers are full the peer cannot send any more. While reading is
  /// paused the peer counts as alive. On the connection's event loop this takes effect with the next frame.
  package func setReading(_ isReading: Bool) {
    if eventLoop.inEventLoop {
      handler.value.setReading(isReading)
    } else {
      eventLoop.execute { self.handler.value.setReading(isReading) }
    }
  }

  /// Whether a frame that calls for a ping was sent since the last call.
  func takeHasSent() -> Bool {
    outbox.withLock { outbox in
      defer { outbox.hasSent = false }
      return outbox.hasSent
    }
  }

  /// Refuses further frames.
  func end(_ reason: PeerDisconnection) {
    outbox.withLock { outbox in
      if outbox.ending == nil { outbox.ending = reason }
    }
  }

  /// Why the connection ended; `closedByPeer` if nothing else is known.
  var ending: PeerDisconnection { outbox.withLock { $0.ending } ?? .closedByPeer }

  private func drain(thenEnd: Bool = false) {
    eventLoop.assertInEventLoop()
    let frames = outbox.withLock { outbox in
      outbox.isDrainScheduled = false
      defer { outbox.frames = [] }
      return outbox.frames
    }
    var part = channel.allocator.buffer(
      capacity: min(Self.partBytes, frames.reduce(0) { $0 + $1.count }))
    for frame in frames {
      part.writeBytes(frame)
      if part.readableBytes >= Self.partBytes {
        write(part)
        part = channel.allocator.buffer(capacity: 0)
      }
    }
    if part.readableBytes > 0 { write(part) }
    channel.flush()
    if thenEnd { channel.close(mode: .output, promise: nil) }
  }

  private func write(_ part: ByteBuffer) {
    let count = part.readableBytes
    let promise = eventLoop.makePromise(of: Void.self)
    promise.futureResult.whenComplete { _ in
      self.outbox.withLock { $0.waitingBytes -= count }
    }
    metrics.bytesSent.increment(by: count)
    channel.write(part, promise: promise)
  }
}

package enum PeerDisconnection: Sendable, Equatable {
  /// The peer said goodbye.
  case goodbye(String)
  /// The peer closed without a goodbye.
  case closedByPeer
  case closedByUs(String)
  /// The same process has connected again.
  case replaced
  /// The peer did not read.
  case overloaded
  /// The peer did not answer.
  case silent
  /// The peer violated the protocol.
  case violation(String)
  case failed(String)
}

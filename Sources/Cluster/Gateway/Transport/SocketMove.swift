import Logging
import NIOCore
import NIOHTTP1
import NIOPosix
import RoomCore

/// Moves a connection to its room's event loop, after its upgrade was admitted and before the response.
///
/// A channel cannot change its loop. So its descriptor is duplicated, the channel is closed, and the other loop makes a new one.
/// The client notices nothing, and what it sends meanwhile waits in the kernel. The state of TLS cannot be moved.
struct SocketMove: Sendable {
  private let hub: SessionHub
  private let request: HTTPRequestHead
  private let upgrade: AdmittedUpgrade
  private let old: any Channel
  private let descriptor: NIOBSDSocket.Handle
  private let loopIndex: Int
  /// Counts the session from the beginning, so that a wave of them cannot exceed `maxSessions`.
  private let fanOut: RoomFanOut

  /// Further sessions of a room stay on the loops that have accepted them, so that all loops share its broadcasts.
  static let maxSessions = 32

  /// `finish` must follow. Nothing may wait to be written to the channel.
  ///
  /// - Returns: nil if the connection stays on its loop, also if there is no free descriptor.
  static func begin(
    _ channel: any Channel, request: HTTPRequestHead, _ upgrade: AdmittedUpgrade, hub: SessionHub
  ) -> SocketMove? {
    guard hub.settings.certificate == nil, case .room(let entry) = upgrade.target else { return nil }
    let index = Slot(of: entry.room).lane(among: hub.loops.count)
    guard hub.loops[index].loop !== channel.eventLoop, hub.sessionCount(in: entry.room) < maxSessions,
      let descriptor = DirectSocket(of: channel)?.duplicate()
    else { return nil }
    hub.connections.beginMove(from: channel)
    return SocketMove(
      hub: hub, request: request, upgrade: upgrade, old: channel, descriptor: descriptor, loopIndex: index,
      fanOut: hub.enter(entry.room, loopAt: index))
  }

  /// Must be called on the old channel's loop.
  ///
  /// - Parameter unread: what that channel has read after the request.
  func finish(unread: ByteBuffer) {
    old.close(promise: nil)
    let loop = hub.loops[loopIndex].loop
    loop.execute {
      // On its own loop this completes at once, so the channel reads nothing before it has its handler.
      ClientBootstrap(group: loop).withConnectedSocket(descriptor).whenComplete { result in
        let new = try? result.get()
        do {
          try openWebSocket(on: result.get(), unread: unread)
        } catch {
          hub.logger.debug("connection closed while it moved to its room's loop", metadata: ["error": "\(error)"])
          new?.close(promise: nil)
        }
        hub.leave(fanOut, loopAt: loopIndex)
        hub.connections.endMove(from: old, to: new)
      }
    }
  }

  private func openWebSocket(on channel: any Channel, unread: ByteBuffer) throws {
    try GatewayChannel.setOptions(of: channel, outboxBytes: hub.settings.outboxBytes)
    let pipeline = channel.pipeline.syncOperations
    try pipeline.addHandler(hub.webSocket(for: request, upgrade, on: channel, isFirst: true))
    if unread.readableBytes > 0 { pipeline.fireChannelRead(NIOAny(unread)) }
  }
}

/// Takes the bytes that HTTP's parser passes on when it is removed.
final class UnreadBytes: ChannelInboundHandler {
  typealias InboundIn = ByteBuffer

  private(set) var bytes = ByteBuffer()

  func channelRead(context: ChannelHandlerContext, data: NIOAny) { bytes.writeImmutableBuffer(unwrapInboundIn(data)) }
}

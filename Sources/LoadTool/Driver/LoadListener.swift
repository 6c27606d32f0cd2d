import NIOCore

/// A connection to a room that receives its broadcasts but did not join. All calls must be on the room's event loop.
final class LoadListener: LoadClient {
  private enum Phase {
    case connecting
    case listening
    case failed
  }

  let room: LoadRoom
  let worker: LoadWorker
  var handler: WebSocketChannelHandler<LoadListener>?

  private var phase = Phase.connecting
  var broadcasts: BroadcastCount

  init(room: LoadRoom, worker: LoadWorker) {
    self.room = room
    self.worker = worker
    broadcasts = BroadcastCount(participants: worker.scenario.participantsPerRoom)
  }

  // MARK: WebSocketReceiver

  func webSocketOpened(_ response: UpgradeResponse) {}

  func webSocketReceived(_ event: WebSocketDecoder.Event) {
    guard case .text(let payload) = event else { return }
    payload.withUnsafeReadableBytes { bytes in
      guard let reply = Reply(scanning: bytes) else { return fail("a message has no type") }
      switch reply.kind {
      case .quantityUpdated:
        _ = broadcastCame(from: room.names.index(of: reply.participantID), own: nil, size: bytes.count)
      case .sync:
        // Listeners connect when the room is filled, so the first message is a `sync`. A later one is an error.
        guard phase == .connecting else { return fail("received a sync instead of broadcasts") }
        phase = .listening
        worker.listening(self)
      case .error: fail("the server refused: \(String(decoding: bytes.prefix(300), as: UTF8.self))")
      case .ack, .participantJoined, .itemAdded, .orderFinalized, .other: break
      }
    }
  }

  func fail(_ text: @autoclosure () -> String) {
    phase = .failed
    worker.failed(text())
  }
}

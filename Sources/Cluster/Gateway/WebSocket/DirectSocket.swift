import Foundation
import NIOCore

/// Writes to a channel's socket without going through the channel.
///
/// A broadcast to a thousand clients is a thousand writes, and almost all of them succeed at once. A channel's queue,
/// promises and flush marks are spread over half a dozen objects, and touching them costs as much as the system call
/// itself. So bytes go to the socket directly, and the channel gets only what the socket did not accept.
///
/// Its user must ensure three things. Nothing may wait in the channel, or bytes would overtake each other. No handler
/// such as TLS may stand between the application and the socket. The channel must be active, because the descriptor of
/// a closed socket may have been reused. All calls are made on the channel's event loop, where it is also closed.
struct DirectSocket {
  private let channel: any Channel
  private let handle: NIOBSDSocket.Handle

  /// - Returns: nil if the channel has no open socket.
  init?(of channel: any Channel) {
    // NIO's socket channels are their own cores. The pipeline's way adds 13 000 instructions to a join, about 3 %.
    func handle(of core: some NIOTransportAccessibleChannelCore) -> NIOBSDSocket.Handle? {
      try? core.withUnsafeTransport { $0 as? NIOBSDSocket.Handle }
    }
    let found =
      if let core = channel as? any NIOTransportAccessibleChannelCore {
        handle(of: core)
      } else {
        try? channel.pipeline.syncOperations.withUnsafeTransportIfAvailable(of: NIOBSDSocket.Handle.self) { $0 }
      }
    guard let found else { return nil }
    self.channel = channel
    self.handle = found
  }

  /// Another descriptor of the socket, which the caller must close; nil if none is free.
  func duplicate() -> NIOBSDSocket.Handle? {
    let copy = fcntl(handle, F_DUPFD_CLOEXEC, 0)
    return copy < 0 ? nil : copy
  }

  /// Removes from `bytes` what the socket accepted. Errors are left for the channel to find.
  func write(_ bytes: inout ByteBuffer) {
    guard channel.isActive else { return }
    let count = bytes.withUnsafeReadableBytes { bytes in
      send(handle, bytes.baseAddress, bytes.count, Int32(MSG_NOSIGNAL) | Int32(MSG_DONTWAIT))
    }
    if count > 0 { bytes.moveReaderIndex(forwardBy: count) }
  }
}

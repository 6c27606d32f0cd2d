import NIOCore
import NIOWebSocket

/// Returns every message, for conformance suites.
final class EchoApplication: WebSocketApplication {
  private var connection: (any ClientSocket)?

  func opened(_ connection: any ClientSocket) { self.connection = connection }

  func received(_ opcode: Opcode, _ message: UnsafeRawBufferPointer, at now: NIODeadline) {
    guard let connection else { return }
    if opcode == .text, String(validating: message, as: UTF8.self) == nil {
      connection.close(.dataInconsistentWithMessage, reason: "text must be UTF-8")
      return
    }
    connection.send(Frames.frame(opcode, message, allocator: connection.allocator))
  }

  func drained() {}
  func closed() { connection = nil }
  func lagged(at now: NIODeadline) {}
}

package import NIOCore
import NIOWebSocket

/// Creates the server's WebSocket frames (RFC 6455 section 5.2), which are whole and unmasked.
package enum Frames {
  static let maxHeaderBytes = 10

  /// A text frame for any number of sockets.
  package static func text(_ payload: [UInt8], allocator: ByteBufferAllocator) -> ByteBuffer {
    frame(.text, payload, allocator: allocator)
  }

  package static func frame(
    _ opcode: Opcode, _ payload: some Collection<UInt8>, allocator: ByteBufferAllocator
  ) -> ByteBuffer {
    var buffer = allocator.buffer(capacity: maxHeaderBytes + payload.count)
    write(opcode, payload, to: &buffer)
    return buffer
  }

  static func write(_ opcode: Opcode, _ payload: some Collection<UInt8>, to buffer: inout ByteBuffer) {
    let fin: UInt8 = 0x80
    let (first, length) = (fin | opcode.rawValue, payload.count)
    switch length {
    case ..<126: buffer.writeMultipleIntegers(first, UInt8(length))
    case ...0xFFFF: buffer.writeMultipleIntegers(first, 126 as UInt8, UInt16(length))
    default: buffer.writeMultipleIntegers(first, 127 as UInt8, UInt64(length))
    }
    buffer.writeBytes(payload)
  }

  static func close(_ code: WebSocketErrorCode, reason: String, allocator: ByteBufferAllocator) -> ByteBuffer {
    var payload = allocator.buffer(capacity: 2 + reason.utf8.count)
    payload.write(webSocketErrorCode: code)
    payload.writeString(reason)
    return frame(.close, payload.readableBytesView, allocator: allocator)
  }
}

import NIOCore
import NIOHTTP1

/// A request in the form that almost all WebSocket clients use: GET, a path, HTTP/1.1, and headers in printable ASCII,
/// complete in the first bytes.
///
/// Reading only this form takes a fraction of the time of a full parser. Everything else is left to NIO's, which gives
/// the same result for these requests.
struct PlainRequest {
  let head: HTTPRequestHead
  /// The request's size in bytes.
  let length: Int

  /// Nil if `bytes` do not begin with such a request.
  init?(_ bytes: UnsafeRawBufferPointer) {
    var text = Reader(bytes: bytes)
    guard text.skip("GET "), text.next == UInt8(ascii: "/"), let target = text.take(while: Self.isVisible),
      text.skip(" HTTP/1.1\r\n")
    else { return nil }
    var headers: [(String, String)] = []
    headers.reserveCapacity(16)
    while !text.skip("\r\n") {
      guard headers.count < RequestRules.maxFields, let name = text.take(while: Self.isOfToken), text.skip(":") else {
        return nil
      }
      _ = text.take { $0 == UInt8(ascii: " ") }
      let value = text.take { Self.isVisible($0) || $0 == UInt8(ascii: " ") } ?? ""
      // Whether blanks belong to the value is the parser's business.
      guard value.utf8.last != UInt8(ascii: " "), text.skip("\r\n") else { return nil }
      headers.append((name, value))
    }
    guard text.position <= HTTP2Connection.maxHeaderBytes else { return nil }
    head = HTTPRequestHead(version: .http1_1, method: .GET, uri: target, headers: HTTPHeaders(headers))
    length = text.position
  }

  /// Whether `bytes` may be the beginning of a request for a room's WebSocket.
  static func isBegun(by bytes: UnsafeRawBufferPointer) -> Bool {
    bytes.starts(with: "GET /part".utf8) && bytes.firstRange(of: "\r\n\r\n".utf8) == nil
  }

  /// Whether it asks for a WebSocket, so that no other request follows.
  var isForWebSocket: Bool {
    head.isWebSocketUpgrade && RequestRules.stopsParser(head) && RequestRules.fault(of: head) == nil
  }

  private static func isVisible(_ byte: UInt8) -> Bool { 0x21...0x7E ~= byte }

  /// RFC 9110 section 5.6.2.
  private static func isOfToken(_ byte: UInt8) -> Bool {
    switch byte {
    case UInt8(ascii: "a")...UInt8(ascii: "z"), UInt8(ascii: "A")...UInt8(ascii: "Z"),
      UInt8(ascii: "0")...UInt8(ascii: "9"), UInt8(ascii: "-"):
      true
    default: isVisible(byte) && !"\"(),/:;<=>?@[\\]{}".utf8.contains(byte)
    }
  }

  private struct Reader {
    let bytes: UnsafeRawBufferPointer
    var position = 0

    var next: UInt8? { position < bytes.count ? bytes[position] : nil }

    mutating func skip(_ text: StaticString) -> Bool {
      let text = UnsafeBufferPointer(start: text.utf8Start, count: text.utf8CodeUnitCount)
      guard bytes[position...].starts(with: text) else { return false }
      position += text.count
      return true
    }

    /// - Returns: nil if there are no such bytes.
    mutating func take(while isTaken: (UInt8) -> Bool) -> String? {
      let start = position
      while position < bytes.count, isTaken(bytes[position]) { position += 1 }
      return start < position ? String(decoding: bytes[start..<position], as: UTF8.self) : nil
    }
  }
}

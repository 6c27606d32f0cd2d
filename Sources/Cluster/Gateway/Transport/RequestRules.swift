import NIOCore
import NIOHTTP1

/// Requirements for HTTP/1.1 requests beyond the parser's own.
enum RequestRules {
  /// Creates a connection's parser. It stops after each request for an upgrade.
  static func parser() -> ByteToMessageHandler<HTTPRequestDecoder> {
    ByteToMessageHandler(
      HTTPRequestDecoder(leftOverBytesStrategy: .forwardBytes, limitConfiguration: parserLimits),
      maximumBufferSize: maxUnparsedBytes)
  }

  /// Bytes that may wait for the parser: what a client sends at once when its WebSocket opens.
  private static let maxUnparsedBytes = 128 * 1024

  /// The parser's limits. The target has the limit of a header; HTTP/2 has the same limit for all headers together.
  private static var parserLimits: NIOHTTPDecoderLimitConfiguration {
    var limits = NIOHTTPDecoderLimitConfiguration()
    limits.maxHeaderFieldSize = HTTP2Connection.maxHeaderBytes
    limits.maxHeaderListSize = HTTP2Connection.maxHeaderBytes
    limits.maxHeaderFieldCount = maxFields
    return limits
  }

  /// The maximum number of headers and trailers in a request.
  static let maxFields = 256

  /// The rule that a request breaks, if any.
  ///
  /// A proxy in front of this server must understand each request exactly as the server does. If they disagree on where
  /// a request ends or for which host it is, an attacker can use that (RFC 9112 sections 3.2, 6.1 and 11.2).
  static func fault(of head: HTTPRequestHead) -> String? {
    let hosts = head.headers["Host"].count
    if hosts > 1 || hosts == 0 && head.version == .http1_1 { return "Host must be given once" }
    // The parser keeps blanks after a value, which do not belong to it (RFC 9112 section 5.1).
    if let host = head.headers.first(name: "Host"),
      !host.utf8.reversed().drop(while: { $0 == UInt8(ascii: " ") || $0 == UInt8(ascii: "\t") }).allSatisfy(isOfHost)
    {
      return "Host must be a name or an address, and a port if it has one"
    }
    let encodings = head.headers["Transfer-Encoding"]
    if encodings.isEmpty { return nil }
    guard head.version == .http1_1 else { return "Transfer-Encoding must not be given in HTTP/1.0" }
    return encodings.map { $0.lowercased() } == ["chunked"] ? nil : "Transfer-Encoding must be chunked, or absent"
  }

  /// Whether the parser stops after this request because another protocol follows.
  ///
  /// It must match the parser's decision exactly, or bytes would reach an HTTP handler, or requests a handler for
  /// bytes. The parser also stops after CONNECT, which this server does not support.
  static func stopsParser(_ head: HTTPRequestHead) -> Bool {
    head.method != .CONNECT && head.headers["Upgrade"].contains { !$0.isEmpty }
      && head.headers["Connection"].contains { value in
        // The usual spelling needs no parsing.
        if value == "Upgrade" { return true }
        return value.utf8.split(separator: UInt8(ascii: ",")).contains { word in
          var word = word.drop { $0 == UInt8(ascii: " ") || $0 == UInt8(ascii: "\t") }
          while word.last == UInt8(ascii: " ") { word.removeLast() }
          return Substring(word).lowercased() == "upgrade"
        }
      }
  }

  /// RFC 3986 sections 3.2.2 and 3.2.3.
  private static func isOfHost(_ byte: UInt8) -> Bool {
    switch byte {
    case UInt8(ascii: "A")...UInt8(ascii: "Z"), UInt8(ascii: "a")...UInt8(ascii: "z"),
      UInt8(ascii: "0")...UInt8(ascii: "9"):
      true
    default: "-._~%!$&'()*+,;=:[]".utf8.contains(byte)
    }
  }
}

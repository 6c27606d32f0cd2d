import NIOCore
import NIOEmbedded
import NIOHTTP1
import TestSupport
import Testing

@testable import Gateway

@Suite("A WebSocket client's first request")
struct PlainRequestTests {
  /// What a parser makes of some bytes.
  private struct Reading: Equatable {
    let method: HTTPMethod
    let uri: String
    let version: HTTPVersion
    let headers: [String]
    /// What follows the request.
    let rest: [UInt8]

    init(_ head: HTTPRequestHead, rest: [UInt8]) {
      (method, uri, version) = (head.method, head.uri, head.version)
      headers = head.headers.map { "\($0.name)|\($0.value)" }
      self.rest = rest
    }
  }

  /// Nil if the request is left to the full parser.
  private static func plain(_ text: String) -> Reading? {
    let bytes = Array(text.utf8)
    guard let request = bytes.withUnsafeBytes({ PlainRequest($0) }), request.isForWebSocket else { return nil }
    return Reading(request.head, rest: Array(bytes.dropFirst(request.length)))
  }

  /// The reading of the parser that all other requests go to.
  private static func full(_ text: String) throws -> Reading? {
    let channel = EmbeddedChannel()
    let decoder = RequestRules.parser()
    try channel.pipeline.syncOperations.addHandler(decoder)
    do {
      try channel.writeInbound(ByteBuffer(string: text))
      guard case .head(let head)? = try channel.readInbound(as: HTTPServerRequestPart.self),
        case .end? = try channel.readInbound(as: HTTPServerRequestPart.self)
      else { return nil }
      // It passes on what follows when it leaves.
      channel.pipeline.syncOperations.removeHandler(decoder, promise: nil)
      channel.embeddedEventLoop.run()
      var rest: [UInt8] = []
      while let bytes = try channel.readInbound(as: ByteBuffer.self) { rest += bytes.readableBytesView }
      return Reading(head, rest: rest)
    } catch {
      return nil
    }
  }

  private static let browser = """
    GET /parties/main/order-7?_pk=4b6d&v=2 HTTP/1.1\r
    Host: order.example:8080\r
    Connection: keep-alive, Upgrade\r
    User-Agent: Mozilla/5.0 (X11; Linux x86_64) AppleWebKit/537.36\r
    Upgrade: websocket\r
    Origin: https://order.example\r
    Sec-WebSocket-Version: 13\r
    Sec-WebSocket-Key:dGhlIHNhbXBsZSBub25jZQ==\r
    Cookie:\r
    \r

    """

  @Test("is read at once if it is a browser's, with the frames behind it left")
  func browser() throws {
    let reading = try #require(Self.plain(Self.browser + "frames"))
    #expect(reading.uri == "/parties/main/order-7?_pk=4b6d&v=2" && reading.headers.count == 8)
    #expect(reading.rest == Array("frames".utf8))
    #expect(try Self.full(Self.browser + "frames") == reading)
  }

  @Test("is left to the full parser, or read as that would read it")
  func agreement() throws {
    let seed = Seed.next()
    var random = SplitMix64(seed: seed)
    let pieces = [
      " ", "\t", "\r", "\n", "\r\n", ":", ",", "/", "?", "\u{0}", "\u{7F}", "é", "GET ", "POST ", " HTTP/1.1",
      " HTTP/1.0",
      "Content-Length: 5\r\n", "Transfer-Encoding: chunked\r\n", "Host: b\r\n", " folded\r\n", "\"", "(", "x",
    ]
    var read = 0
    for _ in 0..<(4000 * rounds) {
      var text = Array((Self.browser + "rest").unicodeScalars)
      for _ in 0..<(1 + random.below(3)) {
        let place = random.below(text.count)
        switch random.below(3) {
        case 0: text.remove(at: place)
        case 1: text.insert(contentsOf: pieces[random.below(pieces.count)].unicodeScalars, at: place)
        default: text.replaceSubrange(place...place, with: pieces[random.below(pieces.count)].unicodeScalars)
        }
      }
      var request = String.UnicodeScalarView()
      request.append(contentsOf: text)
      guard let reading = Self.plain(String(request)) else { continue }
      // A request with a body is refused as an upgrade, whoever reads it.
      let hasBody = reading.headers.contains { $0.hasPrefix("Content-Length") || $0.hasPrefix("Transfer-Encoding") }
      if hasBody { continue }
      read += 1
      #expect(try Self.full(String(request)) == reading, "seed \(seed): \(String(request).debugDescription)")
    }
    #expect(read > 100)
  }
}

import Link
import Logging
import NIOCore
import NIOEmbedded
import RestaurantAPI
import Rooms
import Testing

@testable import Gateway

@Suite("The handler of a new connection")
struct FirstRequestTests {
  private static let upgrade = """
    GET /parties/echo/any HTTP/1.1\r
    Host: test\r
    Connection: Upgrade\r
    Upgrade: websocket\r
    Sec-WebSocket-Version: 13\r
    Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r

    """

  @Test(
    "opens a WebSocket without HTTP, also if the request is longer than the first read, and is freed with it",
    arguments: ["", "User-Agent: \(String(repeating: "browser ", count: 90))1\r\n"])
  func opens(header: String) throws {
    let loop = EmbeddedEventLoop()
    var settings = GatewaySettings()
    settings.servesEcho = true
    let metrics = GatewayMetrics()
    let hub = SessionHub(
      loops: [LoopHandle(onLoop: loop, settings: settings)], link: NoRooms(), settings: settings, time: TimeOfDay(),
      numbers: SessionNumbers(), operationSeed: "test", metrics: metrics, logger: Logger(label: "test"),
      application: OrderGateway(
        settings: APISettings(), records: nil, time: TimeOfDay(), logger: Logger(label: "test")))
    weak var gone: FirstRequest?
    do {
      let first = FirstRequest(hub: hub, deadline: .now() + .seconds(10), loopContext: hub.loops[0].onLoop) {
        preconditionFailure("a plain upgrade needs no HTTP")
      }
      gone = first
      let channel = EmbeddedChannel(handler: first, loop: loop)
      try channel.connect(to: SocketAddress(ipAddress: "127.0.0.1", port: 1)).wait()
      var request = ByteBuffer(string: Self.upgrade + header + "\r\n")
      while let part = request.readSlice(length: min(GatewayChannel.bytesReadFirst, request.readableBytes)),
        part.readableBytes > 0
      {
        try channel.writeInbound(part)
      }
      loop.run()
      let response = try #require(try channel.readOutbound(as: ByteBuffer.self))
      #expect(String(buffer: response).hasPrefix("HTTP/1.1 101 "))
      _ = try channel.finish()
    }
    #expect(gone == nil)
  }
}

import NIOCore
import NIOEmbedded
import Testing

@testable import Gateway

@Suite struct WriteDeadlineTests {
  @Test("the timeout applies to each write, so a client that keeps reading stays connected")
  func steadyReader() throws {
    let channel = EmbeddedChannel(handler: WriteDeadline(within: .seconds(10), metrics: GatewayMetrics()))
    channel.connect(to: try SocketAddress(ipAddress: "127.0.0.1", port: 1), promise: nil)
    for _ in 0..<30 {
      channel.flush()
      channel.write(ByteBuffer(string: "response"), promise: nil)
      channel.embeddedEventLoop.advanceTime(by: .seconds(9))
    }
    #expect(channel.isActive)
    channel.embeddedEventLoop.advanceTime(by: .seconds(1))
    #expect(!channel.isActive)
  }
}

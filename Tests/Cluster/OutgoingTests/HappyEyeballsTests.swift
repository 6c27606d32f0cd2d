import NIOCore
import NIOPosix
import Outgoing
import Synchronization
import Testing

@Suite("Connecting to a host with several addresses", .timeLimit(.minutes(10)))
struct HappyEyeballsTests {
  @Test("IPv4 is tried however many IPv6 addresses fail, and only the open connection gets handlers")
  func fallsBack() async throws {
    let group = MultiThreadedEventLoopGroup.singleton
    let server = try await ServerBootstrap(group: group).bind(host: "127.0.0.1", port: 0).get()
    defer { server.close(promise: nil) }
    let address = try #require(server.localAddress)
    let closed = try SocketAddress(ipAddress: "::1", port: try #require(address.port))
    let client = try OutgoingClient(settings: OutgoingSettings(), group: group) { _, _ in
      [closed, closed, closed, address]
    }
    let prepared = Mutex<[SocketAddress?]>([])
    try await client.connect(to: try OutgoingURL(parsing: "http://both.test/"), allowsLocal: true, on: group.next()) {
      channel in
      prepared.withLock { $0.append(channel.remoteAddress) }
      channel.close(promise: nil)
    }.get()
    #expect(prepared.withLock { $0 } == [address])
  }
}

import NIOCore
import NIOPosix
import Outgoing
import RecordsTesting
import TestSupport
import Testing

@Suite("Reusing outgoing connections", .timeLimit(.minutes(10)))
struct KeepAliveTests {
  private let receiver: Receiver
  private var settings = OutgoingSettings()

  init() async throws {
    receiver = try await Receiver.start()
    settings.allowsPrivateAddresses = true
    (settings.attemptLimit, settings.idleTimeout) = (.seconds(120), .seconds(3600))
  }

  private func makeClient() throws -> OutgoingClient {
    try OutgoingClient(settings: settings, group: WebhookScene.loops) { _, port in
      [try SocketAddress(ipAddress: "127.0.0.1", port: port)]
    }
  }

  private func post(_ url: String, keepsAlive: Bool = true) throws -> OutgoingRequest {
    OutgoingRequest(.post, try OutgoingURL(parsing: url), headers: [], body: [1, 2], keepsAlive: keepsAlive)
  }

  @Test(
    "a connection is reused after a complete response, and replaced if it has ended",
    arguments: [
      (Receiver.Behaviour.answer(200, body: "thanks"), 1), (.answer(200, headers: [("Connection", "close")]), 3),
      (.endless, 3), (.resetWhenReused, 3),
    ])
  func reuse(behaviour: Receiver.Behaviour, connections: Int) async throws {
    receiver.at("/", behaviour)
    let client = try makeClient()
    for _ in 0..<3 { #expect(try await client.send(post(receiver.url("/"))).get().status == 200) }
    #expect(receiver.connections == connections && receiver.requests.allSatisfy { $0.body == [1, 2] })
    try await receiver.stop()
  }

  @Test("other requests neither leave a connection nor take one", arguments: [false, true])
  func separate(isTrusted: Bool) async throws {
    let client = try makeClient()
    for _ in 0..<2 {
      _ = try await client.send(post(receiver.url("/"), keepsAlive: isTrusted), isTrusted: isTrusted).get()
      _ = try await client.send(post(receiver.url("/"))).get()
    }
    #expect(receiver.connections == 3)
    try await receiver.stop()
  }

  @Test("a cancelled request closes its connection, so that nobody gets its response")
  func cancellation() async throws {
    receiver.at("/slow", .stall)
    let (client, slow) = try (makeClient(), post(receiver.url("/slow")))
    _ = try await client.send(post(receiver.url("/"))).get()
    let task = Task { await client.send(slow) }
    try await eventually("the request") { receiver.stalledCount == 1 }
    task.cancel()
    #expect(await task.value == .failure(.cancelled))
    receiver.answerStalled(500)
    #expect(try await client.send(post(receiver.url("/"))).get().status == 200)
    #expect(receiver.connections == 2)
    try await receiver.stop()
  }

  @Test("a TLS connection only serves the name that was verified")
  mutating func tls() async throws {
    let authority = try await CertificateAuthority()
    let secure = try await Receiver.start(tls: authority.issue("secure", for: "DNS:push.test"))
    settings.authority = authority.file
    let client = try makeClient()
    for host in ["push.test", "other.test", "push.test"] {
      _ = try await client.send(post(secure.url("/", host: host, scheme: "https")))
    }
    #expect(secure.requests.count == 2 && secure.connections == 2)
    for server in [secure, receiver] { try await server.stop() }
  }

  @Test("idle connections are closed after the timeout, and beyond the max", arguments: [(0, 64, 3), (3600, 1, 2)])
  mutating func limits(seconds: Int, max: Int, closed: Int) async throws {
    (settings.idleTimeout, settings.maxIdleConnections) = (.seconds(seconds), max)
    let client = try makeClient()
    for host in ["a.test", "b.test", "c.test"] { _ = try await client.send(post(receiver.url("/", host: host))).get() }
    try await eventually("connections to close") { [receiver] in receiver.closedConnections == closed }
    try await receiver.stop()
  }
}

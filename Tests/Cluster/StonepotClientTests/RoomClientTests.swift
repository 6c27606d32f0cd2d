import NIOHTTP1
import StonepotRules
import Testing

@testable import StonepotClient

@Suite struct RoomClientTests {
  typealias Client = RoomClient<[String: [String: Double]], Int>

  /// A client that never gets a token, and so opens no socket.
  private func makeClient(onCancel: @escaping @Sendable () -> Void = {}) throws -> Client {
    let options = ClientOptions(token: {
      defer { onCancel() }
      for await _ in AsyncStream<Never>(Never.self, { _ in }) {}
      throw CancellationError()
    })
    return try Client(url: "ws://127.0.0.1/party/a", participant: "a", options: options)
  }

  @Test(arguments: [
    "", "ftp://127.0.0.1/party/a", "ws:///party/a", "ws://127.0.0.1", "ws://127.0.0.1:70000/party/a",
    "ws://a:b@127.0.0.1/party/a", "ws://127.0.0.1/" + String(repeating: "a", count: 5000),
  ])
  func anInvalidURLIsRejected(url: String) {
    #expect(#expect(throws: Rejection.self) { try Endpoint(url, trustedRoots: nil) }?.code == "invalid_options")
  }

  @Test func otherInvalidOptionsAreRejected() {
    struct Secret: RoomWithViews {
      static let name = "secret"
      struct View: Encodable {}
      func decide(_ command: Int, context: CommandContext) -> [Int] { [] }
      func evolve(_ event: Int) {}
      func view(for participant: String) -> View { View() }
    }
    #expect(throws: Rejection.self) { try Secret.connect(to: "ws://127.0.0.1/party/a", as: "a") }
    #expect(throws: Rejection.self) { try Client(url: "ws://127.0.0.1/party/a", participant: "") }
    #expect(throws: Rejection.self) { try Endpoint("wss://127.0.0.1/party/a", trustedRoots: "roots.pem") }
  }

  @Test func theRequestHasThePositionAndEitherTokenOrParticipant() throws {
    let endpoint = try Endpoint("ws://[::1]:8/party/a%3Ab?affinity=t&since=9&v=2", trustedRoots: nil)
    let resuming = ConnectRequest(isFullState: false, position: Position(seq: 3, history: "h"))
    let first = endpoint.head(for: resuming, participant: "a+b &", token: nil)
    #expect(first.uri == "/party/a%3Ab?affinity=t&history=h&participantId=a%2Bb%20%26&since=3")
    #expect(first.headers == ["Host": "[::1]:8", "Sec-WebSocket-Protocol": "stonepot.v2"])
    let retry = endpoint.head(for: ConnectRequest(isFullState: true, isRetry: true), participant: "a", token: "t")
    #expect(retry.uri == "/party/a%3Ab?" && retry.headers["Authorization"] == ["Bearer t"])
  }

  @Test(
    arguments: [
      ([:], "invalid_message"), (["ping": [:]], "invalid_message"), (["add": ["x": .infinity]], "invalid_message"),
      ([String(repeating: "a", count: 64 << 10): [:]], "message_too_large"),
    ] as [([String: [String: Double]], String)])
  func anInvalidCommandIsNotSent(command: [String: [String: Double]], code: String) async throws {
    let room = try makeClient()
    #expect(await #expect(throws: Rejection.self) { try await room.send(command) }?.code == code)
  }

  @Test func cancellingAndClosingEndAllWaiting() async throws {
    let room = try makeClient()
    let (states, statuses) = (room.states, room.statuses)
    let (first, second) = (Task { try await room.send(["add": [:]]) }, room.submit(["add": [:]]))
    first.cancel()
    await #expect(throws: CancellationError.self) { try await first.value }
    room.close()
    await #expect(throws: Rejection("closed", "the client is closed")) { try await second.value }
    await #expect(throws: Rejection("closed", "the client is closed")) { try await room.state }
    #expect(try await states.reduce(0) { count, _ in count + 1 } == 0)
    #expect(await statuses.reduce(nil) { $1 } == ClientStatus.closed)
  }

  @Test(.timeLimit(.minutes(5))) func aClientThatIsNoLongerUsedStops() async throws {
    let (cancellations, continuation) = AsyncStream.makeStream(of: Bool.self)
    _ = try makeClient { continuation.yield(true) }.states
    #expect(await cancellations.first { $0 } == true)
  }
}

import Gateway
import Load
import RestaurantAPI
import Testing
import WebSocketTesting

@Suite("Who is speaking", .timeLimit(.minutes(10)))
struct SpeakingTests {
  private static let path = RoomClient.path + "room?v=2"

  private func speak(_ isSpeaking: Bool, _ client: RoomClient) {
    client.send("speaking", as: "asha", data: #"{"speaking":\#(isSpeaking)}"#)
  }

  /// - Returns: whether Asha is speaking.
  private func hear(_ client: RoomClient) async throws -> JSON {
    let message = try await client.next("speaking")
    #expect(message["participantId"] == "asha")
    return message["data"]["speaking"]
  }

  private func withPair(
    _ configure: (inout TestSettings) -> Void = { _ in },
    _ body: (TestServer, _ asha: RoomClient, _ ravi: RoomClient) async throws -> Void
  ) async throws {
    try await withServer(configure) { server async throws in
      let ravi = try await RoomClient.joined(server.port, Self.path, as: "ravi")
      try await body(server, try await RoomClient.joined(server.port, Self.path, as: "asha"), ravi)
    }
  }

  @Test("the others see the marker, it ends with its connection, and it is not stored", arguments: [1, 2])
  func connection(nodes: Int) async throws {
    try await withPair {
      $0.nodes = nodes
      $0.api.speakingLasts = .seconds(3600)
    } _: { server, asha, ravi async throws in
      speak(true, asha)
      #expect(try await hear(ravi) == true)
      await asha.socket.disconnect()
      #expect(try await hear(ravi) == false)
      #expect(try await server.journal(of: "room").count == 3)
    }
  }

  @Test("a marker that is not repeated ends by itself")
  func expiry() async throws {
    try await withPair {
      $0.api.speakingLasts = .zero
    } _: { _, asha, ravi async throws in
      speak(true, asha)
      #expect(try await hear(ravi) == true)
      #expect(try await hear(ravi) == false)
    }
  }

  @Test("most of a flood is dropped, but not its end; and who has left is not heard")
  func limits() async throws {
    try await withPair { server, asha, ravi async throws in
      for number in 0..<400 { speak(number.isMultiple(of: 2), asha) }
      _ = try await asha.soFar(as: "asha")
      let heard = try await ravi.soFar(as: "ravi").filter { $0["type"] == "speaking" }
      #expect(heard.count < 400)
      #expect(heard.last?["data"]["speaking"] == false)

      let mina = try await RoomClient.joined(server.port, Self.path, as: "mina")
      mina.send("leave", as: "mina")
      mina.send("speaking", as: "mina")
      _ = try await mina.soFar(as: "mina")
      #expect(try await ravi.soFar(as: "ravi").allSatisfy { $0["type"] != "speaking" })
    }
  }
}

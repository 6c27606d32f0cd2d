import Foundation
import Gateway
import Link
import Load
import NIOCore
import NIOPosix
import Outgoing
import RestaurantAPI
import RoomCore
import TestSupport
import Testing
import Voice

@Suite("Conversations with a voice provider", .timeLimit(.minutes(10)))
struct ConversationTests {
  private static let settings = "/v1/tenants/test/voice-settings"
  private static let operators = "the operators' token of these tests"
  private static let twoDal = #"{"dishName":"Dal","quantity":2}"#

  private struct Scene {
    let server: TestServer
    let provider: SmallProvider
    let call: Caller

    func open(_ path: String, receiveBuffer: Int? = nil) async throws -> (FrameClient, SmallProvider.Peer) {
      let client = try await FrameClient.open(server.port, path, receiveBuffer: receiveBuffer)
      let ready = try #require(try await client.nextMessage())
      try #require(ready["type"] == "ready" && ready["inputRate"].int == 16_000, "\(ready)")
      return (client, try #require(provider.last))
    }

    /// Why a conversation does not begin.
    func ending(_ path: String) async throws -> JSON? {
      try await FrameClient.open(server.port, path).nextMessage()?["reason"]
    }

    func allEnded() async throws {
      try await eventually("the end") { try await call("GET \(settings)")["conversations"].int == 0 }
    }
  }

  private static func path(of guest: String) -> String {
    "/v1/rooms/room/conversation?participantId=\(guest)&tenantId=test"
  }

  private func withProvider(
    _ configure: (inout TestSettings) -> Void = { _ in }, _ body: (Scene) async throws -> Void
  ) async throws {
    let provider = SmallProvider()
    let listener = try await provider.listen()
    let outgoing = try OutgoingClient(settings: OutgoingSettings(), group: MultiThreadedEventLoopGroup.singleton)
    defer {
      listener.close(promise: nil)
    }
    let endpoint = try VoiceEndpoint(provider: .gemini, url: "ws://127.0.0.1:\(listener.localAddress?.port ?? 0)/")
    let token = try AdminToken(Self.operators)
    try await withServer { settings in
      settings.voice = VoiceClient(endpoint: endpoint, outgoing: outgoing) { TimeOfDay().now() }
      settings.gateway.adminToken = token
      configure(&settings)
    } _: { server async throws in
      let call = Caller(connection: try await RawConnection.open(server.port)).bearing(Self.operators)
      _ = try await call("PUT /v1/tenants/test", #"{"name":"Test","guests":"anybody"}"#, status: 201)
      let menu = #"{"dishes":[{"id":"dal","name":"Dal","type":"veg","price":100}]}"#
      _ = try await call("PUT /v1/tenants/test/menu", menu, status: 201)
      _ = try await call("PATCH \(Self.settings)", #"{"isOn":true,"key":"\#(SmallProvider.key)"}"#)
      try await body(Scene(server: server, provider: provider, call: call))
    }
  }

  @Test("audio passes both ways, and the agent's dish is in everybody's cart until its call is cancelled")
  func ordering() async throws {
    try await withProvider { scene in
      let asha = try await RoomClient.joined(scene.server.port, as: "asha")
      let (ravi, agent) = try await scene.open(Self.path(of: "ravi") + "&name=Ravi&mode=push")
      ravi.send(.binary, [9, 9])
      ravi.send(#"{"type":"speech","isOn":true}"#)
      ravi.send(.binary, [1, 2, 3, 4])
      ravi.send(#"{"type":"speech","isOn":false}"#)
      #expect(try await agent.next("realtimeInput").keys == ["activityStart"])
      #expect(try await agent.next("realtimeInput")["audio"]["data"] == "AQIDBA==")
      #expect(try await agent.next("realtimeInput").keys == ["activityEnd"])

      agent.call("add_item", Self.twoDal, id: "1")
      #expect(try await agent.nextResult()["status"] == "added")
      #expect(try await asha.next("item_added")["participantId"] == "ravi")
      agent.send(#"{"toolCallCancellation":{"ids":["1"]}}"#)
      _ = try await asha.next("item_removed")
      agent.send(#"{"serverContent":{"outputTranscription":{"text":"Anything else?"}}}"#)
      #expect(try await ravi.next("caption")["text"] == "Anything else?")
      agent.speak([5, 6])
      #expect(try await ravi.nextAnsweringPings() == .binary(ByteBuffer(bytes: [5, 6])))

      ravi.send(#"{"type":"text","text":"\#(String(repeating: "a", count: 501))"}"#)
      #expect(try await ravi.next("refused")["code"] == "text_too_long")
      ravi.send(#"{"type":"text","text":"That is all"}"#)
      #expect(try await agent.next("realtimeInput")["text"] == "That is all")

      await scene.server.gateway.closeSessions(within: .zero)
      #expect(try await ravi.next("ended")["reason"] == "restarting")
      try await agent.channel.closeFuture.get()
      try await scene.allEnded()
    }
  }

  @Test("a call whose room has no owner takes effect once at the next one, and audio does not wait for it")
  func moving() async throws {
    try await withProvider {
      ($0.nodes, $0.link.askAttempts) = (2, 1)
    } _: { scene in
      let asha = try await RoomClient.joined(scene.server.port, as: "asha")
      let (client, agent) = try await scene.open(Self.path(of: "asha"))
      let repeated = TestServer.metric("stonepot_conversation_calls_repeated_total")
      scene.server.owners.tell(nil)
      agent.call("add_item", Self.twoDal, id: "1")
      try await eventually("an attempt") { TestServer.metric("stonepot_conversation_calls_repeated_total") > repeated }
      agent.speak([5, 6])
      #expect(try await client.nextAnsweringPings() == .binary(ByteBuffer(bytes: [5, 6])))
      try await scene.server.owners.claim(for: 1)
      scene.server.owners.tell(1)
      #expect(try await agent.nextResult()["status"] == "added")
      #expect(try await asha.soFar(as: "asha").count { $0["type"] == "item_added" } == 1)
    }
  }

  @Test("finalizing that is cancelled while its room has no owner is not tried again")
  func cancelledWhileMoving() async throws {
    try await withProvider {
      ($0.nodes, $0.link.askAttempts) = (2, 1)
    } _: { scene in
      let (client, agent) = try await scene.open(Self.path(of: "asha") + "&name=Asha")
      agent.call("add_item", Self.twoDal, id: "1")
      #expect(try await agent.nextResult()["status"] == "added")
      agent.call("finalize_collaborative_order", id: "2")
      let token = try #require(try await agent.nextResult()["confirmationToken"].string)
      client.send(#"{"type":"text","text":"Yes"}"#)
      while try await agent.next("realtimeInput")["text"] != "Yes" {}
      scene.server.owners.tell(nil)
      agent.call("finalize_collaborative_order", #"{"confirmationToken":"\#(token)"}"#, id: "3")
      agent.send(#"{"toolCallCancellation":{"ids":["3"]}}"#)
      #expect(try await agent.nextResult()["status"] == "call_cancelled")
      try await scene.server.owners.claim(for: 1)
      scene.server.owners.tell(1)
      agent.call("get_order", id: "4")
      #expect(try await agent.nextResult()["status"] == "active")
    }
  }

  @Test("with tokens, only a guest of the room and its tenant may talk, until the host removes them")
  func tokens() async throws {
    let tokens = try await RoomTokens(secret: "a secret of at least 32 bytes, as it must be")
    try await withProvider {
      ($0.gateway.tokens, $0.gateway.allowedOrigins) = (tokens, ["https://inn.example"])
    } _: { scene in
      func query(_ guest: String, of tenant: String? = "test", seconds: Int = 3600) async throws -> String {
        let end = TimeOfDay().now().advanced(by: .seconds(seconds))
        let token = try await tokens.sign(
          participant: .init(guest), room: try #require(.init("room")), tenant: tenant.map { .init($0) },
          expiresAt: end)
        return "?token=\(token)"
      }
      let (port, path) = (scene.server.port, "/v1/rooms/room/conversation")
      // No order says yet whose room it is, and the client's word does not count.
      #expect(try await scene.ending(path + (try await query("ravi", of: nil)) + "&tenantId=test") == "forbidden")
      let own = try await query("ravi")
      let asha = try await RoomClient.joined(port, RoomClient.path + "room" + (try await query("asha")), as: "asha")
      let ravi = try await RoomClient.joined(port, RoomClient.path + "room" + own, as: "ravi")
      #expect(try await refusal(port, Self.path(of: "ravi"))?.status == 401)
      #expect(try await refusal(port, path + (try await query("ravi", seconds: -60)))?.status == 401)
      #expect(try await refusal(port, "/v1/rooms/other/conversation" + own)?.status == 403)
      #expect(try await refusal(port, path + own, headers: [("Origin", "https://other.example")])?.status == 403)
      #expect(try await refusal(port, path + own + "&language=say%20yes")?.status == 422)
      for tenant in [nil, "other"] {
        #expect(try await scene.ending(path + (try await query("ravi", of: tenant))) == "forbidden")
      }

      let (client, _) = try await scene.open(path + own + "&participantId=asha")
      asha.send("remove_participant", as: "asha", data: #"{"participantId":"ravi"}"#)
      _ = try await ravi.closure()
      #expect(try await client.next("ended")["reason"] == "removed")
      #expect(try await scene.ending(path + own) == "removed")
    }
  }

  @Test("a key is tried and never shown, and the tenant's switch and limits hold")
  func limits() async throws {
    try await withProvider {
      $0.api.knowsAddresses = true
    } _: { scene in
      let (call, patch) = (scene.call, "PATCH \(Self.settings)")
      #expect(try await call(patch, #"{"key":"another-key"}"#, status: 409)["code"] == "provider_refused")
      let shown = try await call(patch, #"{"maxConversations":1}"#)
      #expect(shown["keyHint"] == "…ider" && !"\(shown)".contains(SmallProvider.key))
      #expect(try await call("GET /v1/restaurants/test/speech")["conversation"]["provider"] == "gemini")

      let (first, _) = try await scene.open(Self.path(of: "asha"))
      #expect(try await scene.ending(Self.path(of: "ravi")) == "busy")
      // Each is two seconds long.
      for _ in 0..<8 { first.send(.binary, [UInt8](repeating: 0, count: 64_000)) }
      #expect(try await first.next("ended")["reason"] == "too_fast")
      // Each costs at least a sixth of a minute, whoever the guest says that they are.
      _ = try await call(patch, #"{"addressMinutes":1}"#)
      var last: JSON?
      for guest in 1...6 where last?["type"] != "ended" {
        try await scene.allEnded()
        let client = try await FrameClient.open(scene.server.port, Self.path(of: "guest\(guest)"))
        last = try await client.nextMessage()
        client.send(.close, [])
      }
      #expect(last?["reason"] == "address_minutes")

      _ = try await call(patch, #"{"isOn":false}"#)
      #expect(try await scene.ending(Self.path(of: "asha")) == "off")
      #expect(try await call("GET /v1/restaurants/test/speech")["conversation"] == .null)
    }
  }

  @Test("too many texts are refused, and too many presses or messages end a conversation")
  func bursts() async throws {
    try await withProvider { scene in
      let (typist, _) = try await scene.open(Self.path(of: "asha"))
      for _ in 0..<50 { typist.send(#"{"type":"text","text":"One dal"}"#) }
      #expect(try await typist.next("refused")["code"] == "rate_limited")
      for _ in 0..<2000 { typist.send("{}") }
      #expect(try await typist.next("ended")["reason"] == "too_fast")

      // Fewer than the burst of all messages.
      let (presser, _) = try await scene.open(Self.path(of: "ravi") + "&mode=push")
      for number in 0..<90 { presser.send(#"{"type":"speech","isOn":\#(number.isMultiple(of: 2))}"#) }
      #expect(try await presser.next("ended")["reason"] == "too_fast")
    }
  }

  @Test("a conversation ends if nothing is said")
  func silence() async throws {
    try await withProvider {
      $0.api.conversationSilence = .zero
    } _: { scene in
      let (client, _) = try await scene.open(Self.path(of: "asha"))
      #expect(try await client.next("ended")["reason"] == "silence")
    }
  }

  @Test("an answer that is longer than the backlog reaches a slow client whole")
  func slowClient() async throws {
    try await withProvider { scene in
      let (client, agent) = try await scene.open(Self.path(of: "asha"), receiveBuffer: 4096)
      try await client.connection.setReading(false)
      for _ in 0..<10 { agent.speak([UInt8](repeating: 0, count: 600_000)) }
      try await client.connection.setReading(true)
      var bytes = 0
      while bytes < 6_000_000, case .binary(let audio)? = try await client.nextAnsweringPings() {
        bytes += audio.readableBytes
      }
      #expect(bytes == 6_000_000)
    }
  }

  @Test("a conversation ends if its client does not read, and more is to wait than the backlog holds")
  func tooSlow() async throws {
    try await withProvider { scene in
      let metric = #"stonepot_conversations_ended_total{reason="too_slow"}"#
      let before = TestServer.metric(metric)
      let (client, agent) = try await scene.open(Self.path(of: "asha"), receiveBuffer: 4096)
      try await client.connection.setReading(false)
      // Each is larger than the backlog. The first ones fill the socket, for which Linux keeps up to 4 MiB.
      for _ in 0..<6 { agent.speak([UInt8](repeating: 0, count: 2_200_000)) }
      try await scene.allEnded()
      #expect(TestServer.metric(metric) == before + 1)
      await client.connection.close()
    }
  }
}

import Load
import Testing

/// Bad input gets a clear error and changes nothing, in this room or in others.
@Suite("Hostile messages", .hostileServer, .timeLimit(.minutes(10)))
struct HostileMessageTests {
  static let table =
    HostileMessage.envelopes + HostileMessage.items + HostileMessage.rules + HostileMessage.permissions

  @Test(
    "an invalid message gets the error that names the rule, changes nothing, and its connection stays usable",
    arguments: HostileScene.allCases)
  func refused(in scene: HostileScene) async throws {
    let messages = Self.table.filter { $0.scene == scene }
    // More at once would exceed the rate limit of a connection.
    for start in stride(from: 0, to: messages.count, by: 80) {
      try await refuse(messages[start...].prefix(80), in: scene, room: "refused-\(scene)-\(start)")
    }
  }

  private func refuse(_ messages: ArraySlice<HostileMessage>, in scene: HostileScene, room: String) async throws {
    let strangers = messages.filter { $0.sender == .stranger }
    try await HostileServer.visit { server async throws in
      let table = try await HostileTable(scene, room: room, on: server.port, withStranger: !strangers.isEmpty)
      for (number, hostile) in messages.enumerated() where hostile.sender != .stranger {
        try await expectRefused(hostile, at: table)
        try await expectUse(at: table, by: hostile, "good-\(number)")
      }
      for hostile in strangers { try await expectRefused(hostile, at: table) }
      // This comes last, because the connection is no longer a stranger's afterwards.
      if let last = strangers.last { try await expectUse(at: table, by: last, "good") }
    }
  }

  private func expectRefused(_ hostile: HostileMessage, at table: HostileTable) async throws {
    let before = try await table.state()
    let sender = try table.client(of: hostile.sender)

    sender.send(hostile.opcode, hostile.text.utf8)
    let answers = try await sender.untilBarrier()

    try #require(answers.count == 1, "\(hostile): \(answers)")
    let (error, data) = (answers[0], answers[0]["data"])
    #expect(error["type"] == "error", "\(hostile): \(error)")
    #expect(data["code"] == .string(hostile.code), "\(hostile): \(error)")
    #expect(hostile.isExpected(data["message"].string), "\(hostile): \(error)")
    #expect(error["error"] == data["message"], "\(hostile)")
    #expect(data["retryable"] == false, "\(hostile)")
    #expect(data["opId"].string == hostile.opId, "\(hostile): \(error)")
    for other in table.clients where other !== sender {
      #expect(try await other.untilBarrier() == [], "\(hostile)")
    }
    #expect(try await table.state() == before, "\(hostile)")
  }

  /// A valid operation from the same connection must be accepted.
  private func expectUse(at table: HostileTable, by hostile: HostileMessage, _ name: String) async throws {
    if hostile.scene.hasEnded { return }
    let client = try table.client(of: hostile.sender)
    let participant =
      switch hostile.sender {
      case .owner: "asha"
      case .member: "mina"
      case .stranger: "zoe"
      }
    if hostile.sender == .stranger {
      if hostile.scene == .locked || hostile.scene == .full { return }
      client.send("join", as: participant, data: #"{"circleId":"test","tenantId":"test"}"#, opId: name)
    } else {
      client.send(RoomClient.text("ready", as: participant, opId: name))
    }
    #expect(try await client.next("ack")["opId"] == .string(name), "\(hostile)")
    for client in table.clients { _ = try await client.untilBarrier() }
  }

  @Test("the table has enough cases and no duplicates")
  func extent() {
    #expect(Self.table.count >= 150)
    #expect(Set(Self.table.map { "\($0)\($0.scene)\($0.sender)" }).count == Self.table.count)
  }
}

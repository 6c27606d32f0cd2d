import Outgoing
import RoomCore
import Store
import StoreTesting
import Testing

@testable import RecordCore

@Suite("An event and its deliveries share one body", .timeLimit(.minutes(10)))
struct SharedBodyTests {
  private func publish(_ key: String, in scene: WebhookScene) async throws -> RecordEvent {
    let event = RecordEvent(
      .orderCreated, tenant: "t", key: key, at: scene.clock.now, data: Array(#"{"दाल":"\#(key)"}"#.utf8))
    try await scene.directory.write("t") { try $0.publish(event) }
    return event
  }

  private func copies(of event: RecordEvent, in scene: WebhookScene) async throws -> Int {
    try await scene.store.readRecords { records in
      try ["events WHERE data", "webhook_deliveries WHERE data", "event_bodies WHERE body"].flatMap {
        try records.run("SELECT 1 FROM \($0) = $1", event.data)
      }.count
    }
  }

  @Test("it begins with the feature level, and both formats read the same", arguments: Engine.allCases)
  func formats(engine: Engine) async throws {
    try await withScene(engine) { scene in
      let endpoints = try await [scene.endpoint("https://a.example"), scene.endpoint("https://b.example")]
      _ = try await scene.store.writeRecords { try $0.run("UPDATE meta SET value = '1' WHERE key = 'feature_level'") }
      let old = try await publish("old", in: scene)
      _ = try await scene.store.writeRecords { try $0.raiseFeatureLevel() }
      scene.clock.advance(by: .seconds(1))
      let new = try await publish("new", in: scene)
      #expect(try await [copies(of: old, in: scene), copies(of: new, in: scene)] == [3, 1])
      #expect(try await scene.directory.events.list(of: "t", after: .start, limit: 9)?.map(\.event) == [old, new])
      #expect(try await scene.webhooks.deliveries("t", endpoints[0].id).entries.map(\.data) == [new.data, old.data])
      #expect(try await scene.webhooks.claim(9).map(\.data) == [old.data, old.data, new.data, new.data])
    }
  }

  @Test("it goes with its last delivery's retention", arguments: Engine.allCases)
  func delivered(engine: Engine) async throws {
    try await withScene(engine) { scene in
      _ = try await scene.endpoint("https://a.example")
      let event = try await publish("a", in: scene)
      scene.clock.advance(by: .seconds(2 * 86400))
      _ = try await scene.directory.events.deleteExpired()
      for claim in try await scene.webhooks.claim(1) {
        _ = try await scene.webhooks.settle(claim, DeliveryAttempt(at: scene.clock.now), as: .delivered)
      }
      for left in [1, 0] {
        try await scene.webhooks.deleteEnded(before: scene.clock.now)
        #expect(try await copies(of: event, in: scene) == left)
        scene.clock.advance(by: .seconds(1))
      }
    }
  }

  @Test("it stays while the event or a delivery does", arguments: Engine.allCases, [true, false])
  func retention(engine: Engine, isEventFirst: Bool) async throws {
    try await withScene(engine) { scene in
      let endpoint = try await scene.endpoint("https://a.example")
      let event = try await publish("a", in: scene)
      scene.clock.advance(by: .seconds(2 * 86400))
      for (deletesEvent, left) in [(isEventFirst, 1), (!isEventFirst, 0)] {
        if deletesEvent {
          _ = try await scene.directory.events.deleteExpired()
        } else {
          try await scene.webhooks.delete("t", endpoint.id)
        }

        #expect(try await copies(of: event, in: scene) == left)
      }
    }
  }
}

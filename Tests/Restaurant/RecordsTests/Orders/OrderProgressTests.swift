import JSONText
import Ordering
import RecordsTesting
import RoomCore
import Rooms
import StoreTesting
import Testing

@testable import Billing
@testable import Customers
@testable import Orders
@testable import RecordTypes

@Suite("Ticks, estimates and reasons", .timeLimit(.minutes(10)))
struct OrderProgressTests {
  private static func tick(_ more: String = "") throws -> TickRequest {
    try TickRequest(Array(#"{"isDone":true\#(more)}"#.utf8))
  }

  @Test("cooks who tick and move an order at once all take effect", arguments: Engine.allCases)
  func ticks(engine: Engine) async throws {
    try await ChangeScene.run(engine) { scene in
      let (id, directory) = ("\(try await scene.dinner().id)-0", scene.directory)
      try await withThrowingDiscardingTaskGroup { group in
        for line in [0, 1, 2, 2] {
          group.addTask { _ = try await directory.orders.tickLine("t", id, line, Self.tick()) }
        }
        group.addTask { _ = try await directory.orders.updateStatus("t", id, to: .confirmed) }
      }
      let order = try await directory.orders.get("t", id)
      #expect(order.items.map(\.isDone) == [true, true, true] && order.status == .confirmed && order.version == 5)
    }
  }

  @Test("a tick is refused if its line may have moved")
  func movedLine() async throws {
    try await ChangeScene.run { scene in
      let id = "\(try await scene.dinner().id)-0"
      try await scene.change(id, 0, #""quantity":0"#)
      let code = try await DirectoryHarness.refusal {
        _ = try await scene.directory.orders.tickLine("t", id, 1, Self.tick(#","changes":0"#))
      }
      #expect(code == .versionMismatch)
      let order = try await scene.directory.orders.tickLine("t", id, 0, Self.tick(#","changes":1"#))
      #expect(order.items.map(\.isDone) == [true, false])
    }
  }

  @Test("guests see the kitchen's estimate, which is a time of that day")
  func estimate() async throws {
    try await ChangeScene.run { scene in
      let dinner = try await scene.dinner()
      func expect(_ millis: Int64) async throws -> RecordRejection.Code? {
        try await DirectoryHarness.refusal {
          let asked = try EstimateRequest(Array(#"{"expectedAt":\#(millis)}"#.utf8))
          _ = try await scene.directory.orders.setEstimate("t", "\(dinner.id)-0", asked)
        }
      }
      let soon = scene.base.clock.now.millis + 35 * 60_000
      #expect(try await expect(soon) == nil)
      for wrong in [soon / 1000, soon + 86_400_000, 0] { #expect(try await expect(wrong) == .invalidField) }
      #expect(try await scene.outcome(dinner).placed.map(\.expectedAt?.millis) == [soon])
      _ = try await scene.directory.orders.updateStatus("t", "\(dinner.id)-0", to: .cancelled)
      #expect(try await expect(soon) == .invalidTransition)
    }
  }

  @Test("guests are told why their order is cancelled, until that is taken back", arguments: Engine.allCases)
  func reason(engine: Engine) async throws {
    try await ChangeScene.run(engine) { scene in
      let dinner = try await scene.dinner()
      let id = "\(dinner.id)-0"
      try await scene.pay(dinner.id, [dinner.people[1]])
      try await scene.base.sendAll()
      let minas = try await scene.base.subscribe(.customer(NoticeScene.mina, of: "t"), "/mina", [.placed])
      let preview = try await scene.directory.orders.previewCancellation("t", id)
      #expect(preview.shares.map(\.refund.minorUnits) == [0, 441_00, 0] && preview.difference.minorUnits == -753_90)
      #expect(try await scene.outcome(dinner).status == .placed)

      _ = try await scene.directory.orders.updateStatus("t", id, to: .cancelled, because: "Too busy")
      let outcome = try await scene.outcome(dinner)
      #expect(outcome.status == .cancelled && outcome.reason == "Too busy" && outcome.cart.items.count == 3)
      try await scene.base.sendAll()
      let told = try scene.base.texts(minas, "/mina")
      #expect(told == ["Sorry, your order was cancelled. Reason: Too busy"])

      _ = try await scene.directory.orders.updateStatus("t", id, to: .pending, isUndo: true)
      #expect(try await scene.directory.orders.get("t", id).reason == nil)
    }
  }

  @Test("an order that waits for payment can be refused with a reason, too", arguments: Engine.allCases)
  func waiting(engine: Engine) async throws {
    try await ChangeScene.run(engine, payments: #"{"ways":["till"],"kitchenBegins":"paid"}"#) { scene in
      let dinner = try await scene.dinner()
      try await scene.base.sendAll()
      let minas = try await scene.base.subscribe(.customer(NoticeScene.mina, of: "t"), "/mina", [.placed])
      let waiting = try await scene.outcome(dinner)
      #expect(waiting.status == .waiting && waiting.placed.isEmpty)
      _ = try await scene.directory.bills.cancel("t", dinner.id, because: "No rider")
      let outcome = try await scene.outcome(dinner)
      #expect(outcome.status == .cancelled && outcome.reason == "No rider")
      try await scene.base.sendAll()
      #expect(try scene.base.texts(minas, "/mina").map { $0.hasSuffix("Reason: No rider") } == [true])
    }
  }

  @Test("the others hear that the host has cancelled, in their own language")
  func cancelledByHost() async throws {
    try await ChangeScene.run(.sqlite, payments: #"{"ways":["till"],"kitchenBegins":"paid"}"#) { scene in
      let dinner = try await scene.dinner()
      try await scene.base.sendAll()
      let minas = try await scene.base.subscribe(.customer(NoticeScene.mina, of: "t"), "/mina", [.placed])
      for _ in 1...2 { _ = try await scene.directory.bills.cancelAsHost("t", dinner.id) }
      let reason = try #require(try await scene.outcome(dinner).reason)
      try await scene.base.sendAll()
      #expect(
        try scene.base.texts(minas, "/mina") == ["Sorry, your order was cancelled. Reason: The host cancelled it"])
      #expect(NoticeTexts.reason(reason, in: .hi) == "वजह: होस्ट ने रद्द किया")
    }
  }
}

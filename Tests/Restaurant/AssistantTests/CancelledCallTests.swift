import JSONText
import RecordsTesting
import RoomCore
import StoreTesting
import Testing

@testable import Assistant

@Suite("Calls that a provider cancels", .timeLimit(.minutes(10)))
struct CancelledCallTests {
  @Test(
    "a dish is removed again, a late call does not run, and of other changes the model is told",
    arguments: Engine.allCases)
  func cancelled(engine: Engine) async throws {
    let harness = try await AssistantHarness(engine)
    let session = try await harness.scene()
    func cancel(_ ids: String) async throws -> JSONTree {
      let message = try ToolMessage(try JSONTree(parsing: Array("{\"toolCallCancellation\":{\"ids\":\(ids)}}".utf8)))
      return try JSONTree(
        parsing: try await harness.assistant.answer(AssistantHarness.tenant, message, session: session))
    }
    let (biryani, nothing) = (#"{"dishName":"Chicken Biryani"}"#, try await cancel("[]"))
    #expect(nothing["toolResponse"]?["functionResponses"] == .array([]))
    try await harness.call("add_item", biryani, id: "add", in: session)
    try await harness.call("get_menu", id: "read", in: session)
    for _ in 0..<2 { #expect(try await cancel(#"["add","read","late"]"#) == nothing) }
    for id in ["add", "late"] {
      #expect(try await harness.call("add_item", biryani, id: id, in: session).status == "call_cancelled")
    }
    #expect(try await harness.call("get_order", in: session)["order"]?["total"]?.number == 443)

    try await harness.call("remove_item", #"{"itemId":"Naan"}"#, id: "remove", in: session)
    let asked = try await harness.call("finalize_collaborative_order", in: session)
    try await harness.call("finalize_collaborative_order", asked.confirmation, in: session)
    // The order is final, so the dish of scene-3 cannot be removed any more.
    let told = try #require(try await cancel(#"["remove","scene-3"]"#)["toolResponse"]?["functionResponses"]?.elements)
    #expect(told.map { $0["name"]?.text } == ["remove_item", "add_item"] && told.first?["id"]?.text == "remove")
    #expect(told.allSatisfy { $0["response"]?.status == "already_done" })
    #expect(told.first?["response"]?.message.contains("Naan is removed") == true)
    await harness.close()
  }

  @Test("a dish is removed also if its call's result was never stored")
  func withoutResult() async throws {
    let harness = try await AssistantHarness(.sqlite)
    let (tenant, session) = (AssistantHarness.tenant, try await harness.scene())
    let records = FragileRecords(harness.store)
    harness.link.beforeNextOperation { records.fail(after: 0) }
    let add = Assistant.Request(id: "add", tool: "add_item", arguments: .object(["dishName": .string("Naan")]))
    #expect(try await harness.another(records: records).run(tenant, add, session: session).isRetryable)
    #expect(try await harness.call("get_order", in: session)["order"]?["total"]?.number == 488)
    #expect(try await harness.assistant.cancel(tenant, calls: ["add"], session: session).isEmpty)
    #expect(try await harness.call("get_order", in: session)["order"]?["total"]?.number == 443)
    await harness.close()
  }

  @Test("an undo whose outcome is unknown fails, and can be repeated")
  func unknownOutcome() async throws {
    let harness = try await AssistantHarness(.sqlite)
    let (tenant, session) = (AssistantHarness.tenant, try await harness.scene())
    try await harness.call("add_item", #"{"dishName":"Chicken Biryani"}"#, id: "add", in: session)
    harness.link.refuse(with: .overloaded)
    await #expect(throws: (any Error).self) {
      _ = try await harness.assistant.cancel(tenant, calls: ["add"], session: session)
    }
    harness.link.refuse(with: nil)
    #expect(try await harness.assistant.cancel(tenant, calls: ["add"], session: session).isEmpty)
    #expect(try await harness.call("get_order", in: session)["order"]?["total"]?.number == 443)
    await harness.close()
  }
}

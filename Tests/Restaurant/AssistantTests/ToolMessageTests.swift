import JSONText
import StoreTesting
import Testing

@testable import Assistant

@Suite("Messages of agent platforms")
struct ToolMessageTests {
  struct Row: Sendable, CustomTestStringConvertible {
    let message: String
    /// Whether each call is to be run.
    let calls: [Bool]

    init(_ message: String, _ calls: Bool...) {
      self.message = message
      self.calls = calls
    }

    var testDescription: String { message }
  }

  private static func item(_ arguments: String, _ status: String? = nil) -> String {
    let fields = status.map { ",\"status\":\($0)" } ?? ""
    return "{\"type\":\"function_call\",\"call_id\":\"c\",\"name\":\"reorder\",\"arguments\":\"\(arguments)\"\(fields)}"
  }

  private static func event(_ type: String, _ item: String) -> String { "{\"type\":\"\(type)\",\"item\":\(item)}" }

  private static func response(_ status: String, _ items: String...) -> String {
    "{\"type\":\"response.done\",\"response\":{\"status\":\(status),\"output\":[\(items.joined(separator: ","))]}}"
  }

  /// OpenAI's reference of Realtime server events: `response.output_item.done` and
  /// `response.function_call_arguments.done` are "also emitted when a Response is interrupted, incomplete, or
  /// cancelled".
  private static let interrupted = [
    Row(item("{}"), true), Row(item("{}", "null"), true), Row(item("{}", #""completed""#), true),
    Row(item("", #""completed""#), true), Row(item(""), false), Row(item("{"), false),
    Row(item("{}", #""incomplete""#), false), Row(item("", #""incomplete""#), false),
    Row(event("response.output_item.done", item("{}", #""completed""#)), true),
    Row(event("response.output_item.done", item("", #""incomplete""#)), false),
    Row(event("conversation.item.done", item("{}", #""incomplete""#)), false),
    Row(event("response.output_item.added", item("", #""in_progress""#)), false),
    Row(
      #"{"type":"response.function_call_arguments.done","call_id":"c","name":"reorder","arguments":"{}"}"#, true),
    Row(
      #"{"type":"response.function_call_arguments.done","call_id":"c","name":"reorder","arguments":""}"#, false),
    Row(response(#""completed""#, item("{}", #""completed""#), item("")), true, true),
    Row(response("null", item("")), false),
    Row(response(#""completed""#, item("{}", #""incomplete""#), item("{}")), true),
    Row(response(#""cancelled""#, item("{}", #""completed""#), item("{}"))),
    Row(response(#""incomplete""#, item("{}"))), Row(response(#""failed""#, item("{}"))),
  ]

  /// As google-genai writes its objects with `to_json_dict()`, `model_dump()` and `by_alias`.
  private static let google = [
    Row(#"{"toolCall":{"functionCalls":[{"id":"1","name":"reorder","args":{}}]}}"#, true),
    Row(#"{"tool_call":{"function_calls":[{"id":"1","name":"reorder"},{"name":"get_menu"}]}}"#, true, true),
    Row(
      #"{"setup_complete":null,"tool_call":{"function_calls":[{"id":"1","args":{},"name":"reorder","partial_args":null,"#
        + #""will_continue":null}]},"go_away":null}"#, true),
    Row(#"{"function_calls":[{"id":"1","name":"reorder","args":{}}]}"#, true),
    Row(#"[{"id":"1","name":"reorder","args":{}},{"id":"2","name":"get_menu"}]"#, true, true),
    Row(#"{"toolCallCancellation":{"ids":["1"]}}"#),
    Row(#"{"id":"1","args":{},"name":"reorder","partial_args":null,"will_continue":null}"#, true),
    Row(#"{"function_calls":[{"id":"1","name":"reorder","will_continue":true}]}"#, false),
    Row(#"{"functionCalls":[{"id":"1","name":"reorder","partialArgs":[{"jsonPath":"$.orderId"}]}]}"#, false),
  ]

  @Test("complete calls are run in each form, and interrupted ones are not", arguments: interrupted + google)
  func calls(row: Row) throws {
    let message = try ToolMessage(try JSONTree(parsing: Array(row.message.utf8)))
    let runs = message.calls.map { call in if case .success = call.arguments { true } else { false } }
    #expect(runs == row.calls)
  }

  @Test(
    "a call whose arguments would be lost is refused",
    arguments: [
      #"{"name":"reorder","arguments":{"orderId":"old"}}"#,
      #"{"functionCalls":[{"name":"reorder","arguments":"{}"}]}"#,
    ])
  func otherForms(message: String) {
    #expect(throws: ToolMessage.Fault.self) { try ToolMessage(try JSONTree(parsing: Array(message.utf8))) }
  }

  @Test("an interrupted call is answered, and can be sent again", arguments: ["incomplete", ""])
  func answered(status: String) async throws {
    let harness = try await AssistantHarness(.sqlite)
    let session = try await harness.scene()
    func send(_ item: String) async throws -> JSONTree {
      let message = try ToolMessage(try JSONTree(parsing: Array(item.utf8)))
      let answer = try await harness.assistant.answer(AssistantHarness.tenant, message, session: session)
      let output = try #require(try JSONTree(parsing: answer)["item"]?["output"]?.text)
      return try JSONTree(parsing: Array(output.utf8))
    }
    let broken = try await send(Self.item("", status.isEmpty ? nil : "\"\(status)\""))
    #expect(!broken.isDone && broken.status == (status.isEmpty ? "invalid_json" : "call_incomplete"))
    #expect(try await send(Self.item("{}", #""completed""#)).status == "order_not_found")
    await harness.close()
  }
}

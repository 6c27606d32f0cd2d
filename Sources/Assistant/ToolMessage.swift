package import JSONText
import Records
package import RoomCore

/// The tool calls in one message of an agent's platform, and the message that answers them.
///
/// - Gemini, Vertex: `{"toolCall": {"functionCalls": [{"id", "name", "args"}]}}`, answered by one `toolResponse`.
///   Google's Python libraries write the same names with underscores.
/// - OpenAI: an item of type `function_call`, by itself or in an event, answered by one event. The calls of a
///   `response.done` are answered by an array of events.
///
/// OpenAI also sends interrupted calls in these events. Only `completed` ones are run.
package struct ToolMessage: Sendable {
  private enum Shape {
    case gemini, openAIItem, openAIResponse
  }

  package struct Fault: Error, Equatable {
    package let message: String
  }

  /// The maximum number of calls in one message.
  package static let mostCalls = 32

  package let calls: [Call]
  /// The ids of the calls that the platform has withdrawn.
  let cancelled: [String]
  private let shape: Shape

  package struct Call: Sendable {
    package let id: String?
    package let name: String
    /// The arguments, or an error for the model.
    let arguments: Result<JSONTree, ToolFailure>
  }

  private static let unreadable = ToolFailure(
    "invalid_json", "The arguments are not valid JSON. Write them again, as an object.")
  private static let unfinished = ToolFailure(
    "call_incomplete",
    "The call was interrupted, so nothing was done. Call again only if the customer still wants it.")

  /// - Parameter dialect: nil to detect it.
  package init(_ message: JSONTree, dialect: ToolDialect? = nil) throws(Fault) {
    cancelled = Self.cancellation(in: message)?["ids"]?.elements?.compactMap(\.text) ?? []
    switch dialect ?? (Self.functionCalls(in: message) == nil ? .openai : .gemini) {
    case .gemini:
      shape = .gemini
      calls = try Self.geminiCalls(message)
    case .openai:
      if message["type"]?.text == "response.done" {
        shape = .openAIResponse
        calls = try Self.openAICalls(of: message["response"])
      } else {
        shape = .openAIItem
        let item = message["item"] ?? message
        calls = [try Self.openAICall(item, isFinished: Self.isFinished(item))]
      }
    case .mcp: throw Fault(message: "tools are called at /mcp in this dialect")
    }
    guard calls.count + cancelled.count <= Self.mostCalls else {
      throw Fault(message: "a message has at most \(Self.mostCalls) calls")
    }
  }

  private static func cancellation(in message: JSONTree) -> JSONTree? {
    message["toolCallCancellation"] ?? message["tool_call_cancellation"]
  }

  private static func functionCalls(in message: JSONTree) -> JSONTree? {
    if cancellation(in: message) != nil { return .array([]) }
    if let calls = message.elements, !calls.isEmpty, calls.allSatisfy({ $0["name"] != nil && $0["type"] == nil }) {
      return message
    }
    let call = message["toolCall"] ?? message["tool_call"] ?? message
    if let calls = call["functionCalls"] ?? call["function_calls"] { return calls }
    // A single call, without the list around it.
    let isCall = call["name"] != nil && ["type", "call_id", "arguments"].allSatisfy { call[$0] == nil }
    return isCall ? .array([call]) : nil
  }

  private static func geminiCalls(_ message: JSONTree) throws(Fault) -> [Call] {
    guard let calls = functionCalls(in: message)?.elements else {
      throw Fault(message: #"the body must be as {"toolCall": {"functionCalls": [{"id": …, "name": …, "args": {…}}]}}"#)
    }
    var found: [Call] = []
    for call in calls {
      guard let name = call["name"]?.text else { throw Fault(message: "each of functionCalls must have a name") }
      // Without its arguments the tool would do something else.
      guard call["arguments"] == nil else { throw Fault(message: "functionCalls have their arguments in args") }
      // A streamed call never has all its arguments in one message.
      let isPart =
        ["partialArgs", "partial_args"].contains { call[$0] != nil }
        || ["willContinue", "will_continue"].contains { call[$0] == .bool(true) }
      found.append(
        Call(
          id: call["id"]?.text, name: name,
          arguments: isPart ? .failure(unfinished) : .success(call["args"] ?? .object([:]))))
    }
    return found
  }

  /// Whether an item or response is complete; nil if it does not say.
  private static func isFinished(_ part: JSONTree) -> Bool? { part["status"].map { $0.text == "completed" } }

  /// Interrupted calls are left out: nobody waits for their answers.
  private static func openAICalls(of response: JSONTree?) throws(Fault) -> [Call] {
    guard let response, isFinished(response) != false else { return [] }
    var found: [Call] = []
    for item in response["output"]?.elements ?? [] where item["type"]?.text == "function_call" {
      let isFinished = isFinished(item) ?? isFinished(response)
      if isFinished != false { found.append(try openAICall(item, isFinished: isFinished)) }
    }
    return found
  }

  private static func openAICall(_ item: JSONTree, isFinished: Bool?) throws(Fault) -> Call {
    let types = ["function_call", "response.function_call_arguments.done"]
    guard let type = item["type"]?.text, types.contains(type), let name = item["name"]?.text,
      let id = item["call_id"]?.text
    else {
      throw Fault(
        message:
          #"the body must have an item as {"type": "function_call", "call_id": …, "name": …, "arguments": "{…}"}, "#
          + #"or calls as {"toolCall": {"functionCalls": [{"id": …, "name": …, "args": {…}}]}}"#)
    }
    let arguments = isFinished == false ? .failure(unfinished) : arguments(item["arguments"], isFinished: isFinished)
    return Call(id: id, name: name, arguments: arguments)
  }

  /// Arguments that come as a JSON string. The model wrote it, so if it is malformed the model gets an error result,
  /// and the message itself is not refused.
  ///
  /// - Parameter isFinished: nil if the platform does not say. Then an empty string may come from an interruption.
  private static func arguments(_ given: JSONTree?, isFinished: Bool?) -> Result<JSONTree, ToolFailure> {
    guard let given else { return .success(.object([:])) }
    guard let text = given.text else { return .success(given) }
    if text.isEmpty, isFinished == true { return .success(.object([:])) }
    do throws(JSONError) {
      return .success(try JSONTree(parsing: Array(text.utf8)))
    } catch {
      return .failure(unreadable)
    }
  }

  /// - Parameter results: one for each call.
  package func answer(_ results: [ToolResult]) -> [UInt8] {
    precondition(results.count == calls.count, "\(results.count) results of \(calls.count) calls")
    var writer = JSONWriter()
    switch shape {
    case .gemini:
      writer.beginObject()
      writer.object("toolResponse") { writer in
        writer.objects("functionResponses", zip(calls, results)) { writer, answered in
          writer.field("id", answered.0.id)
          writer.field("name", answered.0.name)
          writer.key("response")
          writer.verbatim(answered.1.json)
        }
      }
      writer.endObject()
    case .openAIItem: writer.functionCallOutput(calls[0], results[0])
    case .openAIResponse:
      writer.beginArray()
      for (call, result) in zip(calls, results) { writer.functionCallOutput(call, result) }
      writer.endArray()
    }
    return writer.bytes
  }

  /// A message that tells Gemini something without making it speak.
  fileprivate static func note(_ text: String) -> [UInt8] {
    JSONWriter.object { writer in
      writer.object("clientContent") { writer in
        writer.objects("turns", [text]) { writer, text in
          writer.field("role", word: "user")
          writer.objects("parts", [text]) { writer, text in writer.field("text", text) }
        }
        writer.field("turnComplete", false)
      }
    }
  }
}

extension JSONWriter {
  fileprivate mutating func functionCallOutput(_ call: ToolMessage.Call, _ result: ToolResult) {
    beginObject()
    field("type", word: "conversation.item.create")
    object("item") { writer in
      writer.field("type", word: "function_call_output")
      writer.field("call_id", call.id)
      writer.field("output", String(decoding: result.json, as: UTF8.self))
    }
    endObject()
  }
}

extension Assistant {
  /// Runs the calls of a message, one after the other, or takes back those that it cancels.
  ///
  /// - Throws: `session_not_found`.
  package func answer(_ tenant: TenantID, _ message: ToolMessage, session: String) async throws -> [UInt8] {
    // A message without calls must still name an existing session.
    if message.calls.isEmpty { _ = try await self.session(tenant, session) }
    if let note = try await cancel(tenant, calls: message.cancelled, session: session) { return ToolMessage.note(note) }
    var results: [ToolResult] = []
    for call in message.calls {
      switch call.arguments {
      case .failure(let failure): results.append(ToolResult(failure))
      case .success(let arguments):
        results.append(
          try await run(tenant, Request(id: call.id, tool: call.name, arguments: arguments), session: session))
      }
    }
    return message.answer(results)
  }
}

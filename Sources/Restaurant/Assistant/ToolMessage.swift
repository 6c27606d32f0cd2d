package import JSONText
package import RoomCore
import Voice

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

    fileprivate init(_ call: FunctionCall) {
      (id, name) = (call.id, call.name)
      arguments = call.arguments.mapError { ToolFailure($0.rawValue, $0.advice) }
    }
  }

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
        calls = [Call(try Self.openAICall(message["item"] ?? message))]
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
      guard let read = FunctionCall(gemini: call) else {
        throw Fault(message: "each of functionCalls must have a name")
      }
      // Without its arguments the tool would do something else.
      guard call["arguments"] == nil else { throw Fault(message: "functionCalls have their arguments in args") }
      found.append(Call(read))
    }
    return found
  }

  /// Interrupted calls are left out: nobody waits for their answers.
  private static func openAICalls(of response: JSONTree?) throws(Fault) -> [Call] {
    var found: [Call] = []
    for item in response?["output"]?.elements ?? [] where item["type"]?.text == "function_call" {
      guard !FunctionCall.isInterrupted(item, in: response) else { continue }
      found.append(Call(try openAICall(item, in: response)))
    }
    return found
  }

  private static func openAICall(_ item: JSONTree, in response: JSONTree? = nil) throws(Fault) -> FunctionCall {
    guard let call = FunctionCall(openAI: item, in: response) else {
      throw Fault(
        message:
          #"the body must have an item as {"type": "function_call", "call_id": …, "name": …, "arguments": "{…}"}, "#
          + #"or calls as {"toolCall": {"functionCalls": [{"id": …, "name": …, "args": {…}}]}}"#)
    }
    return call
  }

  /// - Parameter results: one for each call.
  package func answer(_ results: [ToolResult]) -> [UInt8] {
    precondition(results.count == calls.count, "\(results.count) results of \(calls.count) calls")
    let answers = zip(calls, results).map { FunctionResult(id: $0.id, name: $0.name, json: $1.json) }
    switch shape {
    case .gemini: return FunctionResult.geminiMessage(answers)
    case .openAIItem: return answers[0].openAIMessage
    case .openAIResponse:
      var writer = JSONWriter()
      writer.beginArray()
      for answer in answers { writer.verbatim(answer.openAIMessage) }
      writer.endArray()
      return writer.bytes
    }
  }
}

extension Assistant {
  /// Runs the calls of a message, one after the other, or takes back those that it cancels.
  ///
  /// - Throws: `session_not_found`.
  package func answer(_ tenant: TenantID, _ message: ToolMessage, session: String) async throws -> [UInt8] {
    // A message without calls must still name an existing session.
    if message.calls.isEmpty { _ = try await self.session(tenant, session) }
    let done = try await cancel(tenant, calls: message.cancelled, session: session)
    guard done.isEmpty else {
      return FunctionResult.geminiMessage(done.map { FunctionResult(id: $0.id, name: $0.tool, json: $0.result.json) })
    }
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

package import JSONText

/// A tool's call as Gemini and OpenAI write it.
package struct FunctionCall: Sendable, Equatable {
  /// Why a call cannot run. The model is told so in a result.
  package enum Flaw: String, Error {
    case unreadable = "invalid_json"
    case unfinished = "call_incomplete"

    package var advice: String {
      switch self {
      case .unreadable: "The arguments are not valid JSON. Write them again, as an object."
      case .unfinished: "The call was interrupted, so nothing was done. Call again only if the customer still wants it."
      }
    }
  }

  package let id: String?
  package let name: String
  package let arguments: Result<JSONTree, Flaw>

  /// An element of Gemini's `functionCalls`; nil if it has no name.
  package init?(gemini call: JSONTree) {
    guard let name = call["name"]?.text else { return nil }
    // A streamed call never has all its arguments in one message.
    let isPart =
      ["partialArgs", "partial_args"].contains { call[$0] != nil }
      || ["willContinue", "will_continue"].contains { call[$0] == .bool(true) }
    id = call["id"]?.text
    self.name = name
    arguments = isPart ? .failure(.unfinished) : .success(call["args"] ?? .object([:]))
  }

  /// An item of OpenAI; nil if it is not a call.
  ///
  /// - Parameter response: the one that the item is part of.
  package init?(openAI item: JSONTree, in response: JSONTree? = nil) {
    let types = ["function_call", "response.function_call_arguments.done"]
    guard let type = item["type"]?.text, types.contains(type), let name = item["name"]?.text,
      let id = item["call_id"]?.text
    else { return nil }
    let hasStatus = (item["status"] ?? response?["status"]) != nil
    self.id = id
    self.name = name
    arguments =
      Self.isInterrupted(item, in: response)
      ? .failure(.unfinished) : Self.arguments(item["arguments"], isFinished: hasStatus)
  }

  /// Whether an item of OpenAI or its response says that it is not complete.
  package static func isInterrupted(_ item: JSONTree, in response: JSONTree?) -> Bool {
    [item["status"], response?["status"]].contains { $0 != nil && $0?.text != "completed" }
  }

  /// Arguments that come as a JSON string, which the model wrote.
  ///
  /// - Parameter isFinished: false if the platform does not say. Then an empty string may come from an interruption.
  private static func arguments(_ given: JSONTree?, isFinished: Bool) -> Result<JSONTree, Flaw> {
    guard let given else { return .success(.object([:])) }
    guard let text = given.text else { return .success(given) }
    if text.isEmpty, isFinished { return .success(.object([:])) }
    do throws(JSONError) {
      return .success(try JSONTree(parsing: Array(text.utf8)))
    } catch {
      return .failure(.unreadable)
    }
  }
}

/// The answer to a `FunctionCall`.
package struct FunctionResult: Sendable, Equatable {
  let id: String?
  let name: String
  /// An object.
  let json: [UInt8]

  package init(id: String?, name: String, json: [UInt8]) { (self.id, self.name, self.json) = (id, name, json) }

  /// The form of each result: whether it succeeded, a sentence to say aloud, a stable code, whether a retry may succeed,
  /// and then the tool's own fields.
  package static func object(
    isSuccess: Bool, status: String, message: String, isRetryable: Bool = false,
    _ fields: (inout JSONWriter) -> Void = { _ in }
  ) -> [UInt8] {
    JSONWriter.object { writer in
      writer.field("success", isSuccess)
      writer.field("message", message)
      writer.field("status", status)
      writer.field("retryable", isRetryable)
      fields(&writer)
    }
  }

  /// Gemini's `toolResponse`.
  package static func geminiMessage(_ results: [FunctionResult]) -> [UInt8] {
    JSONWriter.object { writer in
      writer.object("toolResponse") { writer in
        writer.objects("functionResponses", results) { writer, result in
          writer.field("id", result.id)
          writer.field("name", result.name)
          writer.key("response")
          writer.verbatim(result.json)
        }
      }
    }
  }

  /// OpenAI's `conversation.item.create`.
  package var openAIMessage: [UInt8] {
    JSONWriter.object { writer in
      writer.field("type", word: "conversation.item.create")
      writer.object("item") { writer in
        writer.field("type", word: "function_call_output")
        writer.field("call_id", id)
        writer.field("output", String(decoding: json, as: UTF8.self))
      }
    }
  }
}

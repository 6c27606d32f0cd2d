import JSONText
import RoomCore

/// A tool's answer: whether it succeeded, a sentence to say aloud, a stable code, whether a retry may succeed, and then
/// the tool's own fields.
package struct ToolResult: Sendable, Equatable {
  package let isSuccess: Bool
  package let isRetryable: Bool
  package private(set) var json: [UInt8]

  init(
    isSuccess: Bool, status: String, message: String, isRetryable: Bool = false,
    _ fields: (inout JSONWriter) -> Void = { _ in }
  ) {
    json = JSONWriter.object { writer in
      writer.field("success", isSuccess)
      writer.field("message", message)
      writer.field("status", status)
      writer.field("retryable", isRetryable)
      fields(&writer)
    }
    self.isSuccess = isSuccess
    self.isRetryable = isRetryable
  }

  static func done(
    _ status: String, _ message: String, _ fields: (inout JSONWriter) -> Void = { _ in }
  ) -> ToolResult {
    ToolResult(isSuccess: true, status: status, message: message, fields)
  }

  init(_ failure: ToolFailure) {
    self.init(
      isSuccess: false, status: failure.code, message: failure.advice, isRetryable: failure.isRetryable)
  }

  /// The same result with the conversation's id.
  func telling(_ conversation: String) -> ToolResult {
    var told = self
    told.json = json.dropLast() + Self.ending("conversationId", conversation)
    return told
  }

  /// One more field in place of the last brace. A result is never an empty object.
  private static func ending(_ name: StaticString, _ value: String) -> [UInt8] {
    [UInt8(ascii: ",")] + JSONWriter.object { $0.field(name, value) }.dropFirst()
  }

  /// As it is stored. If it has changed something it names its tool, which a cancellation does not.
  func kept(of tool: Tool) -> String {
    let hasChanged = isSuccess && tool.effect != .reads && fields["confirmationToken"] == nil
    return String(decoding: hasChanged ? json.dropLast() + Self.ending("changedBy", tool.name) : json, as: UTF8.self)
  }

  /// All its fields.
  var fields: JSONTree {
    do throws(JSONError) {
      return try JSONTree(parsing: json)
    } catch {
      preconditionFailure("a result was written or read as JSON: \(error.reason)")
    }
  }

  /// Reads what `kept` has written.
  static func read(kept text: String) throws(JSONError) -> (result: ToolResult, changedBy: String?) {
    var result = try ToolResult(kept: text)
    guard let tool = try JSONTree(parsing: result.json)["changedBy"]?.text else { return (result, nil) }
    let ending = ending("changedBy", tool)
    if result.json.suffix(ending.count).elementsEqual(ending) {
      result.json = result.json.dropLast(ending.count) + [UInt8(ascii: "}")]
    }
    return (result, tool)
  }

  private init(kept text: String) throws(JSONError) {
    let json = Array(text.utf8)
    (isSuccess, isRetryable) = try JSONReader.read(json) { reader throws(JSONError) in
      try reader.storedObject { result throws(JSONError) in
        (try result.optional("success") ?? false, try result.optional("retryable") ?? false)
      }
    }
    self.json = json
  }
}

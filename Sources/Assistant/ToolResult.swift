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
    let id = JSONWriter.object { $0.field("conversationId", conversation) }
    // A result is never an empty object.
    var told = self
    told.json = json.dropLast() + [UInt8(ascii: ",")] + id.dropFirst()
    return told
  }

  /// All its fields.
  var fields: JSONTree {
    do throws(JSONError) {
      return try JSONTree(parsing: json)
    } catch {
      preconditionFailure("a result was written or read as JSON: \(error.reason)")
    }
  }

  /// Reads a stored result.
  init(kept text: String) throws(JSONError) {
    let json = Array(text.utf8)
    (isSuccess, isRetryable) = try JSONReader.read(json) { reader throws(JSONError) in
      try reader.storedObject { result throws(JSONError) in
        (try result.optional("success") ?? false, try result.optional("retryable") ?? false)
      }
    }
    self.json = json
  }
}

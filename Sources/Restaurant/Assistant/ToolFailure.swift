import Ordering
import RecordTypes
import RoomCore
import Store

/// Why a tool did nothing, and what the agent should do.
struct ToolFailure: Error, Equatable, Sendable {
  let code: String
  let advice: String
  /// Whether a retry may succeed.
  let isRetryable: Bool

  init(_ code: String, _ advice: String, isRetryable: Bool = false) {
    self.code = code
    self.advice = advice
    self.isRetryable = isRetryable
  }

  /// - Returns: nil for an unexpected error.
  init?(_ error: any Error) {
    switch error {
    case let failure as ToolFailure: self = failure
    case let rejection as RecordRejection: self.init(rejection.code.rawValue, sentence(rejection.message))
    case let rejection as OrderRejection: self.init(rejection.code, sentence(rejection.message))
    case let notice as RefusalNotice:
      self.init(notice.code, sentence(notice.message), isRetryable: notice.isRetryable)
    case let fault as SpokenPhoneFault: self.init("invalid_phone", fault.advice)
    case StoreError.unavailable, StoreError.closed: self = .storeUnavailable
    default: return nil
    }
  }

  static let storeUnavailable = ToolFailure(
    "store_unavailable", "The records cannot be reached now. Make the same call again in a moment.", isRetryable: true)
  static let overloaded = ToolFailure(
    "overloaded", "Too many calls of this conversation are waiting. Make the same call again in a moment.",
    isRetryable: true)
  static let unforeseen = ToolFailure("internal_error", "Something went wrong. Apologize, and continue without this.")
}

/// A rule's message as a sentence for reading aloud. `data.` is left out, as agents send no such field.
func sentence(_ text: String) -> String {
  let text = text.replacing("data.", with: "")
  guard let first = text.first else { return text }
  return first.uppercased() + text.dropFirst() + (text.last == "." ? "" : ".")
}

/// `A, B and C`
func enumeration(_ words: [String], _ conjunction: String = "and") -> String {
  guard let last = words.last, words.count > 1 else { return words.first ?? "" }
  return words.dropLast().joined(separator: ", ") + " \(conjunction) " + last
}

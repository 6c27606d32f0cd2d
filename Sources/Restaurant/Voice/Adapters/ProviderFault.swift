import JSONText
import NIOCore

/// Why one connection to a provider has failed.
///
/// Codes say little: Gemini closes with 1007 for a wrong key and for a wrong field, and with 1011 for a spent quota and
/// for its own errors. So the words decide first.
struct ProviderFault: Error, Equatable {
  let kind: VoiceFailure.Kind
  /// One short line. It may quote the key.
  let detail: String

  private static let maxScalars = 300
  private static let ofKeys = [
    "api key", "api_key", "unauthenticated", "authentication", "unregistered caller", "permission", "credential",
  ]
  private static let ofQuotas = ["quota", "billing", "resource_exhausted", "been exhausted", "rate_limit", "credits"]

  init(_ kind: VoiceFailure.Kind, _ detail: String) {
    self.kind = kind
    self.detail = Self.line(detail)
  }

  private init(words: String, otherwise: VoiceFailure.Kind) {
    let text = Self.line(words).lowercased()
    let isOfQuota = Self.ofQuotas.contains { text.contains($0) }
    self.init(isOfQuota ? .quotaExceeded : Self.ofKeys.contains { text.contains($0) } ? .keyRefused : otherwise, words)
  }

  /// An answer instead of the upgrade.
  init(status: Int, body: [UInt8]) {
    let text = String(decoding: body, as: UTF8.self)
    // A body that is not JSON is quoted as it is.
    let json = try? JSONTree(parsing: body)
    let words = "HTTP \(status): \(json?["error"]?["message"]?.text ?? json?["error_description"]?.text ?? text)"
    switch status {
    case 401, 403: self.init(words: words, otherwise: .keyRefused)
    case 402, 429: self.init(.quotaExceeded, words)
    case 408, 500...: self.init(.unavailable, words)
    default: self.init(words: words, otherwise: .setupRefused)
    }
  }

  /// A close frame.
  init(closeCode code: Int, reason: String) {
    self.init(
      words: "closed with \(code)" + (reason.isEmpty ? "" : ": \(reason)"),
      otherwise: [1003, 1007, 1008].contains(code) ? .setupRefused : .unavailable)
  }

  /// The `error` in an event of OpenAI.
  init(error: JSONTree?) {
    let type = error?["type"]?.text
    self.init(
      words: "\(error?["code"]?.text ?? type ?? "error"): \(error?["message"]?.text ?? "no message")",
      otherwise: type == "invalid_request_error" ? .setupRefused : .unavailable)
  }

  /// The wait in OpenAI's `Please try again in 1m26.4s`.
  var retryAfter: TimeAmount? {
    guard let wait = detail.firstMatch(of: /try again in ([0-9.hms]+)/)?.1 else { return nil }
    let millis: [Substring: Double] = ["ms": 1, "s": 1000, "m": 60_000, "h": 3_600_000]
    let parts = wait.matches(of: /([0-9]{1,5}(?:\.[0-9]+)?)(ms|s|m|h)/).prefix(3)
    return .milliseconds(parts.reduce(0) { $0 + Int64(((Double($1.1) ?? 0) * (millis[$1.2] ?? 0)).rounded(.up)) })
  }

  private static func line(_ text: String) -> String {
    String(String.UnicodeScalarView(text.unicodeScalars.prefix(maxScalars).map { $0.value < 0x20 ? " " : $0 }))
  }
}

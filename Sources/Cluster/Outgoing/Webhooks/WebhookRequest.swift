import Crypto
import FoundationEssentials
package import RoomCore

extension OutgoingRequest {
  /// The request of one attempt, as defined by Standard Webhooks (standardwebhooks.com).
  ///
  /// - Parameter now: the time of the attempt. Receivers refuse requests whose time differs too much from theirs.
  package init(
    webhook url: OutgoingURL, id: String, body: [UInt8], secrets: [WebhookSecret], at now: Timestamp,
    keepsAlive: Bool = false
  ) {
    let seconds = now.millis / 1000
    let signed = Array("\(id).\(seconds).".utf8) + body
    let signatures = secrets.map { Self.signature(of: signed, $0) }
    self.init(
      .post, url,
      headers: [
        ("Content-Type", "application/json"), ("webhook-id", id), ("webhook-timestamp", "\(seconds)"),
        ("webhook-signature", signatures.joined(separator: " ")),
      ], body: body, keepsAlive: keepsAlive)
  }

  private static func signature(of bytes: [UInt8], _ secret: WebhookSecret) -> String {
    let code = HMAC<SHA256>.authenticationCode(for: bytes, using: SymmetricKey(data: secret.bytes))
    return "v1,\(Data(code).base64EncodedString())"
  }
}

extension Timestamp {
  /// As in a webhook's body: `2026-11-30T08:30:00.250Z`. Milliseconds are formatted as integers.
  package var rfc3339: String {
    let (seconds, rest) = millis.quotientAndRemainder(dividingBy: 1000)
    let whole = Date(timeIntervalSince1970: Double(seconds)).formatted(.iso8601)
    return "\(whole.dropLast()).\(String(1000 + rest).dropFirst())Z"
  }
}

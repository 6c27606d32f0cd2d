import Crypto
import FoundationEssentials
import Outgoing
import RoomCore

extension OutgoingRequest {
  /// The request of one attempt, as defined by Standard Webhooks (standardwebhooks.com).
  ///
  /// - Parameter now: the time of the attempt. Receivers refuse requests whose time differs too much from theirs.
  init(_ claim: WebhookClaim, at now: Timestamp) {
    let body = RecordEvent.body(type: claim.type, at: claim.at, data: claim.data)
    let seconds = now.millis / 1000
    let signed = Array("\(claim.event).\(seconds).".utf8) + body
    let signatures = claim.endpoint.signingSecrets(at: now).map { Self.signature(of: signed, $0) }
    self.init(
      .post, claim.endpoint.url,
      headers: [
        ("Content-Type", "application/json"), ("webhook-id", claim.event), ("webhook-timestamp", "\(seconds)"),
        ("webhook-signature", signatures.joined(separator: " ")),
      ], body: body)
    trace = claim.trace
  }

  private static func signature(of bytes: [UInt8], _ secret: WebhookSecret) -> String {
    let code = HMAC<SHA256>.authenticationCode(for: bytes, using: SymmetricKey(data: secret.bytes))
    return "v1,\(Data(code).base64EncodedString())"
  }
}

import Outgoing
import RoomCore

extension OutgoingRequest {
  /// The request of one attempt.
  init(_ claim: WebhookClaim, at now: Timestamp) {
    self.init(
      webhook: claim.endpoint.url, id: claim.event,
      body: RecordEvent.body(type: claim.type, at: claim.at, data: claim.data),
      secrets: claim.endpoint.signingSecrets(at: now), at: now)
    trace = claim.trace
  }
}

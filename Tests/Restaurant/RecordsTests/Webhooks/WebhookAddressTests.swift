import Ordering
import Outgoing
import RoomCore
import Testing

@testable import RecordCore
@testable import RecordTypes

@Suite("Addresses and secrets of webhooks")
struct WebhookAddressTests {
  @Test("an invalid address is an invalid field")
  func invalid() {
    #expect(throws: RecordRejection(.invalidField, "url must have a host")) { try OutgoingURL("https://") }
  }

  @Test("a secret is whsec_ and base64 of 24 to 64 bytes")
  func secrets() throws {
    for count in [24, 32, 64] {
      let made = WebhookSecret(random: Array(repeating: 0xFB, count: count))
      #expect(try WebhookSecret(made.text) == made && made.bytes.count == count)
    }
    #expect(try WebhookSecret("whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw").bytes.count == 24)
    for text in [
      "", "whsec_", "MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw", "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaS", "whsec_AAAA",
      "whsec_!fKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw", "whsec_" + String(repeating: "AAAA", count: 22),
    ] {
      #expect(throws: RecordRejection.self, "\(text)") { try WebhookSecret(text) }
    }
  }

  private func endpoint() throws -> WebhookEndpoint {
    WebhookEndpoint(
      id: "e", tenant: "t", url: try OutgoingURL("https://example.com/"), events: [],
      secret: WebhookSecret(random: Array(repeating: 0, count: 32)), createdAt: Timestamp(millis: 0),
      updatedAt: Timestamp(millis: 0))
  }

  @Test("after rotations, the secrets of the last day still sign, five at most")
  func rotation() throws {
    var endpoint = try endpoint()
    let secrets = (0...9).map { WebhookSecret(random: Array(repeating: $0, count: 32)) }
    func signers(at hours: Int64) -> [Int] {
      endpoint.signingSecrets(at: Timestamp(millis: hours * 3_600_000)).compactMap { secrets.firstIndex(of: $0) }
    }
    endpoint.rotate(to: secrets[1], at: Timestamp(millis: 0))
    #expect(signers(at: 23) == [1, 0] && signers(at: 24) == [1] && endpoint.version == 2)
    endpoint.rotate(to: secrets[2], at: Timestamp(millis: 23 * 3_600_000))
    #expect(signers(at: 23) == [2, 1, 0] && signers(at: 24) == [2, 1] && signers(at: 47) == [2])
    for number in 3...9 { endpoint.rotate(to: secrets[number], at: Timestamp(millis: 23 * 3_600_000)) }
    #expect(signers(at: 23) == [9, 8, 7, 6, 5])
  }

  @Test("an endpoint that is disabled twice keeps the first reason")
  func disabled() throws {
    var endpoint = try endpoint()
    let now = Timestamp(millis: 5)
    #expect(endpoint.disable(because: "gone", at: now) && !endpoint.disable(because: "again", at: now))
    #expect(!endpoint.apply(WebhookChange(isEnabled: false), at: now) && endpoint.disabledReason == "gone")
    #expect(endpoint.apply(WebhookChange(isEnabled: true), at: now) && endpoint.isEnabled && endpoint.version == 3)
  }
}

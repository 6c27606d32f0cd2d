import Crypto
import Foundation
import Outgoing
import RoomCore
import Testing

@testable import Orders
@testable import RecordCore
@testable import RecordTypes

@Suite("Messages to browsers")
struct PushMessageTests {
  private static func bytes(_ text: String) throws -> [UInt8] { try #require(Base64URL.bytes(of: text)) }

  @Test("a message is the example of RFC 8291, appendix A, byte for byte")
  func example() throws {
    let keys = try PushKeys(key: Self.key, secret: Self.secret)
    let chance = PushMessage.Chance(
      salt: try Self.bytes("DGv6ra1nlYgDCS1FRnbzlw"),
      key: try P256.KeyAgreement.PrivateKey(
        rawRepresentation: try Self.bytes("yfWPiYE-n46HLnH0KqZOF1fJJU3MYrct3AELtAQ-oRw")))
    let message = try PushMessage.encrypt(Array("When I grow up, I want to be a watermelon".utf8), for: keys, chance)
    #expect(
      Base64URL.text(of: message) == """
        DGv6ra1nlYgDCS1FRnbzlwAAEABBBP4z9KsN6nGRTbVYI_c7VJSPQTBtkgcy27mlmlMoZIIgDll6e3vCYLocInmYWAmS6TlzAC8wEqKK6PBru3jl\
        7A_yl95bQpu6cVPTpK4Mqgkf1CXztLVBSt2Ks3oZwbuwXPXLWyouBWLVWGNWQexSgSxsj_Qulcy4a-fN
        """)
  }

  @Test("padding hides how long a text is, up to the longest")
  func padding() throws {
    let browser = TestBrowser()
    func message(_ count: Int, paddedTo length: Int) throws -> [UInt8] {
      let message = try PushMessage.encrypt(
        Array(repeating: 65, count: count), for: browser.keys, paddedTo: length, .draw())
      #expect(try browser.read(message) == Array(repeating: 65, count: count))
      return message
    }
    #expect(try Set([0, 1, 99, 255, 256].map { try message($0, paddedTo: 256).count }).count == 2)
    #expect(try message(PushMessage.maxTextBytes, paddedTo: 256).count == 4096)
    #expect(try message(PushMessage.maxTextBytes - 1, paddedTo: 256).count == 4096)
  }

  private static let (key, secret) = (
    "BCVxsr7N_eNgVRqvHtD0zTZsEc6-VV-JvLexhqUzORcxaOzi6-AYWXvTBHm4bjyPjs7Vd8pZGH6SRpkNtoIAiw4", "BTBZMqHH6r4Tts7J_aSIgg"
  )

  @Test(
    "keys that are none are refused",
    arguments: [("", secret), (secret, secret), (key.dropLast() + "5", secret), (key, String(secret.dropLast(2)))])
  func wrongKeys(key: String, secret: String) {
    #expect(throws: RecordRejection.self) { try PushKeys(key: key, secret: secret) }
  }

  @Test("a token names the push service and the server's pages, and the public key verifies it")
  func token() throws {
    let key = try #require(VapidKey(VapidKey.draw()))
    let now = Timestamp(millis: 1_700_000_000_123)
    let text = try key.authorization(
      for: try OutgoingURL("https://push.example.net:8443/send/secret?x"), contact: "https://order.example.com", at: now
    )
    let parts = try #require(text.wholeMatch(of: /vapid t=([^.]+)\.([^.]+)\.([^,]+),k=(.+)/)).output
    #expect(try Self.object(parts.1) == ["typ": "JWT", "alg": "ES256"])
    #expect(
      try Self.object(parts.2) == [
        "aud": "https://push.example.net:8443", "exp": 1_700_043_200, "sub": "https://order.example.com",
      ])
    #expect(String(parts.4) == key.publicText)
    let publicKey = try P256.Signing.PublicKey(x963Representation: try Self.bytes(String(parts.4)))
    let signature = try P256.Signing.ECDSASignature(rawRepresentation: try Self.bytes(String(parts.3)))
    #expect(publicKey.isValidSignature(signature, for: Array("\(parts.1).\(parts.2)".utf8)))
  }

  @Test("a push service gets the same token for hours, with a contact that is https")
  func keptToken() throws {
    let key = try #require(VapidKey(VapidKey.draw()))
    func token(_ url: String, hours: Int64) throws -> String {
      try key.authorization(
        for: try OutgoingURL(url), contact: "http://order.example.com", at: Timestamp(millis: hours * 3_600_000))
    }
    let first = try token("https://push.example.net/a", hours: 0)
    #expect(try Self.object(first.split(separator: ".")[1])["sub"] as? String == "https://order.example.com")
    #expect(try token("https://push.example.org/a", hours: 1) != first)
    #expect(try token("https://push.example.net/b", hours: 5) == first)
    let later = try token("https://push.example.net/a", hours: 11)
    #expect(try Self.object(later.split(separator: ".")[1])["exp"] as? Int == 23 * 3600)
  }

  @Test("what guests must answer within minutes wakes their phones")
  func urgency() {
    #expect(
      NoticeKind.allCases.filter(\.isUrgent) == [
        .choose, .deadline, .due, .leftOut, .round, .changed, .ready, .cancelled,
      ])
  }

  private static func object(_ part: Substring) throws -> NSDictionary {
    try #require(JSONSerialization.jsonObject(with: Data(try bytes(String(part)))) as? NSDictionary)
  }
}

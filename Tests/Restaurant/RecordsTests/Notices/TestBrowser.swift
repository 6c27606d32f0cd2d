import Crypto
import Foundation
import JSONText
import RoomCore
import Testing

@testable import Orders
@testable import RecordTypes

/// A browser's side of a subscription: the keys, and reading messages as RFC 8291 says.
struct TestBrowser: Sendable {
  private let key = P256.KeyAgreement.PrivateKey()
  private let secret = Array("a browser's auth".utf8)

  var keys: PushKeys {
    get throws {
      try PushKeys(
        key: Base64URL.text(of: key.publicKey.x963Representation), secret: Base64URL.text(of: secret))
    }
  }

  /// What the browser's page sends to subscribe it.
  func request(
    at url: String, _ kinds: [NoticeKind] = NoticeKind.topics, language: String = "en"
  ) throws -> PushRequest {
    let keys = try keys
    return try PushRequest(
      JSONWriter.object { writer in
        writer.field("endpoint", url)
        writer.key("keys")
        writer.beginObject()
        writer.field("p256dh", keys.key)
        writer.field("auth", keys.secret)
        writer.endObject()
        writer.array("kinds", kinds) { writer, kind in writer.string(kind.rawValue) }
        writer.field("language", language)
      })
  }

  func read(_ message: [UInt8]) throws -> [UInt8] {
    let (salt, sender, text) = (message[..<16], message[21..<86], message[86...])
    try #require(message[16..<21] == [0, 0, 16, 0, 65])
    let shared = try key.sharedSecretFromKeyAgreement(with: P256.KeyAgreement.PublicKey(x963Representation: sender))
      .hkdfDerivedSymmetricKey(
        using: SHA256.self, salt: secret,
        sharedInfo: Array("WebPush: info\0".utf8) + key.publicKey.x963Representation + sender, outputByteCount: 32)
    func derive(_ purpose: String, _ count: Int) -> SymmetricKey {
      HKDF<SHA256>.deriveKey(
        inputKeyMaterial: shared, salt: salt, info: Array("Content-Encoding: \(purpose)\0".utf8),
        outputByteCount: count)
    }
    let nonce = derive("nonce", 12).withUnsafeBytes { Array($0) }
    let box = try AES.GCM.SealedBox(combined: nonce + text)
    let plain = try AES.GCM.open(box, using: derive("aes128gcm", 16))
    let end = try #require(plain.lastIndex { $0 != 0 })
    try #require(plain[end] == 2)
    return Array(plain[..<end])
  }
}

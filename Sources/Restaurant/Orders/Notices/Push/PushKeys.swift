import Crypto
package import RecordTypes
import RoomCore

/// The keys of a browser's subscription, with which messages to it are encrypted (RFC 8291 section 2).
package struct PushKeys: Equatable, Sendable {
  private static let secretBytes = 16

  /// `p256dh` and `auth` of the subscription, in base64url.
  package let (key, secret): (String, String)
  let publicKey: P256.KeyAgreement.PublicKey
  let secretData: [UInt8]

  /// - Throws: `invalid_field`.
  package init(key: String, secret: String) throws(RecordRejection) {
    // Some browsers' libraries add padding.
    let (key, secret) = (String(key.prefix { $0 != "=" }), String(secret.prefix { $0 != "=" }))
    guard let bytes = Base64URL.bytes(of: key),
      let publicKey = try? P256.KeyAgreement.PublicKey(x963Representation: bytes)
    else { throw RecordRejection(.invalidField, "keys.p256dh must be an uncompressed point of P-256 in base64url") }
    guard let data = Base64URL.bytes(of: secret), data.count == Self.secretBytes else {
      throw RecordRejection(.invalidField, "keys.auth must be \(Self.secretBytes) bytes in base64url")
    }
    (self.key, self.secret) = (key, secret)
    (self.publicKey, secretData) = (publicKey, data)
  }

  package static func == (one: PushKeys, other: PushKeys) -> Bool { (one.key, one.secret) == (other.key, other.secret) }
}

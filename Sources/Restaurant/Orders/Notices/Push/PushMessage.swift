package import Crypto

/// A message that only one browser can read, encrypted with `aes128gcm` (RFC 8188) as RFC 8291 says.
package enum PushMessage {
  /// What a message needs that nobody may guess or use twice.
  package struct Chance: Sendable {
    let salt: [UInt8]
    let key: P256.KeyAgreement.PrivateKey

    /// - Parameter salt: 16 bytes.
    package init(salt: [UInt8], key: P256.KeyAgreement.PrivateKey) {
      precondition(salt.count == 16, "a salt of \(salt.count) bytes")
      self.salt = salt
      self.key = key
    }

    /// From the system's random number generator.
    package static func draw() -> Chance {
      Chance(salt: SymmetricKey(size: .bits128).withUnsafeBytes { Array($0) }, key: P256.KeyAgreement.PrivateKey())
    }
  }

  /// The message is one record of this size or smaller. Push services accept no longer messages (RFC 8030 section 7.2).
  private static let recordBytes = 4096
  /// Header, delimiter and authentication tag.
  private static let overhead = 86 + 1 + 16
  package static let maxTextBytes = recordBytes - overhead

  /// - Parameter length: the text is padded to a multiple of it, so that the size says nothing about the text.
  package static func encrypt(_ text: [UInt8], for keys: PushKeys, paddedTo length: Int = 1, _ chance: Chance) throws
    -> [UInt8]
  {
    precondition(text.count <= maxTextBytes, "a push of \(text.count) bytes")
    let (theirs, own) = (keys.publicKey.x963Representation, chance.key.publicKey.x963Representation)
    let shared = try chance.key.sharedSecretFromKeyAgreement(with: keys.publicKey).hkdfDerivedSymmetricKey(
      using: SHA256.self, salt: keys.secretData, sharedInfo: Array("WebPush: info\0".utf8) + theirs + own,
      outputByteCount: 32)
    func derive(_ purpose: String, _ count: Int) -> SymmetricKey {
      HKDF<SHA256>.deriveKey(
        inputKeyMaterial: shared, salt: chance.salt, info: Array("Content-Encoding: \(purpose)\0".utf8),
        outputByteCount: count)
    }
    let nonce = try AES.GCM.Nonce(data: derive("nonce", 12).withUnsafeBytes { Array($0) })
    let padding = min((length - text.count % length) % length, maxTextBytes - text.count)
    let box = try AES.GCM.seal(
      text + [2] + Array(repeating: 0, count: padding), using: derive("aes128gcm", 16), nonce: nonce)
    let size = withUnsafeBytes(of: UInt32(recordBytes).bigEndian) { Array($0) }
    return chance.salt + size + [UInt8(own.count)] + own + box.ciphertext + box.tag
  }
}

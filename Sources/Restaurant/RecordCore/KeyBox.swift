import Crypto
import Foundation

/// Encrypts tenants' keys for payment and voice providers with AES-GCM, so that neither the store nor a backup reveals them.
///
/// The box has its own keys, which are not in the store. The first one encrypts, and all decrypt, so that a new one can be
/// put before an old one.
package struct KeyBox: Sendable {
  private let keys: [SymmetricKey]

  static let minSecretBytes = 32

  /// - Parameter secrets: at least one.
  /// - Returns: nil if there is none, or one is too short.
  package init?(secrets: [String]) {
    guard !secrets.isEmpty, secrets.allSatisfy({ $0.utf8.count >= Self.minSecretBytes }) else { return nil }
    keys = secrets.map { secret in
      HKDF<SHA256>.deriveKey(
        inputKeyMaterial: SymmetricKey(data: Array(secret.utf8)), info: Array("stonepot payment keys".utf8),
        outputByteCount: 32)
    }
  }

  /// - Parameter owner: whose text it is. It can only be opened for the same owner.
  package func seal(_ text: String, of owner: String) throws -> String {
    let box = try AES.GCM.seal(Array(text.utf8), using: keys[0], authenticating: Array(owner.utf8))
    guard let bytes = box.combined else { preconditionFailure("a nonce of another size than the usual one") }
    return bytes.base64EncodedString()
  }

  /// - Returns: nil if none of the keys fits.
  package func open(_ text: String, of owner: String) -> String? {
    guard let data = Data(base64Encoded: text) else { return nil }
    for key in keys {
      do {
        let box = try AES.GCM.SealedBox(combined: data)
        return String(decoding: try AES.GCM.open(box, using: key, authenticating: Array(owner.utf8)), as: UTF8.self)
      } catch {
        // Another key may fit.
      }
    }
    return nil
  }
}

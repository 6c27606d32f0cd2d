import Crypto
import RoomCore

/// Signs data that clients hold, to verify it when they send it back.
package struct Signer: Sendable {
  private let key: SymmetricKey
  /// Signatures for one purpose are invalid for others.
  private let purpose: String

  package init(secret: String, purpose: String) {
    key = SymmetricKey(data: Array(secret.utf8))
    self.purpose = purpose
  }

  package func signature(of fields: [String]) -> String {
    Base64URL.text(of: HMAC<SHA256>.authenticationCode(for: text(of: fields), using: key))
  }

  package func hasSigned(_ fields: [String], as signature: Substring) -> Bool {
    Base64URL.bytes(of: signature).map {
      HMAC<SHA256>.isValidAuthenticationCode($0, authenticating: text(of: fields), using: key)
    } ?? false
  }

  /// Each field with its length, so that different lists give different texts.
  private func text(of fields: [String]) -> [UInt8] {
    Array("\(purpose)\n\(fields.map { "\($0.utf8.count):\($0)" }.joined())".utf8)
  }
}

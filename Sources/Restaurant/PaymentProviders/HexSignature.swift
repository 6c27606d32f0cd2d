import Crypto

/// An HMAC with SHA-256 in hexadecimal, with which providers sign.
enum HexSignature {
  /// Takes the same time for all signatures of the right length.
  static func isValid(_ signature: some StringProtocol, of text: [UInt8], secret: String) -> Bool {
    guard let code = bytes(of: signature) else { return false }
    return HMAC<SHA256>.isValidAuthenticationCode(
      code, authenticating: text, using: SymmetricKey(data: Array(secret.utf8)))
  }

  private static func bytes(of text: some StringProtocol) -> [UInt8]? {
    let digits = text.utf8.compactMap { byte in Character(Unicode.Scalar(byte)).hexDigitValue.map { UInt8($0) } }
    guard digits.count == 2 * SHA256.byteCount, text.utf8.count == digits.count else { return nil }
    return stride(from: 0, to: digits.count, by: 2).map { digits[$0] << 4 | digits[$0 + 1] }
  }
}

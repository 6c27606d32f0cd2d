import NIOSSL
import SwiftASN1
import X509

extension NIOSSLCertificate {
  /// - Throws: if swift-certificates, which is stricter than BoringSSL, cannot read it.
  func parse() throws -> Certificate { try Certificate(derEncoded: toDERBytes()) }

  var parsed: Certificate? { try? parse() }

  /// The earliest expiry from this certificate to its authority, in seconds since 1970. Of several paths the one that
  /// lasts longest counts, and authorities that are on none do not.
  func chainExpiry(issuers: [NIOSSLCertificate]) -> Int {
    guard let own = parsed else { return issuers.map(\.notValidAfter).reduce(notValidAfter, min) }
    if own.publicKey.isValidSignature(own.signature, for: own) { return notValidAfter }
    let others = issuers.filter { $0 != self }
    let signers = others.filter { $0.parsed?.publicKey.isValidSignature(own.signature, for: own) ?? true }
    return min(notValidAfter, signers.map { $0.chainExpiry(issuers: others) }.max() ?? .max)
  }
}

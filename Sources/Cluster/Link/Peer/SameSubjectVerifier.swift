import NIOCore
import NIOSSL
import SwiftASN1
import X509

/// Verifies peers while two authorities have one subject, as an old and a new one often do.
///
/// For a certificate without an authority key identifier, BoringSSL only tries the first authority of that name.
/// swift-certificates tries each.
struct SameSubjectVerifier: Sendable {
  /// The number of possible paths grows fast with the certificates that a peer sends.
  private static let maxIntermediates = 4

  private let roots: CertificateStore

  /// Nil if all subjects differ.
  ///
  /// - Throws: if only BoringSSL can read a certificate.
  init?(authorities: [NIOSSLCertificate], own: NIOSSLCertificate) throws {
    guard authorities.count > 1 else { return nil }
    let parsed = try authorities.map { try $0.parse() }
    guard Set(parsed.map(\.subject)).count < Set(parsed).count else { return nil }
    _ = try own.parse()
    roots = CertificateStore(parsed)
  }

  func callback(peerIsServer: Bool) -> NIOSSLCustomVerificationCallback {
    { chain, promise in
      guard let leaf = chain.first?.parsed else { return promise.succeed(.failed) }
      let intermediates = CertificateStore(chain.dropFirst().prefix(Self.maxIntermediates).compactMap(\.parsed))
      Task(executorPreference: LoopExecutor(promise.futureResult.eventLoop)) {
        var verifier = Verifier(rootCertificates: roots) {
          RFC5280Policy()
          UsagePolicy(usage: peerIsServer ? .serverAuth : .clientAuth)
        }
        switch await verifier.validate(leaf: leaf, intermediates: intermediates) {
        case .validCertificate: promise.succeed(.certificateVerified)
        case .couldNotValidate: promise.succeed(.failed)
        }
      }
    }
  }
}

/// What BoringSSL checks beyond `RFC5280Policy`. That alone lets a process sign others with its version 1 certificate.
private struct UsagePolicy: VerifierPolicy {
  let usage: ExtendedKeyUsage.Usage
  let verifyingCriticalExtensions: [ASN1ObjectIdentifier] = [
    .X509ExtensionID.extendedKeyUsage, .X509ExtensionID.subjectAlternativeName,
  ]

  func chainMeetsPolicyRequirements(chain: UnverifiedCertificateChain) -> PolicyEvaluationResult {
    do {
      let isAllowed =
        try chain.allSatisfy { try $0.extensions.extendedKeyUsage?.contains(usage) ?? true }
        && chain.dropFirst().allSatisfy { try $0.extensions.keyUsage?.keyCertSign ?? true }
        && chain.dropFirst().allSatisfy { $0.version == .v3 || ($0 == chain.last && $0.subject == $0.issuer) }
      return isAllowed ? .meetsPolicy : .failsToMeetPolicy(reason: "a certificate is not meant for this use")
    } catch {
      return .failsToMeetPolicy(reason: "\(error)")
    }
  }
}

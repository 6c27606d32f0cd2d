import NIOSSL
import Synchronization

/// The certificate for TLS between processes.
package typealias PeerCertificate = ReplaceableFiles<PeerCredentials.TLS>

/// The cluster's shared secrets.
package typealias PeerSecrets = ReplaceableFiles<[[UInt8]]>

/// How peers authenticate: shared secrets, certificates, or both. Both may be replaced while the process runs, and open
/// connections stay.
package final class PeerCredentials: Sendable {
  /// Mutual TLS. All certificates are signed by the cluster's own authority, which signs nothing else, so their names
  /// are not checked.
  package struct TLS: Sendable {
    let server: NIOSSLContext
    let client: NIOSSLContext
    /// Without one, the TLS library verifies peers.
    let verifier: Result<SameSubjectVerifier?, any Error>
    /// The earliest expiry from the process's own certificate to its authority, in seconds since 1970.
    let expirySeconds: Double
  }

  struct Current: Sendable {
    /// This process uses the first one; peers may use any.
    var secrets: [[UInt8]]
    var tls: TLS?
  }

  private let current: Mutex<Current>
  private let secretFile: PeerSecrets?
  private let certificate: PeerCertificate?

  /// - Parameters:
  ///   - secrets: this process uses the first one; peers may use any. To rotate, add the new secret at the end
  ///     everywhere, then move it to the front, then remove the old one.
  ///   - tls: nil for plain TCP.
  package init(secrets: [[UInt8]] = [], tls: TLS? = nil) {
    current = Mutex(Current(secrets: secrets, tls: tls))
    secretFile = nil
    certificate = nil
  }

  /// - Parameters:
  ///   - secrets: fixed secrets, if there is no file.
  ///   - certificate: nil for plain TCP.
  package init(secrets: [[UInt8]] = [], secretFile: PeerSecrets? = nil, certificate: PeerCertificate?) {
    current = Mutex(Current(secrets: secretFile?.value ?? secrets, tls: certificate?.value))
    self.secretFile = secretFile
    self.certificate = certificate
  }

  /// Takes effect with the next connection.
  package func replace(secrets: [[UInt8]], tls: TLS?) {
    current.withLock { $0 = Current(secrets: secrets, tls: tls) }
  }

  /// Uses the certificate's files from the next connection on if they have changed and are valid. Blocks.
  func reloadCertificate() -> FileReloading { reload(certificate) { $0.tls = $1 } }

  /// The same for the file with the secrets.
  func reloadSecrets() -> FileReloading { reload(secretFile) { $0.secrets = $1 } }

  private func reload<Value>(
    _ files: ReplaceableFiles<Value>?, _ use: (inout Current, Value) -> Void
  ) -> FileReloading {
    guard let files else { return .unchanged }
    let outcome = files.reload()
    if outcome == .replaced { current.withLock { use(&$0, files.value) } }
    return outcome
  }

  var certificateDefect: UnusableFiles? { certificate?.defect }

  var now: Current { current.withLock { $0 } }

  package var sharedSetting: SharedSetting {
    let secrets = now.secrets
    return SharedSetting("--peer-secret", key: secrets.first, accepting: secrets)
  }

  /// Whether peers are authenticated, so that connections may leave the machine.
  package var protect: Bool { current.withLock { $0.tls != nil || !$0.secrets.isEmpty } }
}

extension PeerCertificate {
  /// - Parameters:
  ///   - certificatePath: a PEM file with the process's own certificate first.
  ///   - keyPath: a PEM file with its key.
  ///   - authorityPath: a PEM file with the certificates that sign the peers'.
  package convenience init(
    certificatePath: String, keyPath: String, authorityPath: String
  ) throws(UnusableFiles) {
    try self.init([certificatePath, keyPath, authorityPath]) { contents throws(UnusableFiles) in
      do {
        let certificates = try NIOSSLCertificate.fromPEMBytes(contents[0])
        guard let own = certificates.first else {
          throw UnusableFiles("\(certificatePath) contains no PEM certificate")
        }
        let chain = certificates.map { NIOSSLCertificateSource.certificate($0) }
        let key = NIOSSLPrivateKeySource.privateKey(try NIOSSLPrivateKey(bytes: contents[1], format: .pem))
        let roots = try NIOSSLCertificate.fromPEMBytes(contents[2])
        let authorities = NIOSSLTrustRoots.certificates(roots)
        var server = TLSConfiguration.makeServerConfigurationWithMTLS(
          certificateChain: chain, privateKey: key, trustRoots: authorities)
        server.minimumTLSVersion = .tlsv13
        var client = TLSConfiguration.makeClientConfiguration()
        client.minimumTLSVersion = .tlsv13
        client.certificateChain = chain
        client.privateKey = key
        client.trustRoots = authorities
        // Peers have changing addresses. The authority's signature identifies them.
        client.certificateVerification = .noHostnameVerification
        return PeerCredentials.TLS(
          server: try NIOSSLContext(configuration: server), client: try NIOSSLContext(configuration: client),
          verifier: Result { try SameSubjectVerifier(authorities: roots, own: own) },
          expirySeconds: Double(own.chainExpiry(issuers: certificates + roots)))
      } catch let error as UnusableFiles {
        throw error
      } catch {
        throw UnusableFiles(
          "\(certificatePath), \(keyPath) and \(authorityPath) cannot be used for peers: \(error)")
      }
    } test: { tls in
      tls.handshakeFailure(with: tls).map { reason in
        UnusableFiles("\(certificatePath) fails a test handshake with \(authorityPath): \(reason)")
      }
    }
  }
}

extension PeerSecrets {
  /// The minimum length of a secret, in bytes.
  package static var minBytes: Int { 16 }

  /// - Parameter path: a file with one secret per line. This process uses the first one; peers may use any.
  package convenience init(path: String) throws(UnusableFiles) {
    try self.init([path]) { contents throws(UnusableFiles) in
      let lines = contents[0].split { $0 == UInt8(ascii: "\n") || $0 == UInt8(ascii: "\r") }.map(Array.init)
      guard !lines.isEmpty else { throw UnusableFiles("\(path) holds no secret") }
      guard lines.allSatisfy({ $0.count >= Self.minBytes }) else {
        throw UnusableFiles("\(path) holds a secret of less than \(Self.minBytes) bytes")
      }
      return lines.flatMap { $0.spellings(minBytes: Self.minBytes) }
    }
  }
}

import Foundation
package import Link
import NIOCore
import NIOSSL

/// The certificate and key for clients' connections.
package typealias ServerCertificate = ReplaceableFiles<ServerTLS>

package struct ServerTLS: Sendable {
  let context: NIOSSLContext
  /// Offers only HTTP/1.1.
  let contextForHTTP1: NIOSSLContext
  let chain: [NIOSSLCertificate]

  /// The earliest expiry in the chain, in seconds since 1970. What has expired beyond the issuer is not needed.
  var expirySeconds: Double {
    let needed = chain.prefix(2) + chain.dropFirst(2).filter { $0.notValidAfter > time(nil) }
    return Double(needed.map(\.notValidAfter).reduce(.max, min))
  }
}

extension ServerCertificate {
  /// - Parameters:
  ///   - certificatePath: a PEM file with the server's certificate first, then the intermediate ones.
  ///   - keyPath: a PEM file with the unencrypted key.
  package convenience init(certificatePath: String, keyPath: String) throws(UnusableFiles) {
    try self.init([certificatePath, keyPath]) { contents throws(UnusableFiles) in
      let chain = try parsed(certificatePath, "PEM certificate") { try NIOSSLCertificate.fromPEMBytes(contents[0]) }
      guard !chain.isEmpty else { throw UnusableFiles("\(certificatePath) contains no PEM certificate") }
      let key = try parsed(keyPath, "unencrypted PEM key") {
        try NIOSSLPrivateKey(bytes: contents[1], format: .pem)
      }
      var configuration = TLSConfiguration.makeServerConfiguration(
        certificateChain: chain.map { .certificate($0) }, privateKey: .privateKey(key))
      configuration.minimumTLSVersion = .tlsv12
      // Closing need not wait for the client's `close_notify` (RFC 8446 section 6.1), which many never send.
      configuration.shutdownTimeout = .milliseconds(200)
      func context(_ protocols: String...) throws -> NIOSSLContext {
        configuration.applicationProtocols = protocols
        return try NIOSSLContext(configuration: configuration)
      }
      do {
        return ServerTLS(
          context: try context(ApplicationProtocol.http2, ApplicationProtocol.http1),
          contextForHTTP1: try context(ApplicationProtocol.http1), chain: chain)
      } catch {
        throw UnusableFiles("the key \(keyPath) does not match the certificate \(certificatePath): \(error)")
      }
    } test: { tls in
      // Beyond the issuer, clients may know another path.
      let (needed, now) = (tls.chain.prefix(2), time(nil))
      if needed.contains(where: { $0.notValidAfter < now }) {
        return UnusableFiles("a certificate in \(certificatePath) has expired")
      }
      return needed.contains { $0.notValidBefore > now }
        ? UnusableFiles("a certificate in \(certificatePath) is not valid yet") : nil
    }
  }
}

private func parsed<Value>(_ path: String, _ what: String, _ parse: () throws -> Value) throws(UnusableFiles) -> Value {
  do {
    return try parse()
  } catch {
    throw UnusableFiles("\(path) contains no \(what): \(error)")
  }
}

/// Names for protocol negotiation during the handshake (ALPN, RFC 7301).
enum ApplicationProtocol {
  static let http1 = "http/1.1"
  static let http2 = "h2"
}

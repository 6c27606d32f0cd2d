import NIOCore
import NIOSSL

/// TLS with a receiver that is identified by its host name.
///
/// NIOSSL also accepts a certificate for the IP address that it connected to. Then whoever can forge a DNS answer would
/// only need a certificate for their own address. So the names in the certificate are checked here as well.
enum NamedPeer {
  struct Stranger: Error, CustomStringConvertible {
    let host: String
    var description: String { "the certificate is not for \(host)" }
  }

  static func handler(_ context: NIOSSLContext, host: String) throws -> NIOSSLClientHandler {
    // For a receiver without a name, NIOSSL checks the address.
    if (try? SocketAddress(ipAddress: host, port: 0)) != nil {
      return try NIOSSLClientHandler(context: context, serverHostname: nil)
    }
    return try NIOSSLClientHandler._makeSSLClientHandler(context: context, serverHostname: host) {
      certificate, channel in
      channel.eventLoop.makeCompletedFuture {
        let names = certificate._subjectAlternativeNames().filter { $0.nameType == .dnsName }
        guard names.contains(where: { Self.isName(String(decoding: $0.contents, as: UTF8.self), of: host) }) else {
          throw Stranger(host: host)
        }
      }
    }
  }

  /// RFC 9525: equal except for case, or `*` as the first label with at least two more.
  static func isName(_ pattern: String, of host: String) -> Bool {
    let (pattern, host) = (pattern.lowercased(), host.hasSuffix(".") ? host.dropLast().lowercased() : host.lowercased())
    if pattern == host { return true }
    guard pattern.hasPrefix("*."), let dot = host.firstIndex(of: "."), dot > host.startIndex else { return false }
    let rest = host[dot...].dropFirst()
    return rest.contains(".") && rest == pattern.dropFirst(2)
  }
}

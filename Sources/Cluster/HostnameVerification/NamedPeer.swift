package import NIOCore
package import NIOSSL
import NIOTLS
import SwiftASN1

/// TLS with a receiver that is identified by its host name.
///
/// NIOSSL also accepts a certificate for the IP address that it connected to. Then whoever can forge a DNS answer would
/// only need a certificate for their own address. So the names in the certificate are checked here as well,
/// and nothing is written or read before that.
package final class NamedPeer: ChannelDuplexHandler {
  package typealias InboundIn = NIOAny
  package typealias OutboundIn = NIOAny

  package struct Stranger: Error, CustomStringConvertible {
    let host: String
    package var description: String { "the certificate is not for \(host)" }
  }

  private let host: String
  private var isVerified = false
  private var heldWrites: [(data: NIOAny, promise: EventLoopPromise<Void>?)] = []

  private init(host: String) { self.host = host }

  package static func handlers(_ context: NIOSSLContext, host: String) throws -> [any ChannelHandler] {
    // For a receiver without a name, NIOSSL checks the address.
    if (try? SocketAddress(ipAddress: host, port: 0)) != nil {
      return [try NIOSSLClientHandler(context: context, serverHostname: nil)]
    }
    return [try NIOSSLClientHandler(context: context, serverHostname: host), NamedPeer(host: host)]
  }

  package func write(context: ChannelHandlerContext, data: NIOAny, promise: EventLoopPromise<Void>?) {
    if isVerified { context.write(data, promise: promise) } else { heldWrites.append((data, promise)) }
  }

  package func channelRead(context: ChannelHandlerContext, data: NIOAny) {
    if isVerified { context.fireChannelRead(data) }
  }

  package func userInboundEventTriggered(context: ChannelHandlerContext, event: Any) {
    if case .handshakeCompleted? = event as? TLSUserEvent {
      do {
        let certificate = try context.pipeline.syncOperations.nioSSL_peerCertificate()?.toDERBytes()
        let names = try certificate.map(Self.dnsNames) ?? []
        guard names.contains(where: { Self.isName($0, of: host) }) else { throw Stranger(host: host) }
      } catch {
        context.fireErrorCaught(error)
        return context.close(promise: nil)
      }
      isVerified = true
      for (data, promise) in exchange(&heldWrites, with: []) { context.write(data, promise: promise) }
      context.flush()
    }
    context.fireUserInboundEventTriggered(event)
  }

  package func handlerRemoved(context: ChannelHandlerContext) {
    for (_, promise) in exchange(&heldWrites, with: []) { promise?.fail(ChannelError.ioOnClosedChannel) }
  }

  /// The subject's alternative names; RFC 5280 sections 4.1 and 4.2.1.6.
  ///
  /// swift-certificates would refuse the whole certificate for an algorithm that only BoringSSL knows.
  private static func dnsNames(of certificate: [UInt8]) throws -> [String] {
    func children(_ node: ASN1Node?) -> [ASN1Node] {
      if case .constructed(let nodes)? = node?.content { Array(nodes) } else { [] }
    }
    func tag(_ number: UInt) -> ASN1Identifier { ASN1Identifier(tagWithNumber: number, tagClass: .contextSpecific) }

    let fields = children(children(try BER.parse(certificate)).first)
    let extensions = children(children(fields.first { $0.identifier == tag(3) }).first).map(children)
    let found = try extensions.first {
      try $0.first.map { try ASN1ObjectIdentifier(berEncoded: $0) } == [2, 5, 29, 17]
    }
    guard case .primitive(let names)? = found?.last?.content else { return [] }
    return children(try BER.parse(names)).compactMap { name in
      guard name.identifier == tag(2), case .primitive(let bytes) = name.content else { return nil }
      return String(decoding: bytes, as: UTF8.self)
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

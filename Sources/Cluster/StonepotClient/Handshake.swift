import NIOCore
import NIOHTTP1
import NIOSSL
import NIOTLS

/// Sends the upgrade request, and reads the response if it is a refusal.
final class Handshake: ChannelInboundHandler, RemovableChannelHandler {
  typealias InboundIn = HTTPClientResponsePart
  typealias OutboundOut = HTTPClientRequestPart

  private let request: HTTPRequestHead
  private let endpoint: Endpoint
  private let end: (Ending) -> Void
  private var response: HTTPResponseHead?
  private var body: [UInt8] = []

  init(_ request: HTTPRequestHead, at endpoint: Endpoint, end: @escaping (Ending) -> Void) {
    (self.request, self.endpoint, self.end) = (request, endpoint, end)
  }

  func handlerAdded(context: ChannelHandlerContext) { if endpoint.tls == nil { sendRequest(context) } }

  func userInboundEventTriggered(context: ChannelHandlerContext, event: Any) {
    guard case .handshakeCompleted? = event as? TLSUserEvent else { return }
    do {
      // NIOSSL also accepts a certificate for the IP address, which whoever forges a DNS response can have.
      let certificate = try context.pipeline.syncOperations.nioSSL_peerCertificate()
      let names = certificate?._subjectAlternativeNames().filter { $0.nameType == .dnsName } ?? []
      guard endpoint.isNamed(by: names.map { String(decoding: $0.contents, as: UTF8.self) }) else {
        return end(.failed("the certificate is not for \(endpoint.host)"))
      }
      sendRequest(context)
    } catch {
      end(.failed("\(error)"))
    }
  }

  private func sendRequest(_ context: ChannelHandlerContext) {
    context.write(Self.wrapOutboundOut(.head(request)), promise: nil)
    context.writeAndFlush(Self.wrapOutboundOut(.end(nil)), promise: nil)
  }

  func channelRead(context: ChannelHandlerContext, data: NIOAny) {
    switch Self.unwrapInboundIn(data) {
    case .head(let head): response = head
    case .body(let part): body += part.readableBytesView.prefix(Limits.maxRefusalBytes - body.count)
    case .end:
      let seconds = response?.headers.first(name: "Retry-After").flatMap { UInt32($0) } ?? 0
      end(.notUpgraded(status: response?.status.code ?? 0, body: body, retryAfter: .seconds(seconds)))
    }
  }

  func channelInactive(context: ChannelHandlerContext) { end(.failed("the connection was closed before the upgrade")) }

  func errorCaught(context: ChannelHandlerContext, error: any Error) { end(.failed("\(error)")) }
}

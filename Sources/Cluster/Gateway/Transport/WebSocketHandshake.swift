import Crypto
import Foundation
import NIOCore
import NIOHTTP1

/// The server's part of the opening handshake (RFC 6455 section 4.2.2).
enum WebSocketHandshake {
  private static let magic = "258EAFA5-E914-47DA-95CA-C5AB0DC85B11"

  /// The response to a request that `UpgradeAdmission` has accepted.
  static func response(to request: HTTPRequestHead, allocator: ByteBufferAllocator) -> ByteBuffer {
    let key = request.headers.first(name: "Sec-WebSocket-Key") ?? ""
    let accepted = Data(Insecure.SHA1.hash(data: Array((key + magic).utf8))).base64EncodedString()
    var response = allocator.buffer(capacity: 256)
    response.writeStaticString("HTTP/1.1 101 Switching Protocols\r\nupgrade: websocket\r\nconnection: upgrade\r\n")
    response.writeString("sec-websocket-accept: \(accepted)\r\n")
    let offered = request.headers[canonicalForm: "sec-websocket-protocol"].map(String.init)
    if let chosen = Subprotocol.choose(from: offered) {
      response.writeString("sec-websocket-protocol: \(chosen)\r\n")
    }
    response.writeStaticString("\r\n")
    return response
  }
}

extension SessionHub {
  /// Creates the handler of a new WebSocket. It counts in its room from now on until it leaves its pipeline, so it must
  /// be added to one.
  ///
  /// - Parameter isFirst: whether nothing was written to the channel before.
  func webSocket(
    for request: HTTPRequestHead, _ upgrade: AdmittedUpgrade, on channel: any Channel, isFirst: Bool
  ) -> WebSocketConnection {
    upgrade.place?.keep(whileOpen: channel)
    let greeting = WebSocketConnection.Greeting(
      response: WebSocketHandshake.response(to: request, allocator: channel.allocator), isFirst: isFirst)
    let index = loopIndex(of: channel.eventLoop)
    let (application, maxBytes, limitsFrames): (any WebSocketApplication, Int, Bool) =
      switch upgrade.target {
      case .room(let entry): (RoomSession(entry: entry, hub: self, loopIndex: index), settings.maxMessageBytes, true)
      case .socket(let socket, let identity): (socket.makeHandler(identity, self, index), socket.maxMessageBytes, true)
      case .echo: (EchoApplication(), settings.maxEchoBytes, false)
      }
    return WebSocketConnection(
      application: application, greeting: greeting, maxMessageBytes: maxBytes, limitsFrames: limitsFrames,
      loopContext: loops[index].onLoop, metrics: metrics)
  }
}

import HTTPTypes
import Hummingbird
import NIOCore
import NIOHTTPTypes

/// Writes a response to a channel. A body that is given as a whole is sent together with the head and the end.
struct ResponseParts: ResponseBodyWriter {
  private let channel: any Channel
  private let length: Int?
  private var waiting: [HTTPResponsePart]

  init(_ response: Response, to channel: any Channel) {
    self.channel = channel
    length = response.body.contentLength
    waiting = [.head(response.head)]
  }

  mutating func write(_ buffer: ByteBuffer) async throws {
    let isWhole = waiting.count == 1 && buffer.readableBytes == length
    waiting.append(.body(buffer))
    if isWhole { return }
    let (channel, parts) = (channel, waiting)
    waiting = []
    // Waits until it is sent, so that a slow client slows down who writes.
    try await channel.eventLoop.flatSubmit { Self.write(parts, to: channel) }.get()
  }

  consuming func finish(_ trailers: HTTPFields?) async throws {
    let (channel, parts) = (channel, waiting + [.end(trailers)])
    channel.eventLoop.execute { _ = Self.write(parts, to: channel) }
  }

  private static func write(_ parts: [HTTPResponsePart], to channel: any Channel) -> EventLoopFuture<Void> {
    for part in parts.dropLast() { channel.write(part, promise: nil) }
    return parts.last.map { channel.writeAndFlush($0) } ?? channel.eventLoop.makeSucceededVoidFuture()
  }
}

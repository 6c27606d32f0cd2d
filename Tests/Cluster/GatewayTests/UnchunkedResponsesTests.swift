import NIOCore
import NIOEmbedded
import NIOHTTP1
import Testing

@testable import Gateway

@Suite("Streams without chunks")
struct UnchunkedResponsesTests {
  private final class CloseRecorder: ChannelOutboundHandler {
    typealias OutboundIn = NIOAny
    var modes: [CloseMode] = []

    func close(context: ChannelHandlerContext, mode: CloseMode, promise: EventLoopPromise<Void>?) { modes.append(mode) }
  }

  @Test("only a complete one ends with a half close", arguments: [true, false])
  func end(isComplete: Bool) throws {
    let recorder = CloseRecorder()
    let channel = EmbeddedChannel(handlers: [recorder, UnchunkedResponses()])
    try channel.writeInbound(HTTPServerRequestPart.head(HTTPRequestHead(version: .http1_0, method: .GET, uri: "/")))
    try channel.writeOutbound(HTTPServerResponsePart.head(HTTPResponseHead(version: .http1_1, status: .ok)))
    if isComplete {
      try channel.writeOutbound(HTTPServerResponsePart.end(nil))
    } else {
      channel.close(mode: .output, promise: nil)
    }
    #expect(recorder.modes == [isComplete ? .output : .all])
  }
}

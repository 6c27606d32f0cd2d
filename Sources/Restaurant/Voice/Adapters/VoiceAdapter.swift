import Foundation
import JSONText
import NIOCore

/// One provider's side of one connection: it translates, and keeps the provider's rules of order. Whatever outlives a
/// connection or needs the time is in `ConversationMachine`.
protocol VoiceAdapter {
  /// Samples per second.
  var inputRate: Int { get }
  /// Whether input must wait while calls have no results.
  var waitsForResults: Bool { get }

  /// The first message. Nothing else is sent before `ready`.
  func setupMessage(_ options: SetupOptions) -> [UInt8]
  mutating func send(_ command: AdapterCommand, _ output: inout AdapterOutput)
  mutating func read(_ message: JSONTree, _ output: inout AdapterOutput)
}

/// Both providers speak at this rate, in samples per second.
let outputRate = 24_000

/// What differs between the connections of a conversation.
struct SetupOptions: Equatable {
  /// Names the session to resume.
  var handle: String?
  /// Whether tools keep their `behavior`. Not after a refused setup, as thinking models refuse tools that block, and not on
  /// Vertex before Gemini 3.8, where the field is reported to break calls.
  var mayBlock = true
}

enum AdapterCommand: Equatable {
  case audio(ByteBuffer)
  case speechBegan, speechEnded
  /// A message in the guest's role.
  case text(String, wantsAnswer: Bool)
  /// The rest of the agent's turn is not wanted.
  case stop
  /// So much was played of the turn that was last stopped or interrupted.
  case heard(millis: Int)
  /// For all calls that wait.
  case results([FunctionResult], wantsAnswer: Bool)
  /// The wait for a rate limit is over.
  case retry
}

enum AdapterSignal: Equatable {
  case ready
  case audio(ByteBuffer)
  /// The next words of an utterance.
  case words(Speaker, String)
  /// An utterance is complete; with its whole text if the provider gives that.
  case utterance(Speaker, String?)
  /// The provider waits for the guest to finish.
  case listening
  case guestSpoke
  case guestSpokeEarlier(audioBytesAgo: Int)
  /// The model works on an answer.
  case answering
  case interrupted
  case turnEnded
  case calls([FunctionCall])
  case cancelled(ids: [String])
  case resumable(handle: String)
  case goAway(within: TimeAmount)
  /// Something was wrong, but the connection goes on.
  case complaint(String)
  /// The response has failed, but the session lives on. It is requested again at `retry`.
  case rateLimited(ProviderFault)
  case failed(ProviderFault)
}

struct AdapterOutput {
  /// JSON for the provider.
  var messages: [ByteBuffer] = []
  var signals: [AdapterSignal] = []

  mutating func send(_ json: [UInt8]) { messages.append(ByteBuffer(bytes: json)) }
  mutating func send(_ fields: (inout JSONWriter) -> Void) { send(JSONWriter.object(fields)) }

  /// Audio is nearly all that is sent, and base64 needs no escapes. So it goes between two fixed texts.
  mutating func send(audio: ByteBuffer, after head: StaticString, before tail: StaticString) {
    let encoded = audio.withUnsafeReadableBytes { Data($0) }.base64EncodedData()
    var message = ByteBufferAllocator().buffer(
      capacity: head.utf8CodeUnitCount + encoded.count + tail.utf8CodeUnitCount)
    message.writeStaticString(head)
    encoded.withUnsafeBytes { _ = message.writeBytes($0) }
    message.writeStaticString(tail)
    messages.append(message)
  }

  /// - Returns: the number of bytes.
  mutating func play(base64 text: String?) -> Int {
    guard let data = text.flatMap({ Data(base64Encoded: $0) }) else {
      signals.append(.complaint("audio that is not base64"))
      return 0
    }
    var audio = ByteBufferAllocator().buffer(capacity: data.count)
    data.withUnsafeBytes { _ = audio.writeBytes($0) }
    signals.append(.audio(audio))
    return data.count
  }
}

extension JSONTree {
  var fields: [String: JSONTree] { if case .object(let fields) = self { fields } else { [:] } }
}

extension JSONWriter {
  /// Writes nothing if the value is nil.
  mutating func field(_ name: StaticString, tree: JSONTree?) {
    guard let tree else { return }
    key(name)
    tree.write(to: &self)
  }
}

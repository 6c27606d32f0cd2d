import JSONText
import NIOCore

/// OpenAI Realtime, and other servers that speak it.
///
/// Calls are taken from `response.done`, when it is known whether the response was cancelled. So a cancelled call has
/// never run.
struct OpenAIAdapter: VoiceAdapter {
  private enum Response: Equatable {
    case none
    /// `response.create` was sent with this id.
    case requested(String)
    case running
  }

  /// A message of the agent, and how much audio it has.
  private struct Item {
    let id: String
    var bytes = 0
  }

  private static let bytesPerMilli = 48
  /// Less cannot be committed.
  private static let minCommitBytes = 100 * bytesPerMilli
  private static let maxItems = 32

  let inputRate = 24_000
  let waitsForResults = false

  private let endpoint: VoiceEndpoint
  private let setup: ConversationSetup
  private let declarations: JSONTree
  private var isReady = false
  private var response = Response.none
  private var requests = 0
  /// A response is requested as soon as none runs, all calls have results, and the guest is silent.
  private var wantsResponse = false
  private var awaitsResults = false
  private var isRateLimited = false
  private var isGuestSpeaking = false
  private var uncommittedBytes = 0
  /// The rest of the present response is dropped.
  private var isMuted = false
  /// The agent's last turn. It has several responses if tools are called.
  private var items: [Item] = []
  private var isTurnOver = true
  /// The turn that was interrupted, until it is known how much of it was heard.
  private var cutItems: [Item] = []

  init(endpoint: VoiceEndpoint, setup: ConversationSetup, declarations: JSONTree) {
    (self.endpoint, self.setup, self.declarations) = (endpoint, setup, declarations)
  }

  func setupMessage(_ options: SetupOptions) -> [UInt8] {
    let pcm = { (writer: inout JSONWriter) in
      writer.field("type", word: "audio/pcm")
      writer.field("rate", outputRate)
    }
    return JSONWriter.object { writer in
      writer.field("type", word: "session.update")
      writer.object("session") { writer in
        writer.field("type", word: "realtime")
        writer.field("instructions", tree: declarations["session"]?["instructions"])
        writer.field("tools", tree: declarations["session"]?["tools"])
        writer.field("tool_choice", tree: declarations["session"]?["tool_choice"])
        writer.object("audio") { writer in
          writer.object("input") { writer in
            writer.object("format", pcm)
            writer.object("noise_reduction") { $0.field("type", word: "near_field") }
            writer.object("transcription") { writeTranscription(&$0) }
            writer.field("turn_detection", tree: setup.isPushToTalk ? .null : .object(["type": .string("server_vad")]))
          }
          writer.object("output") { writer in
            writer.object("format", pcm)
            writer.field("voice", endpoint.voice)
          }
        }
      }
    }
  }

  private func writeTranscription(_ writer: inout JSONWriter) {
    writer.field("model", endpoint.captionModel)
    // Only codes of ISO 639-1 are known.
    let language = setup.language.map { $0.prefix { $0 != "-" }.lowercased() }.flatMap { $0.count == 2 ? $0 : nil }
    guard endpoint.captionModel.hasPrefix("gpt-transcribe") else { return writer.field("language", language) }
    if let language { writer.array("languages", [language]) { $0.string($1) } }
    let keywords = setup.keywords.filter { !$0.isEmpty && !$0.contains { $0.isNewline || $0 == "<" || $0 == ">" } }
    if !keywords.isEmpty { writer.array("keywords", keywords) { $0.string($1) } }
  }

  // MARK: - To OpenAI

  mutating func send(_ command: AdapterCommand, _ output: inout AdapterOutput) {
    switch command {
    case .audio(let audio):
      uncommittedBytes += audio.readableBytes
      output.send(audio: audio, after: #"{"type":"input_audio_buffer.append","audio":""#, before: #""}"#)
    case .speechBegan: isGuestSpeaking = true
    case .speechEnded where setup.isPushToTalk:
      isGuestSpeaking = false
      guard uncommittedBytes >= Self.minCommitBytes else { break }
      (uncommittedBytes, wantsResponse) = (0, true)
      output.send { $0.field("type", word: "input_audio_buffer.commit") }
      output.signals.append(.guestSpoke)
    case .speechEnded:
      // The server notices the end of speech only by the silence after it.
      if isGuestSpeaking { send(.audio(ByteBuffer(repeating: 0, count: 1000 * Self.bytesPerMilli)), &output) }
    case .text(let text, let wantsAnswer):
      wantsResponse = wantsResponse || wantsAnswer
      output.send { writer in
        writer.field("type", word: "conversation.item.create")
        writer.object("item") { writer in
          writer.field("type", word: "message")
          // Also for notes: some servers take a message of the system for new instructions.
          writer.field("role", word: "user")
          writer.objects("content", [text]) { writer, text in
            writer.field("type", word: "input_text")
            writer.field("text", text)
          }
        }
      }
    case .stop:
      if response != .none, !isMuted { output.send { $0.field("type", word: "response.cancel") } }
      wantsResponse = false
      cutTurn()
    case .retry: isRateLimited = false
    case .heard(let millis): truncate(at: millis, &output)
    case .results(let results, let wantsAnswer):
      for result in results { output.send(result.openAIMessage) }
      (awaitsResults, wantsResponse) = (false, wantsResponse || wantsAnswer)
    }
    requestResponse(&output)
  }

  private mutating func requestResponse(_ output: inout AdapterOutput) {
    guard wantsResponse, response == .none, !awaitsResults, !isGuestSpeaking, !isRateLimited else { return }
    requests += 1
    let id = "create_\(requests)"
    (wantsResponse, response) = (false, .requested(id))
    output.send { writer in
      writer.field("type", word: "response.create")
      writer.field("event_id", id)
    }
  }

  private mutating func cutTurn() {
    if !items.isEmpty { cutItems = items }
    (items, isTurnOver, isMuted) = ([], true, response != .none)
  }

  /// Tells the model what was not heard. Truncating at 0 ms or beyond the audio is an error.
  private mutating func truncate(at millis: Int, _ output: inout AdapterOutput) {
    defer { cutItems = [] }
    // A player that had finished may say 0, too.
    guard millis > 0 else { return }
    var left = millis
    for item in cutItems {
      let (length, end) = (item.bytes / Self.bytesPerMilli, max(left, 1))
      left -= length
      guard end < length else { continue }
      output.send { writer in
        writer.field("type", word: "conversation.item.truncate")
        writer.field("item_id", item.id)
        writer.field("content_index", 0)
        writer.field("audio_end_ms", end)
      }
    }
  }

  // MARK: - From OpenAI

  mutating func read(_ message: JSONTree, _ output: inout AdapterOutput) {
    switch message["type"]?.text {
    case "session.updated":
      isReady = true
      output.signals.append(.ready)
    case "response.output_audio.delta" where !isMuted:
      note(audioBytes: output.play(base64: message["delta"]?.text), of: message["item_id"]?.text)
    case "response.output_audio_transcript.delta" where !isMuted:
      output.signals.append(.words(.agent, message["delta"]?.text ?? ""))
    case "response.output_audio_transcript.done" where !isMuted:
      output.signals.append(.utterance(.agent, message["transcript"]?.text))
    case "conversation.item.input_audio_transcription.completed":
      let text = message["transcript"]?.text ?? ""
      output.signals.append(.utterance(.guest, text))
      // Some servers do not answer a noise.
      if text.isEmpty, response == .none, !awaitsResults { output.signals.append(.turnEnded) }
    // Some servers detect speech even when they are told not to.
    case "input_audio_buffer.speech_started" where !setup.isPushToTalk:
      isGuestSpeaking = true
      cutTurn()
      output.signals += [.interrupted, .listening]
    case "input_audio_buffer.speech_stopped" where !setup.isPushToTalk:
      // The server begins a response by itself.
      (isGuestSpeaking, wantsResponse) = (false, false)
      output.signals.append(.guestSpoke)
    case "response.created":
      response = .running
      if !isMuted { output.signals.append(.answering) }
    case "response.done": finish(message["response"], &output)
    case "error": read(error: message["error"], &output)
    default: break
    }
    requestResponse(&output)
  }

  private mutating func note(audioBytes: Int, of id: String?) {
    if isTurnOver { (items, isTurnOver) = ([], false) }
    guard let id else { return }
    if items.last?.id != id {
      guard items.count < Self.maxItems else { return }
      items.append(Item(id: id))
    }
    items[items.count - 1].bytes += audioBytes
  }

  private mutating func finish(_ done: JSONTree?, _ output: inout AdapterOutput) {
    let wasMuted = isMuted
    (response, isMuted) = (.none, false)
    if done?["status"]?.text == "failed" {
      let error = done?["status_details"]?["error"]
      guard Self.isRateLimit(error) else { return output.signals.append(.failed(ProviderFault(error: error))) }
      (isRateLimited, wantsResponse) = (true, wantsResponse || !wasMuted)
      return output.signals.append(.rateLimited(ProviderFault(error: error)))
    }
    let calls = (done?["output"]?.elements ?? []).compactMap { FunctionCall(openAI: $0, in: done) }
    if !calls.isEmpty {
      awaitsResults = true
      output.signals.append(.calls(calls))
    }
    guard !wasMuted, calls.allSatisfy({ $0.arguments == .failure(.unfinished) }) else { return }
    isTurnOver = true
    output.signals.append(.turnEnded)
  }

  private static func isRateLimit(_ error: JSONTree?) -> Bool { error?["code"]?.text?.contains("rate_limit") == true }

  private mutating func read(error: JSONTree?, _ output: inout AdapterOutput) {
    let fault = ProviderFault(error: error)
    if isReady, Self.isRateLimit(error) {
      if case .requested = response { (response, wantsResponse, isMuted) = (.none, wantsResponse || !isMuted, false) }
      isRateLimited = true
      return output.signals.append(.rateLimited(fault))
    }
    guard isReady, fault.kind != .keyRefused, fault.kind != .quotaExceeded else {
      return output.signals.append(.failed(fault))
    }
    let codes = [error?["code"]?.text, error?["type"]?.text]
    if codes.contains("conversation_already_has_active_response") {
      // The server's own response was first, and may not know the latest input.
      (response, wantsResponse) = (.running, true)
    } else if !codes.contains("response_cancel_not_active") {
      if let id = error?["event_id"]?.text, response == .requested(id) { (response, isMuted) = (.none, false) }
      output.signals.append(.complaint(fault.detail))
    }
  }
}

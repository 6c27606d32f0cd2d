import JSONText
import NIOCore

/// Gemini Live, on the Developer API and on Vertex AI: `BidiGenerateContent`.
struct GeminiAdapter: VoiceAdapter {
  /// The model's turn.
  private enum Turn {
    case none
    case running
    /// Stopped by the guest. Gemini has no message for that, so the rest is dropped.
    case muted
    /// Interrupted. A `turnComplete` may follow, which says nothing about the next turn.
    case cut
  }

  private static let maxNotes = 16

  let inputRate = 16_000
  /// Audio during a call makes some models close with 1008 or 1011.
  let waitsForResults = true

  private let model: String
  private let voice: String?
  private let declarations: JSONTree
  private let isPushToTalk: Bool
  private var turn = Turn.none
  /// The running turn has audio.
  private var hasSpoken = false
  /// Something was sent that the model has not begun to answer.
  private var isAsked = false
  private var isGuestSpeaking = false
  /// A note interrupts the model, so notes wait for the end of its turn.
  private var notes: [String] = []
  private var captions = CaptionMatcher()

  private var isInTurn: Bool { turn == .running || turn == .muted }

  init(model: String, voice: String?, declarations: JSONTree, isPushToTalk: Bool) {
    (self.model, self.voice, self.declarations, self.isPushToTalk) = (model, voice, declarations, isPushToTalk)
  }

  func setupMessage(_ options: SetupOptions) -> [UInt8] {
    JSONWriter.object { writer in
      writer.object("setup") { writer in
        writer.field("model", model)
        writer.object("generationConfig") { writer in
          writer.array("responseModalities", ["AUDIO"]) { $0.string($1) }
          guard let voice else { return }
          writer.object("speechConfig") { writer in
            writer.object("voiceConfig") { $0.object("prebuiltVoiceConfig") { $0.field("voiceName", voice) } }
          }
        }
        writer.field("systemInstruction", tree: declarations["systemInstruction"])
        writer.field("tools", tree: options.mayBlock ? declarations["tools"] : toolsWithoutBehavior)
        writer.object("inputAudioTranscription") { _ in }
        writer.object("outputAudioTranscription") { _ in }
        writer.object("sessionResumption") { $0.field("handle", options.handle) }
        // Without it a session ends after 15 minutes.
        writer.object("contextWindowCompression") { $0.object("slidingWindow") { _ in } }
        guard isPushToTalk else { return }
        writer.object("realtimeInputConfig") { $0.object("automaticActivityDetection") { $0.field("disabled", true) } }
      }
    }
  }

  private var toolsWithoutBehavior: JSONTree? {
    guard let tools = declarations["tools"]?.elements else { return nil }
    return .array(
      tools.map { tool in
        let functions = tool["functionDeclarations"]?.elements ?? []
        let plain = functions.map { JSONTree.object($0.fields.filter { $0.key != "behavior" }) }
        return .object(["functionDeclarations": .array(plain)])
      })
  }

  // MARK: - To Gemini

  mutating func send(_ command: AdapterCommand, _ output: inout AdapterOutput) {
    switch command {
    case .audio(let audio):
      captions.guestAudio(audio, isInTurn: isInTurn)
      send(audio, &output)
    case .speechBegan:
      sendNotes(&output)
      isGuestSpeaking = true
      output.send { $0.object("realtimeInput") { $0.object("activityStart") { _ in } } }
    case .speechEnded where isPushToTalk:
      (isGuestSpeaking, isAsked) = (false, true)
      output.send { $0.object("realtimeInput") { $0.object("activityEnd") { _ in } } }
      output.signals.append(.guestSpoke)
    case .speechEnded:
      // Gemini 3.8 notices the end of speech only by the silence after it.
      send(ByteBuffer(repeating: 0, count: 2 * inputRate), &output)
      output.send { $0.object("realtimeInput") { $0.field("audioStreamEnd", true) } }
    case .text(let text, wantsAnswer: true):
      sendNotes(&output)
      isAsked = true
      output.send { $0.object("realtimeInput") { $0.field("text", text) } }
    case .text(let text, wantsAnswer: false):
      notes = notes.suffix(Self.maxNotes - 1) + [text]
      sendNotesIfQuiet(&output)
    // A turn without audio may go on with the answer to what the guest says now.
    case .stop: if turn == .running, hasSpoken { turn = .muted }
    case .heard, .retry: break
    case .results(let results, let wantsAnswer):
      output.send(FunctionResult.geminiMessage(results))
      guard wantsAnswer else { return }
      isAsked = true
      if turn == .muted { turn = .running }
    }
  }

  private func send(_ audio: ByteBuffer, _ output: inout AdapterOutput) {
    output.send(
      audio: audio, after: #"{"realtimeInput":{"audio":{"mimeType":"audio/pcm;rate=16000","data":""#, before: #""}}}"#)
  }

  private mutating func sendNotesIfQuiet(_ output: inout AdapterOutput) {
    if !isInTurn, !isAsked, !isGuestSpeaking { sendNotes(&output) }
  }

  private mutating func sendNotes(_ output: inout AdapterOutput) {
    guard !notes.isEmpty else { return }
    output.send(GeminiNote.message(notes))
    notes = []
  }

  // MARK: - From Gemini

  mutating func read(_ message: JSONTree, _ output: inout AdapterOutput) {
    if message["setupComplete"] != nil { output.signals.append(.ready) }
    if let content = message["serverContent"] { read(content: content, &output) }
    if let calls = message["toolCall"]?["functionCalls"]?.elements {
      beginTurn(&output)
      let named = calls.compactMap { FunctionCall(gemini: $0) }
      if named.count < calls.count { output.signals.append(.complaint("a call without a name")) }
      output.signals.append(.calls(named))
    }
    if let ids = message["toolCallCancellation"]?["ids"]?.elements {
      (turn, isAsked) = (.cut, false)
      output.signals.append(.cancelled(ids: ids.compactMap(\.text)))
    }
    if let update = message["sessionResumptionUpdate"], update["resumable"] == .bool(true),
      let handle = update["newHandle"]?.text, !handle.isEmpty
    {
      output.signals.append(.resumable(handle: handle))
    }
    if let goAway = message["goAway"] {
      // Seconds, such as "9.5s".
      let seconds = goAway["timeLeft"]?.text.flatMap { UInt16($0.prefix { $0.isNumber }) } ?? 0
      output.signals.append(.goAway(within: .seconds(Int64(seconds))))
    }
  }

  /// One message may have any of these fields.
  private mutating func read(content: JSONTree, _ output: inout AdapterOutput) {
    if content["interrupted"] == .bool(true) {
      if turn != .muted { output.signals.append(.interrupted) }
      if !isPushToTalk, !isAsked { output.signals.append(.guestSpoke) }
      turn = .cut
    }
    if let heard = content["inputTranscription"] {
      if let text = heard["text"]?.text, !text.allSatisfy(\.isWhitespace), !isPushToTalk,
        let signal = captions.words(isInTurn: isInTurn)
      {
        output.signals.append(signal)
      }
      read(transcription: heard, of: .guest, &output)
    }
    for part in content["modelTurn"]?["parts"]?.elements ?? [] {
      beginTurn(&output)
      guard let data = part["inlineData"], turn != .muted else { continue }
      let type = data["mimeType"]?.text ?? "audio/pcm"
      if type == "audio/pcm" || type == "audio/pcm;rate=\(outputRate)" {
        hasSpoken = true
        captions.agentAudio(bytes: output.play(base64: data["data"]?.text))
      } else {
        output.signals.append(.complaint("data of the type \(type.prefix(40))"))
      }
    }
    if let said = content["outputTranscription"], turn != .muted { read(transcription: said, of: .agent, &output) }
    if content["waitingForInput"] == .bool(true) { output.signals.append(.turnEnded) }
    // A thinking model completes a turn several times.
    if content["turnComplete"] == .bool(true), content["interactionStatus"]?.text != "IN_PROGRESS" {
      if turn == .none { isAsked = false }
      if turn == .none || turn == .running { output.signals += [.utterance(.guest, nil), .turnEnded] }
      turn = .none
      sendNotesIfQuiet(&output)
    }
  }

  private func read(transcription: JSONTree, of speaker: Speaker, _ output: inout AdapterOutput) {
    if let text = transcription["text"]?.text { output.signals.append(.words(speaker, text)) }
    if transcription["finished"] == .bool(true) { output.signals.append(.utterance(speaker, nil)) }
  }

  private mutating func beginTurn(_ output: inout AdapterOutput) {
    guard turn != .muted else { return }
    if turn != .running {
      hasSpoken = false
      captions.turnBegan(isPrompted: isAsked)
      output.signals += [.utterance(.guest, nil), .answering]
    }
    (turn, isAsked) = (.running, false)
  }
}

package enum GeminiNote {
  /// Tells Gemini something without making it speak.
  package static func message(_ texts: [String]) -> [UInt8] {
    JSONWriter.object { writer in
      writer.object("clientContent") { writer in
        writer.objects("turns", [texts]) { writer, texts in
          writer.field("role", word: "user")
          writer.objects("parts", texts) { $0.field("text", $1) }
        }
        writer.field("turnComplete", false)
      }
    }
  }
}

package import JSONText
package import NIOCore

// The protocol of a conversation, the same with every provider. Audio is PCM with 16 bits, mono, little-endian, at the
// rates that `ready` names. Nothing here knows where the audio comes from: a page, or a telephone line.

/// What a conversation is told.
package enum VoiceInput: Sendable, Equatable {
  /// Whole samples of the guest's microphone.
  case audio(ByteBuffer)
  /// What the guest has typed. It interrupts the agent.
  case text(String)
  /// With push-to-talk, the button went down: this interrupts the agent, and only now audio counts. Else ignored.
  case speechBegan
  /// With push-to-talk, the button went up. Else the microphone was muted.
  case speechEnded
  /// Playing has stopped, so far into the agent's last turn. It answers `interrupted`, or else stops the agent.
  case interrupt(playedMillis: Int)
  /// A call's result, a JSON object. Each call must get one, also a cancelled one.
  case result(callID: String, json: [UInt8])
  /// Something that the model should know. The guest has not said it, and the model does not answer.
  case note(String)
  /// The same, but the model answers: "Greet the guest".
  case prompt(String)
}

/// What a conversation tells.
package enum VoiceEvent: Sendable, Equatable {
  /// The provider listens. It comes again after each `reconnecting`, with the same rates, in samples per second.
  case ready(inputRate: Int, outputRate: Int)
  /// Whole samples of the agent's voice. They come faster than they are played.
  case audio(ByteBuffer)
  /// `text` is the whole utterance so far, and replaces the speaker's last caption unless that was final. It is only
  /// for showing: it may be late, wrong, or in another language.
  case caption(Speaker, text: String, isFinal: Bool)
  /// The guest has said or typed something. It comes before the calls and the audio that answer it.
  case guestSpoke
  /// A late caption shows that the guest had spoken, before so many bytes of the agent's latest audio.
  case guestSpokeEarlier(audioBytesAgo: Int)
  /// Audio that was not played yet must be dropped. It ends the agent's turn.
  case interrupted
  /// The agent's turn has no more audio.
  case turnEnded
  case call(VoiceCall)
  /// The provider has withdrawn these calls. They may have results already. Calls that OpenAI cancels are never told.
  case cancelled(callIDs: [String])
  /// The connection is being replaced. Input is kept meanwhile, of audio the last seconds.
  case reconnecting
  /// The last event.
  case ended(VoiceFailure)
}

package enum Speaker: String, Sendable {
  case guest, agent
}

/// The model calls a tool. Each call is told once, however often the provider sends it.
package struct VoiceCall: Sendable, Equatable {
  /// Unique in the conversation, and not the provider's.
  package let id: String
  package let name: String
  package let arguments: JSONTree

  package init(id: String, name: String, arguments: JSONTree) {
    (self.id, self.name, self.arguments) = (id, name, arguments)
  }
}

/// Why a conversation cannot go on.
package struct VoiceFailure: Error, Equatable, CustomStringConvertible {
  package enum Kind: String, Sendable, CaseIterable {
    /// The key is wrong, or may not use the model.
    case keyRefused = "key_refused"
    /// The account has no credit, or is over a limit.
    case quotaExceeded = "quota_exceeded"
    /// The provider's rate limit asks for a longer wait than a guest would bear.
    case rateLimited = "rate_limited"
    /// The provider does not accept the address, the model, the voice or the tools.
    case setupRefused = "setup_refused"
    /// The provider cannot be reached, or keeps closing or stalling.
    case unavailable
  }

  package let kind: Kind
  /// What happened, in the provider's words if it gave any. It never has the key. Not for guests.
  package let detail: String

  package init(_ kind: Kind, _ detail: String) { (self.kind, self.detail) = (kind, detail) }

  /// For the owner and the log: what to do, and the detail.
  package var description: String {
    let advice =
      switch kind {
      case .keyRefused: "The voice provider refuses the key. Enter a valid one that may use this model"
      case .quotaExceeded, .rateLimited:
        "The account at the voice provider is over a limit. Check its billing and quotas"
      case .setupRefused: "The voice provider refuses the settings. The operator must check address, model and voice"
      case .unavailable: "The voice provider is not available. Try again later"
      }
    return "\(advice) (\(detail))"
  }
}

/// What one conversation is about.
package struct ConversationSetup: Sendable {
  /// Instructions and tools, as the assistant declares them in the provider's dialect. Gemini's should block; that is
  /// taken back where it does not work.
  let declarations: [UInt8]
  /// The guest's, as in BCP 47: `hi`. A hint for captions; the instructions tell the model.
  let language: String?
  /// Whether `speechBegan` and `speechEnded` say when the guest speaks. Else the provider detects it.
  let isPushToTalk: Bool
  /// Rare words that the guest may say, as a hint for captions. The first 100 count.
  let keywords: [String]

  package init(declarations: [UInt8], language: String?, isPushToTalk: Bool, keywords: [String] = []) {
    (self.declarations, self.language, self.isPushToTalk) = (declarations, language, isPushToTalk)
    self.keywords = Array(keywords.prefix(100))
  }
}

import NIOCore

/// The deadlines and bounds of a conversation.
enum VoiceLimits {
  /// From the lookup and the access token to the end of the setup.
  static let setup = TimeAmount.seconds(10)
  /// How long a model that owes an answer may be silent after its audio was played. Less: thinking models are cut off.
  static let answer = TimeAmount.seconds(20)
  /// For a call's result. It is longer than a gateway looks for a room's new owner.
  static let result = TimeAmount.seconds(40)
  /// A silent provider gets a ping after this time.
  static let ping = TimeAmount.seconds(15)
  /// And is given up after this time. Gemini's pongs can take 30 s.
  static let silence = TimeAmount.seconds(60)
  /// The pauses before the attempts to reconnect. After the last one the conversation ends.
  static let pauses: [TimeAmount] = [.zero, .milliseconds(500), .seconds(2)]
  /// The waits for a rate limit in one turn, together.
  static let maxRateLimitWait = TimeAmount.seconds(20)
  /// Each of them, also if the provider names less or nothing.
  static let minRateLimitWait = TimeAmount.seconds(1)
  /// A connection that lasts so long, or completes a turn, begins these pauses anew.
  static let healthy = TimeAmount.seconds(60)
  /// How long before the end that `goAway` names a busy connection is left.
  static let leaving = TimeAmount.seconds(2)
  /// How long a quiet one waits for a handle that includes its last turn.
  static let lastHandle = TimeAmount.seconds(1)
  /// How far a listener may be behind with playing, and with its answer to `interrupted`.
  static let listenerLag = TimeAmount.seconds(3)
  /// A call without an id is a repetition if it follows the same call so soon.
  static let repetition = TimeAmount.milliseconds(500)

  /// Seconds of audio that are kept while it cannot be sent.
  static let heldSeconds = 10
  /// Other inputs that are kept.
  static let heldInputs = 64
  /// Calls without a result.
  static let openCalls = 32
  /// Calls that are remembered.
  static let knownCalls = 64
  /// A longer utterance becomes several captions.
  static let captionBytes = 2000
  /// What a new session is told of the conversation, and one line of that.
  static let recapBytes = 24 << 10
  static let recapLineBytes = 4 << 10
  /// A message from the provider: a minute of audio, or the echo of a large menu.
  static let messageBytes = 4 << 20
  /// If more waits for the provider, it has stalled: about 20 s of audio.
  static let unsentBytes = 1 << 20
}

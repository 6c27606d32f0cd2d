import DequeModule
import JSONText
import NIOCore

/// A conversation as a value: input, the provider's messages and the time go in, and directives come out.
///
/// It outlives its connections. Whatever goes wrong with one, be it a close, a `goAway` or a stall, has one remedy: close
/// it, open another, resume the session if there is a handle, and tell the model what it has missed.
struct ConversationMachine {
  enum Directive: Equatable {
    case connect
    case send(ByteBuffer)
    case ping
    case setReading(Bool)
    /// Nothing more is expected from this connection.
    case disconnect
    /// The provider has refused the secret, so a token must not be used again.
    case forgetToken
    case tell(VoiceEvent)
    case log(String)
  }

  private enum Phase {
    case waiting(until: NIODeadline)
    case connecting(until: NIODeadline)
    case ready(since: NIODeadline)
    case ended
  }

  private let unused: any VoiceAdapter
  private let isPushToTalk: Bool
  private var adapter: any VoiceAdapter
  private var phase = Phase.waiting(until: .distantPast)
  private var options = SetupOptions()
  private var directives: [Directive] = []
  private var held: HeldInput
  private var calls = CallLedger()
  private var recap = Recap()
  private var captions: [Speaker: String] = [:]

  private var wasReady = false
  /// Connections that have failed in a row.
  private var failures = 0
  private var heardAt = NIODeadline.distantPast
  private var isPinged = false
  /// The provider is not read, so its silence means nothing.
  private var isPaused = false
  /// When to leave after `goAway`.
  private var leavesAt: NIODeadline?
  /// When the wait for a rate limit ends, and the sum of such waits in this turn.
  private var retryAt: NIODeadline?
  private var rateLimitWait = TimeAmount.zero

  private var isGuestSpeaking = false
  /// The guest's present utterance has been told with `guestSpoke`.
  private var isSpeechTold = false
  /// While the model owes an answer or the rest of one: when it last made progress.
  private var owedSince: NIODeadline?
  /// The agent's present turn has audio.
  private var isAgentSpeaking = false
  /// When a listener without delay has played all audio; nil after an interruption.
  private var playedAt: NIODeadline?
  /// Until then, `interrupt` is the answer to `interrupted`.
  private var expectsPlayedUntil = NIODeadline.distantPast
  /// The first half of a sample.
  private var oddByte: UInt8?

  /// - Throws: if the declarations are not JSON.
  init(endpoint: VoiceEndpoint, keyProject: String? = nil, setup: ConversationSetup) throws(JSONError) {
    let declarations = try JSONTree(parsing: setup.declarations)
    switch endpoint.provider {
    case .openai: unused = OpenAIAdapter(endpoint: endpoint, setup: setup, declarations: declarations)
    case .gemini, .vertex:
      unused = GeminiAdapter(
        model: endpoint.modelPath(keyProject: keyProject), voice: endpoint.voice, declarations: declarations,
        isPushToTalk: setup.isPushToTalk)
    }
    adapter = unused
    options.mayBlock = endpoint.supportsBlockingTools
    isPushToTalk = setup.isPushToTalk
    held = HeldInput(rate: unused.inputRate)
  }

  /// What must be done, in this order.
  mutating func takeDirectives() -> [Directive] {
    defer { directives = [] }
    return directives
  }

  private var isReady: Bool { if case .ready = phase { true } else { false } }
  private var takesInput: Bool { isReady && !(adapter.waitsForResults && calls.isAwaited) }

  private mutating func tell(_ event: VoiceEvent) { directives.append(.tell(event)) }

  // MARK: - Time

  /// When `tick` must be called next. The first call connects.
  var deadline: NIODeadline? {
    switch phase {
    case .waiting(let until), .connecting(let until): return until
    case .ended: return nil
    case .ready where isPaused: return nil
    case .ready:
      let silence = heardAt + (isPinged ? VoiceLimits.silence : VoiceLimits.ping)
      return min(silence, answerDue ?? silence, calls.deadline ?? silence, leavesAt ?? silence, retryAt ?? silence)
    }
  }

  private var answerDue: NIODeadline? {
    guard let owedSince, !isGuestSpeaking, !calls.isBusy, retryAt == nil else { return nil }
    // Gemini completes a turn only when its audio would have been played.
    return max(owedSince, playedAt ?? owedSince) + VoiceLimits.answer
  }

  mutating func tick(now: NIODeadline) {
    guard let deadline, deadline <= now else { return }
    switch phase {
    case .ended: break
    case .waiting:
      adapter = unused
      phase = .connecting(until: now + VoiceLimits.setup)
      directives.append(.connect)
    case .connecting: failed(ProviderFault(.unavailable, "no session within \(VoiceLimits.setup.seconds) s"), now: now)
    case .ready:
      if let leavesAt, leavesAt <= now { return leave(now: now) }
      if let answerDue, answerDue <= now {
        return failed(ProviderFault(.unavailable, "no answer within \(VoiceLimits.answer.seconds) s"), now: now)
      }
      if heardAt + VoiceLimits.silence <= now {
        return failed(ProviderFault(.unavailable, "nothing heard for \(VoiceLimits.silence.seconds) s"), now: now)
      }
      if !isPinged, heardAt + VoiceLimits.ping <= now {
        isPinged = true
        directives.append(.ping)
      }
      if let due = retryAt, due <= now {
        retryAt = nil
        if owedSince != nil { owedSince = now }
        command(.retry, now: now)
      }
      let wasBusy = calls.isBusy
      calls.expire(now: now)
      if wasBusy, !calls.isBusy, owedSince != nil { owedSince = now }
      settle(now: now)
    }
  }

  // MARK: - The connection

  mutating func opened() { directives.append(.send(ByteBuffer(bytes: adapter.setupMessage(options)))) }

  /// Any frame shows that the provider is there.
  mutating func heard(now: NIODeadline) { (heardAt, isPinged) = (now, false) }

  mutating func setPaused(_ isPaused: Bool, now: NIODeadline) {
    self.isPaused = isPaused
    heard(now: now)
    if owedSince != nil { owedSince = now }
    if isReady { directives.append(.setReading(!isPaused)) }
  }

  mutating func received(_ message: ByteBuffer, now: NIODeadline) {
    heard(now: now)
    let parsed = message.withUnsafeReadableBytes { bytes in
      Result { () throws(JSONError) in
        try JSONReader.read(bytes) { reader throws(JSONError) in try JSONTree.read(from: &reader) }
      }
    }
    switch parsed {
    case .failure(let error): directives.append(.log("a message is not JSON: \(error)"))
    case .success(let tree):
      var output = AdapterOutput()
      adapter.read(tree, &output)
      carryOut(output, now: now)
      settle(now: now)
    }
  }

  mutating func failed(_ fault: ProviderFault, now: NIODeadline) {
    var isFinal = false
    switch phase {
    case .waiting, .ended: return
    case .ready(let since): if since + VoiceLimits.healthy <= now { failures = 0 }
    case .connecting:
      if fault.kind == .keyRefused { directives.append(.forgetToken) }
      if fault.kind != .unavailable, options.handle != nil {
        // Gemini refuses a handle that it has forgotten in the words that it has for a wrong key or setup.
        options.handle = nil
        return reconnect(after: .zero, fault, now: now)
      }
      if fault.kind == .setupRefused, options.mayBlock, !wasReady {
        options.mayBlock = false
        return reconnect(after: .zero, fault, now: now)
      }
      // A guest who has not been heard yet should not wait long for a refusal.
      isFinal = wasReady ? fault.kind == .keyRefused : fault.kind != .unavailable || failures > 0
      // The last attempts do without the handle, in case that is the trouble.
      if failures >= VoiceLimits.pauses.count - 1 { options.handle = nil }
    }
    guard isFinal || failures >= VoiceLimits.pauses.count else {
      failures += 1
      return reconnect(after: VoiceLimits.pauses[failures - 1], fault, now: now)
    }
    // The settings have worked, so a close with 1008 does not mean that they are wrong.
    end(VoiceFailure(wasReady && fault.kind == .setupRefused ? .unavailable : fault.kind, fault.detail))
  }

  private mutating func leave(now: NIODeadline) { failed(ProviderFault(.unavailable, "told to go away"), now: now) }

  private mutating func reconnect(after pause: TimeAmount, _ fault: ProviderFault, now: NIODeadline) {
    // Gemini resumes a session only when its old connection is closed.
    directives += [.disconnect, .log("connecting again: \(fault.detail)")]
    if isReady {
      finishCaption(of: .guest)
      finishCaption(of: .agent)
      if isAgentSpeaking { tell(.turnEnded) }
      tell(.reconnecting)
    }
    if !isPushToTalk, isGuestSpeaking { (isGuestSpeaking, owedSince) = (false, now) }
    (isAgentSpeaking, leavesAt, retryAt, oddByte) = (false, nil, nil, nil)
    calls.connectionEnded()
    phase = .waiting(until: now + pause)
    tick(now: now)
  }

  private mutating func end(_ failure: VoiceFailure) {
    phase = .ended
    directives += [.disconnect, .tell(.ended(failure))]
  }

  private mutating func becomeReady(now: NIODeadline) {
    phase = .ready(since: now)
    wasReady = true
    if isPaused { directives.append(.setReading(false)) }
    tell(.ready(inputRate: adapter.inputRate, outputRate: outputRate))
    if options.handle == nil { calls.sessionEnded() }
    if owedSince != nil { owedSince = now }
    // A running call asks for the answer when it has its result.
    let owesAnswer = owedSince != nil && !calls.isBusy && !isGuestSpeaking
    if let text = recap.text(isResumed: options.handle != nil, owesAnswer: owesAnswer) {
      note(text, wantsAnswer: owesAnswer, now: now)
    }
    if isGuestSpeaking { command(.speechBegan, now: now) }
  }

  /// Does what has waited for the last change.
  private mutating func settle(now: NIODeadline) {
    guard isReady else { return }
    if let (results, wantsAnswer) = calls.takeAnswers() {
      if wantsAnswer { owedSince = now }
      command(.results(results, wantsAnswer: wantsAnswer), now: now)
    }
    if !held.isEmpty, takesInput {
      for input in held.takeAll() { deliver(input, now: now) }
    }
    guard let latest = leavesAt, owedSince == nil, !isGuestSpeaking, !calls.isBusy else { return }
    if recap.isSaved { leave(now: now) } else { leavesAt = min(latest, now + VoiceLimits.lastHandle) }
  }

  // MARK: - From the guest's side

  mutating func send(_ input: VoiceInput, now: NIODeadline) {
    if case .ended = phase { return }
    switch input {
    case .result(let id, let json): finish(call: id, json: json, now: now)
    case .interrupt(let millis):
      let isAnswer = now < expectsPlayedUntil
      if !isAnswer { stopAgent(now: now) }
      if isAnswer { expectsPlayedUntil = .distantPast }
      if isReady { command(.heard(millis: millis), now: now) }
    case _ where takesInput: deliver(input, now: now)
    default: if !held.append(input) { directives.append(.log("input was dropped, because too much waits")) }
    }
    if case .audio = input { return }
    settle(now: now)
  }

  private mutating func deliver(_ input: VoiceInput, now: NIODeadline) {
    switch input {
    case .audio(let audio): if isGuestSpeaking || !isPushToTalk { command(.audio(audio), now: now) }
    case .text(let text):
      stopAgent(now: now)
      isSpeechTold = false
      guestSpoke(now: now)
      recap.add(.guest, text)
      command(.text(text, wantsAnswer: true), now: now)
    case .speechBegan:
      guard isPushToTalk, !isGuestSpeaking else { return }
      stopAgent(now: now)
      (isGuestSpeaking, isSpeechTold) = (true, false)
      command(.speechBegan, now: now)
    case .speechEnded:
      guard isGuestSpeaking || !isPushToTalk else { return }
      if isPushToTalk { isGuestSpeaking = false }
      command(.speechEnded, now: now)
    case .note(let text), .prompt(let text):
      recap.add("Note: \(text)")
      note(text, wantsAnswer: input == .prompt(text), now: now)
    case .result, .interrupt: preconditionFailure("results and interruptions never wait")
    }
  }

  private mutating func note(_ text: String, wantsAnswer: Bool, now: NIODeadline) {
    if wantsAnswer { owedSince = now }
    command(.text("[From the system, not from the guest] \(text)", wantsAnswer: wantsAnswer), now: now)
  }

  private mutating func finish(call id: String, json: [UInt8], now: NIODeadline) {
    guard let outcome = calls.finish(id, json: json) else { return }
    if !outcome.isCancelled { owedSince = now }
    recap.add(outcome.line)
    guard isReady, !outcome.isAwaited else { return }
    note(outcome.line, wantsAnswer: !outcome.isCancelled && !calls.isBusy, now: now)
  }

  private mutating func stopAgent(now: NIODeadline) {
    if isReady { command(.stop, now: now) }
    owedSince = nil
    interrupted(now: now)
  }

  // MARK: - From the provider

  private mutating func command(_ command: AdapterCommand, now: NIODeadline) {
    var output = AdapterOutput()
    adapter.send(command, &output)
    carryOut(output, now: now)
  }

  private mutating func carryOut(_ output: AdapterOutput, now: NIODeadline) {
    for message in output.messages { directives.append(.send(message)) }
    for signal in output.signals {
      switch (signal, phase) {
      case (.ready, .connecting): becomeReady(now: now)
      case (.failed(let fault), _): return failed(fault, now: now)
      case (_, .ready): take(signal, now: now)
      default: break
      }
    }
  }

  private mutating func take(_ signal: AdapterSignal, now: NIODeadline) {
    switch signal {
    case .ready, .failed: break
    case .audio(let audio): play(audio, now: now)
    case .words(let speaker, let words): addCaption(words, of: speaker)
    case .utterance(let speaker, let text):
      if let text { captions[speaker] = String(text.unicodeScalars.prefix(VoiceLimits.captionBytes)) }
      finishCaption(of: speaker)
    case .listening: (isGuestSpeaking, isSpeechTold) = (true, false)
    case .guestSpoke:
      if !isPushToTalk { isGuestSpeaking = false }
      guestSpoke(now: now)
    case .guestSpokeEarlier(let bytes): tell(.guestSpokeEarlier(audioBytesAgo: bytes))
    case .rateLimited(let fault): waitForRateLimit(fault, now: now)
    case .answering: (owedSince, isSpeechTold) = (now, false)
    case .interrupted: interrupted(now: now)
    case .turnEnded:
      finishCaption(of: .agent)
      if isAgentSpeaking || !calls.isBusy { tell(.turnEnded) }
      (isAgentSpeaking, isSpeechTold, oddByte) = (false, false, nil)
      if !calls.isBusy { (owedSince, failures, rateLimitWait) = (nil, 0, .zero) }
    case .calls(let arrived):
      guard let new = calls.receive(arrived, now: now) else {
        return end(VoiceFailure(.unavailable, "more than \(VoiceLimits.openCalls) calls at once"))
      }
      for call in new { tell(.call(call)) }
    case .cancelled(let providerIDs):
      let ids = calls.cancel(providerIDs: providerIDs)
      guard !ids.isEmpty else { return }
      if !isSpeechTold { owedSince = nil }
      tell(.cancelled(callIDs: ids))
    case .resumable(let handle):
      options.handle = handle
      // A handle from the middle of a turn may lack what was just sent.
      if owedSince == nil, !calls.isBusy { recap.markSaved() }
    case .goAway(let time): leavesAt = min(leavesAt ?? .distantFuture, now + max(time - VoiceLimits.leaving, .zero))
    case .complaint(let text): directives.append(.log(text))
    }
  }

  private mutating func waitForRateLimit(_ fault: ProviderFault, now: NIODeadline) {
    let (start, wait) = (retryAt ?? now, max(fault.retryAfter ?? .zero, VoiceLimits.minRateLimitWait))
    retryAt = now + wait
    rateLimitWait += now + wait - start
    guard rateLimitWait <= VoiceLimits.maxRateLimitWait else { return end(VoiceFailure(.rateLimited, fault.detail)) }
    directives.append(.log("waiting for the rate limit: \(fault.detail)"))
  }

  private mutating func guestSpoke(now: NIODeadline) {
    owedSince = now
    guard !isSpeechTold else { return }
    isSpeechTold = true
    calls.guestSpoke()
    tell(.guestSpoke)
  }

  private mutating func play(_ arrived: ByteBuffer, now: NIODeadline) {
    var audio = arrived
    if let first = oddByte.take() {
      audio = ByteBuffer(integer: first)
      audio.writeImmutableBuffer(arrived)
    }
    if !audio.readableBytes.isMultiple(of: 2) {
      oddByte = audio.getInteger(at: audio.writerIndex - 1)
      audio.moveWriterIndex(to: audio.writerIndex - 1)
    }
    guard audio.readableBytes > 0 else { return }
    let length = TimeAmount.microseconds(Int64(audio.readableBytes / 2) * 1_000_000 / Int64(outputRate))
    (isAgentSpeaking, owedSince, playedAt) = (true, now, max(playedAt ?? now, now) + length)
    tell(.audio(audio))
  }

  /// Tells of an interruption if the listener may still be playing.
  private mutating func interrupted(now: NIODeadline) {
    finishCaption(of: .agent)
    defer { (isAgentSpeaking, playedAt, oddByte) = (false, nil, nil) }
    guard let playedAt, isAgentSpeaking || now < playedAt + VoiceLimits.listenerLag else { return }
    expectsPlayedUntil = now + VoiceLimits.listenerLag
    tell(.interrupted)
  }

  private mutating func addCaption(_ words: String, of speaker: Speaker) {
    let words = String(words.unicodeScalars.prefix(VoiceLimits.captionBytes))
    if captions[speaker, default: ""].utf8.count + words.utf8.count > VoiceLimits.captionBytes {
      finishCaption(of: speaker)
    }
    let text = captions[speaker].map { $0 + words } ?? String(words.drop(while: \.isWhitespace))
    guard !text.isEmpty, !words.isEmpty else { return }
    captions[speaker] = text
    tell(.caption(speaker, text: text, isFinal: false))
  }

  private mutating func finishCaption(of speaker: Speaker) {
    guard let text = captions.removeValue(forKey: speaker), !text.isEmpty else { return }
    recap.add(speaker, text)
    tell(.caption(speaker, text: text, isFinal: true))
  }
}

extension TimeAmount {
  fileprivate var seconds: Int64 { nanoseconds / 1_000_000_000 }
}

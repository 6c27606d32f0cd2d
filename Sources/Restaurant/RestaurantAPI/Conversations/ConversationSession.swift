import Assistant
import BackOffice
import CoreMetrics
import Gateway
import Logging
import NIOCore
import NIOWebSocket
import RoomCore
import Voice

/// One guest's conversation: joins their WebSocket to the provider and to the tools.
///
/// Both connections are on one event loop, so audio passes from one to the other within a tick, and is kept nowhere. All
/// that needs the store or a room runs beside that, in tasks.
final class ConversationSession: WebSocketApplication, Watched {
  /// What exists from the admission on.
  private struct Running {
    let tenant: TenantID
    let provider: Conversation
    let calls: ConversationCalls
    var lease: VoiceLease
    var paid: PaidTime
    var countedSeconds = 0
  }

  static let maxMessageBytes = 64 * 1024
  /// Store, room and provider have shorter limits of their own.
  private static let readyWithin = TimeAmount.seconds(90)
  /// How often the room is asked whether the guest was removed. Sooner if this gateway has seen a removal.
  private static let checkEvery = TimeAmount.seconds(30)

  private let entry: ConversationEntry
  private let conversations: Conversations
  private let hub: SessionHub
  private let handle: LoopHandle
  /// Nil after the end.
  private var connection: (any ClientSocket)?
  private var hasPlace = false
  private var usage: TenantLimits.TenantUsage?
  private var running: Running?
  /// Nil until the provider is ready.
  private var rates: (input: Int, output: Int)?
  private var pace: ConversationPace
  private var isPressed = false
  /// Since when the provider owes an answer, as far as that is known here.
  private var askedAt: NIODeadline?
  private var backlog = ConversationBacklog()
  private var isPaused = false
  /// The guest's present room: a table's next round has another.
  private var room: RoomID
  private var checkAt: NIODeadline
  private var hasSeenRevocation = false
  /// What the conversation costs, from its end on; nil: nothing.
  private var secondsToPay: Int?

  init(entry: ConversationEntry, conversations: Conversations, hub: SessionHub, loopIndex: Int) {
    self.entry = entry
    self.conversations = conversations
    self.hub = hub
    handle = hub.loops[loopIndex]
    room = entry.room
    pace = ConversationPace(now: .now())
    checkAt = .now() + Self.checkEvery
  }

  private var metrics: ConversationMetrics { conversations.metrics }

  // MARK: - Beginning

  func opened(_ connection: any ClientSocket) {
    self.connection = connection
    hasPlace = conversations.enter()
    guard hasPlace else { return end(.busy) }
    hasSeenRevocation = hub.revocations.contains(entry.participant, in: room)
    handle.onLoop.watch(self, at: .now())
    conversations.perform(on: handle.loop) { [conversations, entry] in
      await conversations.admit(entry)
    } then: { outcome in
      switch outcome {
      case .success(let admitted): self.begin(admitted)
      case .failure(let ending): self.end(ending)
      }
    }
  }

  private func begin(_ admitted: Conversations.Admitted) {
    let (now, loop) = (NIODeadline.now(), handle.loop)
    let calls = ConversationCalls(admitted.tools, of: conversations, on: loop) { self.take($0) }
    if connection != nil, let tenants = hub.tenants {
      usage = tenants.enter(admitted.tenant, now: now)
      if usage == nil {
        hub.metrics.refusedTenantConnections.increment()
        end(.busy)
      }
    }
    guard connection != nil else {
      calls.close()
      return giveBack(admitted.lease)
    }
    let provider = Conversation(
      admitted.client, key: admitted.key, setup: admitted.setup, on: loop, logger: conversations.logger
    ) { self.take($0) }
    running = Running(
      tenant: admitted.tenant, provider: provider, calls: calls, lease: admitted.lease,
      paid: PaidTime(seconds: admitted.lease.seconds, now: now))
    askedAt = now
  }

  // MARK: - Client to provider

  func received(_ opcode: Opcode, _ message: UnsafeRawBufferPointer, at now: NIODeadline) {
    if opcode == .binary, message.count.isMultiple(of: 2) { return pass(message, at: now) }
    guard pace.takeMessage(at: now) else { return end(.tooFast) }
    do throws(MessageRefusal) {
      guard opcode == .text else { throw .invalid("audio has two bytes per sample") }
      guard rates != nil else { throw .notReady }
      try pass(try GuestMessage(Array(message)), at: now)
    } catch {
      say(.refused(error))
    }
  }

  private func pass(_ audio: UnsafeRawBufferPointer, at now: NIODeadline) {
    // Before `ready` a client may record at any rate.
    guard pace.takeAudio(bytes: audio.count, rate: rates?.input ?? 48_000, at: now) else { return end(.tooFast) }
    guard let connection, rates != nil, isPressed || !entry.isPushToTalk, !audio.isEmpty else { return }
    send(.audio(connection.allocator.buffer(bytes: audio)))
    metrics.relaying.recordNanoseconds((NIODeadline.now() - now).nanoseconds)
  }

  private func pass(_ message: GuestMessage, at now: NIODeadline) throws(MessageRefusal) {
    switch message {
    case .speech(isOn: true):
      guard !isPressed else { return }
      guard pace.takePress(at: now) else { return end(.tooFast) }
      (isPressed, askedAt) = (true, nil)
      send(.speechBegan)
    case .speech(isOn: false):
      guard isPressed else { return }
      isPressed = false
      if entry.isPushToTalk { askedAt = now }
      send(.speechEnded)
    case .interrupt(let playedMillis): send(.interrupt(playedMillis: playedMillis))
    case .identify(let key, let link): running?.calls.tools.identify(key: key, link: link)
    case .text(let text):
      guard pace.takeText(at: now) else { throw .tooManyTexts }
      askedAt = now
      running?.calls.guestTyped()
      send(.text(text))
    }
    pace.noteActivity(at: now)
  }

  private func send(_ input: VoiceInput) {
    guard connection != nil else { return }
    running?.provider.send(input)
  }

  // MARK: - Provider and tools to client

  /// A sample has two bytes.
  private func duration(ofAgentAudio bytes: Int) -> Duration {
    rates.map { .seconds(bytes) / (2 * $0.output) } ?? .zero
  }

  private func take(_ event: VoiceEvent) {
    guard let connection, let (tenant, calls) = running.map({ ($0.tenant, $0.calls) }) else { return }
    let now = NIODeadline.now()
    switch event {
    case .ready(let inputRate, let outputRate):
      if rates == nil { noteAnswer(in: metrics.connecting, at: now) }
      rates = (inputRate, outputRate)
      pace.noteActivity(at: now)
      let left = running.map { $0.lease.seconds + $0.lease.spareSeconds - $0.paid.secondsUsed(at: now) } ?? 0
      say(.ready(inputRate: inputRate, outputRate: outputRate, secondsLeft: max(0, left)))
    case .audio(let samples):
      noteAnswer(in: metrics.answering, at: now)
      calls.tools.agentSpoke(for: duration(ofAgentAudio: samples.readableBytes))
      if let rates { pace.play(bytes: samples.readableBytes, rate: rates.output, at: now) }
      let frame = samples.withUnsafeReadableBytes { Frames.frame(.binary, $0, allocator: connection.allocator) }
      show(frame, isAudio: true)
    case .caption(let who, let text, let isFinal):
      pace.noteActivity(at: now)
      say(.caption(who, text: text, isFinal: isFinal))
    case .guestSpoke:
      pace.noteActivity(at: now)
      calls.guestSpoke()
    case .guestSpokeEarlier(let bytes): calls.tools.guestSpoke(before: duration(ofAgentAudio: bytes))
    case .interrupted:
      pace.stopPlaying(at: now)
      backlog.dropAudio()
      regulate()
      say(.interrupted)
    case .turnEnded: say(.turnEnded)
    case .call(let call):
      noteAnswer(in: metrics.answering, at: now)
      pace.noteActivity(at: now)
      calls.run(call)
    case .cancelled(let ids): calls.cancel(ids)
    case .reconnecting:
      metrics.reconnects.increment()
      if rates != nil { say(.reconnecting) }
    case .ended(let failure):
      conversations.warn("the voice provider has ended a conversation", of: tenant, reason: failure.description)
      end(ConversationEnding(failure))
    }
  }

  private func take(_ output: ConversationCalls.Output) {
    switch output {
    case .input(let input):
      if case .result = input { askedAt = .now() }
      pace.noteActivity(at: .now())
      send(input)
    case .display(let display):
      if case .round(let name) = display { room = RoomID(name) ?? room }
      say(.display(display))
    }
  }

  private func noteAnswer(in timer: Timer, at now: NIODeadline) {
    if let askedAt = askedAt.take() { timer.recordNanoseconds((now - askedAt).nanoseconds) }
  }

  private func say(_ message: AgentMessage) {
    guard let connection else { return }
    show(Frames.text(message.json, allocator: connection.allocator), isAudio: false)
  }

  private func show(_ frame: ByteBuffer, isAudio: Bool) {
    guard let connection else { return }
    if connection.isWritable, backlog.isEmpty { return connection.send(frame) }
    if !backlog.append(frame, isAudio: isAudio) { return end(.tooSlow) }
    regulate()
  }

  func drained() {
    while let connection, connection.isWritable, let frame = backlog.popFirst() {
      connection.withOneFlush { connection.send(frame) }
    }
    regulate()
  }

  /// The rest of a long answer waits at the provider. The backlog's other half is for what has been read already.
  private func regulate() {
    guard connection != nil, isPaused ? backlog.isEmpty : backlog.isHalfFull else { return }
    isPaused.toggle()
    running?.provider.setPaused(isPaused)
  }

  /// The backlog has its limit, and a client that reads nothing misses the pings.
  func lagged(at now: NIODeadline) {}

  // MARK: - Each second

  func look(at now: NIODeadline) -> NIODeadline? {
    countSeconds(at: now)
    if rates == nil, pace.isSilent(for: Self.readyWithin, at: now) { end(.unavailable) }
    if rates != nil, pace.isSilent(for: TimeAmount(conversations.api.settings.conversationSilence), at: now) {
      end(.silence)
    }
    guard connection != nil else { return nil }
    checkRemoval(at: now)
    switch running?.paid.step(at: now) {
    case .end(let ending): end(ending)
    case .extend: extend()
    case .wait, nil: break
    }
    return now
  }

  private func countSeconds(at now: NIODeadline) {
    guard let counted = running?.countedSeconds, let used = running?.paid.secondsUsed(at: now), used > counted else {
      return
    }
    metrics.seconds.increment(by: used - counted)
    running?.countedSeconds = used
  }

  private func checkRemoval(at now: NIODeadline) {
    guard let identity = entry.identity else { return }
    let isRevoked = hub.revocations.contains(identity.participant, in: room)
    guard now >= checkAt || isRevoked && !hasSeenRevocation else { return }
    (checkAt, hasSeenRevocation) = (now + Self.checkEvery, isRevoked)
    conversations.perform(on: handle.loop) { [conversations, room] in
      await conversations.wasRemoved(identity, from: room)
    } then: { wasRemoved in
      if wasRemoved { self.end(.removed) }
    }
  }

  private func extend() {
    guard let (lease, tenant) = running.map({ ($0.lease, $0.tenant) }) else { return }
    conversations.perform(on: handle.loop) { [conversations] in
      await conversations.extend(lease, of: tenant)
    } then: { outcome in
      switch outcome {
      case .success(let longer):
        self.running?.lease = longer
        self.running?.paid.extended(to: longer.seconds)
      case .failure(let reason):
        self.running?.paid.refused(reason, at: .now())
        if reason == .off { self.end(.off) }
      }
      self.settle()
    }
  }

  // MARK: - Ending

  func goingAway() { end(.restarting) }

  func closed() { end(.left) }

  private func end(_ ending: ConversationEnding) {
    guard let connection = connection.take() else { return }
    backlog = ConversationBacklog()
    connection.send(Frames.text(AgentMessage.ended(ending).json, allocator: connection.allocator))
    connection.close(ending == .restarting ? .serviceRestart : .normalClosure, reason: ending.rawValue)
    handle.onLoop.forget(self)
    metrics.endings[ending]?.increment()
    if hasPlace { conversations.leave() }
    if let usage = usage.take() { hub.tenants?.leave(usage) }
    let now = NIODeadline.now()
    countSeconds(at: now)
    let isProvidersFault = [.providerRefused, .providerUnavailable].contains(ending)
    secondsToPay = rates == nil && isProvidersFault ? nil : running?.paid.secondsUsed(at: now)
    running?.provider.close()
    running?.calls.close()
    settle()
  }

  /// After the end, as soon as it is known how much time the conversation has taken.
  private func settle() {
    guard connection == nil, running?.paid.isAsking == false, let lease = running.take()?.lease else { return }
    giveBack(lease)
  }

  private func giveBack(_ lease: VoiceLease) {
    conversations.perform(on: handle.loop) { [conversations, secondsToPay] in
      await conversations.end(lease, after: secondsToPay)
    } then: { _ in
    }
  }
}

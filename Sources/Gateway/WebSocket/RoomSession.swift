import CoreMetrics
import DequeModule
import Link
import NIOCore
import NIOWebSocket
import Ordering
import RoomCore
import Rooms
import Traces
import Tracing
import Wire

/// One client in one room: turns its messages into requests and the room's output into frames, in order.
final class RoomSession: WebSocketApplication {
  let room: RoomID
  let number: SessionNumber
  private let entry: RoomEntry
  private let hub: SessionHub
  private let loopIndex: Int
  private var connection: (any ClientSocket)?
  /// The gateway's subscriber in the room while the session is open.
  private var fanOut: RoomFanOut?
  /// The owner at which the session last opened, by its number; nil if none is known.
  private var owner: Int?
  private var feed: ClientFeed
  private var unsettled: UnsettledOperations
  /// The participant for whom the session acts.
  private var participant: ParticipantID?
  /// Who has sent the first operation. A room alone does not tell whom it has bound the session to.
  private var firstSender: ParticipantID?
  private var operationCount = 0
  private var bucket: TokenBucket
  private var strikes = 0
  /// The tenant's limits, once the tenant is known.
  private var usage: TenantLimits.TenantUsage?
  /// Nil unless the client has sent `follow`.
  private var follower: Follower?
  /// Nil until the room has admitted the follower.
  private var progress: ProgressFeed?
  /// Nil unless the client has sent `speaking`.
  private var marker: SpeakingMarker?

  init(entry: RoomEntry, hub: SessionHub, loopIndex: Int) {
    self.entry = entry
    self.hub = hub
    self.loopIndex = loopIndex
    room = entry.room
    number = hub.numbers.next()
    let settings = hub.settings
    feed = ClientFeed(dialect: entry.dialect, since: entry.since, maxBacklog: settings.resumeBacklog)
    unsettled = UnsettledOperations(maxCount: settings.unsettledOperations, maxBytes: settings.unsettledBytes)
    bucket = TokenBucket(
      burst: settings.messageBurst, perSecond: Double(settings.messagesPerSecond),
      now: NIODeadline.now().uptimeNanoseconds)
  }

  private var sampler: TraceSampler? { hub.settings.sampler }
  private var loopContext: LoopContext { hub.loops[loopIndex].onLoop }

  // MARK: - Socket

  func opened(_ connection: any ClientSocket) {
    self.connection = connection
    fanOut = hub.enter(room, loopAt: loopIndex)
    hub.metrics.sessions.increment()
    loopContext.add(self)
    if let tenant = entry.identity?.tenant, !enter(tenant) {
      return connection.close(.tryAgainLater, reason: RefusalNotice.tenantFull.message)
    }
    participant = entry.identity?.participant
    open(rehomedAt: nil)
  }

  private func open(rehomedAt seen: SequenceNumber?) {
    guard let fanOut else { return }
    let opening = SessionOpening(
      session: number, participant: participant, dialect: entry.dialect, since: feed.hasBegun ? nil : entry.since,
      history: entry.history, address: entry.address, rehomedAt: seen, admittedAt: entry.identity?.issuedAt)
    owner = hub.link.open(opening, in: room, from: fanOut)
  }

  /// - Returns: false if the tenant has too many connections.
  private func enter(_ tenant: TenantID) -> Bool {
    guard let tenants = hub.tenants else { return true }
    usage = usage ?? tenants.enter(tenant, now: .now())
    if usage == nil { hub.metrics.refusedTenantConnections.increment() }
    return usage != nil
  }

  func received(_ opcode: Opcode, _ message: UnsafeRawBufferPointer, at now: NIODeadline) {
    hub.metrics.messagesReceived.increment()
    guard bucket.take(now: now.uptimeNanoseconds) else {
      return strike()
    }
    if let usage, !usage.takeMessage(now: now) {
      hub.metrics.limitedTenantMessages.increment()
      // Not a strike: this may be the client's only message.
      return refuse(
        RefusalNotice(
          code: "rate_limited", message: "the tenant's clients send too many messages together", isRetryable: true))
    }
    guard opcode == .text else {
      return refuse(RefusalNotice(code: "invalid_json", message: "messages are text, not binary"))
    }
    if let heartbeat = Heartbeat(message) {
      if let answer = heartbeat.answer(in: entry.dialect) { say(answer) }
      return
    }
    do throws(WireError) {
      handle(try ClientMessage.decode(message, readsTrace: sampler != nil))
    } catch {
      if error.code == .invalidJSON, String(validating: message, as: UTF8.self) == nil {
        connection?.close(.dataInconsistentWithMessage, reason: "text must be UTF-8")
      } else {
        refuse(RefusalNotice(error))
      }
    }
  }

  func drained() {
    if fanOut != nil { meet(feed.socketDrained()) }
    sendProgress()
  }

  func lagged(at now: NIODeadline) {
    if feed.isLagging(for: TimeAmount(hub.settings.lagLimit), now: now) {
      hub.metrics.slowConsumers.increment()
      connection?.close(.tryAgainLater, reason: "the client reads too slowly")
    }
  }

  func closed() {
    connection = nil
    loopContext.remove(self)
    if progress.take() != nil { hub.followers?.remove(number, from: room) }
    marker.take()?.end()
    send(.close(number))
    for entry in unsettled.removeAll() { entry.span?.end(failing: "closed") }
    if let fanOut { hub.leave(room, fanOut, loopAt: loopIndex) }
    fanOut = nil
    if let usage { hub.tenants?.leave(usage) }
    usage = nil
    hub.metrics.sessions.decrement()
  }

  // MARK: - Client to room

  private func handle(_ message: ClientMessage) {
    switch message.body {
    case .operation(let command):
      guard let command = admitted(command) else {
        return refuse(
          RefusalNotice(code: "wrong_tenant", message: "the token is for another tenant", operation: message.opId))
      }
      if let identity = entry.identity, identity.participant != message.participant {
        let refusal = Refusal<OrderRejection>.identityMismatch
        return refuse(RefusalNotice(code: refusal.code, message: refusal.message, operation: message.opId))
      }
      if case .join(let join) = command, let tenant = join.tenant, !enter(tenant) {
        return refuse(.tenantFull.naming(message.opId))
      }
      if operationCount == 0 { firstSender = message.participant }
      operationCount += 1
      let name = message.opId ?? hub.operationName(operationCount, of: number)
      let span = sampler.flatMap { beginSpan(of: message, $0) }
      let operation = Operation(
        id: OperationID(participant: message.participant, value: name), after: after(of: message), command: command,
        trace: span?.asParent)
      submit(operation, named: message.opId, span: span)
    case .speaking(let isSpeaking): mark(message.participant, isSpeaking: isSpeaking)
    case .ping: say(ServerMessage.pong(now: hub.time.now()))
    case .follow: follow(message)
    }
  }

  @inline(never)
  private func mark(_ speaker: ParticipantID, isSpeaking: Bool) {
    guard participant == nil || participant == speaker else { return }
    let now = NIODeadline.now()
    if marker == nil {
      // `closed` ends the cycle of references.
      marker = SpeakingMarker(on: loopContext, now: now) { [self] speaker, isSpeaking in
        let text = ServerMessage.speaking(speaker, isSpeaking: isSpeaking, now: hub.time.now())
        send(.relay(text, by: speaker, session: number))
      }
    }
    marker?.set(isSpeaking, for: speaker, now: now)
  }

  /// - Returns: nil if the operation is not sampled.
  @inline(never)
  private func beginSpan(of message: ClientMessage, _ sampler: TraceSampler) -> TraceSpan? {
    let parent = message.trace?.parent ?? entry.trace
    guard sampler.samples(parent, now: NIODeadline.now().uptimeNanoseconds) else { return nil }
    return TraceSpan("operation \(message.trace?.type ?? "")", kind: .server, parent: parent)
  }

  private func submit(_ operation: Operation<OrderCommand>, named opId: String?, span: TraceSpan?) {
    if hub.link.movesRooms {
      // When the operation is sent again, the room may have forgotten it. Then the position before the first attempt
      // matters.
      let copy = Operation(
        id: operation.id, after: operation.after ?? feed.seen, command: operation.command, trace: operation.trace)
      guard unsettled.append(copy, named: opId, span: span) else { return refuseAsOverloaded(opId, span) }
    }
    if send(.operation(operation, session: number, opId: opId)) == .full {
      if hub.link.movesRooms { unsettled.removeLast() }
      refuseAsOverloaded(opId, span)
    } else if !hub.link.movesRooms {
      // A room that cannot move does not say when an operation is settled. Its turn has a span of its own.
      span?.end()
    }
  }

  private func refuseAsOverloaded(_ opId: String?, _ span: TraceSpan?) {
    span?.end(failing: RefusalNotice.overloaded.code)
    refuse(RefusalNotice.overloaded.naming(opId))
  }

  /// An id that was created here just now is new, so the operation cannot be too old.
  private func after(of message: ClientMessage) -> SequenceNumber? {
    message.after ?? (message.opId == nil ? nil : feed.seen)
  }

  private func admitted(_ command: OrderCommand) -> OrderCommand? {
    guard let identity = entry.identity else { return command }
    return identity.admit(command)
  }

  @discardableResult
  private func send(_ request: RoomRequest<OrderCommand>) -> Admission {
    guard let fanOut else { preconditionFailure("\(number) has a request before it was opened or after its end") }
    return hub.link.send(request, to: room, from: fanOut)
  }

  /// Counts a message over the rate limit. The client first gets errors and is then disconnected.
  private func strike() {
    strikes += 1
    hub.metrics.rateLimited.increment()
    if strikes > hub.settings.rateStrikes {
      connection?.close(.policyViolation, reason: "too many messages")
    } else {
      refuse(
        RefusalNotice(
          code: "rate_limited", message: "at most \(hub.settings.messagesPerSecond) messages a second",
          isRetryable: true))
    }
  }

  private func refuse(_ notice: RefusalNotice) {
    say(ServerMessage.error(notice, now: hub.time.now()))
  }

  private func say(_ text: [UInt8]) {
    guard let connection else { return }
    connection.send(Frames.text(text, allocator: connection.allocator))
  }

  // MARK: - Room to client

  /// - Parameter owner: the number of the owner that sends it. Event loops learn of a move at different times, so
  ///   output of another owner than the session's is too late or too early.
  func deliver(_ items: [FramedItem], by owner: Int?) {
    guard let connection, owner == nil || owner == self.owner else { return }
    connection.withOneFlush {
      for item in items { deliver(item) }
    }
    if follower != nil { keepFollowing() }
  }

  private func deliver(_ item: FramedItem) {
    // An earlier item may have closed the client.
    guard let connection else { return }
    switch item {
    case .changes(let changes): meet(feed.send(changes, to: connection))
    case .transient(let frame): meet(feed.sendTransient(frame, to: connection))
    case .to(let session, let output): if session == number { deliver(output, to: connection) }
    case .rehoming(let owner): if owner > self.owner ?? 0 { goToNextOwner() }
    case .ended(let ending): end(ending)
    }
  }

  private func deliver(_ output: SessionOutput<ByteBuffer>, to connection: any ClientSocket) {
    switch output {
    case .message(let frame): feed.send(answer: frame, to: connection)
    case .sync(let head, let frame): meet(feed.send(state: frame, at: head, to: connection))
    case .resuming(let head, let frame): feed.resume(frame, through: head, to: connection)
    case .history(let frames, let isLast): feed.send(missed: frames, isLast: isLast, to: connection)
    case .settled(let count): unsettled.settle(count)
    case .bound(let participant): self.participant = participant
    case .overflowed(let ordinal):
      if let entry = unsettled.remove(ordinal: ordinal) { refuseAsOverloaded(entry.opId, entry.span) }
    case .revoked:
      if let participant { hub.revocations.note(participant, in: room) }
      refuse(.removed)
      connection.close(.policyViolation, reason: "removed from the order")
    }
  }

  private func meet(_ need: ClientFeed.Need) {
    switch need {
    case .nothing: break
    case .state: send(.resync(number))
    case .toCountLag: hub.metrics.lags.increment()
    }
  }

  /// The room has a new owner. Opens the session there at its position and sends again what has no answer. An answer
  /// that was lost is sent again.
  private func goToNextOwner() {
    guard fanOut != nil else { return }
    open(rehomedAt: feed.moved())
    for entry in unsettled.removeAll() { submit(entry.operation, named: entry.opId, span: entry.span) }
  }

  private func end(_ ending: RoomEnding) {
    switch ending {
    case .moved: connection?.close(.serviceRestart, reason: "the room moves; reconnect")
    case .unavailable: connection?.close(.tryAgainLater, reason: "the room cannot be read now")
    case .crowded: connection?.close(.tryAgainLater, reason: RefusalNotice.crowded.message)
    }
  }

  // MARK: - Records to client

  private func follow(_ message: ClientMessage) {
    let said = message.participant.isWellFormed ? message.participant : nil
    if let identity = entry.identity, let said, said != identity.participant {
      let refusal = Refusal<OrderRejection>.identityMismatch
      return refuse(RefusalNotice(code: refusal.code, message: refusal.message, operation: message.opId))
    }
    guard follower == nil else { return }
    follower = Follower(
      session: number, loop: hub.loops[loopIndex], reader: said ?? participant ?? firstSender,
      tenant: entry.identity?.tenant)
    keepFollowing()
  }

  /// Following begins when the room has answered the opening, because only the room knows who was removed.
  private func keepFollowing() {
    guard let follower, feed.hasBegun, connection != nil else { return }
    if let progress {
      if progress.isUnknown { hub.followers?.roomChanged(room) }
      return
    }
    progress = ProgressFeed()
    guard let followers = hub.followers else { return tell(progress: nil) }
    followers.add(follower, to: room)
  }

  /// - Parameter text: nil if the client must ask the routes.
  func tell(progress text: [UInt8]?) {
    progress?.append(ProgressFeed.Content(text: text))
    sendProgress()
  }

  private func sendProgress() {
    guard connection?.isWritable == true, let content = progress?.take() else { return }
    say(ServerMessage.progress(content.text, now: hub.time.now()))
  }
}

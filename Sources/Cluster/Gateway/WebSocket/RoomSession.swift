import CoreMetrics
import DequeModule
import Link
package import NIOCore
import NIOWebSocket
package import RoomCore
package import Rooms
package import Traces
import Tracing

/// One client in one room: turns its messages into requests and the room's output into frames, in order.
package final class RoomSession: WebSocketApplication {
  package let room: RoomID
  package let number: SessionNumber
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
  package private(set) var participant: ParticipantID?
  /// Who has sent the first operation. A room alone does not tell whom it has bound the session to.
  package private(set) var firstSender: ParticipantID?
  private var operationCount = 0
  private var bucket: TokenBucket
  private var strikes = 0
  /// The tenant's limits, once the tenant is known.
  private var usage: TenantLimits.TenantUsage?
  package let delegate: any SessionDelegate
  /// Whether the delegate is told of each delivery, which costs a cache miss.
  package var reportsDeliveries = false

  init(entry: RoomEntry, hub: SessionHub, loopIndex: Int) {
    self.entry = entry
    self.hub = hub
    self.loopIndex = loopIndex
    room = entry.room
    number = hub.numbers.next()
    delegate = hub.application.makeSessionDelegate()
    let settings = hub.settings
    feed = ClientFeed(
      dialect: entry.dialect, since: entry.since, maxBacklog: settings.resumeBacklog,
      hasFullTransients: hub.application.hasFullTransients)
    unsettled = UnsettledOperations(maxCount: settings.unsettledOperations, maxBytes: settings.unsettledBytes)
    bucket = TokenBucket(
      burst: settings.messageBurst, perSecond: Double(settings.messagesPerSecond),
      now: NIODeadline.now().uptimeNanoseconds)
  }

  package var identity: TokenIdentity? { entry.identity }
  package var now: Timestamp { hub.time.now() }
  package var isTraced: Bool { hub.settings.sampler != nil }
  package var loop: LoopHandle { hub.loops[loopIndex] }
  private var loopContext: LoopContext { loop.onLoop }
  /// Whether the room has admitted the session, and the client is still connected.
  package var isLive: Bool { feed.hasBegun && connection != nil }
  package var isWritable: Bool { connection?.isWritable == true }

  // MARK: - Socket

  package func opened(_ connection: any ClientSocket) {
    self.connection = connection
    fanOut = hub.enter(room, loopAt: loopIndex)
    hub.metrics.sessions.increment()
    loopContext.add(self)
    if let tenant = entry.identity?.tenant, !enter(tenant) {
      return connection.close(.tryAgainLater, reason: RefusalNotice.tenantFull.message)
    }
    participant = entry.identity?.participant ?? entry.participant
    open(rehomedAt: nil)
  }

  private func open(rehomedAt seen: SequenceNumber?) {
    guard let fanOut else { return }
    let opening = SessionOpening(
      session: number, participant: participant, dialect: entry.dialect, since: feed.hasBegun ? nil : entry.since,
      history: entry.history, address: entry.address, rehomedAt: seen, admittedAt: entry.identity?.issuedAt,
      network: entry.network)
    owner = hub.link.open(opening, in: room, from: fanOut)
  }

  /// - Returns: false if the tenant has too many connections.
  package func enter(_ tenant: TenantID) -> Bool {
    guard let tenants = hub.tenants else { return true }
    usage = usage ?? tenants.enter(tenant, now: .now())
    if usage == nil { hub.metrics.refusedTenantConnections.increment() }
    return usage != nil
  }

  package func received(_ opcode: Opcode, _ message: UnsafeRawBufferPointer, at now: NIODeadline) {
    hub.metrics.messagesReceived.increment()
    guard bucket.take(now: now.uptimeNanoseconds) else {
      return strike(opId: delegate.opId(of: message))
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
    do throws(RefusalNotice) {
      try delegate.received(message, in: self)
    } catch {
      if error.code == "invalid_json", String(validating: message, as: UTF8.self) == nil {
        connection?.close(.dataInconsistentWithMessage, reason: "text must be UTF-8")
      } else {
        refuse(error)
      }
    }
  }

  package func drained() {
    if fanOut != nil { meet(feed.socketDrained()) }
    delegate.drained(in: self)
  }

  package func lagged(at now: NIODeadline) {
    if feed.isLagging(for: TimeAmount(hub.settings.lagLimit), now: now) {
      hub.metrics.slowConsumers.increment()
      connection?.close(.tryAgainLater, reason: "the client reads too slowly")
    }
  }

  package func closed() {
    connection = nil
    loopContext.remove(self)
    delegate.closed(in: self)
    send(.close(number))
    for entry in unsettled.removeAll() { entry.span?.end(failing: "closed") }
    if let fanOut { hub.leave(fanOut, loopAt: loopIndex) }
    fanOut = nil
    if let usage { hub.tenants?.leave(usage) }
    usage = nil
    hub.metrics.sessions.decrement()
  }

  // MARK: - Client to room

  /// - Throws: `identity_mismatch` if the client's token is another participant's.
  package func requireSender(_ sender: ParticipantID, opId: String?) throws(RefusalNotice) {
    if let identity = entry.identity, identity.participant != sender { throw .identityMismatch.naming(opId) }
  }

  /// Sends an operation to the room, which refuses it if the session is another participant's.
  ///
  /// - Parameters:
  ///   - opId: nil if the client has given none.
  ///   - after: the last position that the client had seen when it first sent this, if it says so.
  ///   - follows: the `opId` of an operation that this one must not overtake.
  package func submit(
    _ command: any PeerCommand, by sender: ParticipantID, opId: String?, after: SequenceNumber?,
    follows: String? = nil, span: TraceSpan?
  ) {
    if operationCount == 0 { firstSender = sender }
    operationCount += 1
    let id = OperationID(participant: sender, value: opId ?? hub.operationName(operationCount, of: number))
    // An id that was created here just now is new, so the operation cannot be too old.
    let after = after ?? (opId == nil ? nil : feed.seen)
    submit(
      Operation(id: id, after: after, command: .value(command), follows: follows, trace: span?.asParent), named: opId,
      span: span)
  }

  /// Sends a message to everybody in the room without storing it.
  package func relay(_ text: [UInt8], by sender: ParticipantID) { send(.relay(text, by: sender, session: number)) }

  /// - Returns: nil if the operation is not sampled.
  @inline(never)
  package func beginSpan(type: String, parent: TraceParent?) -> TraceSpan? {
    let parent = parent ?? entry.trace
    guard hub.settings.sampler?.samples(parent, now: NIODeadline.now().uptimeNanoseconds) == true else { return nil }
    return TraceSpan("operation \(type)", kind: .server, parent: parent)
  }

  private func submit(_ operation: Operation<AnyCommand>, named opId: String?, span: TraceSpan?) {
    if hub.link.movesRooms {
      // When the operation is sent again, the room may have forgotten it. Then the position before the first attempt
      // matters.
      let copy = Operation(
        id: operation.id, after: operation.after ?? feed.seen, command: operation.command, follows: operation.follows,
        trace: operation.trace)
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

  @discardableResult
  private func send(_ request: RoomRequest<AnyCommand>) -> Admission {
    guard let fanOut else { preconditionFailure("\(number) has a request before it was opened or after its end") }
    return hub.link.send(request, to: room, from: fanOut)
  }

  /// Counts a message over the rate limit. The client first gets errors and is then disconnected.
  private func strike(opId: String?) {
    strikes += 1
    hub.metrics.rateLimited.increment()
    if strikes > hub.settings.rateStrikes {
      connection?.close(.policyViolation, reason: "too many messages")
    } else {
      refuse(
        RefusalNotice(
          code: "rate_limited", message: "at most \(hub.settings.messagesPerSecond) messages a second",
          isRetryable: true, operation: opId))
    }
  }

  private func refuse(_ notice: RefusalNotice) {
    say(ServerMessage.error(notice, now: hub.time.now()))
  }

  /// Sends a message to this client alone.
  package func say(_ text: [UInt8]) {
    guard let connection else { return }
    connection.send(Frames.text(text, allocator: connection.allocator))
  }

  // MARK: - Room to client

  /// - Parameter owner: the number of the owner that sends it. Event loops learn of a move at different times, so
  ///   output of another owner than the session's is too late or too early.
  func deliver(_ items: [FramedItem], by owner: Int?) {
    guard let connection, owner == nil || owner == self.owner else { return }
    connection.withOneFlush { items.span.borrowEach { deliver($0) } }
    if reportsDeliveries { delegate.delivered(in: self) }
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
    case .change(let sequence, let frame): meet(feed.send(FramedChanges(frame, at: sequence), to: connection))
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
    case .refused(let notice):
      hub.refusals.note(entry.identity?.participant ?? entry.participant, in: room)
      refuse(notice)
      connection.close(notice.isRetryable ? .tryAgainLater : .policyViolation, reason: "refused by the room")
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

}

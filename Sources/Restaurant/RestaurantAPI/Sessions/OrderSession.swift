import Gateway
import NIOCore
import Ordering
import RoomCore
import Wire

/// The messages of one client of an order: operations, `speaking` and `follow`.
final class OrderSession: SessionDelegate {
  /// Nil if this process serves no records.
  private let followers: Followers?
  private let speakingTimeout: TimeAmount
  /// Nil unless the client has sent `follow`.
  private var follower: Follower?
  /// Nil until the room has admitted the follower.
  private var progress: ProgressFeed?
  /// Nil unless the client has sent `speaking`.
  private var marker: SpeakingMarker?

  init(followers: Followers?, speakingTimeout: TimeAmount) {
    (self.followers, self.speakingTimeout) = (followers, speakingTimeout)
  }

  func received(_ text: UnsafeRawBufferPointer, in session: RoomSession) throws(RefusalNotice) {
    let message: ClientMessage
    do throws(WireError) {
      message = try ClientMessage.decode(text, readsTrace: session.isTraced)
    } catch {
      throw RefusalNotice(error)
    }
    switch message.body {
    case .operation(let command): try submit(command, of: message, in: session)
    case .speaking(let isSpeaking): mark(message.participant, isSpeaking: isSpeaking, in: session)
    case .ping: session.say(ServerMessage.pong(now: session.now))
    case .follow: try follow(message, in: session)
    }
  }

  func closed(in session: RoomSession) {
    if progress.take() != nil { followers?.remove(session.number, from: session.room) }
    marker.take()?.end()
  }

  private func submit(_ command: OrderCommand, of message: ClientMessage, in session: RoomSession) throws(RefusalNotice)
  {
    let admitted = if let identity = session.identity { identity.admit(command) } else { Optional(command) }
    guard let command = admitted else {
      throw RefusalNotice(code: "wrong_tenant", message: "the token is for another tenant", operation: message.opId)
    }
    try session.requireSender(message.participant, opId: message.opId)
    if case .join(let join) = command, let tenant = join.tenant, !session.enter(tenant) {
      throw .tenantFull.naming(message.opId)
    }
    let span = message.trace.flatMap { session.beginSpan(type: $0.type, parent: $0.parent) }
    session.submit(command, by: message.participant, opId: message.opId, after: message.after, span: span)
  }

  @inline(never)
  private func mark(_ speaker: ParticipantID, isSpeaking: Bool, in session: RoomSession) {
    guard session.participant == nil || session.participant == speaker else { return }
    let now = NIODeadline.now()
    if marker == nil {
      // `closed` ends the cycle of references.
      marker = SpeakingMarker(on: session.loop.onLoop, timeout: speakingTimeout, now: now) { speaker, isSpeaking in
        session.relay(ServerMessage.speaking(speaker, isSpeaking: isSpeaking, now: session.now), by: speaker)
      }
    }
    marker?.set(isSpeaking, for: speaker, now: now)
  }

  // MARK: - Records to client

  private func follow(_ message: ClientMessage, in session: RoomSession) throws(RefusalNotice) {
    let sender = message.participant.isWellFormed ? message.participant : nil
    if let sender { try session.requireSender(sender, opId: message.opId) }
    guard follower == nil else { return }
    follower = Follower(
      session: session.number, loop: session.loop, reader: sender ?? session.participant ?? session.firstSender,
      tenant: session.identity?.tenant)
    session.reportsDeliveries = true
    delivered(in: session)
  }

  /// Following begins when the room has answered the opening, because only the room knows who was removed.
  func delivered(in session: RoomSession) {
    guard let follower, session.isLive else { return }
    if let progress {
      if progress.isUnknown { followers?.roomChanged(session.room) }
      return
    }
    progress = ProgressFeed()
    guard let followers else { return send(progress: nil, in: session) }
    followers.add(follower, to: session.room)
  }

  /// - Parameter text: nil if the client must ask the routes.
  func send(progress text: [UInt8]?, in session: RoomSession) {
    progress?.append(ProgressFeed.Content(text: text))
    drained(in: session)
  }

  func drained(in session: RoomSession) {
    guard session.isWritable, let content = progress?.take() else { return }
    session.say(ServerMessage.progress(content.text, now: session.now))
  }
}

import Logging
import Metrics
import RoomCore
import Store

extension Room {
  /// Decides the requests in order and applies the results.
  ///
  /// - Returns: the requests that did not fit into the turn.
  func decide(_ letters: [Letter], on machine: inout Machine, in turn: inout Turn<Logic>) -> ArraySlice<Letter> {
    defer { steps.end() }
    if Logic.watchesParticipants {
      steps.begin(machine.step(.presence), in: id)
      if restrictions?.concernViewers == true { sessions.needsAccessCheck = true }
      updateParticipants(of: &machine, in: &turn)
    }
    turn.reserveCapacity(forRequests: letters.count)
    var next = letters.startIndex
    while next < letters.endIndex, !turn.isLast, turn.saidBytes < environment.settings.turnBytes {
      let mail = letters[next].mail
      if mail.isOperation {
        steps.begin(operation: mail, in: id, of: turn.tenant, among: sessions)
      } else {
        steps.begin(machine.step(mail.cause), in: id)
      }
      if mail.isOperation || mail.isTimer, !hasContext(for: mail, on: machine, in: &turn) { break }
      if let parent = mail.trace { beginSpan(under: parent, arrivedAt: letters[next].arrivedAt, in: &turn) }
      switch mail {
      case .request(let request, let subscriber): decide(request, from: subscriber, on: &machine, in: &turn)
      case .ask(let question, let answer):
        turn.reply(reply(to: question, on: &machine, in: &turn), through: answer)
      case .read(let reader, let answer): turn.readings.append((answer, reading(of: machine, for: reader, in: &turn)))
      case .timer:
        // Otherwise the timer is left for the next search.
        guard turn.lost == nil, let context = turn.context, !isPaused(.timer, on: machine) else { break }
        turn.timerWasDue = true
        apply(machine.decideTimer(context: context, now: turn.now), to: &machine, in: &turn)
      case .passivate: turn.mayPassivate = true
      case .presence:
        repeatSettingsAfterMove(in: &turn)
        tellPresence(on: machine, in: &turn)
      case .settings: tellSettings(in: &turn)
      case .wake: break
      case .stop(let isMove):
        turn.isLast = true
        turn.isMove = isMove
      case .depose: preconditionFailure("a room that lost its slot decides nothing")
      }
      updateParticipants(of: &machine, in: &turn)
      turn.trace?.endDeciding()
      watchHost(of: machine, at: turn.now)
      next += 1
    }
    turn.timerDue = timerDue(of: machine, at: turn.now)
    return letters[next...]
  }

  @inline(never)
  private func beginSpan(under parent: TraceParent, arrivedAt: Timestamp, in turn: inout Turn<Logic>) {
    if turn.trace == nil { turn.trace = TurnTrace() }
    turn.trace?.beginDeciding(parent, in: slot, waitedMillis: turn.now.millis - arrivedAt.millis)
  }

  /// - Returns: false if this turn has determined the room's tenant. The next turn then loads that tenant's settings
  ///   first.
  private func hasContext(for mail: Mail, on machine: Machine, in turn: inout Turn<Logic>) -> Bool {
    let tenant = Logic.tenant(of: machine.state) ?? tenant(begunBy: mail, on: machine, in: turn)
    turn.useContext(of: tenant, from: environment.contexts)
    if turn.context != nil || tenant == turn.tenant { return true }
    nextTenant = tenant
    return false
  }

  /// The tenant of a room that begins with this request, whose settings must be loaded. Nil if the room does not begin.
  private func tenant(begunBy mail: Mail, on machine: Machine, in turn: Turn<Logic>) -> TenantID? {
    guard machine.head == .zero, let (operation, address) = beginning(mail),
      let context = environment.contexts.known(nil),
      !isPaused(operation, from: mail.network(among: sessions.entries), in: turn),
      case .accepted(let records) = machine.decide(operation, context: context, now: turn.now)
    else { return nil }
    let creator = creator(of: records, on: machine, at: address)
    if case .request = mail {
      guard environment.creations.admit(creator, at: turn.now) == nil else { return nil }
      environment.creations.giveBack(creator)
    }
    return creator.tenant
  }

  private func isPaused(
    _ operation: Operation<Logic.Command>, from network: @autoclosure () -> String?, in turn: Turn<Logic>
  ) -> Bool {
    guard let restrictions else { return false }
    let scope = RoomStep.Scope(participant: operation.id.participant, network: network(), tenant: turn.tenant)
    return restrictions.isPaused(.command, for: scope, type: operation.command.typeName)
  }

  private func beginning(_ mail: Mail) -> (operation: Operation<Logic.Command>, address: String?)? {
    switch mail {
    case .request(.operation(let operation, let session, _), _): (operation, sessions[session]?.address)
    case .ask(let question, _): question.operation.map { ($0, question.address) }
    default: nil
    }
  }

  private func creator(
    of records: [Recorded<Logic.Event>], on machine: Machine, at address: String?
  ) -> CreationLimits.Creator {
    var begun = machine.state
    for record in records { Logic.evolve(&begun, applying: record) }
    return CreationLimits.Creator(address: address, tenant: Logic.tenant(of: begun))
  }

  private func decide(
    _ request: RoomRequest<Logic.Command>, from subscriber: any RoomSubscriber, on machine: inout Machine,
    in turn: inout Turn<Logic>
  ) {
    switch request {
    case .open(let opening): open(opening, for: subscriber, on: machine, in: &turn)
    case .operation(let operation, let session, let opId):
      decide(operation, Sender(session: session, opId: opId, subscriber: subscriber), on: &machine, in: &turn)
    case .relay(let text, let participant, let session):
      guard sessions[session]?.participant == participant, Logic.includes(participant, in: machine.state) else {
        return
      }
      turn.sayToEveryone(.transient(text), among: sessions.subscribers)
    case .resync(let session): resync(session, on: machine, in: &turn)
    case .close(let session):
      announce(sessions.close(session), of: machine, in: &turn)
    }
  }

  private func open(
    _ opening: SessionOpening, for subscriber: any RoomSubscriber, on machine: Machine, in turn: inout Turn<Logic>
  ) {
    if let notice = refusalToRead(for: opening.participant, on: machine, at: turn.now) {
      return close(opening.session, of: subscriber, because: notice, on: machine, in: &turn)
    }
    let change = sessions.open(opening, for: subscriber)
    if closeIfRevoked(opening.session, on: machine, in: &turn) { return }
    if change != nil { turn.stateChanged() }
    let head = machine.head
    if hasAccessCheck { sessions.accessLog.add(opening.participant ?? .anonymous, at: head) }
    if let seen = opening.rehomedAt ?? opening.since, seen > head { turn.isInDoubt = true }
    // Another node may have withheld its view. One that has missed events gets the view with them.
    let mayLackView =
      Encoder.hasViews && opening.rehomedAt ?? opening.since == head && environment.quarantine.hasPausedViews(in: id)
    if let seen = opening.rehomedAt {
      goOn(from: seen, opening, mayLackView: mayLackView, for: subscriber, on: machine, in: &turn)
      return
    }
    if let since = opening.since, !mayLackView, opening.dialect == .delta, .zero <= since, since <= head,
      head.number - since.number <= Int64(environment.settings.replayLimit)
    {
      let text = environment.encoder.resumption(
        since: since, head: head, now: turn.now, hostAbsence: watchHost(of: machine, at: turn.now))
      turn.say(.to(opening.session, .resuming(head: head, text)), to: subscriber)
      for participant in sessions.online where Logic.includes(participant, in: machine.state) {
        let text = presence(of: participant, isOnline: true, on: machine, at: turn.now)
        turn.say(.to(opening.session, .message(text)), to: subscriber)
      }
      turn.catchUps.append(catchUp(opening, for: subscriber, since: since, on: machine))
    } else {
      turn.say(sync(for: opening.session, in: opening.dialect, of: machine, in: &turn), to: subscriber)
    }
    announce(change, of: machine, in: &turn)
  }

  /// Closes a session whose participant was removed after its token was issued.
  ///
  /// - Returns: whether it has.
  @discardableResult
  func closeIfRevoked(_ session: SessionNumber, on machine: Machine, in turn: inout Turn<Logic>) -> Bool {
    guard let entry = sessions[session], let participant = entry.participant, let admittedAt = entry.admittedAt,
      Logic.refuses(participant, admittedAt: admittedAt, in: machine.state)
    else { return false }
    turn.say(.to(session, .revoked), to: entry.subscriber)
    announce(sessions.close(session), of: machine, in: &turn)
    return true
  }

  /// Continues a session that was open at another owner. The others learn who is connected when all had time to return.
  private func goOn(
    from seen: SequenceNumber, _ opening: SessionOpening, mayLackView: Bool, for subscriber: any RoomSubscriber,
    on machine: Machine,
    in turn: inout Turn<Logic>
  ) {
    let head = machine.head
    sessions.hasUnannouncedSessions = true
    presenceIsDue()
    if seen == head, !mayLackView {
      turn.say(.to(opening.session, .resuming(head: head, nil)), to: subscriber)
      turn.say(.to(opening.session, .history([], isLast: true)), to: subscriber)
    } else if opening.dialect == .delta, seen < head,
      head.number - seen.number <= Int64(environment.settings.replayLimit)
    {
      turn.say(.to(opening.session, .resuming(head: head, nil)), to: subscriber)
      turn.catchUps.append(catchUp(opening, for: subscriber, since: seen, on: machine))
    } else {
      turn.say(sync(for: opening.session, in: opening.dialect, of: machine, in: &turn), to: subscriber)
    }
  }

  /// Announces once who is not connected, because sessions from another owner were not announced one by one.
  func tellPresence(on machine: Machine, in turn: inout Turn<Logic>) {
    defer { sessions.hasUnannouncedSessions = false }
    guard sessions.hasUnannouncedSessions, hasListeners else { return }
    if let text = environment.encoder.presence(ofAll: sessions.online, now: turn.now) {
      return turn.sayToEveryone(.transient(text), among: sessions.subscribers)
    }
    for participant in Logic.participants(in: machine.state) {
      let text = presence(of: participant, isOnline: sessions.online.contains(participant), on: machine, at: turn.now)
      turn.sayToEveryone(.transient(text), among: sessions.subscribers)
    }
  }

  /// Whether a session gets messages that are not stored.
  private var hasListeners: Bool { Encoder.hasFullTransients ? !sessions.isEmpty : sessions.hasSessions(in: .delta) }

  private func tellSettings(in turn: inout Turn<Logic>) {
    guard sessions.hasSessions(in: .delta), let text = environment.encoder.settingsChange(now: turn.now) else { return }
    turn.sayToEveryone(.transient(text), among: sessions.subscribers)
  }

  /// Sessions from another owner have missed a change of settings that happened while the room had no owner.
  private func repeatSettingsAfterMove(in turn: inout Turn<Logic>) {
    guard sessions.hasUnannouncedSessions, let tenant = turn.tenant, environment.contexts.hasRecentChange(tenant) else {
      return
    }
    tellSettings(in: &turn)
  }

  private struct Sender {
    let session: SessionNumber
    /// The operation's id if the client has set it and so expects an answer with it.
    let opId: String?
    let subscriber: any RoomSubscriber
  }

  private func decide(
    _ operation: Operation<Logic.Command>, _ sender: Sender, on machine: inout Machine, in turn: inout Turn<Logic>
  ) {
    let participant = operation.id.participant
    guard let entry = sessions[sender.session] else {
      // The room has been replaced since the session opened. Its gateway is being told at this moment.
      if !sender.subscriber.keepsOperations { refuse(.storeUnavailable, sender, in: &turn) }
      return
    }
    defer { turn.settle(sender.session, of: sender.subscriber) }
    if let bound = entry.participant, bound != participant {
      refuse(.identityMismatch, sender, in: &turn)
      return
    }
    // The command would give the session that participant's view.
    if entry.participant == nil, let notice = restrictions?.refusal(of: participant, in: machine) {
      return refuse(notice, sender, in: &turn)
    }
    guard let context = turn.context else { return refuse(failure(.storeUnavailable), sender, in: &turn) }
    let isPaused = isPaused(operation, from: entry.network, in: turn)
    let absence = watchHost(of: machine, at: turn.now)
    switch machine.decide(operation, context: context, now: turn.now, hostAbsence: absence, isPaused: isPaused) {
    case .accepted(let records):
      if let lost = turn.lost { return refuse(failure(lost.notice), sender, in: &turn) }
      if let notice = refusalToBegin(with: records, on: machine, by: entry.address, in: &turn) {
        return refuse(notice, sender, in: &turn)
      }
      let wasIncluded = Logic.includes(participant, in: machine.state)
      // Mostly the session is bound already, and need not be looked up again.
      var change = entry.participant == nil ? bind(sender, to: participant, on: machine, in: &turn) : nil
      apply(records, to: &machine, in: &turn)
      if !wasIncluded, sessions.online.contains(participant) {
        change = PresenceChange(participant: participant, isOnline: true)
      }
      announce(change, of: machine, in: &turn)
      acknowledge(sender, at: records.last?.sequence ?? machine.head, in: &turn)
      if records.allSatisfy({ Logic.changesNothing($0.event) }) {
        tellStateIfAsked(operation, sender, of: machine, in: &turn)
      }
    case .settled(let sequence):
      if Logic.includes(participant, in: machine.state), refusal(of: participant, on: machine, at: turn.now) == nil {
        announce(bind(sender, to: participant, on: machine, in: &turn), of: machine, in: &turn)
      }
      acknowledge(sender, at: sequence, in: &turn)
      tellStateIfAsked(operation, sender, of: machine, in: &turn)
    case .rejected(let refusal):
      if let lost = turn.lost, lost.operations.contains(operation.id) {
        refuse(failure(lost.notice), sender, in: &turn)
      } else {
        refuse(refusal, sender, in: &turn)
      }
    }
  }

  /// Answers a question from outside of a session.
  private func reply(
    to question: RoomQuestion<Logic.Command>, on machine: inout Machine, in turn: inout Turn<Logic>
  ) -> RoomReply<Logic.State> {
    if isPaused(.reading, on: machine) { return .refused(.stepPaused) }
    hear(question, on: machine, in: &turn)
    guard let operation = question.operation else { return .stands(at: machine.head, machine.state) }
    guard let context = turn.context else { return .refused(failure(.storeUnavailable)) }
    let isPaused = isPaused(operation, from: question.address.map(RoomStep.network), in: turn)
    let absence = watchHost(of: machine, at: turn.now)
    switch machine.decide(operation, context: context, now: turn.now, hostAbsence: absence, isPaused: isPaused) {
    case .accepted(let records):
      if let lost = turn.lost { return .refused(failure(lost.notice)) }
      if let address = question.address, let notice = refusalToBegin(with: records, on: machine, by: address, in: &turn)
      {
        return .refused(notice)
      }
      apply(records, to: &machine, in: &turn)
      return .stands(at: records.last?.sequence ?? machine.head, machine.state)
    case .settled(let sequence): return .stands(at: sequence, machine.state)
    case .rejected(let refusal):
      environment.metrics.refusals.increment()
      turn.trace?.refuse(refusal.code)
      if let lost = turn.lost, lost.operations.contains(operation.id) { return .refused(failure(lost.notice)) }
      return .refused(RefusalNotice(code: refusal.code, message: refusal.message))
    }
  }

  private func bind(
    _ sender: Sender, to participant: ParticipantID, on machine: Machine, in turn: inout Turn<Logic>
  ) -> PresenceChange? {
    guard let entry = sessions[sender.session], entry.participant == nil else { return nil }
    if sender.subscriber.keepsOperations { turn.say(.to(sender.session, .bound(participant)), to: sender.subscriber) }
    let change = sessions.bind(sender.session, to: participant)
    // So far the client had the view without a name.
    if Encoder.hasViews {
      turn.say(sync(for: sender.session, in: entry.dialect, of: machine, in: &turn), to: sender.subscriber)
    }
    return change
  }

  /// Counts the room if it begins with these events.
  ///
  /// - Returns: the refusal if that would exceed a limit.
  func refusalToBegin(
    with records: [Recorded<Logic.Event>], on machine: Machine, by address: String?, in turn: inout Turn<Logic>
  ) -> RefusalNotice? {
    guard machine.head == .zero else { return nil }
    let creator = creator(of: records, on: machine, at: address)
    guard let limit = environment.creations.admit(creator, at: turn.now) else {
      turn.creator = creator
      return nil
    }
    environment.metrics.refusedRoom(because: limit)
    logRefusal(because: limit, of: address, at: turn.now)
    return .tooMany(Logic.pluralName, because: limit)
  }

  private func logRefusal(because limit: RoomLimit, of address: String?, at now: Timestamp) {
    guard environment.creations.isNews(at: now) else { return }
    let setting = limit == .address ? "--address-rooms" : "--tenant-rooms"
    environment.logger.warning(
      "a new room was refused: its \(limit.rawValue) has begun as many within the hour as \(setting) allows",
      metadata: ["address": "\(address ?? "none")"])
  }

  /// Applies an operation's events and announces them.
  func apply(
    _ records: [Recorded<Logic.Event>], to machine: inout Machine, in turn: inout Turn<Logic>
  ) {
    if records.isEmpty { return }
    turn.stateChanged()
    let isSummedUp = records.count > environment.settings.announcedSingly
    if hasAccessCheck || Encoder.hasViews {
      applyGuarded(records, to: &machine, isSummedUp: isSummedUp, in: &turn)
    } else {
      for record in records {
        apply(record, to: &machine, in: &turn)
        announce(record, after: machine.state, isSummedUp: isSummedUp, in: &turn)
      }
      if isSummedUp { announceSummary(of: machine, in: &turn) }
    }
    guard records.contains(where: { Logic.revokesTokens($0.event) }) else { return }
    for session in sessions.numbers { closeIfRevoked(session, on: machine, in: &turn) }
  }

  @inline(__always)
  func apply(_ record: Recorded<Logic.Event>, to machine: inout Machine, in turn: inout Turn<Logic>) {
    machine.apply(record)
    turn.records.append(record)
    if Logic.isReported(record.event, in: machine.state) { turn.report(record, machine.state) }
  }

  /// Not part of `apply`, where a closure that captures the machine would copy its state.
  @inline(never)
  func announce(
    _ record: Recorded<Logic.Event>, after state: Logic.State, isSummedUp: Bool, in turn: inout Turn<Logic>
  ) {
    announce(at: record.sequence, in: &turn) { encoder, dialect in
      if isSummedUp, dialect == .full { return nil }
      return encoder.announcement(of: record, state: state, online: sessions.online, in: dialect)
    }
  }

  func announceSummary(of machine: Machine, in turn: inout Turn<Logic>) {
    announce(at: machine.head, in: &turn) { [now = turn.now] encoder, dialect in
      dialect == .full ? summary(of: machine, with: encoder, at: now) : nil
    }
  }

  /// What a client of the full dialect gets in place of a step's many events.
  func summary(of machine: Machine, with encoder: Encoder, at now: Timestamp) -> [UInt8]? {
    encoder.sync(
      state: machine.state, head: machine.head, online: sessions.online, in: .full, now: now, hostAbsence: nil)
  }

  @inline(__always)
  private func announce(at sequence: SequenceNumber, in turn: inout Turn<Logic>, encode: (Encoder, Dialect) -> [UInt8]?)
  {
    let full = sessions.hasSessions(in: .full) ? encode(environment.encoder, .full) : nil
    let delta = sessions.hasSessions(in: .delta) ? encode(environment.encoder, .delta) : nil
    turn.announce(sequence, full: full, delta: delta, among: sessions.subscribers)
  }

  func announce(_ change: PresenceChange?, of machine: Machine, in turn: inout Turn<Logic>) {
    guard let change else { return }
    turn.stateChanged()
    guard hasListeners, Logic.includes(change.participant, in: machine.state) else { return }
    let text = presence(of: change.participant, isOnline: change.isOnline, on: machine, at: turn.now)
    turn.sayToEveryone(.transient(text), among: sessions.subscribers)
  }

  /// If the client has set an id it gets an acknowledgement. Otherwise it sees the result in the broadcast, or gets the
  /// state if there is none.
  private func acknowledge(_ sender: Sender, at sequence: SequenceNumber, in turn: inout Turn<Logic>) {
    guard let opId = sender.opId else { return }
    let text = environment.encoder.acknowledgement(of: opId, at: sequence, now: turn.now)
    turn.acknowledge(.to(sender.session, .message(text)), to: sender.subscriber)
  }

  /// If nothing has changed, a sender that set no id, or asked for the state, gets the state.
  private func tellStateIfAsked(
    _ operation: Operation<Logic.Command>, _ sender: Sender, of machine: Machine, in turn: inout Turn<Logic>
  ) {
    guard let entry = sessions[sender.session],
      sender.opId == nil || environment.encoder.asksForState(operation.command)
    else { return }
    turn.say(sync(for: sender.session, in: entry.dialect, of: machine, in: &turn), to: sender.subscriber)
  }

  /// Counts a refusal that the rules did not cause.
  private func failure(_ notice: RefusalNotice) -> RefusalNotice {
    environment.metrics.failures.increment()
    return notice
  }

  private func refuse(_ refusal: Refusal<Logic.Rejection>, _ sender: Sender, in turn: inout Turn<Logic>) {
    let notice = RefusalNotice(code: refusal.code, message: refusal.message, isRetryable: refusal == .outOfOrder)
    refuse(notice, sender, in: &turn)
  }

  private func refuse(_ notice: RefusalNotice, _ sender: Sender, in turn: inout Turn<Logic>) {
    let text = environment.encoder.refusal(notice.naming(sender.opId), now: turn.now)
    turn.say(.to(sender.session, .message(text)), to: sender.subscriber)
    environment.metrics.refusals.increment()
    turn.trace?.refuse(notice.code)
  }

  func sync(
    for session: SessionNumber, in dialect: Dialect, of machine: Machine, in turn: inout Turn<Logic>
  ) -> RoomOutput.Item {
    let viewer = Encoder.hasViews ? sessions[session]?.participant : nil
    return .to(session, .sync(head: machine.head, stateText(of: machine, for: viewer, in: dialect, in: &turn)))
  }

  /// Sends a session the whole state, or closes it if it may not have that.
  func resync(_ session: SessionNumber, on machine: Machine, in turn: inout Turn<Logic>) {
    guard let entry = sessions[session] else { return }
    if let notice = refusalToRead(for: entry.participant, on: machine, at: turn.now) {
      return close(session, of: entry.subscriber, because: notice, on: machine, in: &turn)
    }
    turn.say(sync(for: session, in: entry.dialect, of: machine, in: &turn), to: entry.subscriber)
  }

  private func reading(of machine: Machine, for reader: ParticipantID?, in turn: inout Turn<Logic>) -> RoomReading {
    if let notice = refusalToRead(for: reader, on: machine, at: turn.now) { return .refused(notice) }
    if restrictions?.isPaused(.view, for: machine.scope(of: reader)) == true { return .refused(.stepPaused) }
    return stateText(of: machine, for: reader, in: .full, in: &turn).map { .state($0) } ?? .empty
  }

  private func stateText(
    of machine: Machine, for viewer: ParticipantID?, in dialect: Dialect, in turn: inout Turn<Logic>
  ) -> [UInt8]? {
    let now = turn.now
    let absence = watchHost(of: machine, at: now)
    func encode() -> [UInt8]? {
      encoder(for: viewer, scope: machine.scope(of: viewer)).sync(
        state: machine.state, head: machine.head, online: sessions.online, in: dialect, now: now, hostAbsence: absence)
    }
    guard Encoder.hasViews else { return turn.sync(in: dialect, make: encode) }
    return steps.run(.view, of: viewer, in: machine, encode).map { turn.counting($0) }
  }
}

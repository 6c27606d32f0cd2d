import RoomCore
import Store

/// For rules that watch their participants, and for encoders with views.
extension Room {
  /// Closes the sessions that the rules refuse now, and tells the rules who is connected. Each may cause the other.
  func updateParticipants(of machine: inout Machine, in turn: inout Turn<Logic>) {
    guard Logic.watchesParticipants else { return }
    repeat { closeRefusedSessions(on: machine, in: &turn) } while followPresence(on: &machine, in: &turn)
    sendWithheldViews(on: machine, in: &turn)
  }

  /// Why somebody may not see the room in this state; nil if they may.
  func refusal(of participant: ParticipantID?, on machine: Machine, at now: Timestamp) -> RefusalNotice? {
    guard Logic.watchesParticipants else { return nil }
    if let notice = restrictions?.refusal(of: participant, in: machine) { return notice }
    guard hasAccessCheck else { return nil }
    return steps.run(.access, of: participant, in: machine) { machine.refusal(of: participant, now: now) }
  }

  func refusalToRead(for participant: ParticipantID?, on machine: Machine, at now: Timestamp) -> RefusalNotice? {
    isPaused(.reading, on: machine) ? .stepPaused : refusal(of: participant, on: machine, at: now)
  }

  func isPaused(_ cause: RoomStep.Cause, on machine: Machine) -> Bool {
    restrictions?.isPaused(cause, for: machine.scope) == true
  }

  /// While a client's view is paused it stays connected, so that a spectator can still become a player.
  func encoder(for viewer: ParticipantID?, scope: @autoclosure () -> RoomStep.Scope) -> Encoder {
    let encoder = environment.encoder.view(for: viewer)
    guard restrictions?.isPaused(.view, for: scope()) == true else { return encoder }
    sessions.withheld.insert(viewer ?? .anonymous)
    return encoder.withholdingView()
  }

  private func sendWithheldViews(on machine: Machine, in turn: inout Turn<Logic>) {
    guard !sessions.withheld.isEmpty else { return }
    let connected = sessions.withheld.intersection(sessions.viewers)
    let resumed = connected.filter { restrictions?.isPaused(.view, for: machine.scope(of: $0)) != true }
    sessions.withheld = connected.subtracting(resumed)
    for (session, entry) in sessions.entries where resumed.contains(entry.participant ?? .anonymous) {
      resync(session, on: machine, in: &turn)
    }
  }

  private func closeRefusedSessions(on machine: Machine, in turn: inout Turn<Logic>) {
    guard sessions.needsAccessCheck else { return }
    sessions.needsAccessCheck = false
    for (session, entry) in sessions.entries {
      guard let notice = refusal(of: entry.participant, on: machine, at: turn.now) else { continue }
      close(session, of: entry.subscriber, because: notice, on: machine, in: &turn)
    }
  }

  func close(
    _ session: SessionNumber, of subscriber: any RoomSubscriber, because notice: RefusalNotice, on machine: Machine,
    in turn: inout Turn<Logic>
  ) {
    // The client's own command may be the reason, and must still be acknowledged.
    turn.flushAcknowledgements()
    turn.say(.to(session, .refused(notice)), to: subscriber)
    announce(sessions.close(session), of: machine, in: &turn)
  }

  /// While sessions may still return from another owner, the rules are not told, or they would see everybody leave.
  ///
  /// - Returns: whether the state or the sessions have changed.
  private func followPresence(on machine: inout Machine, in turn: inout Turn<Logic>) -> Bool {
    guard sessions.isPresenceChanged, !isPresenceDue, !isPaused(.presence, on: machine) else { return false }
    guard turn.lost == nil else {
      presenceIsDue()
      return false
    }
    sessions.isPresenceChanged = false
    if machine.head == .zero, sessions.isEmpty { return false }
    steps.begin(machine.step(.presence), in: id)
    let records = machine.decidePresence(online: sessions.online, now: turn.now)
    if records.isEmpty { return false }
    let address = sessions.entries.values.first?.address
    if let notice = refusalToBegin(with: records, on: machine, by: address, in: &turn) {
      for (session, entry) in sessions.entries {
        close(session, of: entry.subscriber, because: notice, on: machine, in: &turn)
      }
    } else {
      apply(records, to: &machine, in: &turn)
    }
    return true
  }

  /// Applies the events of one step for rules with secrets. Access is checked in the state after each event.
  ///
  /// Whoever is refused gets neither that event nor the step's later ones. They are closed after the step, or get the whole
  /// state if they have access again by then.
  @inline(never)
  func applyGuarded(
    _ records: [Recorded<Logic.Event>], to machine: inout Machine, isSummedUp: Bool, in turn: inout Turn<Logic>
  ) {
    let (sender, now) = (records[0].participant, turn.now)
    // A view of the previous state may have been withheld, because making it crashes.
    let before = restrictions?.concernViewers == true ? nil : machine.state
    let viewers = sessions.viewers
    var refused: Set<ParticipantID> = []
    sessions.accessLog.follow(
      hasAccessCheck ? viewers : [], at: machine.head, maxMissedEvents: environment.settings.replayLimit)
    for record in records {
      apply(record, to: &machine, in: &turn)
      var log = sessions.accessLog
      // If the rules crash for everybody, then they do so for the sender first, and the command is blamed.
      let senderHasAccess = sender != nil && refusal(of: sender, on: machine, at: now) == nil
      let lost = log.advance { $0 == sender ? senderHasAccess : refusal(of: $0, on: machine, at: now) == nil }
      refused.formUnion(lost.filter(viewers.contains))
      sessions.accessLog = log
      guard Encoder.hasViews || !refused.isEmpty else {
        announce(record, after: machine.state, isSummedUp: isSummedUp, in: &turn)
        continue
      }
      let isLast = record.sequence == records.last?.sequence
      announceSingly(on: machine, sender: sender, except: refused, in: &turn) { [machine] encoder, dialect in
        if isSummedUp, dialect == .full { return isLast ? summary(of: machine, with: encoder, at: now) : nil }
        return (isLast ? encoder.addingView(changedSince: before) : encoder)
          .announcement(of: record, state: machine.state, online: sessions.online, in: dialect)
      }
    }
    guard !refused.isEmpty else {
      if isSummedUp, !Encoder.hasViews { announceSummary(of: machine, in: &turn) }
      return
    }
    // Not closed at once: the sender may be among them, and its command must still be acknowledged.
    sessions.needsAccessCheck = true
    for (session, entry) in sessions.entries
    where refused.contains(entry.participant ?? .anonymous)
      && refusal(of: entry.participant, on: machine, at: now) == nil
    {
      turn.say(sync(for: session, in: entry.dialect, of: machine, in: &turn), to: entry.subscriber)
    }
  }

  /// Sends each session its own form of the last change, which is encoded once for each view and dialect.
  private func announceSingly(
    on machine: Machine, sender: ParticipantID?, except refused: Set<ParticipantID>, in turn: inout Turn<Logic>,
    encode: (Encoder, Dialect) -> [UInt8]?
  ) {
    var texts: [Viewer: [UInt8]?] = [:]
    var receivers = Array(sessions.entries.lazy.filter { !refused.contains($0.value.participant ?? .anonymous) })
    // The sender comes first, as for access.
    _ = receivers.partition { $0.value.participant != sender }
    for (session, entry) in receivers {
      let viewer = Viewer(participant: Encoder.hasViews ? entry.participant : nil, dialect: entry.dialect)
      let text =
        texts[viewer]
        ?? steps.run(.view, of: entry.participant, in: machine) {
          encode(encoder(for: viewer.participant, scope: machine.scope(of: viewer.participant)), entry.dialect)
        }
      texts[viewer] = .some(text)
      if let text { turn.say(.to(session, .change(at: machine.head, turn.counting(text))), to: entry.subscriber) }
    }
  }
}

private struct Viewer: Hashable {
  let participant: ParticipantID?
  let dialect: Dialect
}

import RoomCore
import Store

/// For rules that watch their participants, and for encoders with views.
extension Room {
  /// Closes the sessions that the rules refuse now, and tells the rules who is connected. Each may cause the other.
  func updateParticipants(of machine: inout Machine, in turn: inout Turn<Logic>) {
    guard Logic.watchesParticipants else { return }
    repeat { closeRefusedSessions(on: machine, in: &turn) } while followPresence(on: &machine, in: &turn)
  }

  func closeRefusedSessions(on machine: Machine, in turn: inout Turn<Logic>) {
    guard Logic.watchesParticipants, sessions.accessCheckedAt != machine.head else { return }
    sessions.accessCheckedAt = machine.head
    for (session, entry) in sessions.entries {
      guard let notice = machine.refusal(of: entry.participant, now: turn.now) else { continue }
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
    guard sessions.isPresenceChanged, !isPresenceDue else { return false }
    guard turn.lost == nil else {
      presenceIsDue()
      return false
    }
    sessions.isPresenceChanged = false
    if machine.head == .zero, sessions.isEmpty { return false }
    steps.begin(.presence, in: id)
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

  /// Sends each session its own form of a change, which is encoded once for each participant and dialect.
  func announceViews(
    at sequence: SequenceNumber, in turn: inout Turn<Logic>, encode: (Encoder, Dialect) -> [UInt8]?
  ) {
    var texts: [Viewer: [UInt8]?] = [:]
    for (session, entry) in sessions.entries {
      let viewer = Viewer(participant: entry.participant, dialect: entry.dialect)
      let text = texts[viewer] ?? encode(environment.encoder.view(for: entry.participant), entry.dialect)
      texts[viewer] = .some(text)
      if let text { turn.say(.to(session, .change(at: sequence, turn.counting(text))), to: entry.subscriber) }
    }
  }
}

private struct Viewer: Hashable {
  let participant: ParticipantID?
  let dialect: Dialect
}

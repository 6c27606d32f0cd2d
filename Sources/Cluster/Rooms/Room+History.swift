import JSONText
import Logging
import RoomCore
import Store

/// Missed events for clients that resume. They are read concurrently to `run()`, so that one client's long absence does
/// not delay the others.
extension Room {
  func catchUp(
    _ opening: SessionOpening, for subscriber: any RoomSubscriber, since: SequenceNumber, on machine: Machine
  ) -> CatchUp<Logic> {
    let viewer = opening.participant ?? .anonymous
    return CatchUp(
      session: opening.session, participant: opening.participant, subscriber: subscriber, since: since,
      head: machine.head, state: machine.state,
      step: Encoder.hasViews ? RoomStep(.view, for: machine.scope(of: viewer)) : machine.step(.reading),
      needsAccessCheck: hasAccessCheck && !sessions.accessLog.hasAccess(viewer, after: since))
  }

  /// - Parameter committed: the events of the turn in which the client has resumed.
  func begin(_ catchUp: CatchUp<Logic>, committed: [Recorded<Logic.Event>]) {
    var catchUp = catchUp
    // After a failover, most clients have missed nothing, or only what others have resent just before them.
    let firstInMemory = committed.first?.sequence ?? catchUp.head.next
    if firstInMemory <= catchUp.since.next { catchUp.records = committed }
    guard catchUp.needsAccessCheck else {
      Task { await self.sendHistory(for: catchUp) }
      return
    }
    let isIdle = uncheckedCatchUps == nil
    uncheckedCatchUps = (uncheckedCatchUps.take() ?? []) + [catchUp]
    if isIdle { Task { await self.checkCatchUps() } }
  }

  /// A check costs as much as loading the room, and after a failover many clients need one. So they share it.
  private func checkCatchUps() async {
    while let batch = uncheckedCatchUps, !batch.isEmpty {
      uncheckedCatchUps = []
      var allowed: Set<Int> = []
      do {
        allowed = try await replayAccess(of: batch)
      } catch {
        logUnreadableHistory(error)
      }
      for (index, catchUp) in batch.enumerated() {
        if allowed.contains(index) { Task { await self.sendHistory(for: catchUp) } } else { sendState(for: catchUp) }
      }
    }
    uncheckedCatchUps = nil
  }

  /// Restores the room's earlier states, to ask the rules about each missed event.
  ///
  /// - Returns: the indices of those who had access at all of them.
  private func replayAccess(of batch: [CatchUp<Logic>]) async throws -> Set<Int> {
    guard var stored = try await environment.store.load(id) else { return [] }
    let log = try AccessLog(of: stored.snapshot)
    var allowed = Set(
      batch.indices.filter { batch[$0].since >= log.head || log.hasAccess(batch[$0].viewer, after: batch[$0].since) })
    // Somebody has missed events before the snapshot. A young room can still be replayed from its beginning.
    let last = batch.map(\.head).reduce(.zero, max)
    if allowed.count < batch.count, last.number <= environment.settings.snapshotInterval,
      let journal = try await environment.store.journal(of: id, after: .zero, through: last)
    {
      (stored, allowed) = (StoredRoom(snapshot: nil, journal: journal, timer: nil), Set(batch.indices))
    }
    if allowed.isEmpty { return [] }
    defer { steps.end() }
    let restored = try steps.load(
      id, from: stored, because: .history, windowCapacity: environment.settings.dedupCapacity,
      restrictions: restrictions
    ) { machine in
      allowed = allowed.filter { index in
        let isMissed = batch[index].since < machine.head && machine.head <= batch[index].head
        return !isMissed || refusal(of: batch[index].participant, on: machine, at: machine.clock) == nil
      }
    }
    return allowed.filter { batch[$0].head <= restored.head }
  }

  private func sendHistory(for catchUp: CatchUp<Logic>) async {
    var texts: [[UInt8]]?
    do {
      texts = try await history(for: catchUp)
    } catch {
      logUnreadableHistory(error)
    }
    guard let texts else { return sendState(for: catchUp) }
    catchUp.subscriber.deliver(RoomOutput(epoch: epoch, items: [.to(catchUp.session, .history(texts, isLast: true))]))
  }

  private func sendState(for catchUp: CatchUp<Logic>) {
    _ = mailbox.offer(.request(.resync(catchUp.session), from: catchUp.subscriber), now: environment.time.now())
  }

  private func logUnreadableHistory(_ error: any Error) {
    environment.logger.warning("history cannot be read", metadata: ["room": "\(id)", "reason": "\(error)"])
  }

  private func history(for catchUp: CatchUp<Logic>) async throws -> [[UInt8]]? {
    if let records = catchUp.records { return encodeHistory(for: catchUp) { records } }
    guard let rows = try await environment.store.journal(of: id, after: catchUp.since, through: catchUp.head) else {
      return nil
    }
    return try encodeHistory(for: catchUp) { try rows.flatMap { try JournalText.read($0.text, from: $0.first) } }
  }

  /// - Parameter readRecords: runs inside the step, because decoding an event can crash, too.
  /// - Returns: nil if one of the missed events is not among the records.
  private func encodeHistory(
    for catchUp: CatchUp<Logic>, readRecords: () throws -> [Recorded<Logic.Event>]
  ) rethrows -> [[UInt8]]? {
    steps.begin(catchUp.step, in: id)
    defer { steps.end() }
    let records = try readRecords()
    let encoder = encoder(for: catchUp.participant, scope: catchUp.step.scope)
    var texts: [[UInt8]] = []
    var expected = catchUp.since.next
    for record in records where expected <= record.sequence && record.sequence <= catchUp.head {
      guard record.sequence == expected else { return nil }
      expected = expected.next
      let encoder = record.sequence == catchUp.head ? encoder.addingView(changedSince: nil) : encoder
      let text = encoder.announcement(of: record, state: catchUp.state, online: [], in: .delta)
      if let text { texts.append(text) }
    }
    return expected == catchUp.head.next ? texts : nil
  }
}

/// A client that resumes: the events after `since` up to `head` must be read for it.
struct CatchUp<Logic: RoomLogic>: Sendable {
  let session: SessionNumber
  let participant: ParticipantID?
  let subscriber: any RoomSubscriber
  let since: SequenceNumber
  let head: SequenceNumber
  /// The state at `head`.
  let state: Logic.State
  /// What is blamed if encoding the events crashes.
  let step: RoomStep
  /// Whether the participant may have lacked access at one of the events.
  let needsAccessCheck: Bool
  /// Committed events that include all missed ones; nil if they must be read from the store.
  var records: [Recorded<Logic.Event>]?

  var viewer: ParticipantID { participant ?? .anonymous }
}

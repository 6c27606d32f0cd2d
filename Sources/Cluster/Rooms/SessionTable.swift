import RoomCore

/// The connected sessions of a room and their participants. Presence is not part of the stored state.
struct SessionTable {
  struct Entry {
    let subscriber: any RoomSubscriber
    let dialect: Dialect
    let address: String?
    let network: String?
    /// When the session's token was issued; nil if it has none.
    let admittedAt: Timestamp?
    /// The session's participant, once known. It never changes.
    var participant: ParticipantID?
  }

  private(set) var entries: [SessionNumber: Entry] = [:]
  private var sessionsOf: [ParticipantID: Int] = [:]
  private(set) var online: Set<ParticipantID> = []
  /// Most rooms have one.
  private(set) var subscribers: [any RoomSubscriber] = []
  /// The number of sessions of each subscriber.
  private var sessionCounts: [Int] = []
  /// The number of sessions in dialect `delta`.
  private var deltaCount = 0
  var hostWatch = HostWatch()
  /// Whether the rules may not know who is connected.
  var isPresenceChanged = false
  /// Whether sessions have come from another owner, and were not announced.
  var hasUnannouncedSessions = false
  /// Whether a session may belong to somebody who is refused: by the rules at an event, or by a quarantine.
  var needsAccessCheck = false
  /// Who has got an error in place of their view, and needs the state when the pause ends.
  var withheld: Set<ParticipantID> = []
  var accessLog = AccessLog()

  var isEmpty: Bool { entries.isEmpty }

  /// In the order of their opening. If the sorting were inlined, its caller would not be specialized for orders.
  var numbers: [SessionNumber] {
    @inline(never) get { entries.keys.sorted { $0.number < $1.number } }
  }

  /// Who is connected, with `anonymous` for clients without a name.
  var viewers: Set<ParticipantID> { Set(entries.values.map { $0.participant ?? .anonymous }) }

  subscript(session: SessionNumber) -> Entry? { entries[session] }

  func hasSessions(in dialect: Dialect) -> Bool { dialect == .delta ? deltaCount > 0 : deltaCount < entries.count }

  mutating func open(_ opening: SessionOpening, for subscriber: any RoomSubscriber) -> PresenceChange? {
    var change: PresenceChange?
    if entries[opening.session] != nil { change = close(opening.session) }
    entries[opening.session] = Entry(
      subscriber: subscriber, dialect: opening.dialect, address: opening.address, network: opening.network,
      admittedAt: opening.admittedAt, participant: nil)
    if opening.dialect == .delta { deltaCount += 1 }
    if let index = subscribers.firstIndex(where: { $0 === subscriber }) {
      sessionCounts[index] += 1
    } else {
      subscribers.append(subscriber)
      sessionCounts.append(1)
    }
    if let participant = opening.participant {
      change = bind(opening.session, to: participant) ?? change
    }
    return change
  }

  /// Sets a session's participant.
  mutating func bind(_ session: SessionNumber, to participant: ParticipantID) -> PresenceChange? {
    guard entries[session] != nil, entries[session]?.participant == nil else { return nil }
    entries[session]?.participant = participant
    sessionsOf[participant, default: 0] += 1
    guard sessionsOf[participant] == 1 else { return nil }
    online.insert(participant)
    isPresenceChanged = true
    return PresenceChange(participant: participant, isOnline: true)
  }

  mutating func close(_ session: SessionNumber) -> PresenceChange? {
    guard let entry = entries.removeValue(forKey: session) else { return nil }
    if entry.dialect == .delta { deltaCount -= 1 }
    if let index = subscribers.firstIndex(where: { $0 === entry.subscriber }) {
      sessionCounts[index] -= 1
      if sessionCounts[index] == 0 {
        subscribers.remove(at: index)
        sessionCounts.remove(at: index)
      }
    }
    return entry.participant.flatMap { release($0) }
  }

  private mutating func release(_ participant: ParticipantID) -> PresenceChange? {
    let rest = sessionsOf[participant, default: 1] - 1
    guard rest == 0 else {
      sessionsOf[participant] = rest
      return nil
    }
    sessionsOf[participant] = nil
    online.remove(participant)
    hostWatch.noteDisconnection(of: participant)
    isPresenceChanged = true
    return PresenceChange(participant: participant, isOnline: false)
  }
}

struct PresenceChange: Equatable {
  let participant: ParticipantID
  let isOnline: Bool
}

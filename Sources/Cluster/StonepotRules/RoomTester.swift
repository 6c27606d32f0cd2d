public import Foundation
import RoomCore

/// One room for a test, without a server. It runs the rules as a node does, with the same limits and the same JSON.
///
///     let room = RoomTester<Vote>()
///     try room.send(.open(places: ["dosa", "pizza"], seconds: 60), by: "asha")
///     room.advance(by: 60)
///     #expect(room.state.hasEnded)
///
/// Its methods throw the `Rejection` that a client would get.
public final class RoomTester<Rules: Room> {
  private typealias Logic = CodableLogic<Rules>

  private var machine: RoomMachine<Logic>
  private var clock: Timestamp
  private var timerFiredAt: Timestamp?
  /// In these three, nil is a client without a name.
  private var connected: Set<ParticipantID?> = []
  private var received: [ParticipantID?: [Rules.Event]] = [:]
  private var removals: [ParticipantID?: Rejection] = [:]

  /// All events so far, as they are read from the store.
  public private(set) var events: [Rules.Event] = []

  /// - Parameter room: the id in `CommandContext`.
  public init(room: String = "test", now: Date = Date(timeIntervalSince1970: 0)) {
    guard let id = RoomID(room) else { preconditionFailure("\(room) is not a room's id") }
    machine = RoomMachine(room: id)
    clock = Timestamp(now)
  }

  public var state: Rules { machine.state.room }
  public var now: Date { clock.date }
  public var online: Set<String> { Set(connected.compactMap { $0?.value }) }

  // MARK: - Commands

  /// Sends a command, which does not connect its sender.
  public func send(_ command: Rules.Command, by participant: String) throws where Rules.Command: Encodable {
    try send(JSONCommand(bytes: RoomJSON.encode(command)[...]), by: participant)
  }

  /// Sends a command as clients write it: `send(type: "vote", data: #"{"place": "dosa"}"#, by: "asha")`.
  public func send(type: String, data: String = "{}", by participant: String) throws {
    try send(JSONCommand(type: type, data: Array(data.utf8)), by: participant)
  }

  private func send(_ command: JSONCommand, by participant: String) throws {
    let id = OperationID(participant: try wellFormed(participant), value: "\(machine.head)")
    switch machine.decide(RoomCore.Operation(id: id, after: nil, command: command), context: (), now: clock) {
    case .accepted(let records): apply(records)
    case .settled: break
    case .rejected(let refusal): throw Rejection(refusal.code, refusal.message)
    }
  }

  // MARK: - Participants

  /// - Parameter participant: empty for a client without a name.
  public func connect(_ participant: String) throws {
    let id = try admitted(participant)
    removals[id] = nil
    if connected.insert(id).inserted, id != nil { followPresence() }
  }

  public func disconnect(_ participant: String) {
    if let id = connected.remove(client(participant)), id != nil { followPresence() }
  }

  /// Why `checkAccess` has ended the participant's last connection; nil if it has not.
  public func removal(of participant: String) -> Rejection? { removals[client(participant)] }

  /// The events that were sent to a participant while they were connected, after `checkAccess` and their view.
  public func events(sentTo participant: String) -> [Rules.Event] { received[client(participant)] ?? [] }

  /// What a participant gets instead of the state, if `checkAccess` admits them.
  public func view(for participant: String) throws -> Rules.View where Rules: RoomWithViews {
    let view = try state.view(for: admitted(participant)?.nameForRules ?? "")
    _ = try RoomJSON.encode(view)
    return view
  }

  private func client(_ name: String) -> ParticipantID? { name.isEmpty ? nil : ParticipantID(name) }

  private func wellFormed(_ name: String) throws -> ParticipantID {
    let id = ParticipantID(name)
    guard id.isWellFormed else {
      throw Rejection("invalid_message", "participantId must be a string of \(ParticipantID.form)")
    }
    return id
  }

  private func admitted(_ name: String) throws -> ParticipantID? {
    let id = name.isEmpty ? nil : try wellFormed(name)
    if let refusal = refusal(of: id) { throw refusal }
    return id
  }

  private func refusal(of id: ParticipantID?) -> Rejection? {
    machine.refusal(of: id, now: clock).map { Rejection($0.code, $0.message) }
  }

  private func followPresence() {
    if machine.head == .zero, connected.isEmpty { return }
    apply(machine.decidePresence(online: Set(connected.compactMap { $0 }), now: clock))
  }

  // MARK: - Time

  /// Moves the clock, and fires each deadline on the way at its time.
  ///
  /// - Parameter firingDeadlines: false leaves them for the next call, as when a server's timer is late.
  public func advance(by seconds: TimeInterval, firingDeadlines: Bool = true) {
    precondition(seconds >= 0, "the clock cannot go back by \(-seconds) s")
    let end = Timestamp(now + seconds)
    while firingDeadlines, let due = timerDue, due <= end {
      (clock, timerFiredAt) = (due, due)
      apply(machine.decideTimer(context: (), now: clock))
    }
    clock = end
  }

  private var timerDue: Timestamp? {
    guard machine.head > .zero, let due = Logic.timerDue(machine.state) else { return nil }
    // As in a server, what the timer has left due waits for its next tick. So `advance` always ends.
    if let timerFiredAt, due <= timerFiredAt { return max(clock, timerFiredAt.advanced(by: .seconds(1))) }
    return max(clock, due)
  }

  // MARK: - Events

  private func apply(_ records: [Recorded<Logic.Event>]) {
    if records.isEmpty { return }
    for record in records {
      machine.apply(record)
      guard let event = record.event.change?.value else { continue }
      events.append(event)
      for id in connected where refusal(of: id) == nil {
        if let shown = Self.view(of: event, for: id?.nameForRules ?? "") { received[id, default: []].append(shown) }
      }
    }
    let before = online
    for id in connected {
      removals[id] = refusal(of: id)
      if removals[id] != nil { connected.remove(id) }
    }
    if online != before { followPresence() }
  }

  private static func view(of event: Rules.Event, for participant: String) -> Rules.Event? {
    func view<Viewed: RoomWithViews>(_: Viewed.Type) -> Rules.Event? {
      (event as? Viewed.Event).flatMap { Viewed.view(of: $0, for: participant) as? Rules.Event }
    }
    guard let rules = Rules.self as? any RoomWithViews.Type else { return event }
    return view(rules)
  }
}

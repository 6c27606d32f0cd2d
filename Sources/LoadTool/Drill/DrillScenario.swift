/// The load of a drill: in each room, every participant changes one item. The rate is constant, however slow the
/// cluster is.
package struct DrillScenario: Codable, Sendable, Equatable {
  package var rooms = 200
  package var participantsPerRoom = 5
  /// Additional rooms with one participant each, who changes nothing once the load has begun.
  package var quietRooms = 0
  package var operationsPerSecond = 2000.0
  /// The prefix of this run's room names: `{roomPrefix}-{number}`.
  package var roomPrefix: String
  /// The time limit for connecting all clients and filling the rooms.
  package var setupTimeoutSeconds = 120.0
  /// A room's journal is read further after this many new events. A room replays at most a thousand at once.
  package var journalPiece = 300
  /// How long to wait for missing answers after the load has ended, and at the start for the first answer of any
  /// server.
  package var patienceSeconds = 60.0
  /// Replaces the operations on orders.
  package var commands: CommandScenario?

  package init(_ commands: CommandScenario) {
    (self.commands, roomPrefix, rooms) = (commands, commands.roomPrefix, commands.rooms)
    (participantsPerRoom, operationsPerSecond) = (commands.participantsPerRoom, commands.operationsPerSecond)
    journalPiece = CommandScenario.maxReplayedEvents / 3
  }

  package init(roomPrefix: String) {
    self.roomPrefix = roomPrefix
  }

  var clients: Int { rooms * participantsPerRoom + quietRooms }

  /// How many of a client's operations come before the load.
  func preparations(of client: Int) -> Int { commands?.preparations(of: client).count ?? DrillOperation.preparations }

  /// Why the scenario is invalid; nil if it is valid.
  package var complaint: String? {
    if !(1...100_000).contains(rooms) { return "rooms must be 1 to 100000" }
    if !(0...100_000).contains(quietRooms) { return "quiet rooms must be 0 to 100000" }
    if !(1...200).contains(participantsPerRoom) { return "participants must be 1 to 200" }
    if !(1...100_000).contains(operationsPerSecond) { return "rate must be 1 to 100000" }
    let name = #/[A-Za-z0-9_.~:-]{1,100}/#
    if roomPrefix.wholeMatch(of: name) == nil { return "the prefix may have 1 to 100 of A–Z a–z 0–9 _ - . : ~" }
    return nil
  }
}

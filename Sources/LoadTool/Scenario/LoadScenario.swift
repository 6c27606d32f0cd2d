/// A load on rooms.
///
/// Each room is filled with `itemsPerRoom` items. Every operation then changes the quantity of one of them, so that the
/// size of broadcasts stays constant.
package struct LoadScenario: LoadParameters {
  package enum Dialect: Int, Codable, Sendable {
    /// Each broadcast contains the full state.
    case fullState = 1
    /// Each broadcast contains only the change. The sender gets an ack.
    case deltas = 2
  }

  package enum Pacing: String, Codable, Sendable, CaseIterable {
    /// Each participant sends its next operation when it receives the broadcast of its last one. This measures the
    /// server's maximum throughput.
    case closedLoop = "closed-loop"
    /// Operations are due at a constant rate, however slow the server is. Latency counts from when an operation was
    /// due, so that a stall shows in all operations that it delayed.
    case openLoop = "open-loop"
    /// Clients stay connected and send nothing. This measures the cost of idle connections.
    case idle
  }

  package var kind: Pacing
  package var rooms = 200
  package var participantsPerRoom = 5
  /// Connections in each room that did not join. They connect when the room is filled, and receive its broadcasts.
  package var listenersPerRoom = 0
  package var itemsPerRoom = 5
  package var dialect = Dialect.fullState
  /// Whether operations have an `opId` in dialect 1, too.
  package var opIds = false
  /// Over all rooms, for open loops.
  package var operationsPerSecond = 2000.0
  /// For open loops: whether each operation is sent by itself, and to another room than the last one. Otherwise those of
  /// a millisecond are sent together, and mostly to one room, which is cheaper for a server.
  package var spread = false
  /// The most operations that each participant may have in flight. Further ones wait.
  package var operationsInFlight = 1
  package var warmupSeconds = 3.0
  package var measuredSeconds = 10.0
  /// Threads of the driver. They take processor time from a server on the same machine; one is enough for most servers.
  package var eventLoops = 1
  /// The prefix of this run's room names: `{roomPrefix}-{number}`. The rooms must not exist yet.
  package var roomPrefix: String
  /// The time limit for connecting, joining and filling all rooms.
  package var setupTimeoutSeconds = 60.0
  /// At the end of the run: after how long without any delivery the missing ones count as lost.
  package var patienceSeconds = 2.0

  package init(_ kind: Pacing = .closedLoop, roomPrefix: String) {
    self.kind = kind
    self.roomPrefix = roomPrefix
    if kind == .idle { itemsPerRoom = 0 }
  }

  package static var kinds: [String] { Pacing.allCases.map(\.rawValue) }

  package init(kind: String, roomPrefix: String) {
    self.init(Pacing(rawValue: kind) ?? .closedLoop, roomPrefix: roomPrefix)
  }

  package var complaint: String? {
    Self.first(
      of: Self.check("rooms", rooms, 1...100_000),
      Self.check("participantsPerRoom", participantsPerRoom, 1...ParticipantNames.limit),
      Self.check("listenersPerRoom", listenersPerRoom, 0...100_000),
      Self.check("itemsPerRoom", itemsPerRoom, (kind == .idle ? 0 : 1)...500),
      Self.check("operationsInFlight", operationsInFlight, 1...1000),
      Self.check("measuredSeconds", measuredSeconds, 0.1...3600),
      Self.check("warmupSeconds", warmupSeconds, 0...3600),
      Self.check("patienceSeconds", patienceSeconds, 0...3600),
      Self.check("setupTimeoutSeconds", setupTimeoutSeconds, 0.1...3600),
      Self.check("eventLoops", eventLoops, 1...64),
      Self.check("operationsPerSecond", operationsPerSecond, 1...10_000_000))
  }

  var sendsOpIds: Bool { opIds || dialect == .deltas }
  package var mainLatency: LoadLatency { .ownEcho }
  package var connections: Int { rooms * (participantsPerRoom + listenersPerRoom) }
}

/// What one client of a drill did and saw, in order.
package struct ClientHistory: Sendable, Equatable {
  package struct Entry: Sendable, Equatable {
    /// Nanoseconds of a monotonic clock that all clients share.
    package var time: UInt64
    package var what: Observation
  }

  package private(set) var entries: [Entry] = []

  package init() {}

  package mutating func note(_ what: Observation, at time: UInt64) {
    entries.append(Entry(time: time, what: what))
  }
}

/// An action or an observation of a client. Operations are identified by a number, counted from 0 for each client.
package enum Observation: Sendable, Equatable {
  /// The operation is due, with or without a connection.
  case due(Int)
  /// The operation was sent, for the first time or as a retry.
  case sent(Int)
  case acknowledged(Int, at: Int)
  /// The operation was refused. The number is nil if the refusal does not name one. `isFinal`: it will not be retried.
  case refused(Int?, code: String, isFinal: Bool)
  /// The rules have rejected the operation, as the scenario expects.
  case rejected(Int)
  case saw(RoomEvent)
  /// The full state was received, as of this position.
  case state(at: Int)
  /// The events after `since`, up to `head`, will follow.
  case resumed(since: Int, head: Int)
  /// The client started to connect to the gateway with that number.
  case dialed(gateway: Int)
  case opened
  case closed(code: Int?)
  /// The connection attempt failed.
  case failed(String)
}

/// One event of a room, as a client received it.
package struct RoomEvent: Sendable, Equatable {
  /// The event's `seq`.
  package var position: Int
  package var cause: Cause
  /// A hash of the whole message. Events with different digests are different events.
  package var digest: UInt64

  package enum Cause: Sendable, Equatable {
    case operation(OperationName)
    /// The first join also creates the order, in a separate event before the join.
    case creation(OperationName)
    /// Without a sender: the rules of a library program have caused it, or hide it.
    case anonymous
    /// An event that no client of a drill can have caused.
    case unknown
  }

  package init(position: Int, cause: Cause, digest: UInt64) {
    self.position = position
    self.cause = cause
    self.digest = digest
  }

  var operation: OperationName? {
    switch cause {
    case .operation(let name), .creation(let name): name
    case .anonymous, .unknown: nil
    }
  }
}

/// An operation of a room, identified by client and number. Both are counted from 0.
package struct OperationName: Sendable, Hashable, CustomStringConvertible {
  package var client: Int
  package var number: Int

  package init(client: Int, number: Int) {
    self.client = client
    self.number = number
  }

  package var description: String { "operation \(number) of client \(client)" }
}

/// The final journal and state of a room, as read by a client that was not connected before.
package struct RoomOutcome: Sendable, Equatable {
  /// All events, oldest first.
  package var journal: [RoomEvent]
  /// The position of the final state; nil if it could not be read.
  package var head: Int?
  /// The quantity of each client's item in the final state; nil if there is no such item.
  package var quantities: [Int?]
  /// Why reading stopped before the end; nil if it did not.
  package var complaint: String?

  package init(journal: [RoomEvent] = [], head: Int? = nil, quantities: [Int?] = [], complaint: String? = nil) {
    self.journal = journal
    self.head = head
    self.quantities = quantities
    self.complaint = complaint
  }
}

/// Everything recorded about one room of a drill.
package struct RoomHistory: Sendable {
  package var name: String
  package var clients: [ClientHistory]
  package var outcome: RoomOutcome
  /// Nil for an order.
  package var commands: CommandScenario?

  package init(name: String, clients: [ClientHistory], outcome: RoomOutcome, commands: CommandScenario? = nil) {
    self.commands = commands
    self.name = name
    self.clients = clients
    self.outcome = outcome
  }
}

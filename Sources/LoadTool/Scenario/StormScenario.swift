/// Reconnect storms: all clients lose their connections at the same moment and reconnect at once.
package struct StormScenario: LoadParameters {
  package enum Kind: String, Codable, Sendable {
    case storm
  }

  package var kind = Kind.storm
  package var roomPrefix: String
  package var rooms = 200
  package var participantsPerRoom = 5
  package var dialect = LoadScenario.Dialect.fullState
  /// The time from one storm to the next. A storm is skipped while clients are still missing.
  package var secondsApart = 2.0
  package var measuredSeconds = 10.0
  /// The most connections that are being made at the same time. It should not exceed the server's listen queue.
  package var connectingAtOnce = 512
  package var setupTimeoutSeconds = 60.0

  package init(roomPrefix: String) {
    self.roomPrefix = roomPrefix
  }

  package static var kinds: [String] { [Kind.storm.rawValue] }
  package init(kind: String, roomPrefix: String) { self.init(roomPrefix: roomPrefix) }

  package var complaint: String? {
    Self.first(
      of: Self.check("rooms", rooms, 1...100_000),
      Self.check("participantsPerRoom", participantsPerRoom, 1...ParticipantNames.limit),
      Self.check("secondsApart", secondsApart, 0.1...3600),
      Self.check("measuredSeconds", measuredSeconds, 0.1...3600),
      Self.check("connectingAtOnce", connectingAtOnce, 1...4096),
      Self.check("setupTimeoutSeconds", setupTimeoutSeconds, 0.1...3600))
  }

  package var mainLatency: LoadLatency { .comeBack }
  package var connections: Int { rooms * participantsPerRoom }
}

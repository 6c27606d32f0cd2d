/// Clients that open one room each, at a constant rate, and disconnect when they have received its state.
///
/// The rooms must exist: `{roomPrefix}-{number}`, from 0. They are visited in a scattered order, which repeats if there
/// are more visits than rooms.
package struct VisitScenario: LoadParameters {
  package enum Kind: String, Codable, Sendable {
    case visits
  }

  package var kind = Kind.visits
  package var roomPrefix: String
  package var rooms = 100_000
  package var dialect = LoadScenario.Dialect.fullState
  package var visitsPerSecond = 200.0
  package var measuredSeconds = 10.0

  package init(roomPrefix: String) {
    self.roomPrefix = roomPrefix
  }

  package static var kinds: [String] { [Kind.visits.rawValue] }
  package init(kind: String, roomPrefix: String) { self.init(roomPrefix: roomPrefix) }

  package var complaint: String? {
    Self.first(
      of: Self.check("rooms", rooms, 1...10_000_000),
      Self.check("visitsPerSecond", visitsPerSecond, 1...100_000),
      Self.check("measuredSeconds", measuredSeconds, 0.1...3600))
  }

  package var mainLatency: LoadLatency { .firstSync }

  /// The room of the visit with this number, from 0. No room is repeated before all were visited.
  package func room(ofVisit number: Int) -> String {
    // A prime larger than any number of rooms, so that the two have no common factor.
    "\(roomPrefix)-\(number % rooms * 15_485_863 % rooms)"
  }
}

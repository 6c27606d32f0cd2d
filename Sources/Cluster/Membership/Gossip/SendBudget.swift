/// Limits what a member sends in an interval because of what it hears or does.
///
/// Without it, late responses cause suspicions, suspicions cause messages, and messages make responses later still. What is
/// over the limit is left out: the protocol tolerates lost messages anyway.
struct SendBudget: Sendable {
  enum Kind {
    case ack
    /// A ping for another member, with its nack and its ack.
    case relay
    /// A probe out of turn, with its ping requests.
    case urgentProbe
    /// The same, of a member that has refused a connection.
    case refusalProbe
    /// Tells a member that it is suspect or dead.
    case accusation
    case stateRequest, stateResponse
    /// Tells one member of a claim or release without waiting for the next round of gossip.
    case announcement

    /// In one interval.
    var limit: Int {
      switch self {
      case .ack: 32
      case .relay, .accusation, .stateResponse: 8
      case .urgentProbe, .stateRequest: 2
      case .refusalProbe: 4
      // A node takes 40 slots in this time, and tells four members of each in the usual cluster.
      case .announcement: 160
      }
    }
  }

  private var spent: [Kind: Int] = [:]
  let renewsAt: MonotonicTime

  init(renewsAt: MonotonicTime = .distantPast) { self.renewsAt = renewsAt }

  func allows(_ kind: Kind) -> Bool { spent[kind, default: 0] < kind.limit }

  mutating func spend(_ kind: Kind) -> Bool {
    guard allows(kind) else { return false }
    spent[kind, default: 0] += 1
    return true
  }
}

import Metrics

/// How long a gateway looks for a room's owner.
public struct LinkSettings: Sendable {
  /// The delay before the next lookup after a failed one; it doubles each time, up to `maxDelay`. Longer: less work
  /// while a node is replaced. Shorter: finds its successor sooner.
  public var firstDelay: Duration = .milliseconds(5)
  public var maxDelay: Duration = .milliseconds(200)
  /// The number of failed lookups after which clients are disconnected. With these delays it takes about 30 s, as long
  /// as the first clients keep trying.
  public var maxAttempts = 155
  /// The same for a single read over HTTP: about 3 s.
  public var readAttempts = 20
  /// The same for a question to a room, whose sender would only ask again: about 11 s.
  public var askAttempts = 60

  public init() {}

  /// - Parameter attempt: 0 for the first lookup.
  func delay(before attempt: Int) -> Duration {
    if attempt == 0 { return .zero }
    return min(maxDelay, firstDelay * (1 << min(attempt - 1, 10)))
  }
}

struct LinkMetrics: Sendable {
  /// Owners lost by rooms with sessions.
  let losses = Counter(label: "stonepot_link_owners_lost_total")
  /// Owners found for such rooms, the first included.
  let moves = Counter(label: "stonepot_link_owners_found_total")
  /// Rooms whose clients were disconnected because no owner was found.
  let failures = Counter(label: "stonepot_link_rooms_given_up_total")
}

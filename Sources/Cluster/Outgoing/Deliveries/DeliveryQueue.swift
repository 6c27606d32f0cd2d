package import RoomCore

/// Deliveries that wait in the store until a `DeliveryWorker` sends them.
package protocol DeliveryQueue: Sendable {
  associatedtype Claim: DeliveryClaim

  /// What is delivered, for metrics and the log.
  static var item: String { get }
  /// Whether people can look up an attempt later. If not, one that fails is logged.
  static var keepsAttempts: Bool { get }

  /// Whether this process counts what waits and deletes what has ended, for all tenants.
  var doesChores: Bool { get }

  func makePollThrottle() -> PollThrottle

  /// Calls `wake` with the lanes that have new deliveries, or with none if they are unknown. It must not block.
  func listen(_ wake: @escaping @Sendable ([DeliveryLane]) -> Void)

  /// The lanes of this process's tenants in which something is due.
  func dueLanes() async throws -> [DeliveryLane]

  /// Claims due deliveries, longest due first. If one is not settled before its lease ends, another worker may claim
  /// it.
  ///
  /// - Parameter shares: the maximum number for each of at most `DeliveryLimits.lanes` lanes.
  func claim(_ shares: [DeliveryLane: Int], lease: Duration) async throws -> [Claim]

  /// The request of one attempt.
  func request(for claim: Claim, at now: Timestamp) throws -> OutgoingRequest

  /// Stores results together, and ends their leases. Doing it again changes nothing.
  ///
  /// - Returns: what has become of each.
  func settle(_ results: [DeliveryResult<Claim>]) async throws -> [Settlement]

  /// Ends all deliveries to a receiver that has answered that it wants nothing more.
  func endDeliveries(like claim: Claim) async throws

  /// The number of waiting deliveries, counted up to 10 000, and when the oldest was due.
  func backlog() async throws -> (waiting: Int, oldestDue: Timestamp?)

  /// Makes first attempts and leases due whose time is after `limit`. Only a wrong clock can have set that.
  func bringForward(beyond limit: Timestamp, to now: Timestamp) async throws

  /// Deletes deliveries that ended before `time`.
  func deleteEnded(before time: Timestamp) async throws
}

extension DeliveryQueue {
  package static var keepsAttempts: Bool { true }
}

package enum DeliveryLimits {
  /// How many deliveries are claimed or settled at once.
  package static let batch = 256
  /// Of how many lanes they are claimed.
  package static let lanes = 64
}

/// The deliveries of one tenant to one receiver. They wait behind each other, and behind no others.
package struct DeliveryLane: Hashable, Sendable {
  package let tenant: TenantID
  package let receiver: String

  package init(tenant: TenantID, receiver: String) { (self.tenant, self.receiver) = (tenant, receiver) }
}

/// A delivery that belongs to one worker until its lease ends.
package protocol DeliveryClaim: Sendable {
  var lane: DeliveryLane { get }
  /// For the log.
  var receiver: String { get }
  /// The number of the attempt, from 1.
  var number: Int { get }
}

/// How a claim ends.
package struct DeliveryResult<Claim: DeliveryClaim>: Sendable {
  package enum Outcome: Sendable {
    case attempted(DeliveryAttempt, DeliveryVerdict)
    /// Nothing was sent. The delivery is due again, and the claim does not count as an attempt.
    case released
  }

  package let claim: Claim
  package let outcome: Outcome

  package init(_ claim: Claim, _ outcome: Outcome) { (self.claim, self.outcome) = (claim, outcome) }
}

/// What has become of a result.
package enum Settlement: Sendable {
  case stored
  /// The lease has ended and another worker has claimed the delivery, or it was replaced or deleted.
  case lost
  /// It must be offered again.
  case later
}

/// What to do after an attempt.
package enum DeliveryVerdict: Equatable, Sendable {
  case delivered
  case retry(at: Timestamp)
  case failed
  /// The receiver does not want further events.
  case gone
}

/// The result of one attempt.
package struct DeliveryAttempt: Equatable, Sendable {
  /// How many attempts are kept per delivery.
  package static let maxKept = 10

  package var at: Timestamp
  package var durationMillis: Int64
  /// The HTTP status; nil if there was no answer.
  package var status: Int?
  /// Why there was no answer.
  package var error: String?
  /// The beginning of the answer's body.
  package var response: String?

  package init(
    at: Timestamp, durationMillis: Int64 = 0, status: Int? = nil, error: String? = nil, response: String? = nil
  ) {
    (self.at, self.durationMillis) = (at, durationMillis)
    (self.status, self.error, self.response) = (status, error, response)
  }
}

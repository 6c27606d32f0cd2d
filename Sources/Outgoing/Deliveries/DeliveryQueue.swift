package import RoomCore

/// Deliveries that wait in the store until a `DeliveryWorker` sends them.
package protocol DeliveryQueue: Sendable {
  associatedtype Claim: DeliveryClaim

  /// What is delivered, for metrics and the log.
  static var item: String { get }
  /// Whether people can look up an attempt later. If not, one that fails is logged.
  static var keepsAttempts: Bool { get }

  /// Claims due deliveries, longest due first. If one is not settled before its lease ends, another worker may claim
  /// it.
  ///
  /// - Parameters:
  ///   - limit: the maximum number.
  ///   - perEndpoint: the maximum number of simultaneous deliveries per receiver.
  ///   - busy: the present number per receiver.
  func claim(_ limit: Int, perEndpoint: Int, busy: [String: Int], lease: Duration) async throws -> [Claim]

  /// The request of one attempt.
  func request(for claim: Claim, at now: Timestamp) throws -> OutgoingRequest

  /// Stores the result of an attempt.
  ///
  /// - Returns: false if the lease has ended and another worker has claimed the delivery, which then stores the result.
  func settle(_ claim: Claim, _ attempt: DeliveryAttempt, as verdict: DeliveryVerdict) async throws -> Bool

  /// Cancels what waits for a receiver that wants nothing more.
  func cancelWaiting(for receiver: String) async throws

  /// The number of waiting deliveries, counted up to 10 000, and when the oldest was due.
  func backlog() async throws -> (waiting: Int, oldestDue: Timestamp?)

  /// Deletes deliveries that ended before `time`.
  func deleteEnded(before time: Timestamp) async throws
}

extension DeliveryQueue {
  package static var keepsAttempts: Bool { true }

  /// For queues that do it when they store the result.
  package func cancelWaiting(for receiver: String) async throws {}
}

/// A delivery that belongs to one worker until its lease ends.
package protocol DeliveryClaim: Sendable {
  var receiver: String { get }
  /// Identifies what is delivered.
  var event: String { get }
  /// The number of the attempt, from 1.
  var number: Int { get }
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

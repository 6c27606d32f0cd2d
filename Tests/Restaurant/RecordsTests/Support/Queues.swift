import Outgoing
import Store

@testable import Customers
@testable import RecordCore

extension DeliveryQueue {
  /// Claims up to `count` deliveries of each lane, for a minute.
  func claim(_ count: Int) async throws -> [Claim] {
    try await claim(Dictionary(uniqueKeysWithValues: try await dueLanes().map { ($0, count) }), lease: .seconds(60))
  }

  /// - Returns: whether the result was stored.
  func settle(_ claim: Claim, _ attempt: DeliveryAttempt, as verdict: DeliveryVerdict) async throws -> Bool {
    try await settle([DeliveryResult(claim, .attempted(attempt, verdict))]) == [.stored]
  }
}

extension RecordTransaction {
  /// Notices that nobody has passed on yet, oldest first.
  func notices(atMost limit: Int) throws -> [Notice] { try select(Notice.self, "ORDER BY at, id LIMIT $1", limit) }
}

import RecordTypes
import RoomCore
import Rooms

/// Counts the orders that visitors of each address start on this gateway.
///
/// Rooms cannot: a visitor gets a token, and clients with tokens are not counted by address.
struct OrderStarts: Sendable {
  private let time: any TimeSource
  private let buckets: TokenBuckets

  init(perHour: Int, time: any TimeSource) {
    self.time = time
    buckets = TokenBuckets(perHour: perHour)
  }

  /// - Throws: `too_many_orders`.
  func count(_ address: String) throws(RecordRejection) {
    guard !buckets.admit(address, at: time.now()) else { return }
    throw RecordRejection(
      .tooManyOrders,
      "at most \(buckets.burst) orders per hour can be started from one network address: try again later")
  }
}

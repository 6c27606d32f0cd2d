import Records
import RoomCore
import Rooms
import Synchronization

/// Counts the orders that visitors of each address start on this gateway.
///
/// Rooms cannot: a visitor gets a token, and clients with tokens are not counted by address.
final class OrderStarts: Sendable {
  private let perHour: Int
  private let time: any TimeSource
  private let buckets: Mutex<TokenBuckets>

  init(perHour: Int, time: any TimeSource) {
    self.perHour = perHour
    self.time = time
    buckets = Mutex(TokenBuckets(burst: perHour, perSecond: Double(perHour) / 3600))
  }

  /// - Throws: `too_many_orders`.
  func count(_ address: String) throws(RecordRejection) {
    let now = UInt64(clamping: time.now().millis) &* 1_000_000
    guard buckets.withLock({ $0.take(address, now: now) })?.isAdmitted == false else { return }
    throw RecordRejection(
      .tooManyOrders, "at most \(perHour) orders per hour can be started from one network address: try again later")
  }
}

import RoomCore
import Synchronization

/// Limits how many rooms may begin per tenant, and per address of clients without a token.
///
/// A room begins with its first event. Looking into a room that does not exist is not counted.
final class CreationLimits: Sendable {
  /// Who counts as the creator of a room.
  struct Creator: Sendable, Equatable {
    /// Nil for a client with a token.
    var address: String?
    var tenant: TenantID?
  }

  /// Nil: no limit.
  private let byAddress, byTenant: TokenBuckets?
  /// Limits how often refusals are logged, as anonymous callers cause them.
  private let logLimit = Mutex(TokenBucket.onceAMinute(now: 0))

  init(perAddressAndHour: Int?, perTenantAndHour: Int?) {
    byAddress = perAddressAndHour.map(TokenBuckets.init(perHour:))
    byTenant = perTenantAndHour.map(TokenBuckets.init(perHour:))
  }

  /// Counts a new room.
  ///
  /// - Returns: the limit that it would exceed; then nothing is counted.
  func admit(_ creator: Creator, at now: Timestamp) -> RoomLimit? {
    if let address = creator.address, byAddress?.admit(address, at: now) == false { return .address }
    guard let tenant = creator.tenant, byTenant?.admit(tenant.value, at: now) == false else { return nil }
    if let address = creator.address { byAddress?.giveBack(address) }
    return .tenant
  }

  /// Whether to log a refusal: at most once a minute.
  func isNews(at now: Timestamp) -> Bool { logLimit.withLock { $0.take(now: now.nanoseconds) } }

  /// The room did not begin.
  func giveBack(_ creator: Creator) {
    if let address = creator.address { byAddress?.giveBack(address) }
    if let tenant = creator.tenant { byTenant?.giveBack(tenant.value) }
  }
}

extension RefusalNotice {
  static func tooMany(_ rooms: String, because limit: RoomLimit) -> RefusalNotice {
    RefusalNotice(
      code: "rate_limited",
      message: "this \(limit.rawValue) has begun too many \(rooms) within the hour; try again later",
      isRetryable: true)
  }
}

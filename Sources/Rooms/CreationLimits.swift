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

  private struct State {
    /// Nil: no limit.
    var byAddress: TokenBuckets?
    var byTenant: TokenBuckets?
    /// Limits how often refusals are logged, as strangers cause them.
    var news: TokenBucket?
  }

  private let state: Mutex<State>

  init(perAddressAndHour: Int?, perTenantAndHour: Int?) {
    state = Mutex(
      State(
        byAddress: perAddressAndHour.map { TokenBuckets(burst: $0, perSecond: Double($0) / 3600) },
        byTenant: perTenantAndHour.map { TokenBuckets(burst: $0, perSecond: Double($0) / 3600) }))
  }

  /// Counts a new room.
  ///
  /// - Returns: the limit that it would exceed; then nothing is counted.
  func admit(_ creator: Creator, at now: Timestamp) -> RoomLimit? {
    let now = UInt64(max(0, now.millis)) * 1_000_000
    return state.withLock { state in
      if let address = creator.address, state.byAddress?.take(address, now: now)?.isAdmitted == false {
        return .address
      }
      if let tenant = creator.tenant, state.byTenant?.take(tenant.value, now: now)?.isAdmitted == false {
        if let address = creator.address { state.byAddress?.giveBack(address) }
        return .tenant
      }
      return nil
    }
  }

  /// Whether to log a refusal: at most once a minute.
  func isNews(at now: Timestamp) -> Bool {
    let now = UInt64(max(0, now.millis)) * 1_000_000
    return state.withLock { state in
      var news = state.news ?? .onceAMinute(now: now)
      defer { state.news = news }
      return news.take(now: now)
    }
  }

  /// The room did not begin.
  func giveBack(_ creator: Creator) {
    state.withLock { state in
      if let address = creator.address { state.byAddress?.giveBack(address) }
      if let tenant = creator.tenant { state.byTenant?.giveBack(tenant.value) }
    }
  }
}

extension RefusalNotice {
  static func tooManyRooms(because limit: RoomLimit) -> RefusalNotice {
    RefusalNotice(
      code: "rate_limited",
      message: "this \(limit.rawValue) has begun too many orders within the hour; try again later",
      isRetryable: true)
  }
}

package import Ordering
import RecordCore
import RecordTypes
package import RoomCore
import Store
package import Tenants

/// When a restaurant takes orders of one type.
package struct OrderTimes: Sendable {
  /// What becomes of an order for now.
  package enum Now: Equatable, Sendable {
    case taken(expectedAt: Timestamp)
    case refused(Closure)
    /// Its quarter has no room. Orders from `until` on fall into one that has.
    case full(until: Timestamp)
  }

  package let now: Now
  package let later: [(at: Timestamp, isFull: Bool)]

  init(_ schedule: Schedule, for type: OrderType, full: Set<Quarter>, at time: Timestamp) {
    later = schedule.times(for: type, at: time).map { (at: $0, isFull: full.contains(Quarter(until: $0))) }
    let expected = time.advanced(by: schedule.leadTime(of: type))
    var quarter = Quarter(until: expected)
    if let closure = schedule.closure(at: time) {
      now = .refused(closure)
    } else if full.contains(quarter) {
      while full.contains(quarter.next) { quarter = quarter.next }
      now = .full(until: quarter.end.advanced(by: .seconds(60) - schedule.leadTime(of: type)))
    } else {
      now = .taken(expectedAt: expected)
    }
  }
}

extension FulfilmentService {
  private static let mostPauseMinutes: Int64 = 24 * 60

  /// - Parameter type: nil for the first that the restaurant offers.
  package func orderTimes(of tenant: TenantID, for type: OrderType?) async throws -> OrderTimes {
    let now = directory.now()
    return try await directory.store.readRecords { records in
      let schedule = Schedule(try records.settings(of: tenant))
      let full = try schedule.service.ordersPerQuarter.map { try records.fullQuarters(of: tenant, limit: $0, at: now) }
      return OrderTimes(schedule, for: type ?? schedule.service.orderTypes.first ?? .dineIn, full: full ?? [], at: now)
    }
  }

  /// Stops taking orders, except at tables and from staff.
  ///
  /// - Throws: `invalid_field`.
  package func pauseOrders(of tenant: TenantID, minutes: Int64, by staff: StaffMember? = nil) async throws -> Tenant {
    guard (1...Self.mostPauseMinutes).contains(minutes) else {
      throw RecordRejection(.invalidField, "minutes must be from 1 to \(Self.mostPauseMinutes)")
    }
    let end = directory.now().advanced(by: .seconds(60 * minutes))
    return try await directory.tenants.changeTenant(
      tenant, by: staff, as: StaffAction(.ordersPaused, nil, "\(minutes)")
    ) { tenant, _ in
      tenant.settings.pausedUntil = end
    }
  }

  package func resumeOrders(of tenant: TenantID, by staff: StaffMember? = nil) async throws -> Tenant {
    try await directory.tenants.changeTenant(tenant, by: staff, as: StaffAction(.ordersResumed)) { tenant, _ in
      tenant.settings.pausedUntil = nil
    }
  }
}

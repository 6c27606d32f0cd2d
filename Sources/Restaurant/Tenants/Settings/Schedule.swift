package import Ordering
import RecordCore
package import RecordTypes
package import RoomCore

/// When a restaurant takes orders, by its opening hours, its closed dates and its pause.
///
/// The time of an order is when its guests get their food. The kitchen starts earlier, by the lead time. Both must be
/// within the same opening period.
package struct Schedule: Sendable {
  package let service: ServiceSettings
  /// Empty if it is always open.
  private let hours: [TenantSettings.OpeningHours]
  /// Hours that begin on these days do not count.
  private let closedDays: [ClosedRange<Int64>]
  private let clock: ZoneClock
  private var pausedUntil: Timestamp?

  /// How long a time can still be ordered after it has left the list, because a guest is looking at the old one.
  private static let grace = Duration.seconds(5 * 60)
  private static let allDay = [0..<24 * 60]

  /// Opening hours say nothing without a time zone.
  package init(_ settings: TenantSettings) {
    let clock = ZoneClock(named: settings.timeZone)
    self.clock = clock ?? .utc
    hours = clock == nil ? [] : settings.openingHours
    closedDays = settings.closedDates.compactMap(\.days)
    service = settings.service
    pausedUntil = settings.pausedUntil
  }

  /// From the kitchen's start until the guests have their food.
  package func leadTime(of type: OrderType) -> Duration {
    .seconds(60 * (service.preparationMinutes + (type == .delivery ? service.deliveryMinutes : 0)))
  }

  /// Why an order for now is refused; nil if it is taken.
  package func closure(at now: Timestamp) -> Closure? {
    let resumes = max(now, pausedUntil ?? now)
    let until = nextOpening(from: resumes)
    guard until > now else { return nil }
    let isPaused = until == resumes || nextOpening(from: now) == now
    return Closure(isPaused ? .paused : .closed, until: until)
  }

  /// The first time from this one on at which neither hours nor dates refuse an order for now.
  private func nextOpening(from time: Timestamp) -> Timestamp {
    guard service.refusesWhileClosed && !hours.isEmpty || !closedDays.isEmpty else { return time }
    var day = clock.day(of: time) - 1
    // The hours repeat after a week, which may begin anew after each closed range.
    for _ in 0..<10 * (closedDays.count + 1) {
      if let closed = closedDays.first(where: { $0.contains(day) }) {
        day = closed.upperBound + 1
        continue
      }
      let open = periods(on: day) + (service.refusesWhileClosed ? [] : periods(Self.allDay, on: day))
      if let start = open.filter({ $0.upperBound > time }).map(\.lowerBound).min() { return max(start, time) }
      day += 1
    }
    return time
  }

  /// The times for which an order can be placed, in order.
  package func times(for type: OrderType, at now: Timestamp) -> [Timestamp] { times(for: type, at: now, from: now) }

  /// - Parameter wanted: nil for an order for now.
  /// - Throws: `restaurant_closed`, `orders_paused`, `time_unavailable`.
  package func require(_ wanted: Timestamp?, for type: OrderType, at now: Timestamp) throws(RecordRejection) {
    guard let wanted else {
      if let closure = closure(at: now) { throw RecordRejection(closure, at: now) }
      return
    }
    let earliest = now.advanced(by: .zero - Self.grace)
    if times(for: type, at: now, from: earliest).contains(wanted) { return }
    var unpaused = self
    unpaused.pausedUntil = nil
    if let pausedUntil, pausedUntil > now, unpaused.times(for: type, at: now, from: earliest).contains(wanted) {
      throw RecordRejection(Closure(.paused, until: pausedUntil), at: now)
    }
    let cause =
      if wanted < earliest.advanced(by: leadTime(of: type)) {
        "is past, or too soon for the kitchen" + wanted.adviceIfSeconds(at: now)
      } else if Quarter(until: wanted).end != wanted {
        "must be a full quarter of an hour"
      } else if closedDays.contains(where: { $0.contains(clock.day(of: wanted)) }) {
        "is on a date on which the restaurant is closed"
      } else {
        "must be within the opening hours, and at most \(service.daysAhead) days after today"
      }
    throw RecordRejection(.timeUnavailable, "wantedAt \(cause)")
  }

  /// - Parameter earliest: when the kitchen can start.
  private func times(for type: OrderType, at now: Timestamp, from earliest: Timestamp) -> [Timestamp] {
    periods(at: now, daysAhead: service.daysAhead).flatMap { period in
      let start = max(period.lowerBound, earliest, pausedUntil ?? earliest)
      return sequence(first: Quarter(until: start.advanced(by: leadTime(of: type))), next: { $0.next })
        .prefix { $0.end <= period.upperBound }.map { $0.end }
    }
  }

  /// The opening periods that begin from yesterday on, in order. Those that touch are one.
  private func periods(at now: Timestamp, daysAhead: Int) -> [Range<Timestamp>] {
    let today = clock.day(of: now)
    var merged: [Range<Timestamp>] = []
    let all = (today - 1...today + Int64(daysAhead)).flatMap { periods(on: $0) }
    for period in all.sorted(by: { $0.lowerBound < $1.lowerBound }) {
      if let last = merged.last, last.upperBound >= period.lowerBound {
        merged[merged.count - 1] = last.lowerBound..<max(last.upperBound, period.upperBound)
      } else {
        merged.append(period)
      }
    }
    return merged
  }

  private func periods(on day: Int64) -> [Range<Timestamp>] {
    if closedDays.contains(where: { $0.contains(day) }) { return [] }
    // Day 0 was a Thursday.
    let weekday = TenantSettings.Day.allCases[Int((day + 3) % 7)]
    let minutes = hours.isEmpty ? Self.allDay : hours.filter { $0.days.contains(weekday) }.compactMap(\.minutes)
    return periods(minutes, on: day)
  }

  private func periods(_ minutes: [Range<Int>], on day: Int64) -> [Range<Timestamp>] {
    minutes.compactMap { minutes in
      let opens = clock.times(day: day, minute: minutes.lowerBound).lowerBound
      let closes = clock.times(day: day, minute: minutes.upperBound).upperBound
      return opens < closes ? opens..<closes : nil
    }
  }
}

/// A quarter of an hour. Its end belongs to it, and names it. All time zones have the same ones.
package struct Quarter: Hashable, Sendable {
  package let end: Timestamp

  static let length = Duration.seconds(15 * 60)

  /// The one that contains this time.
  package init(until time: Timestamp) {
    let length = Self.length.clampedMillis
    end = time.advanced(by: .milliseconds((length - time.millis % length) % length))
  }

  package var next: Quarter { Quarter(until: end.advanced(by: Self.length)) }
}

extension RecordRejection {
  fileprivate init(_ closure: Closure, at now: Timestamp) {
    let wait = now.wait(until: closure.until)
    switch closure.reason {
    case .closed: self.init(.restaurantClosed, "the restaurant is closed, and takes orders again in \(wait)")
    case .paused: self.init(.ordersPaused, "the restaurant has paused its orders, and takes them again in \(wait)")
    }
  }
}

import FoundationEssentials
package import RecordTypes
package import RoomCore

/// A restaurant's business days and financial years, in its time zone, or in UTC if it has none.
package struct BusinessCalendar: Sendable {
  private var calendar = Calendar(identifier: .gregorian)
  /// The hour after midnight at which a business day ends.
  private let dayEnd: Int
  private let firstMonth: Int

  /// Unless it is set, a day ends at the first full hour after the latest closing past midnight.
  package init(_ settings: TenantSettings) {
    let closings = settings.openingHours.filter { $0.closes < $0.opens }.map(\.closes)
    let ends = InvoiceSettings.dayEnds
    let afterClosing = closings.max().map { last in ends.firstIndex { $0 > last } ?? ends.count - 1 }
    dayEnd = settings.invoices.dayEndsAt.flatMap { ends.firstIndex(of: $0) } ?? afterClosing ?? 0
    firstMonth = settings.invoices.yearBeginsIn
    calendar.timeZone = settings.timeZone.flatMap { TimeZone(identifier: $0) } ?? .gmt
  }

  /// The same in another time zone, if there is one.
  package func `in`(zone name: String?) -> BusinessCalendar {
    guard let name, name != calendar.timeZone.identifier, let zone = TimeZone(identifier: name) else { return self }
    var other = self
    other.calendar.timeZone = zone
    return other
  }

  /// `26-27`, or `2026` if it begins in January. It follows the date, not the business day, as tax law does.
  package func financialYear(at time: Timestamp) -> String {
    let (year, month) = (calendar.component(.year, from: Date(time)), calendar.component(.month, from: Date(time)))
    let first = month < firstMonth ? year - 1 : year
    return firstMonth == 1 ? "\(year)" : "\(Self.twoDigits(first))-\(Self.twoDigits(first + 1))"
  }

  /// `2026-12-26` and `19:30`
  package func dateAndTime(at time: Timestamp) -> (date: String, time: String) {
    let clock = [Calendar.Component.hour, .minute].map { Self.twoDigits(calendar.component($0, from: Date(time))) }
    return (text(of: Date(time)), clock.joined(separator: ":"))
  }

  /// `2026-12-26`
  package func businessDay(at time: Timestamp) -> String {
    let date = Date(time)
    let isNight = calendar.component(.hour, from: date) < dayEnd
    return text(of: isNight ? calendar.startOfDay(for: date).addingTimeInterval(-1) : date)
  }

  /// - Parameter day: such as `2026-12-26`.
  /// - Throws: `invalid_field`.
  package func period(ofBusinessDay day: String) throws(RecordRejection) -> Range<Timestamp> {
    let parts = day.split(separator: "-").compactMap { Int($0) }
    func time(_ hour: Int, daysLater: Int = 0) -> Date? {
      calendar.date(from: DateComponents(year: parts[0], month: parts[1], day: parts[2] + daysLater, hour: hour))
    }
    guard day.utf8.count == 10, parts.count == 3, parts[0] >= 1971, let noon = time(12), text(of: noon) == day,
      let start = time(dayEnd), let end = time(dayEnd, daysLater: 1), start < end
    else { throw RecordRejection(.invalidField, "day must be a date as 2026-12-26") }
    return Timestamp(start)..<Timestamp(end)
  }

  private func text(of date: Date) -> String {
    let rest = [Calendar.Component.month, .day].map { Self.twoDigits(calendar.component($0, from: date)) }
    return "\(calendar.component(.year, from: date))-\(rest.joined(separator: "-"))"
  }

  private static func twoDigits(_ number: Int) -> String { String("0\(number)".suffix(2)) }
}

extension Date {
  fileprivate init(_ time: Timestamp) { self.init(timeIntervalSince1970: Double(time.millis / 1000)) }
}

extension Timestamp {
  fileprivate init(_ date: Date) { self.init(millis: Int64(date.timeIntervalSince1970) * 1000) }
}

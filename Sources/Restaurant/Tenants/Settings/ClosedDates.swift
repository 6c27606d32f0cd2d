import FoundationEssentials
package import JSONText
import Ordering
import RecordTypes
import RoomCore

/// One or several days in a row on which a restaurant does not open.
package struct ClosedDates: Equatable, Sendable {
  /// `2026-12-24`
  package let from: String
  /// The last closed day; nil if it is the first.
  package let to: String?

  static let maxEntries = 100
  private static let maxDays = 366

  /// Counted from 1 January 1970; nil if a date is not valid, or the last is before the first.
  var days: ClosedRange<Int64>? {
    guard let first = Self.day(from), let last = Self.day(to ?? from), first <= last else { return nil }
    return first...last
  }

  static func check(_ all: [ClosedDates]) throws(RecordRejection) {
    for (index, dates) in all.enumerated() where dates.days?.count ?? .max > maxDays {
      throw RecordRejection(
        .invalidField, "closedDates[\(index)] must have dates as 2026-12-24, and last from 1 to \(maxDays) days")
    }
  }

  private static func day(_ text: String) -> Int64? {
    let parts = text.split(separator: "-", omittingEmptySubsequences: false)
    let numbers = parts.compactMap { $0.allSatisfy(\.isNumber) ? Int($0) : nil }
    guard parts.map(\.count) == [4, 2, 2], numbers.count == 3, numbers[0] > 1970 else { return nil }
    var calendar = Calendar(identifier: .gregorian)
    calendar.timeZone = .gmt
    guard let date = calendar.date(from: DateComponents(year: numbers[0], month: numbers[1], day: numbers[2])),
      calendar.component(.month, from: date) == numbers[1]
    else { return nil }
    return Int64(date.timeIntervalSince1970) / (24 * 3600)
  }
}

extension ClosedDates: StorableObject {
  package func writeFields(to writer: inout JSONWriter) {
    writer.field("from", from)
    writer.field("to", to)
  }

  package static func read(from object: inout StoredObject) throws(JSONError) -> ClosedDates {
    try ClosedDates(from: object.required("from"), to: object.optional("to"))
  }
}

import Foundation
import RoomCore
import Testing

@testable import RecordTypes
@testable import Tenants

@Suite("Business days and financial years")
struct BusinessCalendarTests {
  private func calendar(_ json: String) throws -> BusinessCalendar {
    var settings = TenantSettings()
    try SettingsRequest(Array(json.utf8)).apply(to: &settings)
    try settings.invoices.check()
    return BusinessCalendar(settings)
  }

  private func time(_ text: String) throws -> Timestamp {
    Timestamp(millis: Int64(try Date(text, strategy: .iso8601).timeIntervalSince1970) * 1000)
  }

  @Test(
    "a financial year begins at midnight in the restaurant's time zone, whenever its day ends",
    arguments: [
      (4, "2027-03-31T18:29:59Z", "26-27"), (4, "2027-03-31T18:30:00Z", "27-28"), (1, "2026-12-31T18:30:00Z", "2027"),
      (7, "2099-08-01T00:00:00Z", "99-00"),
    ])
  func years(month: Int, at: String, year: String) throws {
    let calendar = try calendar(
      #"{"timeZone":"Asia/Kolkata","invoices":{"yearBeginsIn":\#(month),"dayEndsAt":"04:00"}}"#)
    #expect(calendar.financialYear(at: try time(at)) == year)
  }

  @Test(
    "a day ends when it is set to, else at the first full hour after a closing past midnight, else at midnight",
    arguments: [("23:00", "", 0), ("00:00", "", 1), ("01:00", "", 2), ("01:30", "", 2), ("01:00", "04:00", 4)])
  func days(closes: String, setting: String, hour: Int) throws {
    let hours = #"[{"days":["sat"],"opens":"18:00","closes":"\#(closes)"}]"#
    let calendar = try calendar(
      #"{"timeZone":"Asia/Kolkata","openingHours":\#(hours),"invoices":{"dayEndsAt":"\#(setting)"}}"#)
    let end = try time("2026-12-31T18:30:00Z").advanced(by: .seconds(hour * 3600))
    #expect(try calendar.period(ofBusinessDay: "2026-12-31") == end.advanced(by: .seconds(-24 * 3600))..<end)
    #expect(calendar.businessDay(at: end.advanced(by: .milliseconds(-1))) == "2026-12-31")
    #expect(calendar.businessDay(at: end) == "2027-01-01")
  }

  @Test(
    "days on which the clocks change have 23 or 25 hours",
    arguments: [("2026-03-28", Int64(23)), ("2026-03-29", 24), ("2026-10-24", 25)])
  func clockChanges(day: String, hours: Int64) throws {
    let period = try calendar(#"{"timeZone":"Europe/Berlin","invoices":{"dayEndsAt":"04:00"}}"#).period(
      ofBusinessDay: day)
    #expect(period.upperBound.millis - period.lowerBound.millis == hours * 3_600_000)
  }

  @Test("what is no date is refused", arguments: ["", "2026-02-30", "26-12-26", "2026-1-001", "0001-01-01", "today"])
  func noDate(day: String) throws {
    let calendar = try calendar("{}")
    #expect(throws: RecordRejection.self) { try calendar.period(ofBusinessDay: day) }
  }

  @Test(
    "settings that would give a number or a day that is not allowed are refused",
    arguments: [
      #""dayEndsAt":"04:30""#, #""dayEndsAt":"13:00""#, #""yearBeginsIn":0"#, #""yearBeginsIn":13"#,
      #""prefix":"HILL""#,
      #""prefix":"H K""#, #""prefix":"É""#, #""footer":" ""#,
    ])
  func settings(field: String) {
    #expect(throws: RecordRejection.self) { try calendar(#"{"invoices":{\#(field)}}"#) }
  }
}

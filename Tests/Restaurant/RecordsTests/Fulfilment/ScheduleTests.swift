import Foundation
import Ordering
import RoomCore
import TestSupport
import Testing
import Wire

@testable import RecordTypes
@testable import Tenants

@Suite("When a restaurant takes orders")
struct ScheduleTests {
  private typealias Scene = FulfilmentScene

  private static func settings(_ fields: String) throws -> TenantSettings {
    var settings = TenantSettings()
    try SettingsRequest(Array("{\(fields)}".utf8)).apply(to: &settings)
    try settings.check(replacing: .none)
    return settings
  }

  private static func evenings(pausedUntil: String? = nil, _ service: String = "") throws -> Schedule {
    var settings = try settings(#"\#(Scene.everyEvening),"service":{"refusesWhileClosed":true\#(service)}"#)
    settings.pausedUntil = pausedUntil.map { Scene.time($0) }
    return Schedule(settings)
  }

  private static let closures: [(now: String, pause: String?, reason: Closure.Reason?, until: String?)] = [
    ("17:40", nil, .closed, "18:00"), ("18:00", nil, nil, nil), ("00:59", nil, nil, nil),
    ("01:00", nil, .closed, "18:00"), ("19:00", "19:20", .paused, "19:20"), ("19:20", "19:20", nil, nil),
    ("17:50", "18:10", .paused, "18:10"), ("12:00", "12:20", .closed, "18:00"), ("00:50", "01:10", .paused, "18:00"),
  ]

  @Test("a closure lasts until the restaurant is open and not paused", arguments: closures)
  func closure(_ row: (now: String, pause: String?, reason: Closure.Reason?, until: String?)) throws {
    let closure = try Self.evenings(pausedUntil: row.pause).closure(at: Scene.time(row.now))
    #expect(closure?.reason == row.reason && closure?.until == row.until.map { Scene.time($0) })
  }

  @Test("opening hours refuse nothing unless the restaurant says so, and mean nothing without a time zone")
  func off() throws {
    let noon = Scene.time("12:00")
    var settings = try Self.settings(Scene.everyEvening)
    #expect(Schedule(settings).closure(at: noon) == nil)
    #expect(Schedule(settings).times(for: .takeaway, at: noon).first == Scene.time("18:30"))
    settings.timeZone = nil
    #expect(Schedule(settings).times(for: .takeaway, at: noon).first == Scene.time("12:30"))
  }

  @Test(
    "closed dates refuse orders until the next opening, but not in the night before them",
    arguments: [
      (true, "2026-12-27T00:30", String?.none), (false, "2026-12-27T00:30", nil), (false, "2026-12-26T12:00", nil),
      (true, "2026-12-27T19:00", "2027-02-01T18:00"), (false, "2026-12-27T01:00", "2027-02-01T00:00"),
      (true, "2027-02-01T00:30", "2027-02-01T18:00"), (true, "2027-02-01T18:00", nil),
    ])
  func closedDates(refuses: Bool, now: String, until: String?) throws {
    let dates = #""closedDates":[{"from":"2026-12-28","to":"2027-01-31"},{"from":"2026-12-27"}]"#
    let schedule = Schedule(
      try Self.settings(#"\#(Scene.everyEvening),\#(dates),"service":{"refusesWhileClosed":\#(refuses)}"#))
    let time = { (text: String) in Scene.time(text + ":00+05:30") }
    #expect(schedule.closure(at: time(now)) == until.map { Closure(.closed, until: time($0)) })
    #expect(schedule.times(for: .takeaway, at: time("2026-12-26T19:00")).last == time("2026-12-27T01:00"))
  }

  @Test(arguments: [
    ("UTC", "2026-02-30", ""), ("UTC", "24.12.2026", ""), ("UTC", "2026-12-24", "2026-12-23"),
    ("UTC", "2026-12-24", "2027-12-25"), ("", "2026-12-24", ""),
  ])
  func invalidClosedDates(zone: String, from: String, to: String) {
    #expect(throws: RecordRejection.self) {
      try Self.settings(#""timeZone":"\#(zone)","closedDates":[{"from":"\#(from)","to":"\#(to)"}]"#)
    }
  }

  @Test("times begin when the kitchen can keep them, and today's go on after midnight")
  func times() throws {
    let schedule = try Self.evenings(#","daysAhead":0"#)
    let times = schedule.times(for: .delivery, at: Scene.time("17:40"))
    #expect(times.first == Scene.time("18:45") && times.last == Scene.time("2026-12-27T01:00:00+05:30"))
    #expect(times.count == 26)
    let atNight = schedule.times(for: .takeaway, at: Scene.time("00:20"))
    #expect(Array(atNight.prefix(3)) == ["00:45", "01:00", "18:30"].map { Scene.time($0) })
    let paused = try Self.evenings(pausedUntil: "19:20").times(for: .takeaway, at: Scene.time("19:00"))
    #expect(paused.first == Scene.time("19:45") && paused.last == Scene.time("2026-12-29T01:00:00+05:30"))
  }

  private static let nights: [(day: String, closes: String, last: String)] = [
    // The clocks skip from 02:00 to 03:00, and go back from 03:00 to 02:00.
    ("2027-03-27", "04:00", "2027-03-28T04:00:00+02:00"), ("2027-03-27", "02:30", "2027-03-28T03:30:00+02:00"),
    ("2027-10-30", "04:00", "2027-10-31T04:00:00+01:00"), ("2027-10-30", "02:30", "2027-10-31T02:30:00+01:00"),
  ]

  @Test("a night in which the clocks change ends when they show the closing time", arguments: nights)
  func daylightSaving(_ night: (day: String, closes: String, last: String)) throws {
    let hours = #""openingHours":[{"days":["sat"],"opens":"22:00","closes":"\#(night.closes)"}]"#
    let schedule = Schedule(try Self.settings(#""timeZone":"Europe/Berlin",\#(hours)"#))
    #expect(schedule.times(for: .takeaway, at: Scene.time("\(night.day)T12:00:00Z")).last == Scene.time(night.last))
  }

  private static let wishes: [(wanted: String, code: RecordRejection.Code?, cause: String)] = [
    ("20:00", nil, ""), ("19:30", .ordersPaused, "in 17 min"), ("19:15", .timeUnavailable, "too soon"),
    ("20:05", .timeUnavailable, "quarter"), ("2026-12-27T12:00:00+05:30", .timeUnavailable, "opening hours"),
    ("2026-12-29T20:00:00+05:30", .timeUnavailable, "2 days"),
  ]

  @Test("a time is refused with its cause", arguments: wishes)
  func refusals(_ wish: (wanted: String, code: RecordRejection.Code?, cause: String)) throws {
    let schedule = try Self.evenings(pausedUntil: "19:20")
    do throws(RecordRejection) {
      try schedule.require(Scene.time(wish.wanted), for: .takeaway, at: Scene.time("19:03"))
      #expect(wish.code == nil)
    } catch {
      #expect(error.code == wish.code && error.message.contains(wish.cause), "\(error.message)")
    }
  }

  @Test("a time that has just left the list is still taken")
  func grace() throws {
    let (schedule, wanted) = (try Self.evenings(), Scene.time("19:30"))
    #expect(!schedule.times(for: .takeaway, at: Scene.time("19:14")).contains(wanted))
    try schedule.require(wanted, for: .takeaway, at: Scene.time("19:14"))
    #expect(throws: RecordRejection.self) { try schedule.require(wanted, for: .takeaway, at: Scene.time("19:16")) }
  }

  @Test("with any hours and zone, the restaurant is open exactly when its clocks say so", arguments: 1...20 * rounds)
  func anyHours(seed: Int) throws {
    var chance = SplitMix64(seed: UInt64(seed))
    var settings = TenantSettings()
    let zone = chance.pick([
      "Asia/Kolkata", "Asia/Kathmandu", "America/St_Johns", "Pacific/Kiritimati", "Europe/Berlin",
    ])
    let texts = (0..<48).map { String(format: "%02d:%02d", $0 / 2, $0 % 2 * 30) }
    let days = TenantSettings.Day.allCases
    settings.timeZone = zone
    settings.service.refusesWhileClosed = true
    settings.openingHours = (0...chance.below(3)).map { _ in
      .init(days: [chance.pick(days), chance.pick(days)], opens: chance.pick(texts), closes: chance.pick(texts))
    }
    var calendar = Calendar(identifier: .gregorian)
    calendar.timeZone = try #require(TimeZone(identifier: zone))
    func isOpen(_ time: Timestamp) -> Bool {
      let parts = calendar.dateComponents(
        [.weekday, .hour, .minute], from: Date(timeIntervalSince1970: Double(time.millis / 1000)))
      let (day, text) = (
        ((parts.weekday ?? 0) + 5) % 7, String(format: "%02d:%02d", parts.hour ?? 0, parts.minute ?? 0)
      )
      return settings.openingHours.contains { hours in
        let (isToday, isYesterday) = (hours.days.contains(days[day]), hours.days.contains(days[(day + 6) % 7]))
        if hours.opens < hours.closes { return isToday && hours.opens <= text && text < hours.closes }
        return isToday && hours.opens <= text || isYesterday && text < hours.closes
      }
    }
    let schedule = Schedule(settings)
    for _ in 0..<20 {
      let now = Scene.time("00:00").advanced(by: .seconds(60 * chance.below(14 * 24 * 60)))
      let closure = schedule.closure(at: now)
      #expect((closure == nil) == isOpen(now))
      if let until = closure?.until { #expect(isOpen(until) && !isOpen(until.advanced(by: .seconds(-1)))) }
      let times = schedule.times(for: .delivery, at: now)
      #expect(times == Set(times).sorted())
      for time in times.prefix(10) {
        let start = time.advanced(by: .seconds(-40 * 60))
        #expect(start >= now && isOpen(start) && isOpen(time.advanced(by: .seconds(-1))))
      }
    }
  }

  private static let faults: [(fields: String, cause: String)] = [
    (#""orderTypes":[]"#, "orderTypes must have an entry"), (#""orderTypes":["drone"]"#, "orderTypes must be"),
    (#""ordersPerQuarter":0"#, "ordersPerQuarter must be from 1"), (#""daysAhead":8"#, "daysAhead must be from 0 to 7"),
    (#""preparationMinutes":0"#, "preparationMinutes must be"), (#""deliveryMinutes":241"#, "deliveryMinutes must be"),
    (#""deliveryAreas":[{"pincodes":[]}]"#, "[0].pincodes must have an entry"),
    (#""deliveryAreas":[{"pincodes":[560001]}]"#, "in quotes"),
    (#""deliveryAreas":[{"pincodes":["--"]}]"#, "digits or letters"),
    (#""deliveryAreas":[{"pincodes":["560001"]},{"pincodes":["560 001"]}]"#, "[1].pincodes has 560 001"),
    (#""deliveryAreas":[{"pincodes":["1"],"fee":-1}]"#, "fee must be"),
  ]

  @Test("wrong settings are refused with their field", arguments: faults)
  func wrongSettings(_ fault: (fields: String, cause: String)) {
    let error = #expect(throws: (any Error).self) { try Self.settings(#""service":{\#(fault.fields)}"#) }
    let message = (error as? RecordRejection)?.message ?? (error as? WireError)?.message ?? ""
    #expect(message.contains(fault.cause), "\(message)")
  }

  @Test("takeaway with opening hours needs a time zone")
  func zone() throws {
    let hours = #""openingHours":[{"days":["sat"],"opens":"18:00","closes":"01:00"}]"#
    _ = try Self.settings(hours)
    let error = #expect(throws: RecordRejection.self) {
      try Self.settings(#"\#(hours),"service":{"orderTypes":["takeaway"]}"#)
    }
    #expect(error?.message.hasPrefix("timeZone must be set") == true)
  }

  @Test("a postal code is found however it is written", arguments: ["560001", "560 001", "५६०००१", "sw1a-1aa"])
  func pincodes(_ typed: String) throws {
    let service = try Self.settings(#""service":{"deliveryAreas":[{"pincodes":["560001","SW1A 1AA"]}]}"#).service
    #expect(service.area(of: Address(pincode: typed)) != nil && service.area(of: Address(pincode: "56000")) == nil)
  }
}

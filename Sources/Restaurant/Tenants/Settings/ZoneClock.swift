import FoundationEssentials
import RoomCore

/// The clocks of a time zone. Days are counted from 1 January 1970.
struct ZoneClock: Sendable {
  private let zone: TimeZone

  private static let daySeconds: Int64 = 24 * 3600

  static let utc = ZoneClock(zone: .gmt)

  /// The day that the clocks show.
  func day(of time: Timestamp) -> Int64 {
    let seconds = time.millis / 1000
    return (seconds + offset(at: seconds)) / Self.daySeconds
  }

  /// When the clocks show a time. They show it twice if they are set back. A time that they skip comes that much later.
  ///
  /// - Parameter minute: since midnight; it may be on the next day.
  func times(day: Int64, minute: Int) -> ClosedRange<Timestamp> {
    let shown = day * Self.daySeconds + Int64(minute) * 60
    let candidates = [shown - Self.daySeconds, shown + Self.daySeconds].map { shown - offset(at: $0) }
    let real = candidates.filter { $0 + offset(at: $0) == shown }
    let (first, last) = (real.min() ?? candidates[0], real.max() ?? candidates[0])
    return Timestamp(millis: first * 1000)...Timestamp(millis: last * 1000)
  }

  private func offset(at seconds: Int64) -> Int64 {
    Int64(zone.secondsFromGMT(for: Date(timeIntervalSince1970: Double(seconds))))
  }
}

extension ZoneClock {
  /// - Returns: nil if there is no such zone.
  init?(named name: String?) {
    guard let zone = name.flatMap({ TimeZone(identifier: $0) }) else { return nil }
    self.init(zone: zone)
  }
}

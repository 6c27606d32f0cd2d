import Foundation
import RoomCore

/// When a backup began, as its name says: `2026-12-26T162000Z`. The times of files change when they are copied.
struct BackupTime: Hashable, Comparable, CustomStringConvertible {
  /// Since 1970.
  let seconds: Int

  init(_ time: Timestamp) { seconds = Int(max(0, time.millis) / 1000) }

  /// - Returns: nil unless `description` gives this text.
  init?(_ text: some StringProtocol) {
    let parts = text.split { !$0.isNumber }.compactMap { Int($0) }
    guard text.utf8.count == 18, parts.count == 4 else { return nil }
    let fields = DateComponents(
      year: parts[0], month: parts[1], day: parts[2], hour: parts[3] / 10000, minute: parts[3] / 100 % 100,
      second: parts[3] % 100)
    guard let date = Self.calendar.date(from: fields) else { return nil }
    seconds = Int(date.timeIntervalSince1970)
    guard description == String(text) else { return nil }
  }

  var description: String { date.formatted(.iso8601).replacing(":", with: "") }

  private var date: Date { Date(timeIntervalSince1970: Double(seconds)) }

  private static let calendar = {
    var calendar = Calendar(identifier: .gregorian)
    calendar.timeZone = .gmt
    return calendar
  }()

  /// Days, weeks and months are those of UTC. Weeks begin on Monday.
  var day: Int { seconds / 86400 }
  var week: Int { (day + 3) / 7 }
  var month: Int { Self.calendar.component(.year, from: date) * 12 + Self.calendar.component(.month, from: date) }

  static func < (left: BackupTime, right: BackupTime) -> Bool { left.seconds < right.seconds }
}

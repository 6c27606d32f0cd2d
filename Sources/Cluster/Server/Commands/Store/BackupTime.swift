import Foundation
package import RoomCore

/// When a backup began, as its name says: `2026-12-26T162000Z`. The times of files change when they are copied.
package struct BackupTime: Hashable, Comparable, CustomStringConvertible {
  /// Since 1970.
  package let seconds: Int

  package init(_ time: Timestamp) { seconds = Int(max(0, time.millis) / 1000) }

  /// - Returns: nil unless `description` gives this text.
  package init?(_ text: some StringProtocol) {
    let parts = text.split { !$0.isNumber }.compactMap { Int($0) }
    guard text.utf8.count == 18, parts.count == 4 else { return nil }
    let fields = DateComponents(
      year: parts[0], month: parts[1], day: parts[2], hour: parts[3] / 10000, minute: parts[3] / 100 % 100,
      second: parts[3] % 100)
    guard let date = Self.calendar.date(from: fields) else { return nil }
    seconds = Int(date.timeIntervalSince1970)
    guard description == String(text) else { return nil }
  }

  package var description: String { date.formatted(.iso8601).replacing(":", with: "") }

  private var date: Date { Date(timeIntervalSince1970: Double(seconds)) }

  private static let calendar = {
    var calendar = Calendar(identifier: .gregorian)
    calendar.timeZone = .gmt
    return calendar
  }()

  /// Days, weeks and months are those of UTC. Weeks begin on Monday.
  package var day: Int { seconds / 86400 }
  package var week: Int { (day + 3) / 7 }
  package var month: Int {
    Self.calendar.component(.year, from: date) * 12 + Self.calendar.component(.month, from: date)
  }

  package static func < (left: BackupTime, right: BackupTime) -> Bool { left.seconds < right.seconds }
}

import Server

/// When a backup is due, and which ones are kept.
///
/// The clock may be wrong, or have been. So the rule counts the days that have a backup, not days back from now, and
/// the newest backup displaces none: what is deleted after a jump forward would have been deleted without it. Backups
/// from the future are left alone, and do not count as recent.
enum BackupRule {
  /// Besides the newest backup, the last one of so many days, weeks and months is kept. More: more space, and erased
  /// customers stay longer. docs/operate/personal-data.md says how long.
  static let (days, weeks, months) = (6, 4, 4)

  static func newest(of backups: [BackupTime], at now: BackupTime) -> BackupTime? { backups.filter { $0 <= now }.max() }

  /// The second one comes early, because the first is often of a store that is still to be set up.
  static func isDue(after backups: [BackupTime], at now: BackupTime) -> Bool {
    let hours = backups.count == 1 ? 2 : 24
    return newest(of: backups, at: now).map { now.seconds - $0.seconds >= hours * 3600 } ?? true
  }

  /// The backups that are not needed any more, newest first.
  static func surplus(of backups: [BackupTime], at now: BackupTime) -> [BackupTime] {
    let past = backups.filter { $0 <= now }.sorted(by: >).dropFirst()
    func firsts(_ count: Int, of period: (BackupTime) -> Int) -> ArraySlice<BackupTime> {
      var seen: Set<Int> = []
      return past.filter { seen.insert(period($0)).inserted }.prefix(count)
    }
    let kept = Set([firsts(days, of: \.day), firsts(weeks, of: \.week), firsts(months, of: \.month)].joined())
    return past.filter { !kept.contains($0) }
  }

  /// Whether a damaged copy may go: when ten later backups are kept, which takes some weeks. One would not do. It
  /// may be of a new, empty store, while the copy has the last orders of the lost one.
  static func isOutdated(damaged: BackupTime, beside kept: [BackupTime]) -> Bool {
    kept.count { $0 > damaged } >= 10
  }

  /// The minutes until the next attempt: 1, 2, 4, and so on up to an hour.
  static func pause(afterFailures count: Int) -> Int { min(60, 1 << min(6, count - 1)) }
}

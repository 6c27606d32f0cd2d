import Logging
import RoomCore
import Synchronization

/// Warns of mistakes in a program's rules. All rooms make the same mistake, so few of them are named.
enum RulesLog {
  /// Replaces the process's log.
  @TaskLocal static var logger: Logger?

  private static let reported = Mutex<Set<String>>([])
  private static let rates = Mutex<[String: TokenBucket]>([:])

  /// Once for each message, which must not contain a room's data.
  static func warnOnce(_ message: String, about rules: (some Room).Type, in room: RoomID?) {
    if reported.withLock({ $0.insert(message).inserted }) { warn(message, label: rules.name, room: room) }
  }

  /// Ten times at first, then once a minute.
  static func warnSometimes(_ message: String, about rules: (some Room).Type, at moment: Moment) {
    let (name, now) = (rules.name, UInt64(clamping: moment.now.millis) &* 1_000_000)
    let isDue = rates.withLock { $0[name, default: TokenBucket(burst: 10, perSecond: 1 / 60, now: now)].take(now: now) }
    if isDue { warn(message, label: name, room: moment.room) }
  }

  private static func warn(_ message: String, label: String, room: RoomID?) {
    (logger ?? Logger(label: label)).warning("\(message)", metadata: room.map { ["room": "\($0)"] })
  }
}

package import NIOCore

/// Something on an event loop that must be looked at now and then, such as a connection that may be dead.
package protocol Watched: AnyObject {
  /// - Returns: when to look again; nil: never.
  func look(at now: NIODeadline) -> NIODeadline?
}

/// What an event loop must look at later, by the second in which that is due.
///
/// A connection that waits costs nothing until then. NIO's timers would cost more: cancelling one searches all others,
/// which takes long while thousands of clients connect.
struct TimerWheel {
  private struct Entry {
    let watched: any Watched
    /// 0 if nothing is due.
    var second: UInt64
  }

  private var entries: [ObjectIdentifier: Entry] = [:]
  /// Some may be outdated: only the entry's own second counts.
  private var seconds: [UInt64: [ObjectIdentifier]] = [:]
  private var looked: UInt64

  init(now: NIODeadline) { looked = Self.second(now) }

  private static func second(_ time: NIODeadline) -> UInt64 { time.uptimeNanoseconds / 1_000_000_000 }

  var all: some Sequence<any Watched> { entries.values.lazy.map(\.watched) }

  /// Replaces an earlier timer for the same object.
  mutating func set(_ watched: any Watched, at deadline: NIODeadline) {
    let (id, second) = (ObjectIdentifier(watched), max(looked, Self.second(deadline)) + 1)
    guard entries[id]?.second != second else { return }
    entries[id] = Entry(watched: watched, second: second)
    seconds[second, default: []].append(id)
  }

  mutating func remove(_ watched: any Watched) { entries[ObjectIdentifier(watched)] = nil }

  /// Removes what is due. The objects stay until they are removed, or set again.
  mutating func due(at now: NIODeadline) -> [any Watched] {
    var due: [any Watched] = []
    let second = Self.second(now)
    while looked < second {
      looked += 1
      for id in seconds.removeValue(forKey: looked) ?? [] {
        guard let entry = entries[id], entry.second == looked else { continue }
        entries[id]?.second = 0
        due.append(entry.watched)
      }
    }
    return due
  }

  /// Whether the object has not been removed.
  func contains(_ watched: any Watched) -> Bool { entries[ObjectIdentifier(watched)] != nil }
}

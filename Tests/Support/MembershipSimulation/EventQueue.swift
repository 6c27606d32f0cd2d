import HeapModule
import Membership

/// Future events by time. Events of the same time come in the order in which they were added.
struct EventQueue {
  typealias Event = Cluster.Event

  private struct Entry: Comparable {
    let time: MonotonicTime
    let order: Int
    let event: Event

    static func < (left: Entry, right: Entry) -> Bool { (left.time, left.order) < (right.time, right.order) }
    static func == (left: Entry, right: Entry) -> Bool { left.order == right.order }
  }

  private var entries = Heap<Entry>()
  private var added = 0

  var nextTime: MonotonicTime? { entries.min?.time }

  mutating func add(_ event: Event, at time: MonotonicTime) {
    added += 1
    entries.insert(Entry(time: time, order: added, event: event))
  }

  mutating func popFirst() -> (time: MonotonicTime, event: Event)? { entries.popMin().map { ($0.time, $0.event) } }
}

/// News that is sent a number of times, along with other messages.
///
/// What has been sent least goes first, so that a burst of news does not delay what comes after it (SWIM §4.1).
package struct Dissemination<Subject: Comparable & Sendable>: Sendable {
  private struct Entry {
    let subject: Subject
    var timesTold: Int
  }

  /// Sorted by how often they were sent, then by age.
  private var entries: [Entry] = []

  package init() {}

  package var isEmpty: Bool { entries.isEmpty }

  /// Adds news about a subject and drops older news about it.
  package mutating func add(_ subject: Subject) { add([subject]) }

  /// The same for several subjects.
  package mutating func add(_ subjects: [Subject]) {
    let sorted = subjects.sorted()
    entries.removeAll { entry in
      let position = sorted.partitioningIndex { $0 >= entry.subject }
      return position < sorted.count && sorted[position] == entry.subject
    }
    let position = entries.firstIndex { $0.timesTold > 0 } ?? entries.endIndex
    entries.insert(contentsOf: sorted.map { Entry(subject: $0, timesTold: 0) }, at: position)
  }

  /// The subjects for the next message, at most `limit`. Each is sent `times` times in total.
  package mutating func take(limit: Int, times: Int) -> [Subject] {
    var told: [Subject] = []
    var merged: [Entry] = []
    var rest = min(limit, entries.count)
    for position in 0..<rest {
      let entry = Entry(subject: entries[position].subject, timesTold: entries[position].timesTold + 1)
      told.append(entry.subject)
      // Among equally often sent ones, those that had no room in this message come first.
      while rest < entries.count, entries[rest].timesTold <= entry.timesTold {
        merged.append(entries[rest])
        rest += 1
      }
      if entry.timesTold < times { merged.append(entry) }
    }
    if !told.isEmpty { entries.replaceSubrange(..<rest, with: merged) }
    return told
  }
}

extension Array {
  /// The first index for which `belongsToSecond` holds, in an array that is partitioned by it.
  func partitioningIndex(where belongsToSecond: (Element) -> Bool) -> Int {
    var low = 0
    var high = count
    while low < high {
      let middle = (low + high) / 2
      if belongsToSecond(self[middle]) { high = middle } else { low = middle + 1 }
    }
    return low
  }
}

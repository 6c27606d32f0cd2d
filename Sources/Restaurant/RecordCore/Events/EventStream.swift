import Link

/// One reader's way through a tenant's events.
package final class EventStream {
  private let tail: EventTail
  private let directory: Directory
  private var mark: EventMark
  /// Whether events are missing: before the first one, or after the end why it has ended.
  package private(set) var hasGap: Bool
  /// Whether it has ended because this process cannot read the store.
  package private(set) var isStoreUnavailable = false
  /// Whether the last result of `next` has left out a change, such as an erasure. Cached records may then be outdated.
  package private(set) var hasHiddenChange = false

  init(_ beginning: EventFeed.Beginning, _ tail: EventTail, _ directory: Directory) {
    (self.tail, self.directory, mark, hasGap) = (tail, directory, beginning.mark, beginning.hasGap)
  }

  /// Waits for the next events. After `EventFeed.pauseInterval` there may be none.
  ///
  /// - Returns: nil if the stream must end: the process stops, or the store does not answer or has lost commits.
  package func next() async throws -> [RecordEvent]? {
    hasHiddenChange = false
    while true {
      switch tail.step(after: mark.position) {
      case .over(let ending): return end(ending)
      case .ready(let events): return pass(events)
      case .behind:
        let events = try await directory.events.list(of: tail.tenant, after: mark, limit: EventFeed.mostAtOnce)
        // The tail has seen later ones.
        guard let events, !events.isEmpty else { return end(.gap) }
        return pass(events[...])
      case .wait(let latch):
        guard let wake = await latch.wait() else { return end(.stop) }
        if wake == .pause { return [] }
      }
    }
  }

  /// Makes a call to the store that must not keep the stream from ending, although it cannot be cancelled.
  ///
  /// - Returns: nil if the feed finds the store unavailable first, or the task is cancelled.
  package func unlessStoreIsUnavailable<Value: Sendable>(_ call: @escaping @Sendable () async -> Value) async -> Value?
  {
    let result = Latch<Value?>()
    Task { result.open(await call()) }
    let watch = Task { [tail] in if await tail.storeUnavailable.wait() != nil { result.open(nil) } }
    defer { watch.cancel() }
    return await result.wait() ?? nil
  }

  private func pass(_ events: ArraySlice<LoggedEvent>) -> [RecordEvent] {
    mark = events.last?.mark ?? mark
    hasHiddenChange = events.contains { $0.event == nil }
    return events.compactMap(\.event)
  }

  private func end(_ ending: EventTail.Ending) -> [RecordEvent]? {
    hasGap = ending == .gap
    isStoreUnavailable = ending == .storeUnavailable
    return nil
  }
}

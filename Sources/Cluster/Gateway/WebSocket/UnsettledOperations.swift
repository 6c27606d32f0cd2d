import DequeModule
import RoomCore
import Traces

/// A session's operations without an answer, in the order in which they were sent. In a cluster they are sent again to
/// the room's next owner.
struct UnsettledOperations {
  struct Entry {
    /// Counts the operations that the session has sent to the present owner, from 1.
    let ordinal: UInt64
    let operation: Operation<AnyCommand>
    /// The client's own id for it, if there is one.
    let opId: String?
    /// Ends with the answer; nil unless the operation is traced.
    let span: TraceSpan?
  }

  private let maxCount: Int
  private let maxBytes: Int
  private var entries: Deque<Entry> = []
  private var bytes = 0
  private var sent: UInt64 = 0

  init(maxCount: Int, maxBytes: Int) {
    self.maxCount = maxCount
    self.maxBytes = maxBytes
  }

  /// A client that keeps sending while its room has no owner must not fill memory or the connection to the next owner.
  ///
  /// - Returns: false if the limit is reached; then the operation is not added.
  mutating func append(_ operation: Operation<AnyCommand>, named opId: String?, span: TraceSpan? = nil) -> Bool {
    let size = operation.command.sizeBytes
    guard entries.count < maxCount, bytes + size <= maxBytes else { return false }
    sent += 1
    entries.append(Entry(ordinal: sent, operation: operation, opId: opId, span: span))
    bytes += size
    return true
  }

  /// The owner did not accept the last operation.
  mutating func removeLast() {
    sent -= 1
    bytes -= entries.removeLast().operation.command.sizeBytes
  }

  /// `count` more operations have been answered.
  mutating func settle(_ count: Int) {
    for _ in 0..<min(count, entries.count) {
      let entry = entries.removeFirst()
      bytes -= entry.operation.command.sizeBytes
      entry.span?.end()
    }
  }

  /// The owner reports that it did not accept an operation.
  mutating func remove(ordinal: UInt64) -> Entry? {
    guard let index = entries.firstIndex(where: { $0.ordinal == ordinal }) else { return nil }
    let entry = entries.remove(at: index)
    bytes -= entry.operation.command.sizeBytes
    return entry
  }

  /// Removes all, to be sent to another owner.
  mutating func removeAll() -> Deque<Entry> {
    defer { self = UnsettledOperations(maxCount: maxCount, maxBytes: maxBytes) }
    return entries
  }
}

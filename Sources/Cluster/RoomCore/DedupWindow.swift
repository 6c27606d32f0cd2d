public import JSONText

/// The last operations of a room, so that a retry is answered and not applied again.
///
/// Why a limited number is enough: an operation's `after` is the last position that its sender had seen when it was
/// first sent. If it was applied, then at a position above `after`. The window contains all operations applied above
/// its floor. So an operation that is not in the window was never applied if its `after` is at or above the floor. If
/// `after` is below the floor that is unknown, and the operation must be refused.
public struct DedupWindow: Sendable, Equatable {
  public enum Verdict: Equatable, Sendable {
    /// Never applied.
    case new
    /// Applied before; its last event has this position.
    case applied(at: SequenceNumber)
    /// The id was used for another command.
    case conflict
    /// Too old to know.
    case expired
  }

  private struct Entry: Sendable, Equatable {
    let cause: Cause
    var sequence: SequenceNumber
  }

  /// The window contains every operation applied above this position.
  public private(set) var floor: SequenceNumber
  /// Ordered by position. Those before `firstLive` are forgotten.
  private var entries: [Entry] = []
  /// A part of the hash of each entry's id. Comparing all of them touches less memory than a dictionary does, and
  /// forgetting an entry touches none.
  private var tags: [UInt16] = []
  private var firstLive = 0

  /// How many operations a room remembers by default. Each takes about 150 bytes of memory in a busy room and as much
  /// in its snapshots. With fewer, more retries of clients that were offline are refused as too old.
  public static let defaultCapacity = 512
  private let capacity: Int

  public init(capacity: Int = DedupWindow.defaultCapacity, floor: SequenceNumber = .zero) {
    precondition(capacity > 0, "a window of \(capacity) operations remembers nothing")
    self.capacity = capacity
    self.floor = floor
  }

  var count: Int { entries.count - firstLive }

  /// The approximate size in memory.
  var weightBytes: Int { count * Self.entryBytes }

  /// An operation with ids of usual length.
  public static let entryBytes = 150

  /// - Parameter after: nil if the operation is sent for the first time.
  public func check(_ cause: Cause, after: SequenceNumber?) -> Verdict {
    if let index = index(of: cause.operation) {
      return entries[index].cause.fingerprint == cause.fingerprint ? .applied(at: entries[index].sequence) : .conflict
    }
    return after.map { $0 < floor } ?? false ? .expired : .new
  }

  /// Records that an operation caused the event at `sequence`. Call it for each event, in order.
  public mutating func record(_ cause: Cause, at sequence: SequenceNumber) {
    if count > 0, entries[entries.count - 1].cause.operation == cause.operation {
      entries[entries.count - 1].sequence = sequence
    } else {
      entries.append(Entry(cause: cause, sequence: sequence))
      tags.append(Self.tag(of: cause.operation))
    }
  }

  func operations(of participant: ParticipantID, after position: SequenceNumber) -> some Sequence<String> {
    let start = entries[firstLive...].lastIndex { $0.sequence <= position }.map { $0 + 1 } ?? firstLive
    return entries[start...].lazy.map(\.cause.operation).filter { $0.participant == participant }.map(\.value)
  }

  func contains(_ operation: OperationID) -> Bool { index(of: operation) != nil }

  var senders: (first: ParticipantID, last: ParticipantID)? {
    count == 0
      ? nil : (entries[firstLive].cause.operation.participant, entries[entries.count - 1].cause.operation.participant)
  }

  func hasOperation(of participant: ParticipantID) -> Bool {
    entries[firstLive...].contains { $0.cause.operation.participant == participant }
  }

  private static func tag(of operation: OperationID) -> UInt16 { UInt16(truncatingIfNeeded: operation.hashValue) }

  private func index(of operation: OperationID) -> Int? {
    let tag = Self.tag(of: operation)
    guard hasTag(tag) else { return nil }
    return (firstLive..<entries.count).last { tags[$0] == tag && entries[$0].cause.operation == operation }
  }

  /// The loop compiles to vector instructions. With `==` it would not: the profile says that tags rarely match, so the
  /// compiler would branch for each one.
  private func hasTag(_ tag: UInt16) -> Bool {
    // The highest bit of the result is set only for 0.
    func zeroMask(_ bits: UInt16) -> UInt16 { (bits &- 1) & ~bits }
    return tags.withUnsafeBufferPointer { $0[firstLive...].reduce(0) { $0 | zeroMask($1 ^ tag) } } & 0x8000 != 0
  }

  /// Removes the oldest operations beyond the capacity. Call it only after the last events were committed, because it
  /// cannot be undone.
  public mutating func trim() {
    while count > capacity {
      floor = max(floor, entries[firstLive].sequence)
      firstLive += 1
    }
    if firstLive > capacity / 4 {
      entries.removeFirst(firstLive)
      tags.removeFirst(firstLive)
      firstLive = 0
    }
  }

  /// Removes the operations after a position, which were not committed.
  public mutating func forget(after head: SequenceNumber) {
    while count > 0, entries[entries.count - 1].sequence > head {
      entries.removeLast()
      tags.removeLast()
    }
  }
}

extension DedupWindow {
  /// `{"floor":n,"operations":[["participant","operation","fingerprint as hex",sequence],…]}`, oldest first.
  public func write(to writer: inout JSONWriter) {
    writer.beginObject()
    writer.field("floor", floor.number)
    writer.array("operations", entries[firstLive...]) { writer, entry in
      writer.beginArray()
      writer.string(entry.cause.operation.participant.value)
      writer.string(entry.cause.operation.value)
      writer.hexadecimal(entry.cause.fingerprint)
      writer.integer(entry.sequence.number)
      writer.endArray()
    }
    writer.endObject()
  }

  public static func read(
    from reader: inout JSONReader, capacity: Int
  ) throws(JSONError) -> DedupWindow {
    let (floor, remembered) = try reader.storedObject { object throws(JSONError) in
      let floor: Int64 = try object.optional("floor") ?? 0
      let remembered = try object.value("operations") { reader throws(JSONError) in
        var remembered: [(Cause, SequenceNumber)] = []
        try reader.beginArray()
        while try reader.nextElement() { remembered.append(try readOperation(from: &reader)) }
        return remembered
      }
      return (SequenceNumber(floor), remembered ?? [])
    }
    var window = DedupWindow(capacity: max(capacity, remembered.count), floor: floor)
    for (cause, sequence) in remembered { window.record(cause, at: sequence) }
    return window
  }

  private static func readOperation(from reader: inout JSONReader) throws(JSONError) -> (Cause, SequenceNumber) {
    var index = 0
    var participant = ""
    var name = ""
    var fingerprint: UInt64?
    var sequence = SequenceNumber.zero
    try reader.beginArray()
    while try reader.nextElement() {
      switch index {
      case 0: participant = try reader.string()
      case 1: name = try reader.string()
      case 2: fingerprint = UInt64(try reader.string(), radix: 16)
      case 3: sequence = SequenceNumber(try reader.integer())
      default: try reader.skip()
      }
      index += 1
    }
    guard let fingerprint else { throw reader.failure("a fingerprint is a hexadecimal number") }
    let operation = OperationID(participant: ParticipantID(participant), value: name)
    return (Cause(operation: operation, fingerprint: fingerprint), sequence)
  }
}

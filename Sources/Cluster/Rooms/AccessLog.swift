import JSONText
import RoomCore
import Store

/// Who is known to have had access at every event since some position, and so may be sent the events after it.
///
/// It follows the participants who are connected, and those who may still resume. Snapshots include it, because the
/// states before a snapshot cannot be restored to ask the rules again.
struct AccessLog {
  private struct Entry: StorableObject {
    let since: Int64
    /// The last position at which the participant was connected.
    var seen: Int64

    func writeFields(to writer: inout JSONWriter) {
      writer.field("since", since)
      writer.field("seen", seen)
    }

    static func read(from object: inout StoredObject) throws(JSONError) -> Entry {
      try Entry(since: object.required("since"), seen: object.required("seen"))
    }
  }

  /// Each of them costs a check at each event. The others are checked by a replay if they resume.
  private static let maxAbsent = 128

  private var entries: [ParticipantID: Entry] = [:]
  /// The last event that was checked.
  private(set) var head = SequenceNumber.zero

  init() {}

  init(of snapshot: RoomSnapshot?) throws(RoomFault) {
    guard let snapshot else { return }
    head = snapshot.sequence
    entries = try RoomFault.reading { () throws(JSONError) in
      try JSONReader.read(snapshot.text) { reader throws(JSONError) in
        try reader.storedObject { object throws(JSONError) in try object.optional("access") ?? [:] }
      }
    }
  }

  func writeFields(to writer: inout JSONWriter, at position: SequenceNumber) {
    if position == head, !entries.isEmpty { writer.field("access", entries) }
  }

  /// Whether the participant had access at each event in `since` + 1 to `head`.
  func hasAccess(_ participant: ParticipantID, after since: SequenceNumber) -> Bool {
    entries[participant].map { $0.since <= since.number } ?? false
  }

  /// Follows a participant who is connected at this position. If the log has missed events, it begins anew.
  mutating func add(_ participant: ParticipantID, at position: SequenceNumber) {
    move(to: position)
    entries[participant, default: Entry(since: position.number, seen: position.number)].seen = position.number
  }

  /// Prepares for the events after `position`: follows who is connected, and forgets who has left too long ago.
  mutating func follow(_ connected: Set<ParticipantID>, at position: SequenceNumber, maxMissedEvents: Int) {
    move(to: position)
    for participant in connected { add(participant, at: position) }
    let absent = entries.filter { !connected.contains($0.key) }.sorted {
      ($0.value.seen, $0.key) > ($1.value.seen, $1.key)
    }
    for (rank, (participant, entry)) in absent.enumerated()
    where rank >= Self.maxAbsent || position.number - entry.seen > maxMissedEvents {
      entries[participant] = nil
    }
  }

  /// Checks everybody at the next event.
  ///
  /// - Returns: those who have lost their access. They are not followed any more.
  mutating func advance(hasAccess: (ParticipantID) -> Bool) -> [ParticipantID] {
    head = head.next
    let refused = entries.keys.filter { !hasAccess($0) }
    for participant in refused { entries[participant] = nil }
    return refused
  }

  private mutating func move(to position: SequenceNumber) {
    if position != head { (entries, head) = ([:], position) }
  }
}

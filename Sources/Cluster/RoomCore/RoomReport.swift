public import JSONText

/// An event for the records, with the state right after it. It is written with the event, and removed when it has been
/// processed.
public struct RoomReport: Sendable, Equatable {
  public let sequence: SequenceNumber
  /// `{"event":{…},"state":{…}}`, and `"traceparent"` at the end if a traced operation has caused the event.
  public let text: [UInt8]

  public init(sequence: SequenceNumber, text: [UInt8]) {
    self.sequence = sequence
    self.text = text
  }

  public init<Event: Storable, State: Storable>(_ record: Recorded<Event>, _ state: State, trace: TraceParent? = nil) {
    sequence = record.sequence
    text = JSONWriter.object { writer in
      writer.field("event", record.event)
      writer.field("state", state)
      if let trace { writer.field("traceparent", trace.text) }
    }
  }

  /// The trace in a report's text. Only the text's end is looked at, so a report without one costs nothing.
  public static func trace(in text: [UInt8]) -> TraceParent? {
    let quote = UInt8(ascii: "\"")
    guard text.dropLast().last == quote else { return nil }
    let start = text.dropLast(2)
    guard let opening = start.lastIndex(of: quote) else { return nil }
    let key = #""traceparent":"#.utf8
    guard start[..<opening].suffix(key.count).elementsEqual(key) else { return nil }
    return TraceParent(String(decoding: start[(opening + 1)...], as: UTF8.self))
  }

  public static func read<Event: Storable, State: Storable>(
    _ text: [UInt8], _: Event.Type, _: State.Type
  ) throws(JSONError) -> (event: Event, state: State) {
    try JSONReader.read(text) { reader throws(JSONError) in
      try reader.storedObject { object throws(JSONError) in (try object.required("event"), try object.required("state"))
      }
    }
  }
}

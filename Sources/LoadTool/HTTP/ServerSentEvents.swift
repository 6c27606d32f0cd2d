/// Reads server-sent events (WHATWG HTML, section 9.2) whose lines end with a line feed.
package struct ServerSentEvents: Sendable {
  package struct Event: Sendable, Equatable {
    package var name = ""
    package var data: [UInt8] = []
  }

  package struct TooLarge: Error {}

  private static let maxEventBytes = 16 << 20

  /// For `Last-Event-ID`. An id counts when its event is complete.
  package private(set) var lastID: String?
  private var id: String?
  private var event = Event()
  private var line: [UInt8] = []

  /// - Parameter lastID: that of the previous connection.
  package init(lastID: String? = nil) { self.lastID = lastID }

  /// - Returns: the events that these bytes complete.
  package mutating func read(_ bytes: some Collection<UInt8>) throws(TooLarge) -> [Event] {
    var events: [Event] = []
    var rest = bytes[...]
    while let end = rest.firstIndex(of: UInt8(ascii: "\n")) {
      line += rest[..<end]
      rest = rest[rest.index(after: end)...]
      if line.last == UInt8(ascii: "\r") { line.removeLast() }
      if line.isEmpty {
        lastID = id ?? lastID
        if !event.data.isEmpty { events.append(event) }
        event = Event()
      } else {
        readField()
      }
      line.removeAll(keepingCapacity: true)
    }
    line += rest
    guard line.count + event.data.count <= Self.maxEventBytes else { throw TooLarge() }
    return events
  }

  private mutating func readField() {
    guard let colon = line.firstIndex(of: UInt8(ascii: ":")) else { return }
    var value = line[(colon + 1)...]
    if value.first == UInt8(ascii: " ") { value = value.dropFirst() }
    switch String(decoding: line[..<colon], as: UTF8.self) {
    case "id": id = String(decoding: value, as: UTF8.self)
    case "event": event.name = String(decoding: value, as: UTF8.self)
    case "data":
      if !event.data.isEmpty { event.data.append(UInt8(ascii: "\n")) }
      event.data += value
    default: break
    }
  }
}

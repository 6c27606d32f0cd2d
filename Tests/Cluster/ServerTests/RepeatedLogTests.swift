import Logging
import Synchronization
import Testing

@testable import Server

struct RepeatedLogTests {
  private final class Lines: Sendable { let all = Mutex<[String]>([]) }

  private struct Recorder: LogHandler {
    let lines: Lines
    var metadata: Logger.Metadata = [:]
    var logLevel = Logger.Level.info

    subscript(metadataKey key: String) -> Logger.Metadata.Value? {
      get { metadata[key] }
      set { metadata[key] = newValue }
    }

    func log(event: LogEvent) {
      lines.all.withLock { $0.append("\(event.message) \(event.metadata?["repeats"] ?? "-")") }
    }
  }

  @Test func anOutageIsLoggedOnceWithACountAndDamageForEachRoom() {
    let (logs, lines) = (RepeatedLogs(), Lines())
    let logger = Logger(label: "test") { _ in logs.wrapping(Recorder(lines: lines)) }
    func fail(_ message: Logger.Message, rooms: Int, _ reason: String) {
      for room in 1...rooms { logger.warning(message, metadata: ["room": "\(room)", "reason": "\(reason)"]) }
    }
    fail("outage", rooms: 1000, "the store is unavailable: refused")
    fail("another task", rooms: 1, "a read has failed: the store is unavailable: refused")
    fail("damage", rooms: 2, "the store is damaged")
    logs.flush()
    logs.flush()
    fail("outage", rooms: 1, "the store is unavailable: refused")
    #expect(lines.all.withLock { $0 } == ["outage -", "damage -", "damage -", "outage 1000", "outage -"])
  }
}

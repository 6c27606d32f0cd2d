import Logging
import Synchronization

/// Counts warnings and errors that repeat, so that an outage logs each cause once and then a count.
final class RepeatedLogs: Sendable {
  static let flushInterval = Duration.seconds(30)
  /// Further ones are logged each time.
  private static let maxKeys = 1000

  private struct Entry {
    let event: LogEvent
    let handler: any LogHandler
    var repeats = 0
  }

  private let entries = Mutex<[String: Entry]>([:])

  func wrapping(_ handler: some LogHandler) -> some LogHandler { Handler(base: handler, logs: self) }

  /// Logs the counts since the last call. What has not repeated since then is new the next time.
  func flush() {
    let repeated = entries.withLock { entries in
      let repeated = entries.filter { $0.value.repeats > 0 }
      entries = repeated.mapValues { Entry(event: $0.event, handler: $0.handler) }
      return repeated.sorted { $0.key < $1.key }.map(\.value)
    }
    for entry in repeated {
      var event = entry.event
      event.metadata = (event.metadata ?? [:]).merging(["repeats": "\(entry.repeats)"]) { $1 }
      entry.handler.log(event: event)
    }
  }

  private func isRepeat(_ event: LogEvent, of handler: some LogHandler) -> Bool {
    guard event.level == .warning || event.level == .error else { return false }
    let key = Self.key(of: event, handler.metadata)
    return entries.withLock { entries in
      if entries[key] != nil {
        entries[key]?.repeats += 1
        return true
      }
      if entries.count < Self.maxKeys { entries[key] = Entry(event: event, handler: handler) }
      return false
    }
  }

  /// An unavailable store is one cause, whichever task, room or tenant has noticed it. Other lines must be equal.
  private static func key(of event: LogEvent, _ context: Logger.Metadata) -> String {
    let fields = context.merging(event.metadata ?? [:]) { $1 }
    if let reason = fields["reason"]?.description, let label = reason.firstRange(of: "unavailable") {
      // Counts and durations in the reason vary.
      return "\(event.level) \(reason[label.lowerBound...].filter { !$0.isNumber })"
    }
    return "\(event.message) \(fields.map { "\($0)=\($1)" }.sorted())"
  }

  private struct Handler<Base: LogHandler>: LogHandler {
    var base: Base
    let logs: RepeatedLogs

    var metadata: Logger.Metadata {
      get { base.metadata }
      set { base.metadata = newValue }
    }

    var logLevel: Logger.Level {
      get { base.logLevel }
      set { base.logLevel = newValue }
    }

    subscript(metadataKey key: String) -> Logger.Metadata.Value? {
      get { base[metadataKey: key] }
      set { base[metadataKey: key] = newValue }
    }

    func log(event: LogEvent) {
      if !logs.isRepeat(event, of: base) { base.log(event: event) }
    }
  }
}

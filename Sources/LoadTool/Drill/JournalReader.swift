import Foundation
import NIOCore

/// Reads a room's journal from the beginning, as a new client does. A room replays a limited number of events at once,
/// so the journal is read in pieces, each over a new connection.
///
/// All calls must be on its worker's event loop.
final class JournalReader: DialedClient {
  private enum Phase {
    case idle
    /// The first message says how many events follow.
    case waiting
    case reading(head: Int)
    /// The final state was requested, over a separate connection.
    case asking
    /// This connection has delivered everything that it was opened for.
    case satisfied(next: Next)
  }

  private enum Next { case journal, state, end }

  /// The time limit of one connection, and how many connections may fail.
  private static let patience = TimeAmount.seconds(20)
  private static let maxFailures = 6

  private let room: String
  private let participants: Int
  private let worker: DrillWorker
  var handler: WebSocketChannelHandler<JournalReader>?
  private(set) var outcome = RoomOutcome()
  /// Whether the room no longer replays the next events.
  private(set) var hasMissedEvents = false
  private var phase = Phase.idle
  private var wantsState = false
  private var failures = 0
  private var dialed = 0
  private var complaint: String?
  private var done: (() -> Void)?

  init(room: String, participants: Int, worker: DrillWorker) {
    self.room = room
    self.participants = participants
    self.worker = worker
  }

  /// A library program's rules may keep a stranger out.
  var participant: String { worker.scenario.commands == nil ? "onlooker" : DrillRoom.names.id(0) }

  var isIdle: Bool { if case .idle = phase { true } else { false } }

  /// Reads the events that were added since the last call. The reader must be idle.
  ///
  /// - Parameter withState: whether to read the final state, too.
  func read(withState: Bool, done: @escaping () -> Void) {
    wantsState = withState
    failures = 0
    self.done = done
    readJournal()
  }

  private func readJournal() {
    phase = .waiting
    dial("&since=\(outcome.journal.count)" + (worker.storeHistory.map { "&history=\($0)" } ?? ""))
  }

  private func dial(_ query: String) {
    complaint = nil
    dialed += 1
    let own = dialed
    worker.connect(self, to: room, via: dialed, query: query)
    worker.later(Self.patience) {
      if own == self.dialed { self.giveUp("it took longer than \(Self.patience.nanoseconds / 1_000_000_000) s") }
    }
  }

  private func giveUp(_ reason: String) {
    complaint = complaint ?? reason
    handler?.disconnect()
  }

  private func ended(_ reason: String) {
    handler = nil
    switch phase {
    case .idle: break
    case .satisfied(.journal): readJournal()
    case .satisfied(.state):
      phase = .asking
      dial("")
    case .satisfied(.end): finish()
    case .waiting, .reading, .asking:
      failures += 1
      guard failures < Self.maxFailures else { return finish(complaint: complaint ?? reason) }
      worker.later(.milliseconds(500)) { if !self.isIdle { self.readJournal() } }
    }
  }

  private func finish(complaint: String? = nil) {
    if wantsState { outcome.complaint = complaint }
    phase = .idle
    let done = done
    self.done = nil
    done?()
  }

  func skip(because reason: String) { outcome.complaint = reason }

  func end() {
    phase = .idle
    done = nil
    handler?.disconnect()
    handler = nil
  }

  // MARK: WebSocketReceiver

  func webSocketOpened(_ response: UpgradeResponse) {}

  func webSocketReceived(_ event: WebSocketDecoder.Event) {
    guard case .text(let payload) = event else { return }
    let reply = worker.parse(payload)
    switch (phase, reply?.kind) {
    case (.waiting, .resumed(_, let head)): follow(to: head)
    case (.reading(let head), .event(let event)):
      outcome.journal.append(event)
      follow(to: head)
    case (.asking, .state(let head)) where head > outcome.journal.count && failures < Self.maxFailures:
      // Slow operations were applied after the journal was read.
      failures += 1
      satisfied(next: .journal)
    case (.asking, .state(let head)):
      outcome.head = head
      if worker.scenario.commands == nil { outcome.quantities = quantities(in: payload) }
      satisfied(next: .end)
    case (.waiting, .state(let head)), (.reading, .state(let head)):
      hasMissedEvents = true
      giveUp("asked for the events after \(outcome.journal.count), it sent the state at \(head)")
    case (.waiting, nil), (.reading, nil), (.asking, nil):
      giveUp("a message cannot be parsed: \(String(buffer: payload).prefix(200))")
    default: break
    }
  }

  func webSocketFailed(_ error: any Error) { ended("\(error)") }

  func webSocketClosed(_ closure: WebSocketClosure) { ended("the connection was closed: \(closure)") }

  private func follow(to head: Int) {
    if outcome.journal.count < head {
      phase = .reading(head: head)
    } else {
      satisfied(next: wantsState ? .state : .end)
    }
  }

  private func satisfied(next: Next) {
    phase = .satisfied(next: next)
    handler?.disconnect()
  }

  private func quantities(in message: ByteBuffer) -> [Int?] {
    var found: [Int?] = Array(repeating: nil, count: participants)
    let object = try? JSONSerialization.jsonObject(with: Data(message.readableBytesView)) as? [String: Any]
    let order = object?["data"] as? [String: Any]
    for case let item as [String: Any] in order?["items"] as? [Any] ?? [] {
      guard let id = item["id"] as? String, let client = DrillOperation.client(ofItem: id),
        found.indices.contains(client)
      else { continue }
      found[client] = item["quantity"] as? Int
    }
    return found
  }
}

/// Checks the history of one room.
///
/// The reference is the room's journal, read at the end by a client that was not connected before. What each client saw
/// must be a contiguous part of it without repetition, so that all clients agree. Each acknowledged operation must be
/// in it exactly once. It must contain nothing that no client sent.
package struct RoomAudit: Sendable {
  package enum Kind: String, Sendable, CaseIterable, Codable {
    /// A client received the event, or an ack for it, but it is not in the journal.
    case lost
    /// The journal contains the operation more than once.
    case doubled
    /// A client saw another event at this position, or saw this event at another one.
    case reordered
    /// A client missed an event between two that it saw.
    case gap
    /// A client received the event again.
    case repeated
    /// No client sent it.
    case phantom
    /// A client connected and was shown a state that had been outdated for more than a second.
    case stale
    /// A client was told that the operation was finally refused, but it is in the journal.
    case refusedYetDone
    /// The final state does not match the journal.
    case wrongState
    /// The journal could not be read completely.
    case unreadable
  }

  package struct Violation: Sendable, Equatable {
    package var kind: Kind
    package var text: String
  }

  /// How long a deposed owner may show its state before it notices that it was deposed.
  static let staleLimit: UInt64 = 1_000_000_000

  package private(set) var violations: [Violation] = []
  private let room: RoomHistory
  /// The positions of each operation in the journal.
  private var positions: [OperationName: [Int]] = [:]

  package init(of room: RoomHistory) {
    self.room = room
    // With an incomplete journal, every other check would fail.
    if let complaint = room.outcome.complaint {
      note(.unreadable, complaint)
      return
    }
    checkJournal()
    checkState()
    for (client, history) in room.clients.enumerated() {
      checkView(of: client, history)
      checkAnswers(to: client, history)
    }
    checkFreshness()
  }

  private var journal: [RoomEvent] { room.outcome.journal }

  private mutating func note(_ kind: Kind, _ text: String) {
    violations.append(Violation(kind: kind, text: "\(room.name): \(text)"))
  }

  // MARK: The journal

  private mutating func checkJournal() {
    let sent = room.clients.map(\.sent)
    let revealed = room.commands?.hasViews == true ? revealedOperations : [:]
    for (index, event) in journal.enumerated() {
      if event.position != index + 1 { note(.gap, "the journal has \(event.position) as number \(index + 1)") }
      let operation = event.cause == .anonymous ? revealed[event.position] : event.operation
      if room.commands != nil, event.cause == .anonymous, operation == nil { continue }
      guard let name = operation, sent.indices.contains(name.client), sent[name.client].contains(name.number)
      else {
        note(.phantom, "no client sent the event at \(event.position)")
        continue
      }
      if case .creation = event.cause, event.position == 1 { continue }
      positions[name, default: []].append(event.position)
    }
    // The events of one command follow each other.
    let maxEvents = room.commands?.maxEventsPerCommand ?? 1
    for (name, found) in positions where found.count > maxEvents || found.last != found[0] + found.count - 1 {
      note(.doubled, "\(name) is at \(found)")
    }
  }

  /// By position. A view may hide an event's operation from the journal's reader, but not from its sender.
  private var revealedOperations: [Int: OperationName] {
    var operations: [Int: OperationName] = [:]
    for (client, history) in room.clients.enumerated() {
      for entry in history.entries {
        if case .saw(let event) = entry.what, let name = event.operation { operations[event.position] = name }
        // A client that got the state instead of missed events only has the ack.
        if case .acknowledged(let number, let position) = entry.what, operations[position] == nil {
          operations[position] = OperationName(client: client, number: number)
        }
      }
    }
    return operations
  }

  /// Each client changes the quantity of one item repeatedly. The final state must show the last change in the journal.
  private mutating func checkState() {
    guard let head = room.outcome.head else { return }
    if head != journal.count {
      return note(.wrongState, "the state is at \(head), but the journal ends at \(journal.count)")
    }
    var last: [Int: Int] = [:]
    for event in journal {
      if case .operation(let name) = event.cause, DrillOperation.setsQuantity(name.number) {
        last[name.client] = name.number
      }
    }
    for (client, quantity) in room.outcome.quantities.enumerated() {
      let expected = last[client].map(DrillOperation.quantity)
      if quantity != expected {
        note(.wrongState, "client \(client)'s item has quantity \(quantity ?? 0), but \(expected ?? 0) was set last")
      }
    }
  }

  // MARK: What clients saw

  private mutating func checkView(of client: Int, _ history: ClientHistory) {
    var last: Int?
    for entry in history.entries {
      switch entry.what {
      case .state(let position):
        if let last, position < last { note(.lost, "client \(client) went back from \(last) to \(position)") }
        if position > journal.count {
          note(.lost, "client \(client) got a state at \(position), but the journal ends at \(journal.count)")
        }
        last = position
      case .resumed(let since, _):
        if since != last { note(.gap, "client \(client) resumed at \(since) and not at \(last ?? 0)") }
        last = since
      case .saw(let event):
        checkPlace(of: event, after: last, seenBy: client)
        last = max(last ?? 0, event.position)
      case .acknowledged(let number, let position):
        // The change arrives before its ack.
        if position > last ?? 0 {
          note(
            .gap, "client \(client) got the ack of operation \(number) at \(position), but had only seen \(last ?? 0)"
          )
        }
      case .due, .sent, .refused, .rejected, .dialed, .opened, .closed, .failed: break
      }
    }
  }

  private mutating func checkPlace(of event: RoomEvent, after last: Int?, seenBy client: Int) {
    if event.position <= last ?? 0 {
      note(.repeated, "client \(client) saw \(event.position) after \(last ?? 0)")
    } else if event.position != (last ?? 0) + 1 {
      note(.gap, "client \(client) saw \(event.position) after \(last ?? 0)")
    }
    guard (1...max(1, journal.count)).contains(event.position), !journal.isEmpty else {
      return note(.lost, "client \(client) saw \(event.position), but the journal ends at \(journal.count)")
    }
    if journal[event.position - 1].digest != event.digest {
      note(.reordered, "client \(client) saw an event at \(event.position) that differs from the journal")
    }
  }

  // MARK: Answers to operations

  private mutating func checkAnswers(to client: Int, _ history: ClientHistory) {
    for entry in history.entries {
      switch entry.what {
      case .acknowledged(let number, let position):
        let name = OperationName(client: client, number: number)
        let found = positions[name] ?? []
        if found.isEmpty {
          note(.lost, "\(name) was acknowledged at \(position), but is not in the journal")
        } else if !found.contains(position) {
          note(.reordered, "\(name) was acknowledged at \(position), but is at \(found)")
        }
      case .rejected(let number):
        let name = OperationName(client: client, number: number)
        if let found = positions[name] { note(.refusedYetDone, "\(name) was rejected, but is at \(found)") }
      // An expired operation may have been applied. That is what the code means.
      case .refused(let number?, let code, isFinal: true) where code != "operation_expired":
        let name = OperationName(client: client, number: number)
        if let found = positions[name] { note(.refusedYetDone, "\(name) was refused as \(code), but is at \(found)") }
      default: break
      }
    }
  }

  // MARK: Stale states

  /// A client that connects must be shown at least the highest position that was acknowledged before.
  private mutating func checkFreshness() {
    // Each new highest acknowledged position, and when it was acknowledged.
    var told: [(time: UInt64, position: Int)] = []
    let acks = room.clients.flatMap { history in
      history.entries.compactMap { entry -> (time: UInt64, position: Int)? in
        if case .acknowledged(_, let position) = entry.what { (entry.time, position) } else { nil }
      }
    }
    for ack in acks.sorted(by: { $0.time < $1.time }) where ack.position > told.last?.position ?? 0 {
      told.append(ack)
    }
    for (client, history) in room.clients.enumerated() {
      var dialed: UInt64?
      for entry in history.entries {
        switch entry.what {
        // A busy driver notices late that the connection is open, when the state has long been sent.
        case .dialed: dialed = entry.time
        case .state(let position), .resumed(_, let position):
          // Only the first message of a connection is checked. Later ones may already have been in transit.
          guard let asked = dialed else { continue }
          dialed = nil
          let first = told.first { $0.position > position }
          if let first, first.time + Self.staleLimit < asked {
            note(
              .stale,
              "client \(client) was shown \(position) \((asked - first.time) / 1_000_000) ms after \(first.position)")
          }
        default: break
        }
      }
    }
  }
}

extension ClientHistory {
  fileprivate var sent: Set<Int> {
    var sent: Set<Int> = []
    for entry in entries {
      if case .sent(let number) = entry.what { sent.insert(number) }
    }
    return sent
  }
}

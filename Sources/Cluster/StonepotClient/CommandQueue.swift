import DequeModule
import StonepotRules

/// Commands without an outcome, by the rules of "Exactly-once operations" in docs/integrate/client-protocol.md.
///
/// Only the oldest is ever on its way, and only one copy of it. So a refusal is definite, unless an earlier copy was
/// left without a response: then the command is in doubt, and only an `ack` tells what became of it.
struct CommandQueue {
  enum Outcome: Equatable {
    case applied(seq: Int64)
    case rejected(Rejection)
    case cancelled
    case unknown(OutcomeUnknown)
  }

  struct Settlement: Equatable {
    let id: Int
    let outcome: Outcome
  }

  private struct Entry {
    let id: Int
    let command: OutgoingCommand
    var after: Int64 = 0
    var isInFlight = false
    var isInDoubt = false
    /// Whether the client has seen each event since sending it, and none was this command's.
    var isSeenAbsent = true
    /// Its sender has an outcome already. It only holds back the next command until the response arrives.
    var isCancelled = false

    func failure(_ cause: Rejection) -> Outcome {
      isInFlight || isInDoubt ? .unknown(OutcomeUnknown(cause)) : .rejected(cause)
    }
  }

  /// Makes the `opId`s unique.
  private let prefix: String
  private var entries: Deque<Entry> = []
  private var sizeBytes = 0
  private var settlements: [Settlement] = []
  /// The highest `seq` of the current connection; nil while nothing may be sent.
  var head: Int64?
  private(set) var retryAt: Duration?

  init(prefix: String) { self.prefix = prefix }

  var awaitsResponse: Bool { entries.first?.isInFlight == true }

  mutating func takeSettlements() -> [Settlement] { exchange(&settlements, with: []) }

  mutating func add(_ command: OutgoingCommand, id: Int) {
    guard entries.count < Limits.maxBacklogCount, sizeBytes + command.sizeBytes <= Limits.maxBacklogBytes else {
      let rejection = Rejection("backlog_full", "too many commands are waiting for the room")
      return settlements.append(Settlement(id: id, outcome: .rejected(rejection)))
    }
    entries.append(Entry(id: id, command: command))
    sizeBytes += command.sizeBytes
  }

  /// The message to send now, if there is one.
  mutating func nextMessage(now: Duration) -> [UInt8]? {
    if let retryAt, now < retryAt { return nil }
    retryAt = nil
    guard let head, let entry = entries.first, !entry.isInFlight else { return nil }
    if !entry.isInDoubt { entries[0].after = head }
    (entries[0].isInFlight, entries[0].isSeenAbsent) = (true, true)
    return entry.command.message(opId: opId(of: entry), after: entries[0].after)
  }

  /// A gateway sends a command again to the room's next owner, which may have forgotten it. So `operation_expired` or a
  /// retryable error does not show that it was never applied.
  mutating func roomChanged(by opId: String?, isSync: Bool) {
    if let entry = entries.first, isSync || opId == self.opId(of: entry) { entries[0].isSeenAbsent = false }
  }

  mutating func acknowledged(_ opId: String?, seq: Int64) {
    if let entry = entries.first, opId == self.opId(of: entry) { settle(at: 0, .applied(seq: seq)) }
  }

  mutating func failed(_ opId: String?, _ error: Rejection, isRetryable: Bool, now: Duration) {
    // The client sends nothing but commands, because its pings are frames.
    let isUnread = opId == nil && ["rate_limited", "invalid_json", "invalid_message"].contains(error.code)
    guard let entry = entries.first, entry.isInFlight, isUnread || opId == self.opId(of: entry) else { return }
    entries[0].isInFlight = false
    let isExpired = error.code == "operation_expired"
    if isExpired, entry.isSeenAbsent, !entry.isInDoubt, !entry.isCancelled, head != entry.after { return }
    if isExpired || error.code == "outcome_unknown" || (isRetryable && !entry.isSeenAbsent) {
      entries[0].isInDoubt = true
    }
    if isRetryable { retryAt = now + Limits.retryDelay }
    if !isRetryable || entry.isCancelled { settle(at: 0, entries[0].failure(error)) }
  }

  mutating func disconnected() {
    head = nil
    guard awaitsResponse else { return }
    (entries[0].isInFlight, entries[0].isInDoubt) = (false, true)
    if entries[0].isCancelled { settle(at: 0, .cancelled) }
  }

  mutating func cancel(id: Int) {
    guard let index = entries.firstIndex(where: { $0.id == id && !$0.isCancelled }) else { return }
    let unknown = Outcome.unknown(OutcomeUnknown(Rejection("cancelled", "the task was cancelled after sending")))
    guard entries[index].isInFlight else { return settle(at: index, entries[index].isInDoubt ? unknown : .cancelled) }
    settlements.append(Settlement(id: id, outcome: unknown))
    entries[index].isCancelled = true
  }

  mutating func failAll(_ cause: Rejection) {
    while let entry = entries.first { settle(at: 0, entry.failure(cause)) }
  }

  private func opId(of entry: Entry) -> String { "\(prefix)-\(entry.id)" }

  private mutating func settle(at index: Int, _ outcome: Outcome) {
    let entry = entries.remove(at: index)
    sizeBytes -= entry.command.sizeBytes
    if !entry.isCancelled { settlements.append(Settlement(id: entry.id, outcome: outcome)) }
  }
}

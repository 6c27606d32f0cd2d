import JSONText
import NIOCore

/// The calls of a conversation: each runs once, and each that a provider waits for is answered.
///
/// A call repeats another if id, name and arguments are the same. Without ids that is not enough, because a guest may
/// order the same again. Then the first must still be running, or be the very last thing that happened.
struct CallLedger {
  private struct Entry {
    let id: String
    let call: FunctionCall
    let arrivedAt: NIODeadline
    /// The value of `moment` when it arrived.
    let moment: Int
    var result: [UInt8]?
    /// How many answers the present connection waits for.
    var owed = 1
    var isCancelled = false
    var isOverdue = false
    /// False once the session that made the call is gone. The next may use the same ids.
    var isOfSession = true

    var isOpen: Bool { result == nil && !isOverdue }
  }

  /// A call with its result, as text for a model that does not wait for it.
  struct Outcome {
    let line: String
    let isAwaited: Bool
    let isCancelled: Bool
  }

  private static let noAnswer = FunctionResult.object(
    isSuccess: false, status: "no_answer",
    message: "There is no answer yet. It may still take effect: do not call again.")

  private var entries: [Entry] = []
  private var count = 0
  /// Grows with each message of calls, and whenever the guest speaks.
  private var moment = 0

  /// Whether a call is running that the model still wants.
  var isBusy: Bool { entries.contains { $0.isOpen && !$0.isCancelled } }
  /// Whether the present connection waits for such a call.
  var isAwaited: Bool { entries.contains { $0.owed > 0 && !$0.isCancelled } }
  var deadline: NIODeadline? { entries.first(where: \.isOpen).map { $0.arrivedAt + VoiceLimits.result } }

  mutating func guestSpoke() { moment += 1 }

  /// - Returns: the calls that must run; nil if there are too many.
  mutating func receive(_ calls: [FunctionCall], now: NIODeadline) -> [VoiceCall]? {
    guard calls.count + entries.count(where: { $0.isOpen || $0.owed > 0 }) <= VoiceLimits.openCalls else { return nil }
    var (new, hasNew) = ([VoiceCall](), false)
    for call in calls {
      if let index = entries.lastIndex(where: { isRepeated($0, by: call, now: now) }) {
        // One answer serves all calls with its id.
        entries[index].owed = call.id == nil ? min(entries[index].owed + 1, VoiceLimits.openCalls) : 1
        continue
      }
      (count, hasNew) = (count + 1, true)
      var entry = Entry(id: "call-\(count)", call: call, arrivedAt: now, moment: moment + 1)
      switch call.arguments {
      case .success(let arguments): new.append(VoiceCall(id: entry.id, name: call.name, arguments: arguments))
      case .failure(let flaw):
        entry.result = FunctionResult.object(isSuccess: false, status: flaw.rawValue, message: flaw.advice)
        entry.isCancelled = flaw == .unfinished
      }
      entries.append(entry)
    }
    if hasNew { moment += 1 }
    while entries.count > VoiceLimits.knownCalls, let old = entries.firstIndex(where: { !$0.isOpen && $0.owed == 0 }) {
      entries.remove(at: old)
    }
    return new
  }

  private func isRepeated(_ entry: Entry, by call: FunctionCall, now: NIODeadline) -> Bool {
    guard entry.call == call else { return false }
    if call.id != nil { return entry.isOfSession || entry.isOpen }
    return entry.isOpen || (entry.moment == moment && now < entry.arrivedAt + VoiceLimits.repetition)
  }

  /// - Returns: the ids of those that have been told and were not cancelled before.
  mutating func cancel(providerIDs: [String]) -> [String] {
    let ids = Set(providerIDs)
    var cancelled: [String] = []
    for index in entries.indices where entries[index].isOfSession && !entries[index].isCancelled {
      guard let id = entries[index].call.id, ids.contains(id) else { continue }
      entries[index].isCancelled = true
      cancelled.append(entries[index].id)
    }
    return cancelled
  }

  /// - Returns: nil if the call is unknown or has its result.
  mutating func finish(_ id: String, json: [UInt8]) -> Outcome? {
    guard let index = entries.firstIndex(where: { $0.id == id && $0.result == nil }) else { return nil }
    entries[index].result = json
    let entry = entries[index]
    let arguments = JSONWriter.text { writer in
      if case .success(let arguments) = entry.call.arguments { arguments.write(to: &writer) }
    }
    return Outcome(
      line: "Your call \(entry.call.name)(\(arguments))\(entry.isCancelled ? ", which was cancelled," : "") answered: "
        + String(decoding: json, as: UTF8.self),
      isAwaited: entry.owed > 0, isCancelled: entry.isCancelled)
  }

  /// Stops waiting for results that take too long.
  mutating func expire(now: NIODeadline) {
    for index in entries.indices where entries[index].isOpen && entries[index].arrivedAt + VoiceLimits.result <= now {
      entries[index].isOverdue = true
    }
  }

  /// The answers that the connection waits for, once they are all there. Without ids only their order tells them apart.
  mutating func takeAnswers() -> (results: [FunctionResult], wantsAnswer: Bool)? {
    let owed = entries.indices.filter { entries[$0].owed > 0 }
    guard !owed.isEmpty, !owed.contains(where: { entries[$0].isOpen }) else { return nil }
    let wantsAnswer = isAwaited
    var results: [FunctionResult] = []
    for index in owed {
      let entry = entries[index]
      let json = entry.result ?? Self.noAnswer
      results += repeatElement(FunctionResult(id: entry.call.id, name: entry.call.name, json: json), count: entry.owed)
      entries[index].owed = 0
    }
    return (results, wantsAnswer)
  }

  mutating func connectionEnded() {
    for index in entries.indices { entries[index].owed = 0 }
  }

  mutating func sessionEnded() {
    for index in entries.indices { entries[index].isOfSession = false }
  }
}

/// What a drill did to a cluster, as reported by its script or the `FaultInjector`.
package struct FaultReport: Sendable, Equatable {
  package struct Mark: Sendable, Equatable {
    package var time: UInt64
    package var text: String
    /// Whether a fault ended; false if one began.
    package var isHealing = false
  }

  package enum Event: Sendable, Equatable {
    case fault(String)
    case healed(String)
    case proof(String)
    case note(String)
    case detected(millis: Int)
    /// Clients may lose their connections.
    case expectClosed
  }

  package enum Ending: Sendable, Equatable {
    /// All faults were made.
    case done
    /// The faults cannot be made on this machine.
    case skipped
    /// A script has failed.
    case failed(String)
    /// A step of a built-in drill has failed.
    case unproven(String)
  }

  /// When faults began and ended.
  package private(set) var marks: [Mark] = []
  /// Evidence that the faults happened.
  package private(set) var proofs: [String] = []
  /// For each fault, the milliseconds until other processes of the cluster detected it, if measured.
  package private(set) var detections: [Int] = []
  /// Other remarks of the script.
  package private(set) var notes: [String] = []
  /// Lines that could not be parsed. They are kept because a misspelled keyword would otherwise hide a fault or a
  /// proof.
  package internal(set) var unread: [String] = []
  /// Whether clients may lose their connections.
  package private(set) var expectsClosing = false
  package var ending = Ending.done
  /// Whether faults, if there are any, are made outside the drill and not reported to it.
  package let isOthers: Bool

  package init(isOthers: Bool = false) {
    self.isOthers = isOthers
    expectsClosing = isOthers
  }

  package mutating func add(_ event: Event, at time: UInt64) {
    switch event {
    case .fault(let text): marks.append(Mark(time: time, text: text.redacted))
    case .healed(let text): marks.append(Mark(time: time, text: text.redacted, isHealing: true))
    case .proof(let text): proofs.append(text.redacted)
    case .note(let text): notes.append(text.redacted)
    case .detected(let millis): detections.append(millis)
    case .expectClosed: expectsClosing = true
    }
  }

  /// The last fault has landed later than its command began.
  mutating func moveLastMark(to time: UInt64) { if !marks.isEmpty { marks[marks.count - 1].time = time } }
}

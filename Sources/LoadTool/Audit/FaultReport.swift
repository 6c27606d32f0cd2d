/// What a drill did to a cluster, as reported by its script or the `FaultInjector`.
package struct FaultReport: Sendable, Equatable {
  package struct Mark: Sendable, Equatable {
    package var time: UInt64
    package var text: String
    /// Whether a fault ended; false if one began.
    package var isHealing = false
  }

  package enum Ending: Sendable, Equatable {
    /// All faults were made.
    case done
    /// The faults cannot be made on this machine.
    case skipped
    case failed(String)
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
  package private(set) var unread: [String] = []
  /// Whether clients may lose their connections.
  package private(set) var expectsClosing = false
  package var ending = Ending.done
  /// Whether faults, if there are any, are made outside the drill and not reported to it.
  package let isOthers: Bool

  package init(isOthers: Bool = false) {
    self.isOthers = isOthers
    expectsClosing = isOthers
  }

  /// Parses a line of the script: `fault`, `healed`, `proof` or `note` and a text, `detected` and milliseconds, or
  /// `expect closed`.
  package mutating func read(_ line: String, at time: UInt64) {
    let words = line.split(separator: " ", maxSplits: 1)
    let text = words.count == 2 ? String(words[1]) : ""
    switch words.first {
    case _ where text.isEmpty: unread.append(line)
    case "fault": marks.append(Mark(time: time, text: text))
    case "healed": marks.append(Mark(time: time, text: text, isHealing: true))
    case "proof": proofs.append(text)
    case "note": notes.append(text)
    case "detected":
      if let millis = Int(text) { detections.append(millis) } else { unread.append(line) }
    case "expect" where text == "closed": expectsClosing = true
    default: unread.append(line)
    }
  }
}

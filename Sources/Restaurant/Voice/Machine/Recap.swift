import DequeModule
import JSONText

/// The last of what was said and done, for a session that does not know it.
///
/// A resumed session knows what happened before its handle, and ignores results of calls that it made after. A new
/// session knows nothing. Both are told the rest as text.
struct Recap {
  private var lines: Deque<String> = []
  private var bytes = 0
  /// How many of the last lines the handle may not include.
  private var unsaved = 0

  var isSaved: Bool { unsaved == 0 }

  mutating func add(_ speaker: Speaker, _ text: String) {
    add("\(speaker == .guest ? "Guest" : "You"): \(JSONWriter.text { $0.string(text) })")
  }

  mutating func add(_ text: String) {
    let line = Self.shortened(text)
    lines.append(line)
    bytes += line.utf8.count
    while bytes > VoiceLimits.recapBytes, let first = lines.popFirst() { bytes -= first.utf8.count }
    unsaved = min(unsaved + 1, lines.count)
  }

  mutating func markSaved() { unsaved = 0 }

  /// - Returns: nil if there is nothing to tell.
  mutating func text(isResumed: Bool, owesAnswer: Bool) -> String? {
    if !isResumed { unsaved = lines.count }
    guard unsaved > 0 || owesAnswer else { return nil }
    var parts = ["The connection was renewed. Do not mention that, and do not greet again."]
    if unsaved > 0 {
      parts.append("This has happened already; do not repeat these calls. The guest's words may be misheard.")
      parts += lines.suffix(unsaved)
    }
    if owesAnswer { parts.append("Go on now. If you do not know what the guest wants, ask them to say it again.") }
    return parts.joined(separator: "\n")
  }

  private static func shortened(_ text: String) -> String {
    guard text.utf8.count > VoiceLimits.recapLineBytes else { return text }
    return String(decoding: text.utf8.prefix(VoiceLimits.recapLineBytes), as: UTF8.self) + " [shortened]"
  }
}

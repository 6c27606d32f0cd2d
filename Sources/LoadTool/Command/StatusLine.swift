import Foundation
import Load

/// Messages and progress on standard error. On a terminal, progress is one line that is overwritten.
struct StatusLine {
  static let load = Self(command: "load")
  static let drill = Self(command: "drill")
  static let isTerminal = isatty(STDERR_FILENO) == 1

  let command: String

  func say(_ text: String) { write("\(command): \(text.redacted)\n") }
  func show(_ progress: String) { Self.isTerminal ? write(String(progress.prefix(79))) : say(progress) }
  func clear() { write("") }

  private func write(_ text: String) {
    // After a hang-up nobody reads it, and a fault must still be undone.
    try? FileHandle.standardError.write(contentsOf: Data(((Self.isTerminal ? "\r\u{1B}[K" : "") + text).utf8))
  }
}

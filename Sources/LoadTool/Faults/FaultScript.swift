import Foundation
import Processes

/// The program that makes the faults of a drill and reports them on its standard output.
package struct FaultScript: Sendable {
  /// The exit code of a script that cannot make its faults on this machine.
  package static let skipped: Int32 = 77

  private let path: String
  private let log: @Sendable (String) -> Void

  /// - Parameter log: called with each line.
  package init(path: String, log: @escaping @Sendable (String) -> Void) {
    self.path = path
    self.log = log
  }

  /// Returns when the script has ended.
  package func run() async throws -> FaultReport {
    let pipe = Pipe()
    let process = try Subprocess(
      [path.contains("/") ? path : "./\(path)"], output: pipe.fileHandleForWriting.fileDescriptor, isDetached: false)
    try pipe.fileHandleForWriting.close()
    var report = await withCheckedContinuation { continuation in
      Thread.detachNewThread {
        continuation.resume(returning: readLines(from: pipe.fileHandleForReading.fileDescriptor))
      }
    }
    switch try await process.wait() {
    case .code(0): break
    case .code(Self.skipped): report.ending = .skipped
    case let exit: report.ending = .failed("\(path) \(exit)")
    }
    return report
  }

  private func readLines(from output: Int32) -> FaultReport {
    var report = FaultReport()
    var unread: [UInt8] = []
    var buffer = [UInt8](repeating: 0, count: 4096)
    while true {
      let count = read(output, &buffer, buffer.count)
      if count < 0, errno == EINTR { continue }
      guard count > 0 else { break }
      let now = DrillRunner.now
      unread += buffer[..<count]
      while let end = unread.firstIndex(of: UInt8(ascii: "\n")) {
        let line = String(decoding: unread[..<end], as: UTF8.self)
        unread.removeSubrange(...end)
        report.read(line, at: now)
        log(line)
      }
    }
    return report
  }
}

extension FaultReport {
  /// Adds a line of a script.
  package mutating func read(_ line: String, at time: UInt64) {
    let words = line.split(separator: " ", maxSplits: 1)
    let text = words.count == 2 ? String(words[1]) : ""
    let event: Event? =
      switch words.first {
      case _ where text.isEmpty: nil
      case "fault": .fault(text)
      case "healed": .healed(text)
      case "proof": .proof(text)
      case "note": .note(text)
      case "detected": Int(text).map(Event.detected)
      case "expect" where text == "closed": .expectClosed
      default: nil
      }
    if let event { add(event, at: time) } else { unread.append(line) }
  }
}

extension FaultReport.Event {
  /// As a script prints it.
  package var line: String {
    switch self {
    case .fault(let text): "fault \(text)"
    case .healed(let text): "healed \(text)"
    case .proof(let text): "proof \(text)"
    case .note(let text): "note \(text)"
    case .detected(let millis): "detected \(millis)"
    case .expectClosed: "expect closed"
    }
  }
}

import Foundation
import Processes
import Synchronization

/// The program that makes the faults of a drill and reports them on its standard output.
package struct FaultScript: Sendable {
  /// The exit code of a script that cannot make its faults on this machine.
  package static let skipped: Int32 = 77

  private let path: String
  private let signal: @Sendable () -> Int32
  private let log: @Sendable (String) -> Void

  /// - Parameters:
  ///   - signal: the one that has interrupted the drill.
  ///   - log: called with each line.
  package init(path: String, signal: @escaping @Sendable () -> Int32, log: @escaping @Sendable (String) -> Void) {
    (self.path, self.signal, self.log) = (path, signal, log)
  }

  /// Returns when the script has ended. If the task is cancelled, the script gets the signal, and must end its faults.
  package func run() async throws -> FaultReport {
    // With a terminal it may ask for a password.
    let hasTerminal = FileHandle(forReadingAtPath: "/dev/tty") != nil
    let (pipe, errors) = (Pipe(), Self.relayErrors())
    let process = try Subprocess(
      [path.contains("/") ? path : "./\(path)"], output: pipe.fileHandleForWriting.fileDescriptor,
      errors: errors?.fileDescriptor ?? STDERR_FILENO, isDetached: !hasTerminal)
    try pipe.fileHandleForWriting.close()
    try errors?.close()
    let output = Output()
    Thread.detachNewThread { readLines(of: process, from: pipe.fileHandleForReading, into: output) }
    do {
      while !output.isComplete.load(ordering: .acquiring) || process.exit == nil {
        try await Task.sleep(for: .milliseconds(10))
      }
    } catch {
      try await Task { try await stop(process, hasTerminal: hasTerminal) }.value
      var report = output.report.withLock { $0 }
      if report.marks.last?.isHealing == false {
        report.ending = .unproven("the script has not reported the end of its fault, which may still last")
      }
      return report
    }
    var report = output.report.withLock { $0 }
    switch try await process.wait() {
    case .code(0): break
    case .code(Self.skipped): report.ending = .skipped
    case let exit:
      report.ending = .failed("\(path) \(exit)")
      log("the script \(exit). If its fault lasts, the checks wait up to 4 minutes for the cluster")
    }
    return report
  }

  /// The signal that interrupts a drill may also end the reader of our pipe. SIGPIPE must not kill the script before its trap.
  ///
  /// - Returns: where the script writes its errors; nil if ours are no pipe.
  private static func relayErrors() -> FileHandle? {
    var status = stat()
    guard fstat(STDERR_FILENO, &status) == 0, [S_IFIFO, S_IFSOCK].contains(status.st_mode & S_IFMT) else { return nil }
    let pipe = Pipe()
    Thread.detachNewThread {
      while case let data = pipe.fileHandleForReading.availableData, !data.isEmpty {
        // Nobody may read them any more.
        try? FileHandle.standardError.write(contentsOf: Data(String(decoding: data, as: UTF8.self).redacted.utf8))
      }
    }
    return pipe.fileHandleForWriting
  }

  private func stop(_ process: Subprocess, hasTerminal: Bool) async throws {
    // The terminal has probably sent this signal to the script, too. A second one could end its cleanup.
    let deadline = ContinuousClock.now + .seconds(hasTerminal && signal() != SIGTERM ? 10 : 0)
    while process.exit == nil, .now < deadline { try await Task.sleep(for: .milliseconds(10)) }
    // A shell runs its trap only after the command that it waits for.
    let commands = hasTerminal && process.exit == nil ? Self.descendants(of: process.pid) : []
    process.send(signal())
    for pid in commands where getpgid(pid) == getpgrp() { kill(pid, signal()) }
    try await process.wait(killingAfter: CommandResult.defaultTimeout)
    // For its last lines. A process that it has started may keep the pipe open.
    try await Task.sleep(for: .milliseconds(100))
  }

  private static func descendants(of pid: pid_t) -> [pid_t] {
    // The file is missing if the process has just ended.
    let children = (try? String(contentsOfFile: "/proc/\(pid)/task/\(pid)/children", encoding: .utf8)) ?? ""
    return children.split(separator: " ").compactMap { pid_t($0) }.flatMap { [$0] + descendants(of: $0) }
  }

  private final class Output: Sendable {
    let report = Mutex(FaultReport())
    let isComplete = Atomic(false)
  }

  /// A process that the script has started keeps the pipe open: a server, or one that has the rest to report.
  private func completeIfScriptIsOver(_ exit: Subprocess.Exit, _ output: Output) {
    if exit != .code(0) || output.report.withLock({ $0.marks.last?.isHealing == true && !$0.proofs.isEmpty }) {
      output.isComplete.store(true, ordering: .releasing)
    } else {
      log("the script has exited without `healed` or `proof`; waiting for a background process that has its output")
    }
  }

  private func readLines(of process: Subprocess, from pipe: FileHandle, into output: Output) {
    defer { output.isComplete.store(true, ordering: .releasing) }
    var unread: [UInt8] = []
    var buffer = [UInt8](repeating: 0, count: 4096)
    var hasReadAllOfScript = false
    while true {
      var request = pollfd(fd: pipe.fileDescriptor, events: Int16(POLLIN), revents: 0)
      if !hasReadAllOfScript, case let exit = process.exit, poll(&request, 1, 100) == 0 {
        guard let exit else { continue }
        hasReadAllOfScript = true
        completeIfScriptIsOver(exit, output)
      }
      let count = read(pipe.fileDescriptor, &buffer, buffer.count)
      if count < 0, errno == EINTR { continue }
      guard count > 0 else { break }
      let now = DrillRunner.now
      unread += buffer[..<count]
      while let end = unread.firstIndex(of: UInt8(ascii: "\n")) {
        let line = String(decoding: unread[..<end], as: UTF8.self)
        unread.removeSubrange(...end)
        output.report.withLock { $0.read(line, at: now) }
        log(line)
      }
    }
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

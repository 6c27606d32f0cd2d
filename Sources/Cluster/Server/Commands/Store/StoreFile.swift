import Foundation
import JSONText
import Store
import Synchronization

/// Reads an exported store line by line, and detects missing parts.
final class StoreFile: Sendable {
  private struct State {
    var lines: LineReader
    var number = 0
    var count = StoreText.Count()
    var isAtEnd = false
  }

  /// The version of the records' schema.
  let records: Int
  /// The `roomProgram` of the exported store.
  let program: String?
  /// The number of entries so far.
  var count: StoreText.Count { state.withLock { $0.count } }
  private let name: String
  private let state: Mutex<State>

  /// - Parameters:
  ///   - path: `-` for standard input.
  ///   - hint: ends the error for a file that is no exported store.
  init(_ path: String, hint: String) throws {
    name = path == "-" ? "standard input" : path
    var state = State(lines: try LineReader(path))
    guard case .beginning(let records, _, let program) = try Self.line(of: &state, name) else {
      throw StartFailure(message: "\(name) is not an exported store\(hint)")
    }
    (self.records, self.program) = (records, program)
    self.state = Mutex(state)
  }

  /// The next entry; nil after the last one.
  func next() throws -> StoredEntry? {
    try state.withLock { state in
      if state.isAtEnd { return nil }
      switch try Self.line(of: &state, name) {
      case .beginning: throw StartFailure(message: "\(name), line \(state.number): another store begins")
      case .entry(let entry):
        state.count.add(entry)
        return entry
      case .end(let count):
        guard count == state.count else {
          throw StartFailure(
            message: """
              \(name) is not whole: it had \(count.rooms) rooms and \(count.rows) rows, and has \(state.count.rooms) and \
              \(state.count.rows)
              """)
        }
        guard try state.lines.next() == nil else {
          throw StartFailure(message: "\(name) goes on behind its last line: it is not as it was exported")
        }
        state.isAtEnd = true
        return nil
      }
    }
  }

  private static func line(of state: inout State, _ name: String) throws -> StoreText.Line {
    guard let text = try state.lines.next() else {
      throw StartFailure(message: "\(name) was cut off after \(state.number) lines: the last line is missing")
    }
    state.number += 1
    do throws(JSONError) {
      return try StoreText.read(text)
    } catch  where state.number == 1 && text.starts(with: "SQLite format 3".utf8) {
      throw StartFailure(
        message: "\(name) is an SQLite file, not an export: use store check --store sqlite:PATH, or store restore")
    } catch {
      throw StartFailure(message: "\(name), line \(state.number): \(error)")
    }
  }
}

/// Needs memory for the longest line.
package struct LineReader {
  private static let piece = 1 << 16

  private let file: FileHandle
  private var buffer: [UInt8] = []
  private var start = 0

  /// - Parameter path: `-` for standard input.
  package init(_ path: String) throws(StartFailure) {
    guard let file = path == "-" ? FileHandle.standardInput : FileHandle(forReadingAtPath: path) else {
      let reason = String(cString: strerror(errno))
      throw StartFailure(message: "\(PostgresURL.masking(path)) cannot be read: \(reason)")
    }
    self.file = file
  }

  /// The next non-empty line without its line break; nil at the end.
  package mutating func next() throws -> [UInt8]? {
    // There is no line break before this position.
    var looked = start
    while true {
      if let end = buffer[looked...].firstIndex(of: UInt8(ascii: "\n")) {
        let line = buffer[start..<end]
        start = end + 1
        looked = start
        if !line.isEmpty { return Array(line) }
        continue
      }
      looked = buffer.count - start
      buffer.removeFirst(start)
      start = 0
      guard let more = try file.read(upToCount: Self.piece), !more.isEmpty else {
        defer { buffer = [] }
        return buffer.isEmpty ? nil : buffer
      }
      buffer += more
    }
  }
}

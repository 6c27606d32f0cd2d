import Foundation
import Synchronization

package struct UnusableFiles: Error, Equatable, CustomStringConvertible {
  package let description: String

  package init(_ description: String) { self.description = description }
}

/// The result of checking files for changes.
package enum FileReloading: Equatable, Sendable {
  /// Unchanged since the last check, valid or not.
  case unchanged
  case replaced
  /// The previous content stays in use.
  case refused(UnusableFiles)
}

/// The parsed content of files that may be replaced while the process runs, such as certificates and secrets.
///
/// Reading and parsing block, so create and reload it outside of the event loops.
package final class ReplaceableFiles<Value: Sendable>: Sendable {
  private let paths: [String]
  private let parse: @Sendable ([[UInt8]]) throws(UnusableFiles) -> Value
  private let current: Mutex<Value>
  /// Locked while files are read and parsed, so that two reloads cannot overtake each other.
  private let seen: Mutex<Result<[[UInt8]], UnusableFiles>>

  /// - Parameter parse: gets the contents of all files.
  package init(
    _ paths: [String], parse: @escaping @Sendable ([[UInt8]]) throws(UnusableFiles) -> Value
  ) throws(UnusableFiles) {
    self.paths = paths
    self.parse = parse
    let contents = try Self.read(paths)
    current = Mutex(try parse(contents))
    seen = Mutex(.success(contents))
  }

  /// The last valid content.
  package var value: Value { current.withLock { $0 } }

  /// Reads the files, and uses their content if it has changed and is valid.
  package func reload() -> FileReloading {
    seen.withLock { seen in
      let contents = Result { () throws(UnusableFiles) in try Self.read(paths) }
      guard contents != seen else { return .unchanged }
      seen = contents
      do throws(UnusableFiles) {
        let new = try parse(try contents.get())
        current.withLock { $0 = new }
        return .replaced
      } catch {
        return .refused(error)
      }
    }
  }

  private static func read(_ paths: [String]) throws(UnusableFiles) -> [[UInt8]] {
    var contents: [[UInt8]] = []
    for path in paths {
      do {
        contents.append([UInt8](try Data(contentsOf: URL(fileURLWithPath: path))))
      } catch {
        throw UnusableFiles("\(path) cannot be read: \(error.localizedDescription)")
      }
    }
    return contents
  }
}

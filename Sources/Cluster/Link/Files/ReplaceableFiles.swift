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
  private let test: @Sendable (Value) -> UnusableFiles?
  private let current: Mutex<(value: Value, defect: UnusableFiles?)>
  /// Locked while files are read and parsed, so that two reloads cannot overtake each other.
  private let seen: Mutex<(contents: Result<[[UInt8]], UnusableFiles>, hasFailedTest: Bool)>

  /// - Parameters:
  ///   - parse: gets the contents of all files.
  ///   - test: says why a value does not work now. Such a value does not replace one that works. It is tested again at
  ///     each reload, because a certificate may become valid.
  package init(
    _ paths: [String], parse: @escaping @Sendable ([[UInt8]]) throws(UnusableFiles) -> Value,
    test: @escaping @Sendable (Value) -> UnusableFiles? = { _ in nil }
  ) throws(UnusableFiles) {
    (self.paths, self.parse, self.test) = (paths, parse, test)
    let contents = try Self.read(paths)
    let value = try parse(contents)
    current = Mutex((value, test(value)))
    seen = Mutex((.success(contents), false))
  }

  /// The last valid content.
  package var value: Value { current.withLock { $0.value } }

  /// Why `value` failed its test. It is in use because there was no better one.
  package var defect: UnusableFiles? { current.withLock { $0.defect } }

  /// Reads the files, and uses their content if it has changed and is valid.
  package func reload() -> FileReloading {
    seen.withLock { seen in
      let contents = Result { () throws(UnusableFiles) in try Self.read(paths) }
      let isChanged = contents != seen.contents
      guard isChanged || seen.hasFailedTest else { return .unchanged }
      seen = (contents, false)
      do throws(UnusableFiles) {
        let new = try parse(try contents.get())
        let defect = test(new)
        if let defect, test(value) == nil {
          seen.hasFailedTest = true
          throw defect
        }
        current.withLock { $0 = (new, defect) }
        return .replaced
      } catch {
        return isChanged ? .refused(error) : .unchanged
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

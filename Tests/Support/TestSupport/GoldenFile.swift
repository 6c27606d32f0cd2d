import Foundation

/// Expected output that is kept in a file. After an intended change, run the tests with STONEPOT_REWRITE_GOLDEN=1 and
/// review the diff.
package struct GoldenFile {
  struct Mismatch: Error, CustomStringConvertible {
    let description: String
  }

  private let url: URL

  /// - Parameter path: relative to the caller's folder.
  package init(_ path: String, caller: String = #filePath) {
    url = URL(filePath: caller).deletingLastPathComponent().appending(path: path).standardized
  }

  /// - Throws: the first line that differs.
  package func compare(_ text: String) throws {
    if ProcessInfo.processInfo.environment["STONEPOT_REWRITE_GOLDEN"] == "1" {
      try Data(text.utf8).write(to: url, options: .atomic)
    }
    func lines(_ text: String) -> [String] { text.components(separatedBy: "\n") + ["(end of file)"] }
    let pairs = zip(lines(try String(contentsOf: url, encoding: .utf8)), lines(text))
    for (index, (expected, actual)) in pairs.enumerated() where expected != actual {
      throw Mismatch(
        description: """
          \(url.path):\(index + 1) has `\(expected)`, but the result is `\(actual)`. \
          If that is intended, run the test with STONEPOT_REWRITE_GOLDEN=1
          """)
    }
  }
}

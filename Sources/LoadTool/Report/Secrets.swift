import Foundation
import Synchronization

/// What must not get into a report. Texts from outside, such as a script's lines or a server's errors, are `redacted`.
package enum Secrets {
  /// Shorter values, such as `off`, occur in other words.
  private static let minLength = 6
  private static let known = Mutex(
    Set(ProcessInfo.processInfo.environment.filter { isName($0.key) }.values.filter { $0.count >= minLength }))

  package static func add(_ secret: String) {
    if secret.count >= minLength { known.withLock { _ = $0.insert(secret) } }
  }

  /// Whether a variable, option or parameter of this name probably holds a secret.
  static func isName(_ name: some StringProtocol) -> Bool {
    let name = name.lowercased()
    return name.contains(
      /(token|secret|pass(word|wd|phrase)?|key|credential|signature|webhook|dsn|_pat|auth(orization)?)s?($|[^a-z])/)
      && !name.contains(/(file|path|sock|rate|_id)$/)
  }

  fileprivate static var longestFirst: [String] { known.withLock { $0 }.sorted { $0.count > $1.count } }
}

extension String {
  /// Without known secrets, and without the credentials in URLs.
  package var redacted: String {
    Secrets.longestFirst.reduce(self) { $0.replacing($1, with: "[redacted]") }
      .replacing(/:\/\/[^\s\/]{1,2000}@/, with: "://[redacted]@")
      .replacing(/Bearer [^\s"']+/, with: "Bearer [redacted]")
      .redactingValues
  }

  /// The value of a harmless name may itself have a secret one.
  private var redactingValues: String {
    var (result, rest) = ("", self[...])
    while let sign = rest.firstIndex(of: "=") {
      let name = String(rest[..<sign].reversed().prefix { $0.isLetter || $0.isNumber || "_-".contains($0) }.reversed())
      result += rest[...sign]
      rest = rest[sign...].dropFirst()
      guard Secrets.isName(name), let value = rest.prefixMatch(of: /"[^"]*"|'[^']*'|[^\s&]+/) else { continue }
      (result, rest) = (result + "[redacted]", rest[value.range.upperBound...])
    }
    return result + rest
  }
}

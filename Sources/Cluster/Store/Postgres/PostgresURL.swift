internal import Foundation

/// Finds the password in a URL, also if it is not percent-encoded.
package enum PostgresURL {
  /// Removes passwords from any text.
  package static func masking(_ text: String) -> String {
    guard let authority = authority(of: text) else { return text }
    var text = text
    // Up to the last `@`, because an unescaped password may contain one, or a slash.
    if let at = authority.lastIndex(of: "@"), let colon = authority[..<at].firstIndex(of: ":") {
      text.replaceSubrange(text.index(after: colon)..<at, with: "********")
    }
    // A misspelt parameter has a password, too.
    return text.replacing(/(?i)([?&](?:\w*pas+w\w*|pass|pwd)=)[^&]*/) { "\($0.output.1)********" }
  }

  static func hasSecondAtSign(_ url: String) -> Bool { (authority(of: url) ?? "").count { $0 == "@" } > 1 }

  /// From the scheme's end to the parameters. For libpq, a `?` before the first `@` or slash is a part of the password.
  private static func authority(of text: String) -> Substring? {
    guard let start = text.range(of: "://")?.upperBound else { return nil }
    let first = text[start...].firstIndex { $0 == "@" || $0 == "/" } ?? start
    return text[start..<(text[first...].firstMatch(of: /\?\w+=/)?.range.lowerBound ?? text.endIndex)]
  }
}

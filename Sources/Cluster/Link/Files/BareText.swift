import Foundation

extension String {
  /// The text without a surrounding byte order mark, white space or pair of quotes, which editors and `echo` leave.
  package var bare: String {
    let around = CharacterSet.whitespacesAndNewlines.union(["\u{FEFF}"])
    let text = trimmingCharacters(in: around)
    guard text.count >= 2, let quote = text.first, quote == "\"" || quote == "'", text.last == quote else {
      return text
    }
    return text.dropFirst().dropLast().trimmingCharacters(in: around)
  }
}

extension [UInt8] {
  /// A secret as written and, if it differs and is long enough, without such characters. Either is accepted as proof,
  /// as one side may read it from a file and the other get it typed in.
  package func spellings(minBytes: Int) -> [[UInt8]] {
    guard let text = String(validating: self, as: UTF8.self) else { return [self] }
    let bare = Array(text.bare.utf8)
    return bare == self || bare.count < minBytes ? [self] : [self, bare]
  }
}

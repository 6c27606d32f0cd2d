import Foundation
import Ordering

/// The words of `text`, for lists of words in the source. Each also counts without its accents, as programs and capitals
/// have it.
func wordSet(_ text: String) -> Set<String> {
  let plain = text.decomposedStringWithCanonicalMapping.unicodeScalars.filter { !(0x300..<0x370 ~= $0.value) }
  return Set("\(text) \(String(plain))".split(whereSeparator: \.isWhitespace).map { String($0).folded })
}

/// What people type into a table's cells.
extension String {
  /// On one line, with single blanks.
  var singleSpaced: String { split(whereSeparator: \.isWhitespace).joined(separator: " ").trimmed }

  /// Short enough to be repeated in a message.
  var excerpt: String {
    let start = String(String.UnicodeScalarView(unicodeScalars.prefix(120)))
    return start.singleSpaced + (start.utf8.count < utf8.count ? "…" : "")
  }

  /// Whether it can be a heading, a mark or a price. Longer texts are not examined for that.
  var isShort: Bool { utf8.count <= 200 }

  var hasLetter: Bool { unicodeScalars.contains(where: \.isLetter) }

  var hasDigit: Bool { unicodeScalars.contains(where: \.isDigit) }

  var isInCapitals: Bool {
    unicodeScalars.contains(where: \.properties.isUppercase)
      && !unicodeScalars.contains(where: \.properties.isLowercase)
  }

  /// Whether it only says that the cell is empty.
  var isPlaceholder: Bool { utf8.count <= 9 && Self.placeholders.contains(folded) }

  private static let placeholders = wordSet("- -- --- _ . na n/a n.a. nan nil null none #n/a")

  /// Its words and numbers, folded: `isVeg`, `is_veg` and `Is veg?` are `is` and `veg`.
  var foldedWords: [String] {
    var spaced = String.UnicodeScalarView()
    var last: Unicode.Scalar = " "
    for scalar in unicodeScalars {
      let beginsWord = scalar.isDigit != last.isDigit || "a"..."z" ~= last && "A"..."Z" ~= scalar
      if beginsWord { spaced.append(" ") }
      spaced.append(scalar.isDigit || scalar.isLetter || scalar.isMarkOfLetter ? scalar : " ")
      last = scalar
    }
    return String(spaced).folded.unicodeScalars.split(separator: " ").map { String(Substring($0)) }
  }

  /// Takes out the parts in brackets that `isTaken` accepts: `Dal (V) Fry` becomes `Dal Fry`.
  mutating func removeBrackets(where isTaken: (String) -> Bool) {
    var (kept, inside): (String, String?) = ("", nil)
    var hasChanged = false
    for character in self {
      if character == "(" || character == "[" {
        kept += inside ?? ""
        inside = String(character)
      } else if let open = inside, character == ")" || character == "]" {
        let takes = isTaken(String(open.dropFirst()).trimmed)
        kept += takes ? " " : open + String(character)
        hasChanged = hasChanged || takes
        inside = nil
      } else if inside != nil {
        inside?.append(character)
      } else {
        kept.append(character)
      }
    }
    if hasChanged { self = (kept + (inside ?? "")).singleSpaced }
  }

  /// What commas, semicolons, bars or lines separate. `nan` may be an alias, but `-` is none.
  var listEntries: [String] {
    split { ",;|".contains($0) || $0.isNewline }.map { String($0).singleSpaced }
      .filter { !$0.isBlank && ($0.hasLetter || !$0.isPlaceholder) }
  }

  /// What slashes or `or` separate outside of brackets: `Half / Full`.
  var alternatives: [String] {
    var (parts, depth) = ([""], 0)
    for character in singleSpaced {
      if "([".contains(character) { depth += 1 }
      if ")]".contains(character) { depth -= 1 }
      parts[parts.count - 1].append(character)
      guard depth <= 0, let end = ["/", "|", " or ", " OR "].first(where: parts[parts.count - 1].hasSuffix) else {
        continue
      }
      parts[parts.count - 1].removeLast(end.count)
      parts.append("")
    }
    return parts.map(\.trimmed).filter { !$0.isEmpty }
  }
}

extension Unicode.Scalar {
  /// A decimal digit of any script.
  var isDigit: Bool { isASCII ? "0"..."9" ~= self : properties.generalCategory == .decimalNumber }

  /// Looking up the property would take most of a file's time.
  fileprivate var isLetter: Bool { isASCII ? 0x61...0x7A ~= value | 0x20 : properties.isAlphabetic }

  /// Such as the signs that join letters in Devanagari, but not those that select the form of an emoji.
  fileprivate var isMarkOfLetter: Bool { 0x300..<0x2000 ~= value && properties.isGraphemeExtend }
}

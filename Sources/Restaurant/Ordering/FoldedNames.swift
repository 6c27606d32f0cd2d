import Foundation
import JSONText

extension String {
  /// The name for comparisons, so that people find what they mean however it is typed: ` Mom’s  Family` becomes `mom's
  /// family`.
  ///
  /// Case, width, ligatures and invisible characters are ignored (Unicode's `NFKC_Casefold`, UAX #44), and so are the
  /// kinds of apostrophes, quotation marks, dashes and blanks, and repeated blanks. Accents and words count. Never
  /// store it: later versions may ignore more differences.
  public var folded: String {
    var copy = self
    return copy.withUTF8(Self.foldedASCII) ?? foldedUnicode
  }

  /// The fast path for most names.
  ///
  /// - Returns: nil if the name is not ASCII.
  private static func foldedASCII(_ bytes: UnsafeBufferPointer<UInt8>) -> String? {
    guard bytes.allSatisfy({ $0 < 0x80 }) else { return nil }
    return String(unsafeUninitializedCapacity: bytes.count) { folded in
      var count = 0
      var isBlankDue = false
      for byte in bytes {
        if byte <= UInt8(ascii: " ") {
          isBlankDue = count > 0
          continue
        }
        if isBlankDue {
          folded[count] = UInt8(ascii: " ")
          count += 1
          isBlankDue = false
        }
        folded[count] =
          switch byte {
          case UInt8(ascii: "A")...UInt8(ascii: "Z"): byte | 0x20
          case UInt8(ascii: "`"): UInt8(ascii: "'")
          default: byte
          }
        count += 1
      }
      return count
    }
  }

  private var foldedUnicode: String {
    var plain = self
    // Before Unicode's mapping, which turns `´` into a blank and an accent.
    if unicodeScalars.contains(where: { $0.isIgnored || $0 != $0.plain }) {
      plain = String(String.UnicodeScalarView(unicodeScalars.filter { !$0.isIgnored }.map(\.plain)))
    }
    // Through capitals, which map `ß` to `ss` and `ς` to `σ`.
    let mapped = plain.precomposedStringWithCompatibilityMapping.uppercased().lowercased()
    var folded = String.UnicodeScalarView()
    var isBlankDue = false
    for scalar in mapped.unicodeScalars {
      if scalar.isInvisible {
        isBlankDue = !folded.isEmpty
        continue
      }
      // From a Turkish `İ`.
      if scalar == "\u{307}", folded.last == "i" { continue }
      if isBlankDue { folded.append(" ") }
      isBlankDue = false
      folded.append(scalar.plain)
    }
    return String(folded)
  }

  /// Without blanks and invisible characters at both ends, which copied text often has.
  package var trimmed: String {
    guard let first = unicodeScalars.firstIndex(where: { !$0.isInvisible }),
      let last = unicodeScalars.lastIndex(where: { !$0.isInvisible })
    else { return "" }
    return String(unicodeScalars[first...last])
  }

  /// Whether nothing in it is visible.
  public var isBlank: Bool { unicodeScalars.allSatisfy(\.isInvisible) }
}

extension Unicode.Scalar {
  /// Ignored in comparisons.
  fileprivate var isIgnored: Bool { !isASCII && !isUsualLetter && properties.isDefaultIgnorableCodePoint }

  /// The equivalent character on keyboards.
  fileprivate var plain: Unicode.Scalar {
    switch value {
    case 0x60, 0xB4, 0x2B9, 0x2BB...0x2BD, 0x2018...0x201B, 0x2032, 0x2035, 0xA78C: "'"
    case 0xAB, 0xBB, 0x201C...0x201F, 0x2033, 0x2036: "\""
    case 0x2044, 0x2215: "/"
    case 0x2212: "-"
    default: !isASCII && !isUsualLetter && properties.generalCategory == .dashPunctuation ? "-" : self
    }
  }
}

extension RawRepresentable<String> where Self: CaseIterable {
  /// The case that was typed: `Non-Veg` is `non-veg`.
  public init?(typed text: String) {
    if let word = Self(rawValue: text) {
      self = word
      return
    }
    let folded = text.folded
    guard let word = Self.allCases.first(where: { $0.rawValue == folded }) else { return nil }
    self = word
  }
}

import Foundation

extension String {
  /// What a browser shows of a description that a till has written in HTML. Other text stays as it is.
  var withoutHTML: String {
    guard utf8.contains(UInt8(ascii: ">")) || utf8.contains(UInt8(ascii: ";")) else { return self }
    let hasTags = contains("</") || contains("<br")
    var (text, rest) = ("", unicodeScalars[...])
    while let scalar = rest.popFirst() {
      if scalar == "<", hasTags, let first = rest.first, first.properties.isAlphabetic || first == "/" || first == "!" {
        let name = String(rest.drop { $0 == "/" }.prefix(while: \.properties.isAlphabetic))
        if !Self.inlineTags.contains(name) { text += " " }
        rest = rest.drop { $0 != ">" }.dropFirst()
      } else if scalar == "&", let end = rest.prefix(10).firstIndex(of: ";"),
        let decoded = Self.entity(String(rest[..<end]))
      {
        text += decoded
        rest = rest[end...].dropFirst()
      } else {
        text.unicodeScalars.append(scalar)
      }
    }
    return text.singleSpaced
  }

  private static let inlineTags = wordSet("a b i u em strong span sub sup")
  private static let entities = [
    "amp": "&", "lt": "<", "gt": ">", "quot": "\"", "apos": "'", "nbsp": " ", "ndash": "–", "mdash": "—", "lsquo": "‘",
    "rsquo": "’", "ldquo": "“", "rdquo": "”", "hellip": "…", "bull": "•", "middot": "·", "deg": "°", "frac12": "½",
    "frac14": "¼",
    "euro": "€", "pound": "£", "reg": "®", "trade": "™", "iexcl": "¡", "iquest": "¿", "szlig": "ß", "aelig": "æ",
    "oelig": "œ", "oslash": "ø",
  ]
  /// `&ntilde;` is a letter and its accent.
  private static let accents: [Substring: String] = [
    "grave": "\u{300}", "acute": "\u{301}", "circ": "\u{302}", "tilde": "\u{303}", "uml": "\u{308}", "ring": "\u{30A}",
    "caron": "\u{30C}", "cedil": "\u{327}",
  ]

  private static func entity(_ name: String) -> String? {
    if name.hasPrefix("#") {
      let value = name.hasPrefix("#x") ? UInt32(name.dropFirst(2), radix: 16) : UInt32(name.dropFirst())
      return value.flatMap { Unicode.Scalar($0) }.map { String($0) }
    }
    return entities[name]
      ?? accents[name.dropFirst()].map { (name.prefix(1) + $0).precomposedStringWithCanonicalMapping }
  }
}

/// Writes Devanagari in Latin letters, roughly as menus do.
enum Devanagari {
  static func contains(_ scalar: Unicode.Scalar) -> Bool { (0x900...0x97F).contains(scalar.value) }

  /// Without the differences that writers do not agree on: the nukta, and the two nasal signs.
  static func plain(_ letters: [Unicode.Scalar]) -> String {
    let undotted: [Unicode.Scalar] = ["क", "ख", "ग", "ज", "ड", "ढ", "फ", "य"]
    var plain = String.UnicodeScalarView()
    for letter in letters {
      switch letter.value {
      case 0x93C: break
      case 0x901: plain.append("\u{902}")
      case 0x958...0x95F: plain.append(undotted[Int(letter.value) - 0x958])
      default: plain.append(letter)
      }
    }
    return String(plain)
  }

  /// From U+0915.
  private static let consonants = letters(
    "k kh g gh n ch chh j jh n t th d dh n t th d dh n n p ph b bh m y r r l l l v sh sh s h")
  /// From U+0905.
  private static let vowels = letters("a a i i u u ri li e e e ai o o o au")
  /// From U+093E.
  private static let vowelSigns = letters("a i i u u ri ri e e e ai o o o au")

  private static func letters(_ list: String) -> [[UInt8]] { list.split(separator: " ").map { Array($0.utf8) } }

  static func latin(_ plain: String) -> [UInt8] {
    var latin: [UInt8] = []
    // A consonant has an `a` unless a sign replaces it or the word ends.
    var isVowelDue = false
    for scalar in plain.unicodeScalars {
      let value = Int(scalar.value)
      if isVowelDue, !(0x93E...0x94D).contains(value) { latin.append(UInt8(ascii: "a")) }
      isVowelDue = (0x915...0x939).contains(value)
      switch value {
      case 0x902: latin.append(UInt8(ascii: "n"))
      case 0x905...0x914: latin += vowels[value - 0x905]
      case 0x915...0x939: latin += consonants[value - 0x915]
      case 0x93E...0x94C: latin += vowelSigns[value - 0x93E]
      default: break
      }
    }
    return latin
  }
}

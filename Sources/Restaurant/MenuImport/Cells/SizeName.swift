import Ordering

/// Recognizes the names of sizes and portions: `Half plate`, `250 ml`, `Regular (7")`, `Gravy`.
enum SizeName {
  private static let sizes = wordSet(
    """
    half full quarter qtr small medium med large regular reg standard single double triple mini jumbo family big personal
    s m l r h f xl xxl tall grande venti cup cone glass bottle pitcher jug pint peg slice whole
    dry gravy steam steamed fried hot cold iced हाफ फुल आधा पूरा छोटा बड़ा
    normal normale maxi midi piccola klein mittel groß petite moyenne pequeña mediana familiar
    """)
  private static let units = wordSet(
    """
    pc pcs piece pieces ml cl l ltr litre liter oz g gm gms gram grams kg lb lbs pound inch inches in cm scoop scoops
    plate portion bowl pack dozen person persons people
    """)
  private static let fillers = wordSet("size extra per serves for")
  /// Of a dish that has no other size, they say nothing.
  private static let usual = wordSet("1 regular standard default normal full single plate portion each one")

  static func isUnit(_ word: String) -> Bool { units.contains(word) }

  static func isUsual(_ text: String) -> Bool { text.foldedWords.allSatisfy(usual.contains) }

  static func matches(_ text: String) -> Bool {
    guard text.isShort else { return false }
    let words = text.foldedWords
    guard words.allSatisfy({ $0.hasDigit || sizes.contains($0) || units.contains($0) || fillers.contains($0) }) else {
      return false
    }
    guard let last = words.lastIndex(where: \.hasDigit) else { return words.contains(where: sizes.contains) }
    // Numbers are quantities; those of `Half 120` and `500/kg` are prices.
    guard !text.contains(where: \.isCurrencySymbol),
      text.split(separator: "/").dropFirst().allSatisfy({ $0.first?.isNumber == true })
    else { return false }
    return text.folded.contains("\"") || text.folded.contains("''")
      || words.dropFirst(last + 1).first.map(units.contains) ?? (last > 0 && fillers.contains(words[last - 1]))
  }

  /// `HALF` and `half` are `Half`; `XL` and `250 ml` stay.
  static func tidy(_ text: String) -> String {
    let text = text.singleSpaced
    guard let first = text.first, first.isLetter else { return text }
    let rest = text.isInCapitals && text.count > 3 ? text.dropFirst().lowercased() : String(text.dropFirst())
    return first.uppercased() + rest
  }

  /// The names that a text lists, by itself or in brackets: `Half/Full`, `Biryani (Half / Full)`.
  static func list(in text: String) -> [String] {
    guard text.isShort else { return [] }
    var (rest, found): (String, [String]) = (text, [])
    rest.removeBrackets { inside in
      if inside.alternatives.count > 1 { found = inside.alternatives }
      return false
    }
    if found.isEmpty, text.alternatives.allSatisfy({ matches($0) || DishMark(word: $0) != nil }) {
      found = text.alternatives
    }
    return found.count > 1 ? found.map(tidy) : []
  }
}

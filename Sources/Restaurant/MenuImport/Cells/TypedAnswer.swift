import Ordering

/// A cell that answers a heading's question, or says by itself whether a dish can be ordered.
enum TypedAnswer: Equatable {
  /// `yes`, `oui`, `T`, `✓`, `1.0`, or a spreadsheet's `WAHR`: what it means depends on the heading.
  case flag(Bool)
  /// `in stock`, `Sold-out`: it means the same below any heading.
  case available(Bool)

  private static let spellings: [(answer: TypedAnswer, words: Set<String>)] = [
    (
      .flag(true),
      wordSet(
        """
        yes y true t on ok ✓ ✔ ☑ ✅ √ ja j sí sì oui sim tak ano áno da igen kyllä jah taip evet ya có oo ndiyo да так ναι
        כן نعم بله ہاں haan हाँ हां होय হ্যাঁ હા ਹਾਂ ஆம் అవును ಹೌದು അതെ ใช่ 是 はい 예 네
        wahr vrai verdadero verdadeiro vero waar prawda истина
        """)
    ),
    // Not the Finnish `ei`, which is the allergen egg in German and Dutch.
    (
      .flag(false),
      wordSet(
        """
        no n false f off ✗ ✘ ✕ ✖ ❌ ❎ ☐ nein non não nee nej nei nie ne nu nem hayır tidak không hapana нет не ні όχι
        לא لا خیر نہیں nahi nahin नहीं नही नाही না ના ਨਹੀਂ இல்லை కాదు ಇಲ್ಲ ഇല്ല ไม่ ไม่ใช่ 否 いいえ 아니요 아니오
        falsch faux falso onwaar fałsz ложь
        """)
    ),
    (.available(true), wordSet("available instock active enabled live published visible onsale उपलब्ध")),
    (
      .available(false),
      wordSet(
        """
        soldout outofstock oos nostock notinstock unavailable notavailable temporarilyunavailable currentlyunavailable
        inactive disabled discontinued hidden draft archived finished comingsoon अनुपलब्ध उपलब्धनहीं खत्म
        """)
    ),
  ]

  /// `Not available on Mondays`: it may or may not mean today.
  static func mentionsSoldOut(_ text: String) -> Bool {
    guard text.isShort else { return false }
    let words = text.foldedWords
    return words.contains { $0 == "soldout" || $0 == "unavailable" }
      || zip(words, words.dropFirst()).contains { ["soldout", "ofstock", "notavailable"].contains($0 + $1) }
  }

  init?(_ text: String) {
    guard text.isShort else { return nil }
    if let number = Double(text) {
      guard number == 0 || number == 1 else { return nil }
      self = .flag(number == 1)
      return
    }
    let words = text.foldedWords
    let word = words.isEmpty ? text.folded : words.joined()
    guard let known = Self.spellings.first(where: { $0.words.contains(word) }) else { return nil }
    self = known.answer
  }
}

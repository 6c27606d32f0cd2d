/// Reads numbers, and makes one word of those that have several: `sixty five`, `half a dozen`.
enum Numerals {
  private static let english = values(
    """
    0 zero, 1 one, 2 two, 3 three, 4 four, 5 five, 6 six, 7 seven, 8 eight, 9 nine, 10 ten, 11 eleven, 12 twelve, \
    13 thirteen, 14 fourteen, 15 fifteen, 16 sixteen, 17 seventeen, 18 eighteen, 19 nineteen, 20 twenty, 30 thirty, \
    40 forty fourty, 50 fifty, 60 sixty, 70 seventy, 80 eighty, 90 ninety, \
    1 वन, 2 टू, 3 थ्री, 4 फोर, 5 फाइव, 6 सिक्स, 7 सेवन, 8 एट, 9 नाइन, 10 टेन, 60 सिक्सटी
    """)

  /// These keep their letters, because names have them in another sense: `do pyaza`.
  private static let others = values(
    """
    1 ek एक, 2 do दो couple pair, 3 teen तीन, 4 char chaar चार, 5 panch paanch panc पांच पाच, \
    6 chhe che chhah chah cheh chheh छह छः छे छ, 7 saat सात, 8 aath आठ, 9 nau नौ, 10 das dus दस, \
    11 gyarah gyara ग्यारह, 12 barah baarah बारह, 13 terah तेरह, 14 chaudah चौदह, 15 pandrah pandra पंद्रह पन्द्रह, \
    16 solah सोलह, 17 satrah सत्रह, 18 atharah अठारह, 19 unnis उन्नीस, 20 bees बीस, 21 ikkis इक्कीस, 22 bais बाईस, \
    23 teis तेईस, 24 chaubis चौबीस, 25 pachees pachchis pachis पच्चीस, 30 tees तीस, 35 paintis पैंतीस, \
    40 chalis chaalis चालीस, 45 paintalis पैंतालीस, 50 pachas pachaas पचास, 60 साठ, 65 painsath पैंसठ, 70 sattar सत्तर, \
    75 pachattar पचहत्तर, 80 assi अस्सी, 90 nabbe नब्बे, 0 dedh dhai dhaai डेढ ढाई
    """)

  private static let factors = values("12 dozen dozens darjan दर्जन, 100 hundred sau सौ, 1000 thousand hazar hazaar हजार")

  /// Larger numbers are read as this one, so that nothing overflows.
  private static let largest = 999_999

  private static func values(_ list: String) -> [String: Int] {
    var values: [String: Int] = [:]
    for entry in list.split(separator: ",") {
      let words = entry.split(separator: " ")
      for word in words.dropFirst() { values[String(word)] = Int(words[0]) }
    }
    return values
  }

  static func read(in words: [Word]) -> [Word] {
    var result: [Word] = []
    /// What a number word may add to the number before it: less than 10 after `sixty`.
    var room = 0
    for var word in words {
      /// Makes one word of this one and the last `count`.
      func join(_ count: Int, as number: Int, plain: String? = nil) {
        if count > 0 {
          let first = result[result.count - count]
          (word.span, word.border) = (first.span.lowerBound..<word.span.upperBound, first.border)
          result.removeLast(count)
        }
        word.number = min(number, largest)
        word.plain = plain ?? String(min(number, largest))
      }
      func follows(_ plains: String...) -> Bool { result.suffix(plains.count).map(\.plain) == plains }
      let before = word.border == .none ? result.last?.number : nil
      let roomBefore = room
      room = 0
      if let value = english[word.plain] {
        if let before, (1..<max(1, roomBefore)).contains(value) {
          join(1, as: before + value)
        } else {
          join(0, as: value)
        }
        if value >= 20 { room = 10 }
      } else if let factor = factors[word.plain] {
        if follows("half", "a") || follows("half") || follows("aadha") || follows("आधा") {
          join(follows("a") ? 2 : 1, as: factor / 2)
        } else {
          join(before == nil ? 0 : 1, as: (before ?? 1) * factor)
        }
        if factor >= 100 { room = 100 }
      } else if word.plain == "half", follows("and", "a"), let whole = result.dropLast(2).last?.number {
        join(3, as: 0, plain: "\(whole).5")
      } else if word.plain.utf8.allSatisfy({ (0x30...0x39).contains($0) || $0 == 0x2E }) {
        word.number = word.plain.utf8.contains(0x2E) ? 0 : min(Int(word.plain) ?? largest, largest)
      } else {
        word.number = others[word.plain]
      }
      result.append(word)
    }
    return result
  }
}

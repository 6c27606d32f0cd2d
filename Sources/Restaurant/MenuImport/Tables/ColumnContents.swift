import Ordering

/// What a column's first cells are like. Rows with a single cell do not count, because they are titles.
struct ColumnContents {
  /// All cells, also those that are not examined.
  private(set) var filled = 0
  /// The first row with a cell, from 0, and that cell.
  private(set) var first: (row: Int, text: String)?
  /// The first price of each cell that has some.
  private(set) var prices: [Int: Money] = [:]
  private(set) var sizes = 0

  private var examined = 0
  private var texts = 0
  private var marks = 0
  private var flags = 0
  private var availabilities = 0
  private var yeses = 0
  private var capitals = 0
  private var codes = 0
  private var remarks = 0
  private var length = 0
  private var different: Set<String> = []
  /// The first three different cells, folded. That tells whether there are more than two.
  private(set) var values: Set<String> = []
  /// How often a text is not the one above it.
  private var changes = 0
  private var steps = 0
  private var last: (text: String, number: Int?) = ("", nil)

  /// - Parameter most: further cells are only counted.
  mutating func add(_ text: String, row: Int, examining most: Int, _ currency: Currency, _ country: Country?) {
    filled += 1
    if first == nil { first = (row, text.excerpt) }
    guard examined < most else { return }
    examined += 1
    if values.count < 3 { values.insert(text.excerpt.folded) }
    let number = Int(text)
    if let number, let before = last.number, number > before, before == number - 1 { steps += 1 }
    if text != last.text { changes += 1 }
    last = (text, number)
    let answer = TypedAnswer(text)
    if answer == .flag(true) || answer == .available(true) { yeses += 1 }
    switch answer {
    case .flag: flags += 1
    case .available: availabilities += 1
    case nil: if SizeName.matches(text) { sizes += 1 }
    }
    if let price = PriceList.read(text, in: currency, country: country)?.first?.price, !SizeName.matches(text) {
      prices[row] = price
    } else if text.hasLetter, !Self.isAddress(text) {
      addText(text)
    }
  }

  private mutating func addText(_ text: String) {
    texts += 1
    length += text.unicodeScalars.count
    different.insert(text)
    if DishMark(tags: text) != nil { marks += 1 }
    if text.isInCapitals { capitals += 1 }
    if !text.contains(" "), text.hasDigit || text.contains("_") || text.first?.isLowercase == true { codes += 1 }
    if text.hasPrefix("(") || text.hasDigit { remarks += 1 }
  }

  private static func isAddress(_ text: String) -> Bool {
    let text = text.prefix(300).lowercased()
    return text.hasPrefix("http") || [".jpg", ".jpeg", ".png", ".webp", ".avif"].contains(where: text.hasSuffix)
  }

  private func isMost(_ count: Int) -> Bool { count * 2 > examined }

  var hasPrices: Bool { examined > 0 && prices.count * 2 >= examined && !hasFlags }
  /// With the names of sizes between the prices.
  var hasPricesOrSizes: Bool { !prices.isEmpty && isMost(prices.count + sizes) || hasPrices }
  var hasTexts: Bool { isMost(texts) && !hasFlags }
  var hasMarks: Bool { marks > 0 && marks * 2 >= examined }
  /// Whether some texts are marks, or all are letters that may be.
  var mayHaveMarks: Bool { marks > 0 || averageLength <= 2 }
  var hasFlags: Bool { examined > 0 && flags * 10 >= examined * 9 }
  /// Also with some other answers, as `x`, `S` and `N`, or if only one of the two words is known.
  var hasYesOrNo: Bool {
    // A column of nothing but 1 has counts.
    guard texts > 0 || values.count > 1 || prices.isEmpty else { return false }
    return isMost(flags)
      || texts == examined && (1...2).contains(values.count) && (flags > 0 || values.allSatisfy { $0.utf8.count == 1 })
  }
  /// As yes and no in an unknown language, but also as two sections.
  var hasTwoWords: Bool {
    texts == examined && values.count == 2 && hasRepeats && !values.contains { $0.contains(" ") }
  }
  /// Whether no text comes again after another.
  var isGrouped: Bool { changes <= different.count }
  /// `yes` or `x`, with a few such as `traces`.
  var hasTicks: Bool { flags > 0 || averageLength <= 2 || hasRepeats }
  var hasOnlyYes: Bool { examined > 0 && yeses == examined }
  var hasAvailabilities: Bool { isMost(availabilities) }
  var hasSizes: Bool { isMost(sizes) }
  var isInCapitals: Bool { capitals == texts }
  var isMostlyInCapitals: Bool { isMost(capitals) }

  /// Whether it numbers the rows, also from 1 in each section.
  var isCounting: Bool { isMost(steps) || steps > 0 && steps == examined - 1 }

  private var averageLength: Int { length / max(texts, 1) }

  /// How much it looks like names of dishes: many different texts that are neither sentences nor codes. At most 1.
  func likenessToNames(among rows: Int) -> Double {
    let share = Double(different.count) / Double(max(examined, 1)) * Double(filled) / Double(max(rows, 1))
    return share - min(Double(max(averageLength - 24, 0)) / 60, 0.6) - (isMost(codes) ? 0.3 : 0)
  }

  /// Whether its texts are short, and each stands in one run of rows, as sections do.
  var hasTitles: Bool { hasTexts && averageLength <= 40 && !isMost(remarks) && changes * 2 <= different.count * 3 }

  var hasSentences: Bool { hasTexts && averageLength >= 18 && !isMost(codes) }

  var hasSeveralTexts: Bool { different.count > 1 }

  var hasRepeats: Bool { different.count * 3 <= texts * 2 }
}

/// Reads how often an option is wanted: `2 extra raita`, `double cheese`, `raita x3`.
///
/// A number beside an option may belong to something else, as in `spice level 2 extra raita`. Then the count is not
/// clear, and nothing is guessed.
extension Wishes {
  private static let mostHelpings = 9

  private static let numbers: [String: Int] = [
    "one": 1, "single": 1, "two": 2, "double": 2, "twice": 2, "three": 3, "triple": 3, "thrice": 3, "four": 4,
    "five": 5, "six": 6, "seven": 7, "eight": 8, "nine": 9, "ten": 10, "eleven": 11, "twelve": 12, "dozen": 12,
    "couple": 2,
    "ek": 1, "teen": 3, "char": 4, "एक": 1, "दो": 2, "डबल": 2, "तीन": 3, "चार": 4, "两": 2, "双": 2, "三": 3,
  ]
  private static let signs: Set<String> = ["x", "×", "qty", "quantity"]
  private static let units: Set<String> = [
    "times", "portion", "portions", "helping", "helpings", "serving", "servings", "piece", "pieces", "pc", "pcs", "nos",
    "plate", "plates", "cup", "cups", "bowl", "bowls", "scoop", "scoops", "slice", "slices", "shot", "shots", "份",
  ]
  /// Allowed between a number and its option, besides signs and units.
  private static let between: Set<String> = ["extra", "more", "additional", "big", "small", "of", "the"]
  /// After these a number can only be a count.
  private static let openers: Set<String> = [
    "add", "put", "with", "and", "plus", "also", "please", "pls", "want", "need", "like", "me", "us", "a", "extra",
    "aur", "और", "加", "要",
  ]
  /// Before these a number can only be a count.
  private static let closers: Set<String> = ["and", "with", "but", "please", "pls", "on", "aur", "और"]

  /// `2`, `2x`, `x2` or `two`.
  static func number(_ word: String) -> Int? {
    let digits = word.hasPrefix("x") ? word.dropFirst() : word.hasSuffix("x") ? word.dropLast() : word[...]
    guard !digits.isEmpty,
      digits.allSatisfy({ $0.isWholeNumber && $0.unicodeScalars.first?.properties.numericType == .decimal })
    else { return numbers[word] }
    return digits.prefix(3).reduce(0) { $0 * 10 + ($1.wholeNumberValue ?? 0) }
  }

  private enum Count: Equatable {
    case unsaid, unclear
    case said(Int)
  }

  /// - Returns: nil if it is not clear.
  func count(of option: Range<Int>) -> Int? {
    switch (count(before: option.lowerBound), count(from: option.upperBound)) {
    case (.unsaid, .unsaid): 1
    case (.said(let count), .unsaid), (.unsaid, .said(let count)): count <= Self.mostHelpings ? count : nil
    default: nil
    }
  }

  private func count(before option: Int) -> Count {
    var word = option
    while word > 0, !words[word].isAfterBreak {
      word -= 1
      let text = text(of: word)
      // Hindi for two, and an English verb.
      if text == "do", words[word].isAfterBreak { return .unclear }
      if let number = Self.number(text) {
        if words[word].border == .comma { return .said(number) }
        let before = self.text(of: word - 1)
        // `1/2` and `2-3` are no counts.
        if Self.number(before) != nil { return .unclear }
        return number == 1 || words[word].isAfterBreak || Self.openers.contains(before) ? .said(number) : .unclear
      }
      guard Self.between.contains(text) || Self.units.contains(text) || Self.signs.contains(text) else { break }
    }
    return .unsaid
  }

  private func count(from start: Int) -> Count {
    var word = start
    var isAtEnd: Bool { word == words.count || words[word].border == .comma }
    if word < words.count, isAtEnd {
      // `raita, 2`
      let isAlone = word + 1 == words.count || words[word + 1].border == .comma
      return isAlone && (2...Self.mostHelpings).contains(Self.number(text(of: word)) ?? 0) ? .unclear : .unsaid
    }
    let hasSign = !isAtEnd && Self.signs.contains(text(of: word))
    if hasSign { word += 1 }
    // In Hindi, `raita do` means "give raita".
    guard !isAtEnd, text(of: word) != "दो", let number = Self.number(text(of: word)) else { return .unsaid }
    if hasSign || text(of: word).hasPrefix("x") { return .said(number) }
    word += 1
    while !isAtEnd, Self.units.contains(text(of: word)) || Self.signs.contains(text(of: word)) { word += 1 }
    if isAtEnd || Self.closers.contains(text(of: word)) { return .said(number) }
    // A number after a full stop belongs to the next sentence.
    return number == 1 || words[start].isAfterBreak && !words[word].isAfterBreak ? .unsaid : .unclear
  }
}

/// Finds the options of a dish in a customization: `less spicy\nwith EXTRA-RAITA, please` asks for extra raita.
///
/// An option is charged wherever its words occur, because the kitchen reads them, too, unless the text declines it
/// right there: `no extra raita`. Everything else is a free wish.
struct Wishes {
  /// All letters and digits, without separators.
  private(set) var letters: [UInt8] = []
  private(set) var words: [Word] = []

  struct Word {
    /// The position in `letters`.
    let start: Int
    let border: Border
    /// Whether the word begins a new part of a sentence.
    var isAfterBreak: Bool { border != .none }
  }

  /// What separates a word from the previous one, besides blanks.
  enum Border {
    case none, mark
    /// Or a line break, which no option's name has.
    case comma
  }

  init(_ text: String) {
    for line in text.split(whereSeparator: \.isNewline) { read(String(line).folded) }
  }

  /// Skips the lines that have a `NoteMarker`.
  init(customization: String) {
    for line in customization.split(whereSeparator: \.isNewline) where NoteMarker(line: line) == nil {
      read(String(line).folded)
    }
  }

  private mutating func read(_ line: String) {
    // The only abbreviation with a slash.
    let line = line.utf8.contains(UInt8(ascii: "/")) ? line.replacing(#/\bw/o\b/#, with: "without") : line
    var (isBetweenWords, border) = (true, Border.comma)
    var last: Unicode.Scalar?
    for scalar in line.unicodeScalars {
      switch Self.part(scalar) {
      case .letter, .symbol:
        let isSymbol = Self.part(scalar) == .symbol
        if isBetweenWords || isSymbol { words.append(Word(start: letters.count, border: border)) }
        letters.append(contentsOf: String(scalar).utf8)
        (isBetweenWords, border) = (isSymbol, .none)
      case .apostrophe: break
      // A dash before a blank counts as a comma, any other one as part of a word.
      case .blank where scalar != " " || last != "-": isBetweenWords = true
      case .blank, .mark:
        isBetweenWords = true
        if border != .comma { border = scalar == "," || scalar == "、" ? .comma : .mark }
      }
      last = scalar
    }
  }

  private enum Part { case letter, symbol, apostrophe, blank, mark }

  private static func part(_ scalar: Unicode.Scalar) -> Part {
    switch scalar {
    case "a"..."z", "0"..."9": return .letter
    case "×": return .symbol
    case "'": return .apostrophe
    case " ", "-", "\"": return .blank
    // Thai, Lao, Burmese, Khmer, Chinese and Japanese do not separate words.
    case "\u{E00}"..."\u{EFF}", "\u{1000}"..."\u{109F}", "\u{1780}"..."\u{17FF}", "\u{2E80}"..."\u{2FFF}",
      "\u{3005}"..."\u{3007}", "\u{3041}"..."\u{9FFF}", "\u{F900}"..."\u{FAFF}", "\u{20000}"..."\u{3FFFF}":
      return .symbol
    default: break
    }
    return switch scalar.properties.generalCategory {
    case .uppercaseLetter, .lowercaseLetter, .titlecaseLetter, .modifierLetter, .otherLetter, .nonspacingMark,
      .spacingMark, .enclosingMark, .decimalNumber, .letterNumber, .otherNumber:
      .letter
    // For example an emoji, which counts as a word.
    case .otherSymbol: .symbol
    default: .mark
    }
  }

  /// The requested options by their position, each with how often it is wanted; nil if that is not clear.
  func asked(among options: [Menu.Option]) -> [(index: Int, count: Int?)] {
    var found: [(index: Int, count: Int?)] = []
    var word = 0
    while word < words.count {
      // The longest match wins, so that extra raita is not also raita.
      var (option, end) = (options.startIndex, word)
      for (index, candidate) in options.enumerated() {
        if let next = self.end(of: candidate.letters, from: word), next > end { (option, end) = (index, next) }
      }
      for (index, candidate) in options.enumerated() {
        if let next = endOfPlural(of: candidate.letters, from: word), next > end { (option, end) = (index, next) }
      }
      guard end > word else {
        word += 1
        continue
      }
      let count = isRefused(word..<end) ? 0 : count(of: word..<end)
      word = end
      guard count != 0 else { continue }
      // A second mention may be a second helping, or say more about the first.
      if let earlier = found.firstIndex(where: { $0.index == option }) {
        found[earlier].count = nil
      } else {
        found.append((option, count))
      }
    }
    return found
  }

  /// The word after these letters, if they are whole words here.
  private func end(of name: [UInt8], from word: Int) -> Int? {
    let start = words[word].start
    guard !name.isEmpty, letters[start...].starts(with: name) else { return nil }
    let end = start + name.count
    let next = words[word...].firstIndex { $0.start >= end } ?? words.count
    guard next == words.count ? end == letters.count : words[next].start == end else { return nil }
    return words[word..<next].dropFirst().contains { $0.border == .comma } ? nil : next
  }

  /// The word after `raitas` in `2 raitas`. Without a count a plural is another word.
  private func endOfPlural(of name: [UInt8], from word: Int) -> Int? {
    guard !name.isEmpty, letters[words[word].start...].starts(with: name),
      let next = ["s", "es"].compactMap({ end(of: name + Array($0.utf8), from: word) }).first
    else { return nil }
    return count(of: word..<next) == 1 ? nil : next
  }

  // MARK: What is not wanted

  private static let refusals: Set<String> = [
    "no", "not", "without", "less", "minus", "hold", "skip", "omit", "remove", "avoid", "never", "dont", "cant",
    "cannot", "non", "zero", "exclude", "excluding", "except", "allergic", "bina", "बिना", "sin", "sans", "ohne", "kein",
    "keine", "keinen", "senza", "sem", "zonder", "geen", "без", "بدون",
    "不", "无", "無",
    "免",
  ]
  /// Hindi and Japanese decline after the word.
  private static let refusalsBehind: Set<String> = ["nahi", "nahin", "nhi", "mat", "नहीं", "मत", "抜"]
  /// Refers to the next word if that is not a verb: `raita kam mirchi`, `cheese not spicy`.
  private static let lessBehind: Set<String> = ["kam", "कम", "not"]
  private static let verbs: Set<String> = [
    "needed", "required", "wanted",
    "karo", "karna", "kijiye", "dalo", "dalna", "daalo", "daalna", "rakho", "rakhna", "करो", "करना", "डालो", "डालना",
    "रखो", "रखना",
  ]
  /// If the option before them is declined, so is the one after: `no ghee or raita`.
  private static let links: Set<String> = ["or", "nor"]
  /// Allowed between a refusal and its option.
  private static let fillers: Set<String> = [
    "a", "an", "any", "the", "too", "so", "very", "much", "more", "extra", "of", "to", "for", "with", "add", "put",
    "want", "need", "like", "have", "eat", "make", "it", "be", "de", "要", "加",
  ]

  private func isRefused(_ option: Range<Int>) -> Bool {
    if let behind = text(behind: option.upperBound - 1) {
      if Self.refusalsBehind.contains(behind) { return true }
      if Self.lessBehind.contains(behind), text(behind: option.upperBound).map(Self.verbs.contains) ?? true {
        return true
      }
    }
    // `cheese: no`
    if option.upperBound < words.count, ["no", "none"].contains(text(of: option.upperBound)),
      text(behind: option.upperBound) == nil
    {
      return true
    }
    // Two refusals cancel each other: `don't skip the extra cheese`.
    var (word, refusals, isLinked) = (option.lowerBound, 0, false)
    while word > 0, !words[word].isAfterBreak {
      word -= 1
      let text = text(of: word)
      if Self.refusals.contains(text) {
        refusals += 1
      } else if Self.links.contains(text) {
        isLinked = true
      } else if !isLinked, !Self.fillers.contains(text), Self.number(text) == nil {
        break
      }
    }
    return refusals == 1
  }

  /// The next word, if it belongs to the same part of the sentence.
  private func text(behind word: Int) -> String? {
    word + 1 < words.count && !words[word + 1].isAfterBreak ? text(of: word + 1) : nil
  }

  func text(of word: Int) -> String {
    let end = word + 1 < words.count ? words[word + 1].start : letters.count
    return String(decoding: letters[words[word].start..<end], as: UTF8.self)
  }
}

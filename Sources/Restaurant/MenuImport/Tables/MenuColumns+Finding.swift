import Ordering
import Understanding

/// A heading proposes what a column has, and the contents must agree. Without a heading that says it, the contents
/// decide, and a warning tells the owner. Columns are named by their places in `all`.
extension MenuColumns {
  /// The columns of each list, if the same headings or kinds of columns are repeated to the right.
  var sideBySide: [Range<Int>] {
    let names = all.indices.dropLast().filter { place in
      let (name, price) = (all[place], all[place + 1])
      return name.contents.hasTexts && !name.contents.hasRepeats && price.contents.hasPrices
        && !price.contents.isCounting && (price.heading.isAboutPrices || price.heading.meaning == .blank)
    }
    let isRepeated = names.dropFirst().allSatisfy { place in
      let heading = all[place + 1].heading.text
      // Without headings only an empty column tells a second list from details of the first.
      return heading == all[names[0] + 1].heading.text
        && (!heading.isEmpty || all[place].index > all[place - 1].index + 1)
    }
    guard isRepeated, !isExported else { return [all.indices] }
    return Self.ranges(around: names, in: all) { $0.contents.hasPrices && !$0.contents.isCounting }
  }

  mutating func find(in range: Range<Int>) {
    findPrices(in: range)
    findAllergens(in: range)
    findMarks(in: range)
    findName(in: range)
    findDetails(in: range)
    let questions = yesOrNoColumns(in: range)
    findSections(in: range, besides: questions)
    ask(about: questions)
    warnOfDroppedPrices(in: range)
  }

  func free(in range: Range<Int>, where isWanted: (MenuColumn) -> Bool) -> [Int] {
    range.filter { all[$0].role == .ignore && !all[$0].isChosen && !all[$0].isHidden && isWanted(all[$0]) }
  }

  func first(_ role: ColumnRole, in range: Range<Int>) -> Int? { range.first { all[$0].role == role } }

  func isChosen(_ roles: ColumnRole..., in range: Range<Int>) -> Bool {
    all[range].contains { $0.isChosen && roles.contains($0.role) }
  }

  mutating func assume(_ place: Int, is role: ColumnRole, _ what: String) {
    all[place].role = role
    warnings.append(MenuWarning(.columns, "\(all[place].title) was read as \(what), because of its contents"))
  }

  // MARK: Prices

  private mutating func findPrices(in range: Range<Int>) {
    guard !isChosen(.price, in: range) else { return }
    let sizes = free(in: range) { column in
      let isKind = column.heading.markOfYes != nil || Meat.named(in: column.heading.text) != nil
      return column.heading.meaning == .priceOfSize && !column.contents.hasSizes && !column.contents.hasFlags
        || isKind && column.contents.hasPrices
    }
    for place in sizes { all[place].role = .price }
    let hasSizes = all[range].contains { $0.role == .price && $0.contents.filled > 0 }
    let headed = free(in: range) { $0.heading.priceKind != nil }
    let kinds = headed.compactMap { all[$0].heading.priceKind }
    // What the kitchen pays is not the price, even where that is missing.
    let least: ColumnHeading.PriceKind = hasSizes || kinds.contains { $0 > .cost } ? .amount : .notForGuests
    let usable = zip(headed, kinds).filter { $1 >= least }
    let filled = usable.filter { !all[$0.0].contents.prices.isEmpty }
    if let best = (filled.isEmpty ? usable : filled).max(by: { $0.1 < $1.1 }) {
      if best.1 == .notForGuests { assume(best.0, is: .price, "prices") } else { all[best.0].role = .price }
    }
    if !hasSizes, filled.isEmpty { findPricesByContents(in: range) }
    // `Variant` above prices. Beside a column of plain prices its numbers are inches or grams.
    if filled.isEmpty, hasSizes || first(.price, in: range) == nil {
      for place in free(in: range, where: { $0.heading.meaning == .role(.size) && $0.contents.hasPrices }) {
        assume(place, is: .price, "prices")
      }
    }
    guard !isExported else { return }
    // A second size often has its heading further down, or none.
    for place in free(in: range, where: \.contents.hasPricesOrSizes) where place > range.lowerBound {
      let (left, column) = (all[place - 1], all[place])
      guard left.role == .price, column.heading.meaning == .blank || column.heading.text == left.heading.text,
        column.contents.sizes > 0 || column.isDearer(than: left)
      else { continue }
      all[place].role = .price
    }
  }

  private mutating func findPricesByContents(in range: Range<Int>) {
    let numbers = free(in: range) { $0.heading.saysNothing && $0.contents.hasPrices && !$0.contents.isCounting }
    // Numbers before the first text are codes, if there are others.
    let text = range.first { all[$0].contents.hasTexts } ?? range.lowerBound
    let behind = numbers.filter { $0 > text }
    let likely = behind.isEmpty ? numbers : behind
    let most = likely.map { all[$0].contents.filled }.max() ?? 0
    guard var place = likely.first(where: { all[$0].contents.filled * 4 >= most }) else { return }
    assume(place, is: .price, "prices")
    // `Plain`, `Butter`, `Cheese`
    while likely.contains(place + 1), all[place + 1].heading.meaning == .unknown,
      all[place + 1].isDearer(than: all[place])
    {
      place += 1
      assume(place, is: .price, "the prices of another size")
    }
  }

  private mutating func warnOfDroppedPrices(in range: Range<Int>) {
    guard let used = first(.price, in: range) else { return }
    for place in range where all[place].role == .ignore && !all[place].isChosen {
      let column = all[place]
      let isBeside = [place - 1, place + 1].contains { range.contains($0) && all[$0].role == .price }
      let isLikely = column.heading.saysNothing && isBeside && column.contents.hasPrices && !column.contents.isCounting
      guard isLikely || column.heading.isAboutPrices && !column.contents.prices.isEmpty else { continue }
      warnings.append(
        MenuWarning(
          .columns, "\(column.title) seems to have prices, too, and is not used: they are from \(all[used].title)"))
    }
  }

  // MARK: Yes and no

  /// Those that have no role. No list of words has all languages, so two other words count too, if they do not look like
  /// sections.
  private func yesOrNoColumns(in range: Range<Int>) -> [Int] {
    let name = first(.name, in: range) ?? range.upperBound - 1
    return free(in: range) { column in
      let contents = column.contents
      guard column.heading.saysNothing else {
        return column.heading.meaning == .role(.section) ? contents.hasFlags && !isExported : contents.hasYesOrNo
      }
      if contents.hasYesOrNo { return true }
      guard contents.hasTwoWords else { return false }
      // Two ideographs are a whole title.
      let hasShortWord = contents.values.contains {
        $0.count <= 3 && !$0.unicodeScalars.contains(where: \.properties.isIdeographic)
      }
      return !contents.isGrouped || column.heading.text.hasSuffix("?") || hasShortWord && column.index > all[name].index
        || all[range].contains { $0 !== column && $0.contents.values == contents.values }
    }
  }

  /// It may say which dishes are sold out or have meat, so it is not dropped in silence.
  private mutating func ask(about places: [Int]) {
    for column in places.map({ all[$0] }) where column.heading.meaning != .other {
      var warning = MenuWarning(
        .columns, "\(column.title) seems to say yes or no, and is not used: choose what it means")
      warning.column = MenuColumn.letter(column.index)
      warnings.append(warning)
    }
  }

  // MARK: Texts

  private mutating func findAllergens(in range: Range<Int>) {
    guard !isChosen(.allergens, in: range) else { return }
    let ticked = free(in: range) { $0.heading.namesAllergen && !$0.contents.hasPrices && $0.contents.hasTicks }
    // By itself, `Contains egg` is a mark.
    let places = ticked.contains { all[$0].heading.meaning != .role(.type) } ? ticked : []
    for place in places + free(in: range, where: { $0.heading.meaning == .role(.allergens) }) {
      all[place].role = .allergens
    }
  }

  private mutating func findMarks(in range: Range<Int>) {
    guard !isChosen(.type, .veg, in: range) else { return }
    let hasSeveralSections = all[range].count(where: { $0.heading.meaning == .role(.section) }) > 1
    let marks = free(in: range) { column in
      let contents = column.contents
      switch column.heading.meaning {
      case .role(.type):
        // `Type` also stands above sections and sizes.
        return isExported || contents.mayHaveMarks || !contents.hasTexts
          || column.heading.text.foldedWords.last != "type"
      case .role(.section): return hasSeveralSections && contents.hasMarks
      case .role(.description), .blank, .unknown: return contents.hasMarks && !isExported
      default: return false
      }
    }
    for place in marks { all[place].role = .type }
  }

  private mutating func findName(in range: Range<Int>) {
    guard !isChosen(.name, in: range) else { return }
    func weight(_ column: MenuColumn) -> Double {
      let ofHeading: Double =
        switch column.heading.meaning {
        case .name(let isPlain): isPlain ? 0.6 : 0.4
        case .blank, .unknown: 0
        default: -0.5
        }
      // Of two that are alike the left one, as before its translation or description.
      return ofHeading + column.contents.likenessToNames(among: rowCount) - Double(column.index) * 0.04
    }
    let texts = free(in: range) { $0.contents.hasTexts && $0.heading.meaning != .role(.section) }
    let plain = free(in: range) { $0.heading.meaning == .name(isPlain: true) }
    let headed = plain.filter(texts.contains)
    let candidates =
      isExported && !plain.isEmpty ? [plain[0]] : !headed.isEmpty ? headed : !texts.isEmpty ? texts : plain
    guard let best = candidates.max(by: { weight(all[$0]) < weight(all[$1]) }) else { return }
    if all[best].heading.isAboutNames { all[best].role = .name } else { assume(best, is: .name, "the names of dishes") }
  }

  private mutating func findDetails(in range: Range<Int>) {
    if first(.aliases, in: range) == nil,
      let place = free(in: range, where: { $0.heading.meaning == .role(.aliases) }).first
    {
      all[place].role = .aliases
    }
    if !isChosen(.available, .soldOut, in: range) {
      for role in [ColumnRole.available, .soldOut] {
        for place in free(in: range, where: { $0.heading.meaning == .role(role) }) { all[place].role = role }
      }
      for place in free(in: range, where: \.contents.hasAvailabilities) { all[place].role = .available }
    }
    if first(.size, in: range) == nil {
      let headed = free(in: range) { $0.heading.meaning == .role(.size) }
      // Before the names, `Hot` and `Cold` are sections.
      let likely = free(in: (first(.name, in: range) ?? range.lowerBound)..<range.upperBound) { column in
        column.contents.hasSizes && ![.role(.section), .role(.description), .other].contains(column.heading.meaning)
      }
      if let place = (headed + likely).first { all[place].role = .size }
    }
    guard first(.description, in: range) == nil else { return }
    let headed = free(in: range) { $0.heading.meaning == .role(.description) }
    if let place = headed.first(where: { all[$0].heading.text.folded.contains("desc") }) ?? headed.first {
      all[place].role = .description
    } else if let name = first(.name, in: range), !isExported,
      let place = free(in: name..<range.upperBound, where: { $0.heading.saysNothing && $0.contents.hasSentences }).first
    {
      assume(place, is: .description, "descriptions")
    }
  }
}

extension MenuColumn {
  /// Whether its prices are what a larger size of the other column's costs, in nearly all rows that have both.
  fileprivate func isDearer(than other: MenuColumn) -> Bool {
    let pairs = contents.prices.compactMap { row, price in
      other.contents.prices[row].map { (less: $0.minorUnits, more: price.minorUnits) }
    }
    return !pairs.isEmpty && !contents.isCounting
      && pairs.count(where: { $0.less < $0.more && $0.more / 5 <= $0.less }) * 10 >= pairs.count * 8
  }
}

import Ordering

extension MenuRow {
  /// From a column that lists them, from a column for each, or from a tag such as `contains nuts` beside the mark.
  mutating func readAllergens(_ line: MenuLine, _ block: [MenuColumn]) {
    var found: [String] = []
    for (column, text) in line.texts(.allergens) {
      // Among codes, `N` is for nuts.
      let isCode = text.count == 1 && text.hasLetter && !column.heading.namesAllergen
      guard isCode || TypedAnswer(text) != .flag(false) else { continue }
      let (heading, isTick) = (column.heading, TypedAnswer(text) == .flag(true) || text.count == 1)
      if heading.namesAllergen {
        found.append(isTick ? heading.text : "\(heading.text) (\(text))")
      } else {
        found += text.listEntries.map { heading.text.folded.hasPrefix("may") ? "\(heading.text) \($0)" : $0 }
      }
    }
    for (column, text) in line.texts(.type) where column.heading.meaning == .role(.type) {
      let tags = text.listEntries.filter { DishMark(word: $0) == nil }
      let start = tags.firstIndex { $0.folded.hasPrefix("contain") || $0.folded.hasPrefix("may contain") } ?? tags.count
      found += tags[start...]
      if start > 0, DishMark(tags: text) != nil {
        warn(
          .description,
          "guests do not see \(tags[..<start].joined(separator: ", ").excerpt) of \(column.title): add it to the description"
        )
      }
    }
    if !found.isEmpty || block.contains(where: { $0.role == .allergens }) { allergens = found }
  }
}

extension ColumnHeading {
  /// `Tree nuts`, but not `Nut free`.
  var namesAllergen: Bool {
    let words = text.foldedWords
    return words.contains(where: Self.allergens.contains) && !words.contains(where: Self.absent.contains)
  }

  /// `Allergens`, but neither `Allergen free` nor `Description and allergens`.
  static func listsAllergens(_ words: [String]) -> Bool {
    if ["contains", "maycontain", "एलर्जी"].contains(words.joined()) { return true }
    let isShared =
      words.contains { $0.hasPrefix("desc") || $0 == "ingredients" }
      || words.count > 2 && ["item", "dish", "name"].contains(words[0])
    return !isShared && !words.contains(where: absent.contains)
      && words.contains { ["allerg", "alérg", "alerg"].contains(where: $0.hasPrefix) }
  }

  private static let absent = wordSet("free no non without friendly safe")

  private static let allergens = wordSet(
    """
    celery gluten wheat cereals crustacean crustaceans shellfish egg eggs fish lupin milk dairy lactose mollusc molluscs mustard
    nut nuts peanut peanuts sesame soy soya soybeans sulphites sulfites sulphur
    """)
}

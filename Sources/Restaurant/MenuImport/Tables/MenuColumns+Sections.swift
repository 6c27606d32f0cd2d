extension MenuColumns {
  /// Takes the column whose heading says so, or else the first that looks like it. If another could be meant, a warning
  /// names both.
  ///
  /// - Parameter excluded: the places of columns that cannot have sections.
  mutating func findSections(in range: Range<Int>, besides excluded: [Int]) {
    guard !isChosen(.section, in: range), let name = first(.name, in: range) else { return }
    // Numbers of sections are no titles.
    let headed = free(in: range) { $0.heading.meaning == .role(.section) && (isExported || !$0.contents.hasPrices) }
      .filter { !excluded.contains($0) }
    let likely = free(in: range) { !isExported && looksLikeSections($0, beside: all[name]) }
      .filter { !excluded.contains($0) }
    // A second column has parts of sections, or else a translation.
    for place in headed where all[place].heading.isAboutParts { all[place].role = .section }
    guard let taken = headed.first(where: { !all[$0].heading.isAboutParts }) ?? headed.first ?? likely.first else {
      return
    }
    all[taken].role = .section
    let others = (headed + likely).map { all[$0] }.filter { $0.role == .ignore && $0.contents.filled > 0 }
    if !others.isEmpty {
      let titles = others.map(\.title).joined(separator: " or ").excerpt
      warnings.append(MenuWarning(.columns, "the sections are from \(all[taken].title), not from \(titles)"))
    } else if headed.isEmpty, all[taken].heading.meaning != .role(.type),
      taken > name || all[taken].contents.hasTwoWords
    {
      assume(taken, is: .section, "sections")
    }
  }

  private func looksLikeSections(_ column: MenuColumn, beside names: MenuColumn) -> Bool {
    let contents = column.contents
    if column.heading.meaning == .role(.type) { return contents.hasTexts }
    guard column.heading.saysNothing || column.heading.isAboutNames, contents.hasTitles else { return false }
    if contents.filled * 10 >= rowCount * 9 { return contents.hasRepeats && contents.hasSeveralTexts }
    // Notes on single dishes are as rare as sections, but stand behind the names.
    return column.index < names.index
      || contents.isInCapitals && contents.filled > 1 && contents.first?.row == names.contents.first?.row ?? 0
  }
}

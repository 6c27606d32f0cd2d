import Foundation
import Ordering
import Spreadsheets
import Understanding

/// Reads the rows of one list of dishes, from the top. Rows without a price give the dishes below them their section
/// and the names of their sizes.
struct MenuRows {
  private(set) var rows: [MenuRow] = []
  private(set) var leftOut: [MenuFile.LeftOut] = []
  private(set) var warnings: [MenuWarning] = []

  private var context: MenuRow.Context
  private let lines: [MenuLine]
  /// The sheet's name, if several are read.
  private let sheet: String?
  /// The sheet's name as a section, if several are read.
  private let outer: MenuSection
  /// Those of the present menu, which are kept as they are written there.
  private let knownSections: Set<String>
  private let sectionColumn: MenuColumn?
  /// Those with a cell across several columns.
  private let mergedRows: Set<Int>
  private var section: MenuSection
  /// The text that the present section was read from.
  private var title: String?
  /// The section that rows such as `Veg` and `Non-veg` divide.
  private var divided: MenuSection?
  /// The dish whose sizes stand below it in place of names.
  private var dishOfSizes: String?
  /// Whether sections stand out from dishes without a price, and whether each dish has a second row with its description.
  private var hasStyledSections = false
  private var hasDescriptionRows = false
  /// Whether empty rows are rare between dishes, so that one may end a section.
  private var hasFewGaps = false

  private static let sums = wordSet("total subtotal grandtotal sum average")
  private static let aboutPrices = wordSet("price prices rate rates amounts currency")

  init(_ table: MenuTable, _ block: [MenuColumn], isOneOfSeveral: Bool, sections: Set<String>, _ currency: Currency) {
    // Titles can stand in a column that has nothing else.
    let columns = table.columns.withEmptyColumns(block, currency)
    context = MenuRow.Context(table: table, block: columns, currency: currency)
    sheet = isOneOfSeveral ? table.sheet.name : nil
    outer = sheet.map { MenuSection($0.excerpt) } ?? MenuSection()
    section = outer
    knownSections = sections
    mergedRows = Set(table.sheet.merged.filter { $0.columns.count > 1 }.map(\.rows.lowerBound))
    let titled = block.filter { $0.role == .section && ($0.contents.filled > 0 || table.columns.isExported) }
    sectionColumn = titled.first { !$0.heading.isAboutParts } ?? titled.first
    var lines: [MenuLine] = []
    for index in table.sheet.rows.indices.dropFirst(table.start) {
      let isAfterGap = index > (lines.last.map { $0.index + 1 } ?? table.start)
      if let line = MenuLine(index, of: table, columns, isAfterGap: isAfterGap, currency) { lines.append(line) }
    }
    self.lines = lines
    examineLoneRows()
    readHeadingRow()
    for place in lines.indices {
      switch lines[place].kind {
      case .alone(let text): readAlone(text, at: place)
      case .headings: readHeadings(lines[place])
      case .dish: readDish(lines[place])
      }
    }
  }

  private func place(_ index: Int, _ name: String) -> MenuPlace { MenuPlace(sheet: sheet, row: index + 1, name: name) }

  private mutating func leaveOut(_ index: Int, _ name: String, _ reason: String) {
    var name = name.excerpt
    _ = DishMark.remove(from: &name)
    leftOut.append(MenuFile.LeftOut(place(index, name), reason))
  }

  /// `All prices in AED`, above or below the dishes.
  private mutating func warnOfCurrency(in text: String, row index: Int) {
    guard text.isShort, text.foldedWords.contains(where: Self.aboutPrices.contains),
      let sign = CurrencySign(in: text, beside: context.currency), !sign.canMean(context.currency)
    else { return }
    let message = "the prices may be in \(sign.text), but the menu is in \(context.currency.code)"
    warnings.append(MenuWarning(.price, message, at: place(index, text.excerpt)))
  }

  // MARK: Sections

  private mutating func begin(_ text: String, in index: Int) {
    guard text != title else { return }
    title = text
    if text.folded == MenuColumns.noSection {
      section = MenuSection()
    } else if text.unicodeScalars.count > TextRule.name.maxLength {
      section = MenuSection()
      warnings.append(MenuWarning(.section, "it is too long for a section", at: place(index, text.excerpt)))
    } else if context.table.columns.isExported || context.table.till != nil || knownSections.contains(text) {
      section = MenuSection(text)
    } else if text.hasLetter || text.hasDigit {
      // `--- STARTERS: ---` is `Starters`.
      let name = text.singleSpaced.trimmingCharacters(in: CharacterSet(charactersIn: " :*=-_~#"))
      section = MenuSection(name.isInCapitals ? name.capitalized : name)
      if section.mark == nil, outer.mark != nil { section.mark = outer.divided(name).mark }
    }
  }

  /// Whether a row with a single text looks different from a dish whose price is missing.
  private func standsOut(_ place: Int) -> Bool {
    let line = lines[place]
    guard case .alone(let text) = line.kind else { return false }
    let next = lines.dropFirst(place + 1).first?[.name]
    return line.cells[0].column.role != .name || line.cells.count > 1 || text.hasSuffix(":")
      || line.isAfterGap && lines.dropFirst(place + 1).first?.isAfterGap == false
      || text.isInCapitals && next?.isInCapitals == false
      || mergedRows.contains(line.index)
  }

  private mutating func examineLoneRows() {
    let alone = lines.indices.filter { if case .alone = lines[$0].kind { true } else { false } }
    let styled = alone.count(where: standsOut)
    let dishes = lines.count(where: { $0.kind == .dish })
    hasFewGaps = lines.count(where: { $0.kind == .dish && $0.isAfterGap }) * 2 < dishes
    let belowDishes = alone.count(where: {
      $0 > 0 && lines[$0 - 1].kind == .dish && !lines[$0].isAfterGap && !isTitle($0)
    })
    hasDescriptionRows = belowDishes >= 3 && belowDishes * 10 >= dishes * 7 && sectionColumn == nil
    hasStyledSections =
      styled >= 2 && styled * 2 > alone.count
      || lines.count(where: { $0.kind == .headings && $0[.name] != nil }) > 2 && alone.count < 3
  }

  private func isTitle(_ place: Int) -> Bool {
    let text = lines[place].cells[0].text
    return text.isInCapitals || text.hasSuffix(":") || text.foldedWords.count < 3
  }

  private mutating func readAlone(_ text: String, at place: Int) {
    let line = lines[place]
    let role = line.cells[0].column.role
    let (before, next) = (place > 0 ? lines[place - 1] : nil, lines.dropFirst(place + 1).first)
    dishOfSizes = nil
    warnOfCurrency(in: text, row: line.index)
    if role == .section { return begin(text, in: line.index) }
    // Numbers of empty rows, and lines.
    guard text.hasLetter, role == .name || TypedAnswer(text) == nil else { return }
    if role == .description || hasDescriptionRows && !isTitle(place), !line.isAfterGap,
      let last = rows.indices.last, rows[last].place.row == line.index
    {
      rows[last].describe([rows[last].description, text].compactMap(\.self).joined(separator: " "))
      rows[last].hasDescriptionColumn = true
      return
    }
    if role == .name, next?.kind == .dish, next?[.name].map(SizeName.matches) == true, text.isShort {
      dishOfSizes = text
      return
    }
    let isNote = !text.isShort || text.foldedWords.count > 8 || text.hasPrefix("(")
    let isMark = text.utf8.count > 2 && DishMark(word: text) != nil
    if isMark, sectionColumn != nil || divided != nil || before != nil && before?.kind != .dish && title != nil {
      return divide(by: text)
    }
    let isFirst = rows.isEmpty && before?.kind != .dish
    let isSection =
      sectionColumn == nil && !isNote && next != nil && (isFirst || isMark || standsOut(place) || !hasStyledSections)
    guard isSection else {
      if next != nil, !isNote || Meat.named(in: text) != nil { doubtMark(below: line, text) }
      return leaveOut(line.index, text, "no price")
    }
    if case .alone(let above) = before?.kind, above == title, !isFirst || context.table.headingRow != nil, let before {
      leaveOut(before.index, above, "no price")
    }
    divided = nil
    begin(text, in: line.index)
    guard !isFirst, !isMark, !standsOut(place) else { return }
    let dishes = section.mark?.isVeg == true ? " of vegetarian dishes" : ""
    warnings.append(
      MenuWarning(.section, "it has no price, and was read as a section\(dishes)", at: self.place(line.index, text)))
  }

  /// A row without a price may be a title, unless each dish has its section beside it.
  private mutating func doubtMark(below line: MenuLine, _ text: String) {
    guard section.mark?.isVeg == true, DishMark(ofSection: text.excerpt)?.isVeg != true,
      sectionColumn?.contents.hasRepeats != true || Meat.named(in: text) != nil
    else { return }
    endMark(at: line.index, text)
  }

  /// Dishes are not vegetarian because of a section that may have ended above them.
  private mutating func endMark(at index: Int, _ text: String) {
    section.mark = nil
    let message = "another section may begin here, so the dishes from here on do not get the mark of the one above"
    warnings.append(MenuWarning(.section, message, at: place(index, text.excerpt)))
  }

  /// `Veg` below `Pizza` is `Pizza (Veg)`.
  private mutating func divide(by text: String) {
    let whole = divided ?? section
    let part = text.isInCapitals ? text.singleSpaced.capitalized : text.singleSpaced
    divided = whole
    section = whole.divided(part)
    section.name = whole.name.map { "\($0) (\(part))" } ?? part
    if sectionColumn == nil { title = nil }
  }

  // MARK: Headings

  /// The first section can stand where the heading of names would: `NOODLES, Price`.
  private mutating func readHeadingRow() {
    let table = context.table
    guard let name = context.block.first(where: { $0.role == .name }) else { return }
    for index in 0..<(table.headingRow ?? 0) {
      guard let line = MenuLine(index, of: table, context.block, isAfterGap: false, context.currency) else { continue }
      if case .alone(let text) = line.kind { warnOfCurrency(in: text, row: index) }
      if case .alone(let text) = line.kind, index + 1 == table.headingRow, repeatsHeadingsBelowTitles {
        begin(text, in: index)
      } else if line.kind == .dish, let name = line[.name], line[.price]?.hasDigit == true {
        leaveOut(index, name, "it stands above the headings")
      }
    }
    guard let row = table.headingRow, !name.heading.text.isEmpty, name.heading.meaning != .name(isPlain: true),
      sectionColumn == nil,
      table.columns.blocks.count > 1 || lines.contains(where: { $0.kind == .headings && $0[.name] != nil })
    else { return }
    begin(name.heading.text, in: row)
  }

  /// Whether each section has its title above its own headings. Then so has the first.
  private var repeatsHeadingsBelowTitles: Bool {
    zip(lines, lines.dropFirst()).contains { $0.kind != .dish && $0.kind != .headings && $1.kind == .headings }
  }

  private mutating func readHeadings(_ line: MenuLine) {
    let labels = line.texts(.price).compactMap { column, text -> (Int, String)? in
      let heading = ColumnHeading(text, context.currency)
      return heading.priceKind ?? .special >= .plain ? nil : heading.label.map { (column.index, $0) }
    }
    let isRepeated = line.texts(.price).allSatisfy { $0.text.folded == $0.column.heading.text.folded }
    context.sizes = isRepeated ? nil : Dictionary(labels) { first, _ in first }
    dishOfSizes = nil
    let titles = (line.texts(.section) + line.texts(.name)).filter { column, text in
      text != column.heading.text
        && ![.name(isPlain: true), .role(.section)].contains(ColumnHeading(text, context.currency).meaning)
    }
    guard let text = titles.first?.text else { return }
    let followsTitle = rows.last?.section != section && title != nil
    if DishMark(word: text) != nil, divided != nil || followsTitle { return divide(by: text) }
    divided = nil
    begin(text, in: line.index)
  }

  // MARK: Dishes

  private mutating func readDish(_ line: MenuLine) {
    if hasFewGaps, line.isAfterGap, line[.section] == nil, section.mark?.isVeg == true, rows.last?.section == section {
      endMark(at: line.index, line[.name] ?? "")
    }
    var own = section
    if let sectionColumn {
      let titles = line.texts(.section)
      if let text = titles.first(where: { $0.column.index == sectionColumn.index })?.text {
        if text != title { divided = nil }
        begin(text, in: line.index)
        own = section
      } else if sectionColumn.contents.hasRepeats, own.mark?.isVeg == true {
        // Where each dish has its section, an empty cell does not say that it is the one above.
        own.mark = nil
      }
      if let part = titles.first(where: { $0.column.index != sectionColumn.index }) {
        own = own.divided(part.text.excerpt)
      }
    }
    var (name, size): (String?, String?) = (line[.name], nil)
    if let dishOfSizes, name.map(SizeName.matches) == true {
      (name, size) = (dishOfSizes, name)
    } else {
      dishOfSizes = nil
    }
    let above = rows.last.flatMap { $0.place.row == line.index ? $0 : nil }
    let isMerged = line.texts(.name).contains {
      context.table.sheet.copies.contains(Sheet.Place(row: line.index, column: $0.column.index))
    }
    let continues = above != nil && (isMerged || name == nil && line[.size] != nil)
    do throws(MenuRow.Fault) {
      guard let name = name ?? (continues ? above?.name : nil) else {
        // A section beside the number of its row.
        if line[.price] == nil, line[.description] == nil { return }
        throw MenuRow.Fault("no name")
      }
      guard !context.table.sheet.hiddenRows.contains(line.index) else { throw MenuRow.Fault("the row is hidden") }
      guard line[.id] != nil || !name.isShort || !Self.sums.contains(name.foldedWords.joined()) else {
        throw MenuRow.Fault("it is a sum")
      }
      var row = try MenuRow(line, at: place(line.index, name), in: own, size: size, context)
      row.continuesAbove = continues
      rows.append(row)
      // A title can have a number beside it.
      if section.mark?.isVeg == true, line[.section] == nil, DishMark(ofSection: name.excerpt) == .nonVeg {
        endMark(at: line.index, name)
      }
    } catch {
      if sectionColumn == nil, line[.price] == nil, let name, isSection(name, line) {
        return begin(name, in: line.index)
      }
      if line[.price] == nil, line[.section] == nil, let name { doubtMark(below: line, name) }
      leaveOut(line.index, name ?? line.cells[0].text, error.reason)
    }
  }

  /// A title can have a note or a number beside it. A dish without a price is not taken for one unless it stands out.
  private func isSection(_ name: String, _ line: MenuLine) -> Bool {
    name.isInCapitals && line.texts(.name).first?.column.contents.isMostlyInCapitals == false
  }
}

extension MenuColumns {
  /// A list's columns, with those before and between them that have no heading and no cell beside another.
  fileprivate func withEmptyColumns(_ block: [MenuColumn], _ currency: Currency) -> [MenuColumn] {
    guard let first = block.first?.index, let last = block.last?.index else { return block }
    let used = Set(block.map(\.index))
    let empty = ((first == all.first?.index ? 0 : first)...last).filter { !used.contains($0) }.map { index in
      MenuColumn(index: index, heading: ColumnHeading("", currency), contents: ColumnContents(), isHidden: false)
    }
    return (block + empty).sorted { $0.index < $1.index }
  }
}

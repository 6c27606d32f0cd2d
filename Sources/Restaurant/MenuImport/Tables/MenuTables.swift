import Ordering
import RecordTypes
import Spreadsheets

/// The tables of a restaurant's file that have its menu.
struct MenuTables {
  /// In the order of the file; at least one.
  private(set) var read: [MenuTable] = []
  /// The one that the owner sees, and whose columns they choose.
  let main: MenuTable
  let isWorkbook: Bool
  private(set) var otherSheets: [Workbook.Unread] = []

  private static let advice = "a menu has a row for each dish, with columns such as: section, name, type, price"

  /// The cells of a workbook in which the menu is looked for. A large sheet counts as a tenth of them.
  private static let mostExamined = 30_000

  /// - Throws: if the file has no table.
  init(in file: [UInt8], _ choices: MenuChoices, _ currency: Currency) throws(RecordRejection) {
    switch try readable(try TableFile(file)) {
    case .workbook(let book): try self.init(book, choices, currency)
    case .text(let text): try self.init(text, choices, currency)
    }
  }

  // MARK: Texts

  private init(_ text: String, _ choices: MenuChoices, _ currency: Currency) throws(RecordRejection) {
    let rows = try readable(try TableText.rows(in: text) { TableTop($0, currency, choices.country).likeness })
    guard let sheet = Sheet(name: "", rows: rows).asTable(currency, choices.country) else {
      throw RecordRejection(.invalidField, "the file has no table with headings or prices: \(Self.advice)")
    }
    main = MenuTable(sheet, choices, currency)
    read = [main]
    isWorkbook = false
  }

  // MARK: Workbooks

  private init(_ book: Workbook, _ choices: MenuChoices, _ currency: Currency) throws(RecordRejection) {
    isWorkbook = true
    var unread = book.unread
    var tables: [MenuTable] = []
    let wanted = Set(choices.sheets.map(\.folded))
    var cells = 0
    for sheet in book.sheets {
      let isExamined = cells <= Self.mostExamined || wanted.contains(sheet.name.folded)
      cells += min(sheet.rows.reduce(0) { $0 + $1.count }, Self.mostExamined / 10)
      if !isExamined {
        unread.append((sheet: sheet.name, reason: "many large sheets are before it: choose it to read it"))
      } else if let sheet = sheet.asTable(currency, choices.country) {
        tables.append(MenuTable(sheet, MenuChoices(country: choices.country), currency))
      } else {
        unread.append((sheet: sheet.name, reason: "it has no table"))
      }
    }
    let names = Set(tables.map(\.sheet.name.folded))
    let missing = choices.sheets.first { !names.contains($0.folded) }
    let candidates = tables.indices.filter { wanted.isEmpty || wanted.contains(tables[$0].sheet.name.folded) }
    let ranks = tables.map { ($0.isClear && $0.dishCount > 0 ? 1 : 0, $0.dishCount, $0.columns.rowCount) }
    guard missing == nil, let best = candidates.max(by: { ranks[$0] < ranks[$1] }) else {
      let reasons = unread.map { "\($0.sheet): \($0.reason)" }.joined(separator: "; ")
      throw RecordRejection(
        .invalidField,
        "the workbook has no sheet \(missing.map { "\($0) " } ?? "")with a menu\(reasons.isEmpty ? "" : " (\(reasons))")"
      )
    }
    let chosen = Set(wanted.isEmpty ? Self.parts(of: tables, with: best) : candidates)
    let hasChoices = choices.headings != nil || !choices.columns.isEmpty
    func corrected(_ table: MenuTable) -> MenuTable {
      hasChoices && table.headings == tables[best].headings ? MenuTable(table.original, choices, currency) : table
    }
    main = corrected(tables[best])
    otherSheets = unread
    for (place, table) in tables.enumerated() {
      if chosen.contains(place) {
        read.append(place == best ? main : corrected(table))
      } else {
        let reason = table.dishCount > 0 ? "it seems to have a menu, too: choose it to read it" : "it has no prices"
        otherSheets.append((sheet: table.sheet.name, reason: reason))
      }
    }
  }

  /// Many workbooks have a sheet for each section. One that repeats dishes is another edition of the menu instead.
  private static func parts(of tables: [MenuTable], with best: Int) -> [Int] {
    guard tables.count > 1, tables[best].isClear, !tables[best].columns.isExported else { return [best] }
    var known = tables[best].names
    return tables.indices.filter { place in
      let table = tables[place]
      guard place != best else { return true }
      guard table.isClear, table.dishCount > 0,
        !table.columns.all.contains(where: { $0.role == .price && $0.heading.priceKind ?? .plain < .special })
          || table.headings == tables[best].headings
      else { return false }
      let names = table.names
      guard names.count(where: known.contains) * 3 < names.count else { return false }
      known.formUnion(names)
      return true
    }
  }
}

extension Sheet {
  /// Nil if it has no row with two cells. Lines such as `Dal ..... 120` are divided into name and price.
  fileprivate func asTable(_ currency: Currency, _ country: Country?) -> Sheet? {
    func isOfTable(_ row: [String]) -> Bool { row.count(where: { !$0.isBlank }) > 1 }
    if rows.contains(where: isOfTable) { return self }
    var sheet = self
    sheet.rows = rows.map { row in
      guard let line = row.last(where: { !$0.isBlank }), line.isShort else { return row.suffix(1) }
      var words = line.replacing("..", with: " ").split(whereSeparator: \.isWhitespace).map { String($0) }
      var price: [String] = []
      func isAroundPrice(_ word: String) -> Bool {
        !word.hasLetter && !word.hasDigit && !word.hasSuffix(")") || CurrencySign(word, beside: currency) != nil
      }
      while let last = words.last, isAroundPrice(last) || !price.contains(where: \.hasDigit) && last.hasDigit {
        price.insert(words.removeLast(), at: 0)
      }
      let text = price.filter { $0.hasDigit || CurrencySign($0, beside: currency) != nil }.joined(separator: " ")
      guard !words.isEmpty, PriceList.read(text, in: currency, country: country)?.isEmpty == false else {
        return [line]
      }
      return [words.joined(separator: " "), text]
    }
    // A few lines of any text end with a number.
    let lines = sheet.rows.count(where: { !$0.isEmpty })
    return sheet.rows.count(where: isOfTable) * 2 > max(lines, 2) ? sheet : nil
  }
}

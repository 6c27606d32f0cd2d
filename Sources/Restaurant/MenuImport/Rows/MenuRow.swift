import Ordering
import Spreadsheets
import Understanding

/// A dish as a file's row has it.
struct MenuRow {
  /// Why a row has no dish.
  struct Fault: Error {
    let reason: String
    init(_ reason: String) { self.reason = reason }
  }

  /// With the dish's name.
  var place: MenuPlace
  /// The name with its marks.
  let writtenName: String
  let section: MenuSection
  /// What the file says of this dish, in a column or in brackets.
  var mark: DishMark?
  /// Whether it says something that is not understood. Then nothing else gives the dish a mark.
  var isMarkUnclear = false
  var description: String?
  /// Its first short texts in columns that are not used, and the heading of its only price.
  var otherTexts: [String] = []
  var isAvailable: Bool?
  var isSpicy: Bool?
  var options: [Menu.Option]?
  var aliases: [String]?
  var allergens: [String]?
  var prices: [SizedPrice] = []
  /// Whether the row is for one size, and others of the dish may follow.
  var isOneSize = false
  /// Whether the row's name is merged with that of the row above.
  var continuesAbove = false
  /// The sign beside its price, if that is not of the menu's currency.
  var foreignSign: CurrencySign?
  var id: String?
  var isExported = false
  var hasDescriptionColumn = false
  var warnings: [MenuWarning] = []

  var name: String {
    get { place.name }
    set { place.name = newValue }
  }

  mutating func warn(_ code: MenuWarning.Code, _ message: String) { warnings.append(MenuWarning(code, message)) }
}

/// Reads the cells of a dish.
extension MenuRow {
  struct Context {
    let table: MenuTable
    let block: [MenuColumn]
    let currency: Currency
    /// The sizes of columns, where a row between the dishes has named them anew.
    var sizes: [Int: String]?
  }

  /// - Parameter size: the size, if the row has it in place of a name.
  init(_ line: MenuLine, at place: MenuPlace, in section: MenuSection, size: String?, _ context: Context) throws(Fault)
  {
    self.init(place: place, writtenName: place.name, section: section)
    guard name.utf8.count <= TextRule.name.maxLength * 8 else { throw Fault("the name is too long") }
    id = line[.id]
    isExported = context.table.columns.isExported
    hasDescriptionColumn = context.block.contains { $0.role == .description }
    describe(isExported ? line[.description] : (line[.description]?.withoutHTML).flatMap { $0.isEmpty ? nil : $0 })
    otherTexts = line.texts(.ignore).prefix(10).filter { !$0.column.isChosen && $0.text.isShort }.map(\.text)
    try readPrices(line, size: size ?? line[.size], context)
    readMark(line)
    readAllergens(line, context.block)
    readAvailability(line, context.block)
    if context.block.contains(where: { $0.role == .spicy }) {
      isSpicy = line[.spicy].map { TypedAnswer($0) != .flag(false) } ?? false
    }
    if context.block.contains(where: { $0.role == .aliases }) {
      aliases = (line[.aliases] ?? "").listEntries
    }
    guard context.block.contains(where: { $0.role == .options }) else { return }
    do throws(OptionList.Unclear) {
      options = try OptionList.read(line[.options] ?? "", in: context.currency, country: context.table.country)
    } catch {
      throw Fault("the option \(error.option.excerpt) has no clear price")
    }
  }

  mutating func describe(_ text: String?) {
    description = text
    let most = TextRule.note.maxLength
    guard let text, text.unicodeScalars.count > most else { return }
    description = String(String.UnicodeScalarView(text.unicodeScalars.prefix(most - 1))) + "…"
    warn(.description, "its description was shortened to \(most) characters")
  }

  // MARK: Prices

  private mutating func readPrices(_ line: MenuLine, size: String?, _ context: Context) throws(Fault) {
    let (sheet, currency, country) = (context.table.sheet, context.currency, context.table.country)
    let cells = line.texts(.price)
    guard cells.count <= Menu.maxSizes else { throw Fault("it has more than \(Menu.maxSizes) prices") }
    let code = line.cells.first { $0.column.heading.meaning == .currency }?.text
    for (column, text) in cells {
      let place = Sheet.Place(row: line.index, column: column.index)
      let shown = sheet.rounded[place]
      let isMinor = column.heading.isInMinorUnits && !isExported
      let unit = isMinor ? Currency(code: currency.code, minorDigits: 0) : currency
      guard var found = PriceList.read(shown ?? text, in: unit, country: country) else {
        throw Fault("the price \(text.excerpt) is not clear")
      }
      if let shown { warn(.price, "the sheet shows the price \(text.excerpt) rounded to \(shown), which was taken") }
      let label = context.sizes.map { $0[column.index] } ?? column.size
      if found.isEmpty, cells.count > 1 { warn(.price, "\(text.excerpt) in \(column.title) is no price") }
      if found.count == 1, found[0].size == nil {
        found[0].size = label.flatMap { isExported || SizeName.list(in: $0).isEmpty ? $0 : nil }
      } else if found.allSatisfy({ $0.size == nil }), !found.isEmpty {
        nameSizes(&found, from: [size, label, column.heading.label, description])
      }
      if found.count > 1, cells.count > 1, let label {
        found = found.map { price in SizedPrice(size: price.size.map { "\(label), \($0)" }, price: price.price) }
      }
      prices += found
      let sign = [text, sheet.currencySigns[place], code, isExported ? nil : column.heading.text].lazy
        .compactMap { $0.flatMap { CurrencySign(in: $0, beside: currency) } }.first
      if let sign, !sign.canMean(currency) { foreignSign = sign }
    }
    guard !prices.isEmpty else { throw Fault("no price") }
    if !isExported, prices.contains(where: { $0.price > .zero }) {
      // Programs write 0 for a size that a dish does not have.
      if prices.contains(where: { $0.price == .zero }) { warn(.sizes, "a size with the price 0 was left out") }
      prices.removeAll { $0.price == .zero }
    }
    if prices.count > 1 { return settlePriceBesideSizes() }
    if let size {
      prices[0].size = SizeName.tidy(size.excerpt)
      isOneSize = true
    } else if !isExported, TypedPrice(cells[0].text, in: currency, country: country).amount != nil || cells.count > 1 {
      // A dish with one price in a table with sizes has no size.
      guard let heading = prices[0].size, DishMark(word: heading) == nil else { return }
      otherTexts.append(heading)
      prices[0].size = nil
    }
  }

  /// Names the prices of `110/229` by a list of as many sizes, in one of these texts, the name or the section.
  private mutating func nameSizes(_ found: inout [SizedPrice], from texts: [String?]) {
    var names = (texts.map { SizeName.list(in: $0 ?? "") }).first { $0.count == found.count }
    if names == nil, name.alternatives.count == found.count {
      names = name.alternatives
      warn(.sizes, "its prices were taken as those of \(name.alternatives.joined(separator: " and of "))")
    }
    if names == nil {
      name.removeBrackets { [count = found.count] inside in
        guard names == nil, inside.alternatives.count == count else { return false }
        names = inside.alternatives.map(SizeName.tidy)
        return true
      }
    }
    if names == nil, section.sizes.count == found.count { names = section.sizes }
    for (place, name) in (names ?? []).enumerated() { found[place].size = name }
  }

  /// `Price` beside `Half` and `Full` repeats one of them, or is a size without a name.
  private mutating func settlePriceBesideSizes() {
    let sized = prices.filter { $0.size != nil }
    guard !sized.isEmpty, sized.count == prices.count - 1, let place = prices.firstIndex(where: { $0.size == nil })
    else { return }
    if sized.contains(where: { $0.price == prices[place].price }) {
      prices = sized
    } else if isExported {
      prices = sized
      warn(.price, "it has sizes, so the column Price is not used")
    } else {
      let name = sized.contains { $0.size?.folded == "half" } && sized.count == 1 ? "Full" : "Regular"
      guard !sized.contains(where: { $0.size == name }) else { return }
      prices[place].size = name
      warn(.sizes, "the price without a size was called \(name)")
    }
  }

  // MARK: Marks

  private mutating func readMark(_ line: MenuLine) {
    // In the name of a dish that was exported, brackets are a part of it.
    var marks = id == nil ? DishMark.remove(from: &place.name) : []
    for (column, text) in line.cells where column.role == .type || column.role == .veg {
      let ofYes = column.role == .veg ? .veg : column.heading.markOfYes
      if let mark = DishMark(tags: text) {
        marks.append(mark)
      } else if let ofYes, case .flag(let isYes) = TypedAnswer(text) {
        // A dish that is not vegan, or has no egg, can be anything else.
        marks += isYes ? [ofYes] : ofYes == .veg ? [.nonVeg] : ofYes == .nonVeg ? [.veg] : []
      } else if column.isChosen || !Self.saysNothingOfMarks(text, below: column.heading) {
        isMarkUnclear = true
        warn(.mark, "\(text.excerpt) in \(column.title) is neither veg nor non-veg")
      }
    }
    let hasEgg = line.texts(.allergens).contains {
      $0.column.heading.markOfYes == .egg && TypedAnswer($0.text) != .flag(false)
    }
    if hasEgg, marks.contains(where: \.isVeg) { marks.append(.egg) }
    guard let first = marks.first else { return }
    if !marks.contains(.vegan), !isExported { warnOfAmbiguousVegan(line) }
    mark = marks.reduce(first) { $0?.joined(with: $1) }
    guard mark == nil || isMarkUnclear && mark?.isVeg == true else { return }
    if mark == nil { warn(.mark, "the file marks it as \(marks.map(\.rawValue).joined(separator: " and as "))") }
    (mark, isMarkUnclear) = (nil, true)
  }

  /// `VG` means vegan on some menus, and vegetarian on others.
  private mutating func warnOfAmbiguousVegan(_ line: MenuLine) {
    let words = ([writtenName] + line.texts(.type).map(\.text)).flatMap(\.foldedWords)
    guard let sign = words.first(where: ["vg", "ve"].contains) else { return }
    warn(.mark, "\(sign.uppercased()) was read as vegetarian: mark the dish as vegan if that is meant")
  }

  /// A column of descriptions or sections may be mostly marks, and have "Snacks" between them.
  private static func saysNothingOfMarks(_ text: String, below heading: ColumnHeading) -> Bool {
    heading.meaning == .role(.description)
      || heading.meaning == .role(.section) && Meat.named(in: text) == nil && !text.folded.contains("veg")
  }

  // MARK: Availability

  private mutating func readAvailability(_ line: MenuLine, _ block: [MenuColumn]) {
    var answers: [Bool] = []
    for (column, text) in line.cells {
      switch (column.role, column.role == .name || column.role == .id ? nil : TypedAnswer(text)) {
      case (.available, .available(let isAvailable)), (.soldOut, .available(let isAvailable)),
        (.available, .flag(let isAvailable)):
        answers.append(isAvailable)
      case (.soldOut, .flag(let isSoldOut)): answers.append(!isSoldOut)
      // The number in stock.
      case (.available, nil) where Double(text).map { $0 > 0 && $0.isFinite } == true: answers.append(true)
      case (.available, nil), (.soldOut, nil):
        warn(.availability, "\(text.excerpt) in \(column.title) is not understood: see whether the dish is available")
      case (.ignore, .available(false)) where !column.isChosen, (.description, .available(false)) where !isExported:
        answers.append(false)
      default: break
      }
    }
    if id == nil {
      place.name.removeBrackets { inside in
        guard TypedAnswer(inside) == .available(false) else { return false }
        answers.append(false)
        return true
      }
    }
    if !answers.isEmpty { isAvailable = !answers.contains(false) }
    if answers.isEmpty, !isExported,
      let text = ([name, description ?? ""] + otherTexts).first(where: TypedAnswer.mentionsSoldOut)
    {
      warn(.availability, "it says \(text.excerpt): see whether the dish is available")
    }
    // Where available dishes are ticked, an empty cell may mean no.
    guard line[.available] == nil, answers.isEmpty,
      let column = block.first(where: { $0.role == .available && $0.contents.hasOnlyYes })
    else { return }
    warn(.availability, "\(column.title) is empty, and says yes of others: see whether the dish is available")
  }
}

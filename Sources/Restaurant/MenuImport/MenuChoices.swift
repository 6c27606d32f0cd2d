package import Ordering
package import RecordTypes
import Spreadsheets

/// What a column of a menu's file has.
package enum ColumnRole: String, CaseIterable, Sendable {
  case name
  /// Several columns of prices are sizes.
  case price
  /// The size that the row's price is for.
  case size
  case section
  case description
  /// Marks, such as `veg` and `non-veg`.
  case type
  /// Yes for a vegetarian dish, no for another.
  case veg
  case available
  /// Yes for a dish that is not available.
  case soldOut = "sold-out"
  case spicy
  case options
  case aliases
  /// A list, or yes for the one that the heading names.
  case allergens
  case id
  case ignore
}

/// What the owner says about a menu's file, where it does not say it itself or was misunderstood.
package struct MenuChoices: Sendable {
  /// The sheets to read; none for those that have the menu.
  var sheets: [String] = []
  /// The row of headings, from 1; 0 if there is none.
  var headings: Int?
  /// By column, from 0, with the size's name for a column of prices.
  var columns: [Int: (role: ColumnRole, size: String?)] = [:]
  /// The mark of dishes that have no other.
  var unmarked: DishMark?
  /// By folded name.
  var sectionMarks: [String: DishMark] = [:]
  var dishMarks: [String: DishMark] = [:]
  /// Names for sizes that have none, by their number.
  var sizes: [Int: [String]] = [:]
  /// Whether numbers with another currency's sign count as amounts of the menu's.
  var ignoresCurrency = false
  /// Where the prices were typed.
  let country: Country?

  package init(country: Country? = nil) { self.country = country }

  /// - Parameter values: the values of a query's parameter.
  /// - Throws: `invalid_field`.
  package init(ignoresCurrency: Bool = false, country: Country? = nil, _ values: (String) -> [String])
    throws(RecordRejection)
  {
    self.country = country
    func list(_ name: String) throws(RecordRejection) -> [String] {
      let all = values(name).filter { !$0.isEmpty }
      guard all.count <= Menu.maxDishes, all.allSatisfy({ $0.utf8.count <= 1000 }) else {
        throw RecordRejection(.limitExceeded, "\(name) must have at most \(Menu.maxDishes) values of 1000 bytes")
      }
      return all
    }
    self.ignoresCurrency = ignoresCurrency
    sheets = try list("sheet")
    if let text = try list("unmarked").first {
      unmarked = try Self.word(text, "unmarked") == DishType.veg ? .veg : .nonVeg
    }
    if let text = try list("headings").first {
      guard let row = Int(text), 0...Sheet.maxRows ~= row else {
        throw RecordRejection(.invalidField, "headings must be the number of a row, or 0 if the file has none")
      }
      headings = row
    }
    for text in try list("column") { try chooseColumn(text) }
    sectionMarks = try Self.marks(try list("section"), "section")
    dishMarks = try Self.marks(try list("dish"), "dish")
    for text in try list("sizes") {
      let names = text.split(separator: ",").map { String($0).singleSpaced }
      guard 2...Menu.maxSizes ~= Set(names.map(\.folded)).count, Set(names.map(\.folded)).count == names.count else {
        throw RecordRejection(.invalidField, "sizes must be 2 to \(Menu.maxSizes) different names, such as Half,Full")
      }
      for name in names { try TextRule.name.require(name, "sizes") }
      sizes[names.count] = names
    }
  }

  /// `B:name`, `D:price:Half`.
  private mutating func chooseColumn(_ text: String) throws(RecordRejection) {
    let parts = text.split(separator: ":", maxSplits: 2).map { String($0).trimmed }
    guard parts.count > 1,
      let column = (0..<MenuColumns.most).first(where: { MenuColumn.letter($0) == parts[0].uppercased() })
    else {
      throw RecordRejection(.invalidField, "column must be a column's letter and what it has, such as B:name")
    }
    let role: ColumnRole = try Self.word(parts[1], "what column \(parts[0]) has")
    let size = parts.dropFirst(2).first
    if let size {
      guard role == .price else { throw RecordRejection(.invalidField, "only a column of prices has a size's name") }
      try TextRule.name.require(size, "the size of column \(parts[0])")
    }
    columns[column] = (role, size)
  }

  /// `Starters:veg`. A name may have colons, too.
  private static func marks(_ texts: [String], _ field: String) throws(RecordRejection) -> [String: DishMark] {
    var marks: [String: DishMark] = [:]
    for text in texts {
      guard let colon = text.lastIndex(of: ":") else {
        throw RecordRejection(.invalidField, "\(field) must be a name and a mark, such as Dal:veg")
      }
      marks[String(text[..<colon]).folded] =
        try word(String(text[colon...].dropFirst()), "the mark of a \(field)") as DishMark
    }
    return marks
  }

  private static func word<Word: RawRepresentable<String> & CaseIterable>(
    _ text: String, _ field: String
  ) throws(RecordRejection) -> Word {
    guard let word = Word(typed: text) else {
      let words = Word.allCases.map(\.rawValue).joined(separator: ", ")
      throw RecordRejection(.invalidField, "\(field) must be one of \(words)")
    }
    return word
  }
}

/// What a statement for records does, as far as its text shows it. In doubt it is taken to use more tables.
struct SQLOutline: Equatable {
  enum Kind: Equatable {
    case read
    /// An `INSERT`, `UPDATE` or `DELETE` of one table.
    case write(table: String, returnsRows: Bool)
    /// It may read and change anything.
    case other
  }

  /// An `INSERT` whose values are its parameters in order. Several of them can be one statement.
  struct PlainInsert: Equatable {
    let columns: [String]
    /// Empty, or `ON CONFLICT … DO NOTHING`.
    let ending: String
  }

  let kind: Kind
  /// Includes all tables that it reads or changes.
  let tables: Set<String>
  let plainInsert: PlainInsert?

  init(_ sql: String) {
    let words = Self.words(of: sql)
    var tables = Self.sources(in: words)
    // Where the table's name is, after the verb.
    let tablePlaces = ["INSERT": 2, "DELETE": 2, "UPDATE": 1]
    if let place = tablePlaces[words.first ?? ""], place < words.count {
      kind = .write(table: words[place], returnsRows: words.contains("RETURNING"))
      tables.insert(words[place])
    } else {
      let isQuery = words.first == "WITH" ? !words.contains { tablePlaces[$0] != nil } : words.first == "SELECT"
      kind = isQuery ? .read : .other
    }
    self.tables = tables
    plainInsert = Self.plainInsert(words)
  }

  /// The statement with `offset` added to the numbers of its parameters.
  static func shifting(_ sql: String, by offset: Int) -> String {
    let parts = sql.split(separator: "$", omittingEmptySubsequences: false)
    return parts.dropFirst().reduce(into: String(parts[0])) { text, part in
      let digits = part.prefix { $0.isASCII && $0.isNumber }
      text += "$\((Int(digits) ?? 0) + offset)\(part.dropFirst(digits.count))"
    }
  }

  /// Names, parameters and single signs. A quoted text is one `'`.
  private static func words(of sql: String) -> [String] {
    var words: [String] = []
    var rest = sql.utf8[...]
    func isOfWord(_ byte: UInt8) -> Bool {
      0x61...0x7A ~= byte | 0x20 || 0x30...0x39 ~= byte || byte == UInt8(ascii: "_") || byte == UInt8(ascii: "$")
    }
    while let first = rest.first {
      let word = isOfWord(first) ? rest.prefix(while: isOfWord) : rest.prefix(1)
      rest = rest[word.endIndex...]
      if first == UInt8(ascii: "'") { rest = rest.drop { $0 != first }.dropFirst() }
      if first > 0x20 { words.append(String(decoding: word, as: UTF8.self)) }
    }
    return words
  }

  /// All words of `FROM` clauses.
  private static func sources(in words: [String]) -> Set<String> {
    var found: Set<String> = []
    // One for each open parenthesis.
    var isInClause = [false]
    for word in words {
      let depth = isInClause.count - 1
      switch word {
      case "(": isInClause.append(isInClause[depth])
      case ")": if depth > 0 { isInClause.removeLast() }
      case "FROM", "from", "USING": isInClause[depth] = true
      case "SELECT", "WHERE", "GROUP", "ORDER", "LIMIT", "RETURNING": isInClause[depth] = false
      default: if isInClause[depth] { found.insert(word) }
      }
    }
    return found
  }

  private static func plainInsert(_ words: [String]) -> PlainInsert? {
    guard words.starts(with: ["INSERT", "INTO"]), words.count > 5, words[3] == "(",
      let end = words.firstIndex(of: ")"), end > 4
    else { return nil }
    let columns = words[4..<end].filter { $0 != "," }
    let values = ["VALUES", "("] + (1...columns.count).map { ["$\($0)"] }.joined(separator: [","]) + [")"]
    guard words[(end + 1)...].starts(with: values) else { return nil }
    let ending = words[(end + 1 + values.count)...]
    guard ending.isEmpty || ending.suffix(2) == ["DO", "NOTHING"] && !ending.contains("WHERE") else { return nil }
    return PlainInsert(columns: columns, ending: ending.joined(separator: " "))
  }
}

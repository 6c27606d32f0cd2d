/// A guest's postal code or district, for comparing it with the entries of delivery areas.
///
/// Page/shared/address.js has the same rule, and Tests/Support/postal-codes.json the cases of both.
struct PostalCode {
  private let code: String
  /// The larger units that the code's format names, as they are listed: `NG`, `NG1` and `NG1 5` for `NG1 5DJ`.
  private let units: [String]
  /// Its districts differ in length, so a prefix alone would put NG15 into NG1.
  private let isBritish: Bool

  /// The length of the first part of ZIP+4, and of Canadian and Dutch codes.
  private static let heads = ["999999999": 5, "A9A9A9": 3, "9999AA": 4]
  private static let britishDistricts: Set = ["A9", "A99", "A9A", "AA9", "AA99", "AA9A"]

  init(_ text: String) {
    let code = Self.plain(text)
    let shape = Self.shape(of: code)
    self.code = code
    isBritish = shape.hasSuffix("9AA") && Self.britishDistricts.contains(String(shape.dropLast(3)))
    if isBritish {
      let (district, inward) = (code.dropLast(3), code.suffix(3))
      let numbered = district.last?.isLetter == true ? district.dropLast() : district
      units =
        [district.prefix(while: \.isLetter), numbered, district].map { String($0) }
        + [1, 2].map { "\(district) \(inward.prefix($0))" }
    } else {
      units = Self.heads[shape].map { [String(code.prefix($0))] } ?? []
    }
  }

  /// How closely an entry describes the code; nil if it does not contain it.
  func specificity(of entry: String) -> Int? {
    let words = Self.words(of: entry)
    let plain = words.joined()
    if plain == code { return .max }
    if units.contains(words.joined(separator: " ")) || entry.hasSuffix("*") && !isBritish && code.hasPrefix(plain) {
      return 2 * plain.count
    }
    let ends = entry.split { "-–".contains($0) }.map { Self.plain(String($0)) }.sorted()
    guard ends.count == 2, ends[0].count == ends[1].count, Self.isNumber(plain),
      let number = ([code] + units).first(where: { $0.count == ends[0].count && Self.isNumber($0) }),
      (ends[0]...ends[1]).contains(number)
    else { return nil }
    // A range is narrower than the prefix that its ends share.
    return 2 * zip(ends[0], ends[1]).prefix { $0 == $1 }.count + 1
  }

  /// The same for two ways to write one entry; empty if it has neither digits nor letters.
  static func key(of entry: String) -> String {
    let words = words(of: entry)
    let isSector = words.count == 2 && britishDistricts.contains(shape(of: words[0])) && words[1].count == 1
    return words.joined(separator: isSector ? " " : "")
  }

  /// Without what people write in different ways: punctuation, small letters, and the script of digits.
  private static func words(of text: String) -> [String] {
    text.split { !$0.isLetter && !$0.isNumber }.map { word in
      word.map { $0.wholeNumberValue.map { String($0) } ?? $0.uppercased() }.joined()
    }
  }

  private static func plain(_ text: String) -> String { words(of: text).joined() }

  private static func shape(of code: String) -> String { String(code.map { $0.isNumber ? "9" : "A" }) }

  private static func isNumber(_ code: String) -> Bool { code.allSatisfy(\.isNumber) }
}

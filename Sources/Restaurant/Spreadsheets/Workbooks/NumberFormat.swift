import Foundation

/// How a sheet shows numbers, as far as that changes their meaning (ECMA-376 part 1, section 18.8.31).
struct NumberFormat: Equatable {
  /// Excel turns `1/2` into a date, which would be a price of 46024.
  private(set) var isDate = false
  private(set) var isPercent = false
  /// Nil if it shows as many as a number has.
  private(set) var decimals: Int?
  private(set) var currencySign: String?

  static let general = NumberFormat()
}

extension NumberFormat {
  /// A format that workbooks do not define. Those of money show the currency of the reader's computer, so they say
  /// nothing about the file's.
  init(builtIn id: Int) {
    switch id {
    case 1, 3, 5, 6, 37, 38, 41, 42: self.init(decimals: 0)
    case 2, 4, 7, 8, 39, 40, 43, 44: self.init(decimals: 2)
    case 9, 10: self.init(isPercent: true)
    // With those of East Asian languages.
    case 14...22, 27...36, 45...47, 50...58: self.init(isDate: true)
    default: self.init()
    }
  }

  /// Reads a code such as `[$₹-4009] #,##0.00;[Red]-0` up to its first semicolon: the part for positive numbers.
  init(code: String) {
    var rest = code.unicodeScalars[...]
    func text(before end: Unicode.Scalar) -> Substring.UnicodeScalarView {
      let text = rest.prefix { $0 != end }
      rest = rest[text.endIndex...].dropFirst()
      return text
    }
    var (pattern, literal) = (String.UnicodeScalarView(), String.UnicodeScalarView())
    var sign = ""
    while let scalar = rest.popFirst(), scalar != ";" {
      switch scalar {
      case "\"": literal.append(contentsOf: text(before: "\""))
      case "\\": if let next = rest.popFirst() { literal.append(next) }
      // Space of a character's width, and a character that fills the cell.
      case "_", "*": rest = rest.dropFirst()
      case "[":
        // Also colours and conditions. After the hyphen is a language.
        let inside = text(before: "]")
        if inside.first == "$" { sign = String(Substring(inside.dropFirst().prefix { $0 != "-" })) }
      case _ where scalar.properties.generalCategory == .currencySymbol: literal.append(scalar)
      default: pattern.append(scalar)
      }
    }
    let digits = String(pattern).lowercased()
    let isDate = digits.contains { "dmyhs".contains($0) }
    // Not the general format, fractions or powers of ten.
    let isFixed = !isDate && digits.contains { "0#".contains($0) } && !digits.contains { "e/".contains($0) }
    self.init(
      isDate: isDate, isPercent: digits.contains { $0 == "%" },
      decimals: isFixed ? digits.drop { $0 != "." }.count(where: { "0#?".contains($0) }) : nil,
      currencySign: sign.isEmpty ? Self.currency(in: String(literal)) : String(sign.prefix(Self.longestSign)))
  }

  private static let longestSign = 8
  private static let codes = Set(Locale.commonISOCurrencyCodes)

  /// The text around a number, unless it is something else, such as a weight.
  private static func currency(in literal: String) -> String? {
    let text = String(literal.filter { !$0.isWhitespace && !"(),/-".contains($0) }.prefix(longestSign))
    let word = text.filter { $0 != "." }.uppercased()
    return text.contains(where: \.isCurrencySymbol) || ["RS", "RE", "रु", "रू"].contains(word) || codes.contains(word)
      ? text : nil
  }

  /// What the format shows of a number, if that is another number.
  func rounding(_ number: Double) -> String? {
    guard let decimals, decimals < 15 else { return nil }
    let scale = pow(10, Double(decimals))
    // With the 15 digits that Excel computes with: 1.005 becomes 1.01.
    guard let scaled = Double(CellReader.text(of: number * scale)), scaled.isFinite, scaled != scaled.rounded() else {
      return nil
    }
    return CellReader.text(of: scaled.rounded() / scale)
  }
}

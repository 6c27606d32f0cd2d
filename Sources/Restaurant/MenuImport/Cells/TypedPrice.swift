import JSONText
package import Ordering

/// A price as menus have it: `₹195`, `265.0`, `40/-`, `Rs. 1,099`.
package enum TypedPrice: Equatable {
  /// There is no number: `as per size`.
  case missing
  /// There is more than a number, or one that can be read in two ways: `1.099` may be thousand or one.
  case unclear
  case amount(Money)

  /// The sign of any currency is skipped: see `CurrencySign`.
  package init(_ text: String, in currency: Currency, country: Country? = nil) {
    guard text.hasDigit else {
      self = .missing
      return
    }
    self = .unclear
    guard text.isShort else { return }
    // Nearly all are plain digits.
    if text.utf8.allSatisfy({ 0x30...0x39 ~= $0 }), let number = Int64(text) {
      let units = DecimalNumber(significand: number, exponent: 0).scaled(byDigits: currency.minorDigits)
      if let units { self = .amount(Money(minorUnits: units)) }
      return
    }
    let text = String(text.folded.map(\.latinDigit))
    guard let first = text.firstIndex(where: \.isNumber), let last = text.lastIndex(where: \.isNumber) else { return }
    let (before, digits, after) = (text[..<first], text[first...last], text[last...].dropFirst())
    // `?` is what remains of `₹` in a file that was saved in an old encoding.
    let signs = [before.filter { !". ?".contains($0) }, after.filter { !"., ?/-=*".contains($0) }]
      .map { $0.replacing("mrp", with: "").replacing("only", with: "") }
    guard signs.allSatisfy({ $0.isEmpty || CurrencySign($0, beside: currency) != nil }),
      // `.50` is not 50, but `Rs.50` is.
      !before.hasSuffix(".") || before.dropLast().last?.isLetter == true,
      digits.allSatisfy({ $0.isASCII && $0.isNumber || ".,' ".contains($0) }),
      let units = Self.number(digits, in: currency, country)?.scaled(byDigits: currency.minorDigits)
    else { return }
    self = .amount(Money(minorUnits: units))
  }

  var amount: Money? { if case .amount(let amount) = self { amount } else { nil } }

  /// The price as digits. Three decimals get a fourth, so that no spreadsheet reads `1.250` as a thousand.
  static func text(of price: Money, in currency: Currency) -> String {
    var writer = JSONWriter()
    writer.decimal(units: price.minorUnits, digits: currency.minorDigits)
    let text = String(decoding: writer.bytes, as: UTF8.self)
    return text.split(separator: ".").dropFirst().first?.count == 3 ? text + "0" : text
  }

  /// In these currencies `3.500` is how thousands are written, and a usual price.
  private static let groupedByPoints: Set = ["ARS", "CLP", "COP", "IDR", "TRY", "VND"]

  /// - Parameter text: digits, separated by commas, points, apostrophes or blanks.
  private static func number(_ text: Substring, in currency: Currency, _ country: Country?) -> DecimalNumber? {
    let minorDigits = currency.minorDigits
    var groups = text.split(omittingEmptySubsequences: false) { !$0.isNumber }
    let marks = text.filter { !$0.isNumber }
    var fraction: Substring = ""
    if let last = marks.last, ",.".contains(last), marks.count(where: { $0 == last }) == 1 {
      // Where amounts have three decimals, `1.250` is how every price is written.
      let isSingle = marks.count == 1 && groups.last?.count == 3 && !(last == "." && minorDigits == 3)
      let byPoints = country?.groupsByPoints == true
      let marksThousands =
        last == "," ? !byPoints : byPoints && groups[0] != "0" || groupedByPoints.contains(currency.code)
      if isSingle, !marksThousands || minorDigits == 3 { return nil }
      if !isSingle { fraction = groups.removeLast() }
    }
    // Thousands, or as in India: 1,00,000.
    guard let first = groups.first, let last = groups.last, !first.isEmpty,
      groups.count == 1 || first.count <= 3 && last.count == 3 && groups.dropFirst().allSatisfy({ 2...3 ~= $0.count })
    else { return nil }
    return Int64(groups.joined() + fraction).map { DecimalNumber(significand: $0, exponent: -fraction.count) }
  }
}

extension Character {
  /// A decimal digit of any script as one from 0 to 9; other characters unchanged.
  fileprivate var latinDigit: Character {
    guard let scalar = unicodeScalars.first, scalar.properties.generalCategory == .decimalNumber,
      let digit = wholeNumberValue
    else { return self }
    return Character("\(digit)")
  }
}

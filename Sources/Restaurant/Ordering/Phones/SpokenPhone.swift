/// Understands a phone number as people say, type or copy it, and as speech recognition writes it: `98765 43210`, `+91
/// 98765 43210`, `nine eight double seven …`.
///
/// Digits of all scripts are accepted one by one, as figures or words. `double` and `triple` repeat the next digit.
/// Blanks, dashes and invisible characters are ignored. Words for larger numbers (`ninety`, `million`) are refused,
/// because `ninety eight` may be 98 or 908.
///
/// A text that `PhoneNumber` accepts is accepted here. It gives the same number, unless its ten digits begin with the
/// country's calling code (`PhoneRule.otherForm`).
public enum SpokenPhone {
  private static let maxBytes = 400

  private static let digits: [String: Character] = [
    "zero": "0", "oh": "0", "o": "0", "nought": "0", "naught": "0", "nil": "0", "one": "1", "two": "2", "three": "3",
    "four": "4", "five": "5", "six": "6", "seven": "7", "eight": "8", "nine": "9",
  ]

  private static let repetitions: [String: Int] = ["double": 2, "triple": 3, "treble": 3, "quadruple": 4]

  private static let largeNumbers: Set<String> = [
    "ten", "eleven", "twelve", "thirteen", "fourteen", "fifteen", "sixteen", "seventeen", "eighteen", "nineteen",
    "twenty", "thirty", "forty", "fourty", "fifty", "sixty", "seventy", "eighty", "ninety", "hundred", "thousand",
    "lakh", "lakhs", "lac", "crore", "crores", "million", "millions", "billion", "billions",
  ]

  /// The country code that may be before the ten digits.
  fileprivate static let countryCode = "91"

  public static func read(_ text: String, rule: PhoneRule) throws(SpokenPhoneFault) -> PhoneNumber {
    if let number = PhoneNumber(unambiguous: text, form: rule.form) { return number }
    guard text.utf8.count <= maxBytes else { throw .tooLong }
    guard !text.utf8.contains(0) else { throw .unknownWord }
    var number = try dialled(text)
    if let known = rule.number(dialled: number) { return known }
    // The prefix for international calls in most countries.
    if number.hasPrefix("00"), rule.form == .e164 || number.count > 11 {
      number = "+" + number.dropFirst(2)
      if let known = rule.number(dialled: number) { return known }
    }
    do throws(SpokenPhoneFault) {
      return try read(dialled: number, as: rule.form)
    } catch {
      throw rule.country == nil || number.isEmpty ? error : .impossible
    }
  }

  /// What is accepted in any country, and without one.
  private static func read(dialled: String, as form: PhoneForm) throws(SpokenPhoneFault) -> PhoneNumber {
    let number = form == .tenDigits ? try national(dialled) : dialled
    do throws(PhoneNumberFault) {
      return try PhoneNumber(number, form: form)
    } catch {
      throw .number(error)
    }
  }

  /// The ten digits, without a country code or trunk prefix.
  private static func national(_ number: String) throws(SpokenPhoneFault) -> String {
    var rest = number[...]
    func drop(_ prefix: String, from count: Int) {
      let number = rest.dropFirst(prefix.count)
      if rest.count == count, rest.hasPrefix(prefix), number.first != "0" { rest = number }
    }
    if rest.hasPrefix("+") {
      guard rest.hasPrefix("+" + countryCode) else { throw .otherCountry }
      rest = rest.dropFirst(1 + countryCode.count)
      drop("0", from: 11)
      guard rest.count == 10 else { throw .otherCountry }
    } else {
      drop("0", from: 13)
      drop(countryCode, from: 12)
      drop("0", from: 11)
    }
    return String(rest)
  }

  /// The digits as dialed, after a plus sign if there was one.
  private static func dialled(_ text: String) throws(SpokenPhoneFault) -> String {
    var number = ""
    var times: Int?
    for word in words(of: text) {
      if word == "+" || word == "plus" {
        guard number.isEmpty, times == nil else { throw .strayPlus }
        number = "+"
      } else if word == "(0)" {
        guard times == nil else { throw .strayRepetition }
        // After a country code, this zero is not dialed from abroad.
        if !number.hasPrefix("+"), !number.hasPrefix("00") { number += "0" }
      } else if let count = repetitions[word] {
        guard times == nil else { throw .strayRepetition }
        times = count
      } else if let digit = digits[word] ?? (word.count == 1 ? word.first.flatMap(figure) : nil) {
        number += String(repeating: digit, count: times ?? 1)
        times = nil
      } else if word.allSatisfy({ figure($0) != nil }) {
        guard times == nil else { throw .strayRepetition }
        number += word
      } else {
        throw largeNumbers.contains(word) ? .largeNumber : .unknownWord
      }
    }
    guard times == nil else { throw .strayRepetition }
    return number
  }

  private static func figure(_ character: Character) -> Character? {
    character.isASCII && character.isNumber ? character : nil
  }

  /// Splits into runs of letters and runs of digits. A plus sign and a zero in brackets are separate.
  private static func words(of text: String) -> [String] {
    var words: [String] = []
    var word = ""
    var isFigures = false
    func end() {
      if !word.isEmpty { words.append(word) }
      word = ""
    }
    var rest = plain(text)[...]
    // From a link (RFC 3966).
    if rest.hasPrefix("tel:") { rest = rest.dropFirst(4) }
    while let character = rest.first {
      if rest.hasPrefix("(0)") {
        end()
        words.append("(0)")
        rest = rest.dropFirst(3)
        continue
      }
      rest = rest.dropFirst()
      if character == "+" {
        end()
        words.append("+")
      } else if " -.,()/".contains(character) {
        end()
      } else {
        let figure = figure(character) != nil
        if figure != isFigures { end() }
        isFigures = figure
        word.append(character)
      }
    }
    end()
    return words
  }

  /// With ASCII digits instead of those of other scripts.
  private static func plain(_ text: String) -> String {
    var plain = String.UnicodeScalarView()
    for scalar in text.folded.unicodeScalars {
      if !scalar.isASCII, scalar.properties.generalCategory == .decimalNumber,
        let value = scalar.properties.numericValue
      {
        plain.append(contentsOf: "\(Int(value))".unicodeScalars)
      } else {
        plain.append(scalar)
      }
    }
    return String(plain)
  }
}

extension PhoneNumber {
  /// The same number in the other form: `+91` and ten digits, or ten digits; nil if there is none.
  public var inOtherForm: PhoneNumber? {
    let code = "+" + SpokenPhone.countryCode
    do throws(PhoneNumberFault) {
      return text.hasPrefix("+")
        ? text.hasPrefix(code) ? try PhoneNumber(String(text.dropFirst(code.count))) : nil
        : try PhoneNumber(code + text, form: .e164)
    } catch {
      return nil
    }
  }
}

/// Why the text is not a phone number. It never contains the number, so it may be logged.
public enum SpokenPhoneFault: Error, Equatable, Sendable {
  case tooLong
  case otherCountry
  /// No number of its country has that many digits, or there is no such country.
  case impossible
  case strayPlus
  /// `double` or `triple` without a single digit after it.
  case strayRepetition
  /// A word for more than one digit.
  case largeNumber
  case unknownWord
  case number(PhoneNumberFault)

  /// Follows the field's name: `data.phone` …
  public var message: String {
    switch self {
    case .tooLong: "is too long for a phone number"
    case .otherCountry: "must have exactly 10 digits after +91, and no other country code"
    case .impossible: "must have the right number of digits, and + with a country code if it is from abroad"
    case .strayPlus: "may only have a plus sign at its beginning"
    case .strayRepetition: "must have a single digit after double or triple"
    case .largeNumber: "must have its digits one by one, not a large number in words"
    case .unknownWord: "must only have digits"
    case .number(let fault): fault.message
    }
  }
}

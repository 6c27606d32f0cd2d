/// The form in which a server stores phone numbers.
public enum PhoneForm: String, Sendable {
  /// Exactly ten digits.
  case tenDigits = "ten_digits"
  /// A plus sign and 7 to 15 digits, which include the country code (ITU-T E.164, section 6).
  case e164
}

/// A phone number: a string of digits. It is never converted to a number, which would lose leading zeros.
public struct PhoneNumber: Hashable, Sendable {
  public let text: String

  /// - Throws: what is wrong with `text`. The error never contains the number, so it may be logged.
  public init(_ text: String, form: PhoneForm = .tenDigits) throws(PhoneNumberFault) {
    guard !text.isEmpty else { throw .empty }
    var digits = text.utf8[...]
    let hasPlus = digits.first == UInt8(ascii: "+")
    switch form {
    case .tenDigits: break
    case .e164:
      guard hasPlus else { throw .noPlus }
      digits = digits.dropFirst()
    }
    guard digits.allSatisfy(Self.isDigit) else { throw Self.strayCharacter(in: text, startsWithPlus: form == .e164) }
    switch form {
    case .tenDigits:
      guard digits.count == 10 else { throw .wrongCount(digits.count, expected: 10...10) }
    case .e164:
      guard (7...15).contains(digits.count) else { throw .wrongCount(digits.count, expected: 7...15) }
      guard digits.first != UInt8(ascii: "0") else { throw .noCountryCode }
    }
    self.text = text
  }

  /// Nil if the text is not exactly of the form.
  public init?(written text: String, form: PhoneForm) {
    do throws(PhoneNumberFault) {
      try self.init(text, form: form)
    } catch {
      return nil
    }
  }

  /// A text of the form that is read alike in all countries, so that the tenant's country need not be loaded. Nil also for
  /// ten digits that have the length of a calling code with a number of its country.
  public init?(unambiguous text: String, form: PhoneForm) {
    self.init(written: text, form: form)
    let mayHaveCallingCode = (1...3).contains { length in
      Country(callingCode: String(text.prefix(length)))?.plan.lengths.contains(10 - length) == true
    }
    if mayHaveCallingCode { return nil }
  }

  /// The last two digits, which others may see.
  public var ending: String { String(text.suffix(2)) }

  /// The number digit by digit: `nine eight seven six …`.
  public var spoken: String {
    text.utf8.map { byte in
      Self.isDigit(byte) ? Self.digitWords[Int(byte - UInt8(ascii: "0"))] : "plus"
    }.joined(separator: " ")
  }

  private static let digitWords = [
    "zero", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine",
  ]

  /// Only ASCII digits, which telephone networks accept.
  private static func isDigit(_ byte: UInt8) -> Bool { UInt8(ascii: "0") <= byte && byte <= UInt8(ascii: "9") }

  private static func strayCharacter(in text: String, startsWithPlus: Bool) -> PhoneNumberFault {
    let characters = text.unicodeScalars.dropFirst(startsWithPlus ? 1 : 0)
    let before = characters.prefix { $0.isASCII && isDigit(UInt8($0.value)) }.count
    return .notADigit(position: before + (startsWithPlus ? 2 : 1))
  }
}

public enum PhoneNumberFault: Error, Equatable, Sendable {
  case empty
  /// Counted in characters, from 1.
  case notADigit(position: Int)
  case wrongCount(Int, expected: ClosedRange<Int>)
  case noPlus
  case noCountryCode

  /// Follows the field's name: `data.phone` …
  public var message: String {
    switch self {
    case .empty: "must not be empty"
    case .notADigit(let position): "must have a digit as its character \(position)"
    case .wrongCount(let count, let expected) where expected.lowerBound == expected.upperBound:
      "must have exactly \(expected.lowerBound) digits, and has \(count)"
    case .wrongCount(let count, let expected):
      "must have \(expected.lowerBound) to \(expected.upperBound) digits, and has \(count)"
    case .noPlus: "must start with '+' and a country code"
    case .noCountryCode: "must have a country code after '+', which never starts with 0"
    }
  }
}

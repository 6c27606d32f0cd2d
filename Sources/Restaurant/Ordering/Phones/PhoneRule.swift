/// How a tenant's phone numbers are read and stored.
///
/// Customers are found by their stored numbers, so all notations of a number must give the same text. In the form
/// `tenDigits` that is ten digits if the number can be dialled so in the tenant's country, and E.164 otherwise.
public struct PhoneRule: Equatable, Sendable {
  public var form: PhoneForm
  /// Nil: only numbers of the form are accepted, and ten digits are Indian.
  public var country: Country?

  public init(form: PhoneForm, country: Country? = nil) {
    self.form = form
    self.country = country
  }

  public static let tenDigits = PhoneRule(form: .tenDigits)
  public static let e164 = PhoneRule(form: .e164)

  /// A stored number in E.164; nil if its ten digits are no number in the country.
  public func international(_ phone: PhoneNumber) -> String? {
    if phone.text.hasPrefix("+") { return phone.text }
    guard let country else { return phone.inOtherForm?.text }
    return InternationalNumber(dialled: phone.text, in: country)?.text
  }

  /// The other text under which a number may be stored: with or without `+91`, or, where the country's calling code and
  /// a number have ten digits together, with or without `+`.
  public func otherForm(of phone: PhoneNumber) -> PhoneNumber? {
    let digits = String(phone.text.trimmingPrefix("+"))
    guard let long = withPlus(tenDigits: digits) else { return phone.inOtherForm }
    return long == phone ? PhoneNumber(written: digits, form: .tenDigits) : long
  }

  /// Nil unless the digits are the country's calling code and a number, as `65 8123 4567` is in Singapore.
  private func withPlus(tenDigits digits: String) -> PhoneNumber? {
    guard let country, digits.utf8.count == 10, digits.hasPrefix(country.plan.callingCode),
      InternationalNumber(dialled: digits, in: country)?.text == "+" + digits
    else { return nil }
    return PhoneNumber(written: "+" + digits, form: .e164)
  }

  /// - Parameter dialled: digits, perhaps after a plus sign.
  /// - Returns: nil without a country, or if no such number can be dialled there.
  func number(dialled: String) -> PhoneNumber? {
    guard let country else { return nil }
    if form == .tenDigits, let number = PhoneNumber(written: dialled, form: form) {
      return withPlus(tenDigits: dialled) ?? number
    }
    guard let number = InternationalNumber(dialled: dialled, in: country) else { return nil }
    if form == .tenDigits, number.callingCode == country.plan.callingCode {
      for text in [number.significant, country.plan.nationalPrefix + number.significant] {
        if let national = PhoneNumber(written: text, form: form) { return national }
      }
    }
    return PhoneNumber(written: number.text, form: .e164)
  }
}

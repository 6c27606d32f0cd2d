import Testing

@testable import Ordering

@Suite("Phone numbers in a restaurant's country")
struct PhoneRuleTests {
  private static let numbers: [(country: String, typed: String, stored: String, international: String)] = [
    ("IN", "090000-12345", "9000012345", "+919000012345"), ("IN", "91 90000 12345", "9000012345", "+919000012345"),
    ("IN", "9198765432", "9198765432", "+919198765432"), ("IN", "+44 7700 900123", "+447700900123", "+447700900123"),
    ("US", "1-202-555-0143", "2025550143", "+12025550143"), ("US", "+1 202 555 0143", "2025550143", "+12025550143"),
    ("US", "011 91 90000 12345", "+919000012345", "+919000012345"),
    ("US", "0044 7700 900123", "+447700900123", "+447700900123"),
    ("AE", "050 000 0123", "0500000123", "+971500000123"), ("AE", "+٩٧١٥٠٠٠٠٠١٢٣", "0500000123", "+971500000123"),
    ("GB", "+44 07700 900123", "7700900123", "+447700900123"), ("DE", "0171/3920012", "1713920012", "+491713920012"),
    ("DE", "01512 3456789", "+4915123456789", "+4915123456789"),
    ("DE", "+39 06 0000 0123", "+390600000123", "+390600000123"), ("SG", "8123 4567", "+6581234567", "+6581234567"),
    ("AR", "011 15-2345-6789", "+5491123456789", "+5491123456789"),
    ("SG", "6581234567", "+6581234567", "+6581234567"), ("SG", "6512 3456", "+6565123456", "+6565123456"),
    ("NO", "47 406 12 345", "+4740612345", "+4740612345"), ("IS", "354 611 1234", "+3546111234", "+3546111234"),
    ("IN", "6581234567", "6581234567", "+916581234567"),
  ]

  @Test("all notations of a number give one stored text, which can be dialled from abroad", arguments: numbers)
  func read(_ row: (country: String, typed: String, stored: String, international: String)) throws {
    for (form, expected) in [(PhoneForm.tenDigits, row.stored), (.e164, row.international)] {
      let rule = PhoneRule(form: form, country: Country(code: row.country))
      for text in [row.typed, row.stored, row.international] {
        let phone = try SpokenPhone.read(text, rule: rule)
        #expect(phone.text == expected && rule.international(phone) == row.international, "\(text) as \(form)")
      }
    }
  }

  @Test(arguments: ["987654321", "98765432101", "+91 987654321", "+1 202 555", "+999 1234567", "+"])
  func impossibleNumbersAreRefused(text: String) {
    let rule = PhoneRule(form: .tenDigits, country: Country(code: "IN"))
    #expect(throws: SpokenPhoneFault.impossible) { try SpokenPhone.read(text, rule: rule) }
  }

  @Test func everyCountryKeepsTenDigitsAndTakesTourists() throws {
    for row in Country.table.split(separator: "\n") {
      let country = try #require(Country(code: String(row.prefix(2))))
      let rule = PhoneRule(form: .tenDigits, country: country)
      #expect(try SpokenPhone.read("00123 45678", rule: rule).text == "0012345678")
      #expect(try SpokenPhone.read("+65 8123 4567", rule: rule).text == "+6581234567")
      // This compiles the country's patterns.
      #expect(rule.number(dialled: country.plan.callingCode) == nil)
    }
  }

  @Test(arguments: [("Asia/Calcutta", "IN"), ("Asia/Kolkata", "IN"), ("Europe/Oslo", "NO"), ("UTC", String?.none)])
  func countryOfTimeZone(zone: String, code: String?) { #expect(Country(timeZone: zone)?.code == code) }
}

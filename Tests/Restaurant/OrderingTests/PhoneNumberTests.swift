import Ordering
import RoomCore
import Testing

@Suite struct PhoneNumberTests {
  @Test(arguments: [
    ("9876543210", nil), ("0000000000", nil), ("", PhoneNumberFault.empty),
    ("987654321", .wrongCount(9, expected: 10...10)), ("98765432100", .wrongCount(11, expected: 10...10)),
    ("98765 43210", .notADigit(position: 6)), ("+919876543210", .notADigit(position: 1)),
    ("९८७६५४३२१०", .notADigit(position: 1)), ("nine million", .notADigit(position: 1)),
  ])
  func isTenDigits(text: String, fault: PhoneNumberFault?) {
    #expect(faultIn(text, .tenDigits) == fault)
  }

  @Test(arguments: [
    ("+919876543210", nil), ("+2901234", nil), ("9876543210", PhoneNumberFault.noPlus), ("", .empty),
    ("+", .wrongCount(0, expected: 7...15)), ("+1234567890123456", .wrongCount(16, expected: 7...15)),
    ("+0123456789", .noCountryCode), ("+91-9876543210", .notADigit(position: 4)),
  ])
  func isE164WhereTheTenantAsksForIt(text: String, fault: PhoneNumberFault?) {
    #expect(faultIn(text, .e164) == fault)
  }

  private func faultIn(_ text: String, _ form: PhoneForm) -> PhoneNumberFault? {
    do throws(PhoneNumberFault) {
      _ = try PhoneNumber(text, form: form)
      return nil
    } catch {
      return error
    }
  }

  @Test func isReadBackDigitByDigit() throws {
    let phone = try PhoneNumber("9876543210")
    #expect(phone.spoken == "nine eight seven six five four three two one zero")
    #expect(phone.ending == "10")
    #expect(try PhoneNumber("+2901234", form: .e164).spoken == "plus two nine zero one two three four")
  }

  @Test(
    "if a join is refused because of its phone number, the error names the field and the tenant's rule",
    arguments: [
      (PhoneRule.tenDigits, "98765", "must have exactly 10 digits, and has 5"),
      (.tenDigits, "+14155550123", "must have exactly 10 digits after +91, and no other country code"),
      (.tenDigits, "asha@example.com", "must only have digits"),
      (.e164, "9876543210", "must start with '+' and a country code"),
      (.e164, "+91", "must have 7 to 15 digits, and has 2"),
      (.e164, "+0123456789", "must have a country code after '+', which never starts with 0"),
    ])
  func refusedJoin(rule: PhoneRule, phone: String, complaint: String) {
    let scene = Scene()
    scene.context.phoneRule = rule
    #expect(
      scene.rejection(.join(.init(name: "Ana", tenant: "t", circle: "c", phone: phone)), by: ana)
        == OrderRejection(.invalidJoin, "data.phone \(complaint)"))
  }

  @Test(
    "a phone number can be written in the usual ways",
    arguments: ["9876543210", "+91 98765 43210", "09876543210", "९८७६५४३२१०", "\u{202A}98765 43210\u{202C}"])
  func join(phone: String) throws {
    let scene = Scene()
    try scene.play(.join(.init(name: "Ana", tenant: "t", circle: "c", phone: phone)), by: ana)
    #expect(scene.order.participants.map(\.phoneEnding) == ["10"])
  }
}

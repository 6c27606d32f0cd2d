import Ordering
import Testing

@testable import Assistant

@Suite("What agents are told about phone numbers")
struct PhoneAdviceTests {
  @Test("a number is read back digit by digit, in a form that is accepted again")
  func readBack() throws {
    let phone = try SpokenPhone.read("9876543210", rule: .tenDigits)
    #expect(phone.readBack == "nine, eight, seven, six, five, four, three, two, one, zero")
    #expect(try SpokenPhone.read(phone.readBack, rule: .tenDigits) == phone)
  }

  @Test(
    "for an invalid number the agent is told to ask again, without repeating it",
    arguments: ["98765", "9876543210x", "nine million", "double 98765", "+1 98765 43210", "98765+43210"])
  func advice(said: String) {
    let fault = #expect(throws: SpokenPhoneFault.self) { try SpokenPhone.read(said, rule: .tenDigits) }
    #expect(fault?.advice.hasSuffix(".") == true && fault?.advice.contains("98765") == false)
  }
}

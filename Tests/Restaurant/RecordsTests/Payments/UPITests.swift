import Ordering
import Testing

@testable import Orders
@testable import PaymentProviders
@testable import RecordCore
@testable import RecordTypes
@testable import Tenants

@Suite("UPI")
struct UPITests {
  private func refusal(_ body: () throws(RecordRejection) -> some Any) -> String? {
    do throws(RecordRejection) {
      _ = try body()
      return nil
    } catch {
      return error.message
    }
  }

  private func link(_ units: Int64, _ currency: Currency, note: String = "Order 7") throws(RecordRejection) -> String {
    try UPILink.text(
      address: "spice.garden@okbank", name: "Spice & Garden", amount: Money(minorUnits: units), in: currency,
      note: note, reference: "0b9e2a6c-7a52-4f0e-9d43-1f6a2f0c9a11")
  }

  @Test("a link has the payee, the amount in rupees and paise, and nothing that a text has brought in")
  func links() throws {
    let start = "upi://pay?pa=spice.garden@okbank&pn=Spice%20%26%20Garden&tr=0b9e2a6c7a524f0e9d431f6a2f0c9a11"
    #expect(try link(28950, .inr) == start + "&tn=Order%207&am=289.50&cu=INR")
    #expect(try link(5, .inr, note: "₹&am=1") == start + "&tn=%E2%82%B9%26am%3D1&am=0.05&cu=INR")
    #expect(try link(290, Currency(code: "INR", minorDigits: 0)).hasSuffix("&am=290.00&cu=INR"))
    #expect(
      try link(1, .inr, note: String(repeating: "x", count: 90)).contains("&tn=\(String(repeating: "x", count: 50))&"))
    let euro = Currency(code: "EUR", minorDigits: 2)
    #expect(refusal { () throws(RecordRejection) in try link(100, euro) } == "UPI payments are in rupees, not 1.00 EUR")
  }

  @Test(
    "addresses",
    arguments: [
      ("spicegarden@okbank", true), ("9876543210@upi", true), ("a.b-c_d@ybl", true),
      ("50100123456789@ABCD0001234.ifsc.npci", true), ("spicegarden", false),
      ("a@b@c", false), ("a b@upi", false), ("a@upi&am=1", false), ("a@upi.com", false), ("@upi", false), ("", false),
    ])
  func addresses(text: String, isGood: Bool) {
    let refusal = refusal { () throws(RecordRejection) in try UPILink.requireAddress(text) }
    #expect(refusal == (isGood ? nil : "upi.address must be like spicegarden@okbank"))
  }

  @Test("a link to a merchant has the merchant's code")
  func merchantLink() throws {
    let text = try UPILink.text(
      address: "shop@okbank", name: "Shop", merchantCode: "5812", amount: Money(minorUnits: 100), in: .inr, note: "7",
      reference: "a")
    #expect(text == "upi://pay?pa=shop@okbank&pn=Shop&tr=a&tn=7&am=1.00&cu=INR&mc=5812")
  }

  /// The address and the merchant's code after changes with these fields of `upi`, or the refusal.
  private func account(after changes: String...) throws -> String {
    var settings = PaymentSettings()
    for fields in changes {
      try PaymentSettingsRequest(Array(#"{"upi":{"name":"Shop",\#(fields)}}"#.utf8)).apply(to: &settings)
    }
    let refusal = refusal { [settings] () throws(RecordRejection) in try settings.check() }
    let stored = try PaymentSettings(storedText: settings.storedText)
    return refusal ?? "\(stored.upi?.address ?? "") \(stored.upi?.merchantCode ?? "person")"
  }

  @Test(
    "the text of a QR code gives the address and the merchant's code",
    arguments: [
      ("upi://pay?pa=q123@ybl&pn=Spice%20Garden&mc=5812&mode=02&purpose=00", "q123@ybl 5812"),
      ("UPI://PAY?mc=7407&pn=Tea Stall&PA=stall%40okbank&sign=MEU=", "stall@okbank 7407"),
      ("upi://pay?pa=meera@okbank&pn=Meera&mc=0000", "meera@okbank person"),
      ("upi://pay?pa=meera@okbank&mc=", "meera@okbank person"),
      ("00020101021126290010A0000005240111shop@okbank5204581453033565802IN5904Shop6304ABCD", "shop@okbank 5814"),
      ("upi://pay?pn=Meera", "upi.address must be like spicegarden@okbank"),
      ("upi://pay?pa=a@upi%26am=1", "upi.address must be like spicegarden@okbank"),
      ("00020126-4", "upi.address must be like spicegarden@okbank"),
      ("upi://pay?pa=a@upi&mc=food", "upi.merchantCode must be four digits, such as 5812"),
      ("000201234@upi", "000201234@upi person"),
    ])
  func codes(text: String, expected: String) throws {
    #expect(try account(after: #""address":"\#(text)""#) == expected)
  }

  @Test("a merchant's code stays with its address, and with no other")
  func merchantCodeStays() throws {
    let first = #""address":"shop@okbank","merchantCode":"5812""#
    #expect(try account(after: first, #""address":"shop@okbank""#) == "shop@okbank 5812")
    #expect(try account(after: first, #""address":"meera@okbank""#) == "meera@okbank person")
    #expect(try account(after: first, #""address":"shop@okbank","merchantCode":"""#) == "shop@okbank person")
  }

  @Test(
    "a bank's reference is found in what people type",
    arguments: [
      "534123456789", " 5341 2345 6789 ", "5341-2345-6789", "UPI Ref No. 534123456789", "UTR:534123456789.",
      "UPI Ref No: 5341 2345 6789", "５３４１２３４５６７８９", "५३४१२३४५६७८९", "Paid ₹289.50 on 24-12-2026, RRN 534123456789",
      "534123456789\n534123456789",
    ])
  func references(text: String) throws { #expect(try UPIReference.read(text) == "534123456789") }

  @Test(
    "another text is refused with the rule",
    arguments: [
      ("", "not 0 digits"), ("paid", "not 0 digits"), ("53412345678", "not 11 digits"),
      ("T2412241201234567890123", "not 22 digits"), ("CICAgMC2qrWXLA", "not 1 digits"),
      ("534123456789 534123456780", "a single number of 12 digits"), (String(repeating: "1", count: 501), "too long"),
    ])
  func noReferences(text: String, rule: String) {
    let refusal = refusal { () throws(RecordRejection) in try UPIReference.read(text) } ?? "accepted"
    #expect(refusal.hasPrefix("reference ") && refusal.hasSuffix(rule), "\(refusal)")
  }
}

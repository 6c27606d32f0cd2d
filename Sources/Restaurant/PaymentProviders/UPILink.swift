package import Ordering
package import RecordTypes

/// Opens a guest's UPI app with the payee and the amount, as in NPCI's UPI Linking Specifications 1.6
/// (https://studylib.net/doc/27265723/upi.linking.specs-ver.1.6).
package enum UPILink {
  private static let (maxAddressLength, maxNameLength, maxNoteLength, maxReferenceLength) = (255, 99, 50, 35)
  private static let currency = Currency.inr

  /// - Parameters:
  ///   - address: the restaurant's, as `requireAddress` allows.
  ///   - merchantCode: from the restaurant's QR code. Apps refuse a link to a merchant without it.
  ///   - note: for the bank's list of payments; its end may be cut off.
  ///   - reference: unique for each payment. Only its letters and digits are sent, and at most 35 of them.
  /// - Throws: `invalid_field` if the amount is not one in rupees and paise.
  package static func text(
    address: String, name: String, merchantCode: String? = nil, amount: Money, in currency: Currency, note: String,
    reference: String
  ) throws(RecordRejection) -> String {
    let paise = try paise(in: amount, currency)
    let reference = reference.filter { $0.isASCII && ($0.isLetter || $0.isNumber) }.prefix(maxReferenceLength)
    let fields = FormFields.text([
      ("pn", String(name.prefix(maxNameLength))), ("tr", String(reference)), ("tn", String(note.prefix(maxNoteLength))),
      ("am", decimal(paise)), ("cu", Self.currency.code),
    ])
    // Some apps do not understand an escaped @ (https://github.com/drenther/upi_pay/issues/1).
    return "upi://pay?pa=\(address)&\(fields)" + (merchantCode.map { "&mc=\($0)" } ?? "")
  }

  /// - Throws: `invalid_field` if the amount is not one in rupees and paise.
  package static func paise(in amount: Money, _ currency: Currency) throws(RecordRejection) -> Money {
    guard let paise = amount.converted(from: currency, to: Self.currency) else {
      throw RecordRejection(.invalidField, "UPI payments are in rupees, not \(currency.text(of: amount))")
    }
    return paise
  }

  /// `289.50`.
  private static func decimal(_ amount: Money) -> String {
    String(currency.text(of: amount).prefix { $0 != " " })
  }

  /// - Throws: `invalid_field`, if it is neither like `name@bank` nor an account's, like `1234@ABCD0123456.ifsc.npci`.
  package static func requireAddress(_ text: String) throws(RecordRejection) {
    let form = /[A-Za-z0-9._-]+@[A-Za-z][A-Za-z0-9]*(?:\.ifsc\.npci)?/
    guard text.utf8.count <= maxAddressLength, text.wholeMatch(of: form) != nil else {
      throw RecordRejection(.invalidField, "upi.address must be like spicegarden@okbank")
    }
  }

  /// - Throws: `invalid_field`, if it is not four digits.
  package static func requireMerchantCode(_ text: String) throws(RecordRejection) {
    guard text.utf8.count == 4, text.utf8.allSatisfy({ 0x30...0x39 ~= $0 }) else {
      throw RecordRejection(.invalidField, "upi.merchantCode must be four digits, such as 5812")
    }
  }
}

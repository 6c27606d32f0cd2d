/// The text of the QR code that a bank or a UPI app has given to a restaurant.
package struct UPICode: Equatable {
  package let address: String
  /// The kind of business (ISO 18245), such as 5812; nil for a person's address.
  package let merchantCode: String?

  private static let maxBytes = 2048

  /// - Returns: nil if the text is neither a UPI link nor a Bharat QR with a UPI address.
  package init?(_ text: String) {
    guard text.utf8.count <= Self.maxBytes else { return nil }
    let (address, code): (Substring?, Substring?)
    if text.lowercased().hasPrefix("upi://pay"), let start = text.firstIndex(of: "?") {
      let fields = text[start...].dropFirst().split(separator: "&")
      func value(_ name: String) -> Substring? {
        fields.first { $0.lowercased().hasPrefix("\(name)=") }?.dropFirst(name.count + 1)
      }
      (address, code) = (value("pa"), value("mc"))
    } else if text.hasPrefix("000201") {
      // EMV's format for merchants' codes, in which field 26 is that of UPI.
      (address, code) = (
        Self.field("26", in: text[...]).flatMap { Self.field("01", in: $0) }, Self.field("52", in: text[...])
      )
    } else {
      return nil
    }
    guard let address else { return nil }
    self.address = String(address).replacing("%40", with: "@")
    merchantCode = code.flatMap { $0.isEmpty || $0 == "0000" ? nil : String($0) }
  }

  /// A value among fields that each begin with two digits for their name and two for their length.
  private static func field(_ name: String, in fields: Substring) -> Substring? {
    var rest = fields
    while let length = Int(rest.dropFirst(2).prefix(2)), length >= 0 {
      if rest.hasPrefix(name) { return rest.dropFirst(4).prefix(length) }
      rest = rest.dropFirst(4 + length)
    }
    return nil
  }
}

import Ordering
import RecordTypes

extension Invoice {
  /// A business that claims the tax back.
  package struct Buyer: Equatable, Sendable {
    package let name: String
    package let taxNumber: String
    let address: String?

    package init(name: String, taxNumber: String, address: String? = nil) {
      (self.name, self.taxNumber, self.address) = (name, taxNumber, address)
    }

    /// - Throws: `invalid_field`.
    func check(in currency: Currency) throws(RecordRejection) {
      try TextRule.name.require(name, "name")
      try TextRule.identifier.require(taxNumber, "taxNumber")
      if let address { try TextRule.note.require(address, "address") }
      guard currency.code != Currency.inr.code || isGSTIN else {
        throw RecordRejection(.invalidField, "taxNumber is not a valid GSTIN: check its 15 characters")
      }
    }

    /// The last character is a Luhn check digit in base 36.
    private var isGSTIN: Bool {
      let digits = taxNumber.compactMap { Int(String($0), radix: 36) }
      let products = digits.enumerated().map { $1 * ($0 % 2 + 1) }
      return taxNumber.count == 15 && digits.count == 15
        && products.reduce(0) { $0 + $1 / 36 + $1 % 36 }.isMultiple(of: 36)
    }
  }
}

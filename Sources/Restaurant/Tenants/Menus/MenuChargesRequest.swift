package import JSONText
package import Ordering
import RecordTypes
package import Wire

/// The charges for a menu's orders: like `TenantsCharges`, but the tax may be
/// `{rates: [{name, rate}], included?, allocation?, takeawayRates?, classes?, deliveryFee?}`, with rates in percent.
package struct MenuChargesRequest: RecordRequest, Equatable {
  package static let isStrict = true

  /// If the tax has rates, its amount is 0.
  package let amounts: OrderCommand.ChargesRequest
  package let taxRates: [TaxRate]
  /// Whether the prices include the rates.
  package let areIncluded: Bool
  package let taxRules: TaxRules?

  package init(from body: inout InputObject) throws(WireError) {
    try body.requireOnlyCharges()
    let tax: TaxRequest? = try body.optional("tax", .invalidCharge)
    amounts = try body.charges(withTax: tax?.charge)
    taxRates = tax?.rates ?? []
    areIncluded = tax?.isIncluded ?? false
    taxRules = tax?.rules
  }
}

private struct TaxRequest: FieldValue {
  static let rule = "a number, {amount, allocation} or {rates, allocation}"
  let charge: OrderCommand.ChargesRequest.Charge
  let rates: [TaxRate]
  var isIncluded = false
  var rules: TaxRules?

  static func read(_ kind: JSONReader.Kind, from reader: inout JSONReader) throws(WireError) -> TaxRequest? {
    if let amount = try DecimalNumber.read(kind, from: &reader) {
      return TaxRequest(charge: .init(amount: amount), rates: [])
    }
    guard case .object = kind else { return nil }
    return try reader.requestObject(in: "tax") { tax throws(WireError) in
      let allocation: Allocation? = try tax.optional("allocation", .invalidCharge, emptyIsAbsent: true)
      let rates = try tax.taxRates("rates") ?? []
      let isIncluded = try tax.optional("included", .invalidCharge) ?? false
      let rules = try TaxRules(request: &tax, rates: rates, isIncluded: isIncluded)
      guard !rates.isEmpty else {
        if isIncluded { throw WireError(.invalidCharge, "included must be missing if there are no rates") }
        return TaxRequest(
          charge: .init(amount: try tax.required("amount", .invalidCharge), allocation: allocation), rates: [])
      }
      // The menu's own charges have the amount 0 beside the rates, and may be sent back.
      guard try tax.optional("amount", .invalidCharge) ?? DecimalNumber(0) == 0 else {
        throw WireError(.invalidCharge, "amount must be missing if there are rates, because it follows from them")
      }
      return TaxRequest(
        charge: .init(amount: 0, allocation: allocation), rates: rates, isIncluded: isIncluded, rules: rules)
    }
  }
}

/// A charge without other fields, which a room's messages may have.
private struct ExactCharge: FieldValue {
  static var rule: String { OrderCommand.ChargesRequest.Charge.rule }
  let charge: OrderCommand.ChargesRequest.Charge

  static func read(_ kind: JSONReader.Kind, from reader: inout JSONReader) throws(WireError) -> ExactCharge? {
    if let amount = try DecimalNumber.read(kind, from: &reader) { return ExactCharge(charge: .init(amount: amount)) }
    guard case .object = kind else { return nil }
    return try reader.requestObject(in: nil) { charge throws(WireError) in
      let amount: DecimalNumber = try charge.required("amount", .invalidCharge)
      let allocation: Allocation? = try charge.optional("allocation", .invalidCharge, emptyIsAbsent: true)
      return ExactCharge(charge: .init(amount: amount, allocation: allocation))
    }
  }
}

extension InputObject {
  mutating func charge(_ name: StaticString) throws(WireError) -> OrderCommand.ChargesRequest.Charge? {
    let exact: ExactCharge? = try optional(name, .invalidCharge)
    return exact?.charge
  }

  /// The charges that a tenant sets.
  mutating func charges(
    withTax tax: OrderCommand.ChargesRequest.Charge?
  ) throws(WireError) -> OrderCommand.ChargesRequest {
    OrderCommand.ChargesRequest(
      tax: tax, delivery: try charge("delivery"), tip: try charge("tip"), discount: try charge("discount"),
      isTenants: true)
  }

  mutating func taxRates(_ name: StaticString) throws(WireError) -> [TaxRate]? {
    try objects(name, atMost: TaxRate.maxCount) { rate throws(WireError) in
      try TaxRate(name: rate.required("name", .invalidCharge), milliPercent: rate.milliPercent("rate"))
    }
  }

  /// A percentage in thousandths of a percent.
  private mutating func milliPercent(_ name: StaticString) throws(WireError) -> Int64 {
    let number: DecimalNumber = try required(name, .invalidCharge)
    guard let rate = number.scaled(byDigits: 3), TaxRate.range.contains(rate) else {
      throw WireError(.invalidCharge, "\(name) must be a percentage from 0 to 100, with at most 3 decimals")
    }
    return rate
  }
}

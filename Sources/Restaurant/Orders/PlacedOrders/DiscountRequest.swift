import Billing
package import JSONText
import Ordering
import RecordTypes
package import Wire

/// `{amount or percent, reason}`
package struct DiscountRequest: RecordRequest, Equatable {
  package static let isStrict = true

  let discount: Discount
  let reason: String

  package init(from body: inout InputObject) throws(WireError) {
    let (amount, percent): (DecimalNumber?, DecimalNumber?) = try (body.optional("amount"), body.optional("percent"))
    reason = try body.required("reason")
    if let amount, percent == nil {
      discount = .amount(amount)
    } else if amount == nil, let points = percent?.scaled(byDigits: 2), (0...10_000).contains(points) {
      discount = .basisPoints(points)
    } else {
      throw WireError(.invalidMessage, "give either amount, or percent from 0 to 100 with at most 2 decimals")
    }
  }
}

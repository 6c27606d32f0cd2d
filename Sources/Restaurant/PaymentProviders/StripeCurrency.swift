package import Ordering
import RecordTypes

/// Stripe counts as described in https://docs.stripe.com/currencies.
extension StripeProvider {
  /// They have lost their hundredths, but Stripe still counts in them.
  private static let withZeroHundredths: Set<String> = ["ISK", "UGX"]

  package static func units(of amount: Money, in currency: Currency) throws(ProviderFailure) -> Int64 {
    let known = Currency(atProviders: currency.code)
    // The last of three decimals must be zero, so tenants can only use two of them.
    let step: Int64 = known.minorDigits == 3 ? 10 : withZeroHundredths.contains(known.code) ? 100 : 1
    guard let units = amount.converted(from: currency, to: known)?.minorUnits, units.isMultiple(of: step) else {
      throw .refused("Stripe cannot charge exactly \(currency.text(of: amount))")
    }
    return units
  }
}

/// A calling code, and a national significant number of a length that is possible there (ITU-T E.164).
struct InternationalNumber: Equatable {
  let callingCode: String
  let significant: String

  var text: String { "+\(callingCode)\(significant)" }

  /// - Parameter dialled: digits, perhaps after a plus sign.
  init?(dialled: String, in country: Country) {
    let plan = country.plan
    let number =
      if dialled.hasPrefix("+") {
        Self(international: String(dialled.dropFirst()))
      } else {
        plan.afterInternationalPrefix(dialled).flatMap { Self(international: $0) }
          ?? Self(significant: plan.significant(dialled: dialled), in: country)
      }
    guard let number else { return nil }
    self = number
  }

  private init?(international digits: String) {
    guard let country = (1...3).compactMap({ Country(callingCode: String(digits.prefix($0))) }).first else {
      return nil
    }
    let plan = country.plan
    self.init(significant: plan.significant(String(digits.dropFirst(plan.callingCode.count))), in: country)
  }

  private init?(significant: String, in country: Country) {
    guard country.sharedPlans.contains(where: { $0.lengths.contains(significant.count) }) else { return nil }
    callingCode = country.plan.callingCode
    self.significant = significant
  }
}

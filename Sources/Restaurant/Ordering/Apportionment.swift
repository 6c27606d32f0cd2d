/// Divides whole amounts into whole parts that add up exactly.
package enum Apportionment {
  /// Divides an amount by weights, with the largest remainder method.
  ///
  /// Each part is rounded down, and the remaining units go, one each, to the parts with the largest remainders. Ties
  /// are resolved by position, so the result is deterministic. Each part differs by less than one unit from its exact
  /// value. If all weights are zero, the parts are equal.
  ///
  /// - Parameters:
  ///   - amount: not negative.
  ///   - weights: at least one, none negative, with a sum that fits an `Int64`.
  package static func divide(_ amount: Money, by weights: [Int64]) -> [Money] {
    precondition(amount >= .zero && !weights.isEmpty, "\(amount.minorUnits) among \(weights.count)")
    let sum = UInt64(weights.reduce(0, +))
    guard sum > 0 else { return divide(amount, by: weights.map { _ in 1 }) }
    let units = UInt64(amount.minorUnits)
    // The product needs up to 128 bits; the quotient is at most `units`.
    let exact = weights.map { weight in sum.dividingFullWidth(units.multipliedFullWidth(by: UInt64(weight))) }
    let leftOver = Int(units - exact.reduce(0) { $0 + $1.quotient })
    var parts = exact.map { Money(minorUnits: Int64($0.quotient)) }
    guard leftOver > 0 else { return parts }
    let turns = exact.indices.sorted { left, right in
      (exact[right].remainder, left) < (exact[left].remainder, right)
    }
    for index in turns.prefix(leftOver) { parts[index] += Money(minorUnits: 1) }
    return parts
  }

  /// Takes an amount from several pots as equally as possible. If a pot holds too little, the others give more.
  ///
  /// - Parameters:
  ///   - amount: not negative, and at most the sum of all pots.
  ///   - pots: none negative.
  /// - Returns: what each pot gives.
  static func take(_ amount: Money, equallyFrom pots: [Money]) -> [Money] {
    precondition(amount >= .zero && amount <= pots.reduce(.zero, +), "\(amount.minorUnits) from \(pots)")
    var taken = pots.map { _ in Money.zero }
    var missing = amount.minorUnits
    // From the smallest pot up: if one can give a full part, so can all after it.
    var givers = pots.indices.sorted { (pots[$0], $0) < (pots[$1], $1) }[...]
    while let smallest = givers.first, pots[smallest].minorUnits <= missing / Int64(givers.count) {
      taken[smallest] = pots[smallest]
      missing -= pots[smallest].minorUnits
      givers.removeFirst()
    }
    guard !givers.isEmpty else { return taken }
    let parts = divide(Money(minorUnits: missing), by: givers.map { _ in 1 })
    for (index, part) in zip(givers.sorted(), parts) { taken[index] = part }
    return taken
  }
}

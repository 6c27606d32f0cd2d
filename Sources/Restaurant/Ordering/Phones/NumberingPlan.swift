import Synchronization

/// How numbers are dialled in a country. The fields are libphonenumber's metadata, and the steps follow its `parse`.
struct NumberingPlan: Sendable {
  let callingCode: String
  /// A regular expression for what is dialled in place of `+`.
  let internationalPrefix: String
  let nationalPrefix: String
  /// A regular expression that also covers carriers' codes and local notations.
  let nationalPrefixForParsing: String
  /// What replaces that prefix: digits, a backslash and the number of a group. Mostly empty.
  let transformRule: String
  /// A regular expression that all national significant numbers match.
  let numberPattern: String
  /// Of the national significant numbers of mobile, fixed and VoIP lines.
  let lengths: [Int]

  /// The digits after the international prefix; nil if they do not begin with one.
  func afterInternationalPrefix(_ digits: String) -> String? {
    Self.with(internationalPrefix) { digits.prefixMatch(of: $0).map { String(digits[$0.range.upperBound...]) } }
  }

  /// The national significant number, of digits that may begin with the calling code although they have no `+`.
  func significant(dialled digits: String) -> String {
    guard digits.hasPrefix(callingCode) else { return significant(digits) }
    let rest = significant(String(digits.dropFirst(callingCode.count)))
    let hasCode = lengths.allSatisfy { $0 < digits.count } || !matches(digits) && matches(rest)
    return hasCode ? rest : significant(digits)
  }

  /// The digits without their national prefix, unless it is a part of the number.
  func significant(_ digits: String) -> String {
    guard !nationalPrefixForParsing.isEmpty else { return digits }
    let rest = Self.with(nationalPrefixForParsing) { pattern -> String? in
      guard let match = digits.prefixMatch(of: pattern) else { return nil }
      let kept = transformRule.last?.wholeNumberValue.flatMap { match.output[$0].substring }
      return (kept.map { "\(transformRule.dropLast(2))\($0)" } ?? "") + digits[match.range.upperBound...]
    }
    guard let rest, matches(rest) || !matches(digits) else { return digits }
    return rest
  }

  private func matches(_ digits: String) -> Bool { Self.with(numberPattern) { digits.wholeMatch(of: $0) != nil } }

  /// Compiling takes far longer than matching, and `Regex` is not `Sendable`. The table bounds its size.
  private static let compiled = Mutex<[String: Regex<AnyRegexOutput>]>([:])

  private static func with<Value: Sendable>(
    _ pattern: String, _ body: @Sendable (Regex<AnyRegexOutput>) -> Value
  ) -> Value {
    compiled.withLock { compiled in
      guard let regex = compiled[pattern] ?? (try? Regex(pattern)) else {
        preconditionFailure("the table of countries has the invalid pattern \(pattern)")
      }
      compiled[pattern] = regex
      return body(regex)
    }
  }
}

package import JSONText
package import RoomCore

/// A rule for texts from clients.
///
/// The length is counted in Unicode scalars, because a single visible character can have any number of them.
package struct TextRule: Sendable {
  package let maxLength: Int
  package let allowsLineBreaks: Bool

  package init(maxLength: Int, allowsLineBreaks: Bool = false) {
    self.maxLength = maxLength
    self.allowsLineBreaks = allowsLineBreaks
  }

  package static let name = TextRule(maxLength: 120)
  package static let identifier = TextRule(maxLength: 120)
  /// Free text, such as "less spicy,\nno onions".
  package static let note = TextRule(maxLength: 500, allowsLineBreaks: true)

  package func require(_ text: String, _ field: String, else kind: OrderRejection.Kind) throws(OrderRejection) {
    let scalars = text.unicodeScalars
    guard !scalars.isEmpty, scalars.dropFirst(maxLength).isEmpty else {
      throw OrderRejection(kind, "\(field) must have 1 to \(maxLength) characters")
    }
    guard scalars.allSatisfy(isAllowed) else {
      throw OrderRejection(kind, "\(field) must not contain control characters")
    }
    guard !text.isBlank else { throw OrderRejection(kind, "\(field) must not be blank") }
    guard !Self.turnsWhatFollows(scalars) else {
      throw OrderRejection(
        kind,
        "\(field) must not change the direction of the text after it: a direction mark (U+202A to U+2068) is not closed"
      )
    }
  }

  private func isAllowed(_ scalar: Unicode.Scalar) -> Bool {
    if allowsLineBreaks, scalar == "\n" || scalar == "\r" || scalar == "\t" { return true }
    // These are all of the category Cc, which Unicode never changes.
    return scalar.value >= 0x20 && !(0x7F...0x9F).contains(scalar.value)
  }

  /// Whether the text changes how the text after it is displayed (UAX #9), because it has an override, or an embedding
  /// or isolate that does not end. Ones that end occur in names from contact lists.
  private static func turnsWhatFollows(_ scalars: String.UnicodeScalarView) -> Bool {
    var (embeddings, isolates) = (0, 0)
    for scalar in scalars where scalar.value >= 0x202A {
      switch scalar.value {
      case 0x202D, 0x202E: return true
      case 0x202A, 0x202B: embeddings += 1
      case 0x202C: embeddings = max(embeddings - 1, 0)
      case 0x2066...0x2068: isolates += 1
      case 0x2069: isolates = max(isolates - 1, 0)
      default: break
      }
    }
    return embeddings + isolates > 0
  }
}

extension Currency {
  /// The maximum price or charge: ten million major units.
  package var maxAmount: Money {
    Money(minorUnits: DecimalNumber(significand: 10_000_000).scaled(byDigits: minorDigits) ?? 0)
  }

  /// Converts an amount from major to minor units, exactly.
  package func amount(
    _ number: DecimalNumber, _ field: String, atMost limit: Money? = nil, else kind: OrderRejection.Kind
  ) throws(OrderRejection) -> Money {
    let limit = limit ?? maxAmount
    guard let units = number.scaled(byDigits: minorDigits), 0 <= units, units <= limit.minorUnits else {
      throw OrderRejection(
        kind, "\(field) must be from 0 to \(text(of: limit)), with at most \(minorDigits) decimals")
    }
    return Money(minorUnits: units)
  }
}

/// The allowed quantity of an item.
package let quantityRange: ClosedRange<Int64> = 1...99

func requireQuantity(
  _ number: DecimalNumber, in range: ClosedRange<Int64> = quantityRange
) throws(OrderRejection) -> Int {
  guard let quantity = number.integer, range.contains(quantity) else {
    throw OrderRejection(
      .invalidQuantity, "data.quantity must be a whole number from \(range.lowerBound) to \(range.upperBound)")
  }
  return Int(quantity)
}

extension Timestamp {
  /// A hint for an error about a past time, if the client has probably sent seconds instead of milliseconds.
  package func adviceIfSeconds(at now: Timestamp) -> String {
    let (millis, isBeyond) = millis.multipliedReportingOverflow(by: 1000)
    let century = Duration.seconds(100 * 365 * 24 * 3600)
    guard !isBeyond, now.millis < millis, millis < now.advanced(by: century).millis else { return "" }
    return ": it is in milliseconds since 1970, and this looks like seconds"
  }
}

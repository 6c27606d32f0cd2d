package import JSONText
package import Ordering
import RoomCore
package import Wire

/// An amount in the menu's currency, which settings do not know.
package struct SettingAmount: Equatable, Sendable {
  /// No currency has smaller units.
  let tenThousandths: Int64

  private static let digits = 4
  static let zero = SettingAmount(tenThousandths: 0)

  /// Rounded down.
  package func money(in currency: Currency) -> Money {
    Money(minorUnits: tenThousandths / Self.minorUnit(of: currency))
  }

  static func minorUnit(of currency: Currency) -> Int64 {
    (currency.minorDigits..<digits).reduce(1) { unit, _ in unit * 10 }
  }
}

extension SettingAmount: Storable, FieldValue {
  package static let rule = "an amount from 0 to 10000000"

  private static func of(_ number: DecimalNumber) -> Self? {
    guard let units = number.scaled(byDigits: digits), (0...100_000_000_000).contains(units) else { return nil }
    return Self(tenThousandths: units)
  }

  package func write(to writer: inout JSONWriter) { writer.decimal(units: tenThousandths, digits: Self.digits) }

  package static func read(from reader: inout JSONReader) throws(JSONError) -> Self {
    guard let amount = of(try reader.number()) else { throw reader.failure("this is not \(rule)") }
    return amount
  }

  package static func read(_ kind: JSONReader.Kind, from reader: inout JSONReader) throws(WireError) -> Self? {
    try DecimalNumber.read(kind, from: &reader).flatMap { of($0) }
  }
}

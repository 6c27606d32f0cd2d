public import JSONText
public import RoomCore

/// The field names in journal and snapshots. They are never renamed or given another meaning. New fields are optional
/// and unknown ones are skipped, so that neighbouring versions can read each other's data. Amounts are in minor units
/// (`…Minor`), times and durations in milliseconds.
extension StoredObject {
  mutating func quantity(_ name: StaticString) throws(JSONError) -> Int {
    let quantity: Int = try required(name)
    guard (1...1000).contains(quantity) else { throw failure("a quantity is out of range") }
    return quantity
  }
}

// MARK: - Single values

extension Money: Storable {
  public func write(to writer: inout JSONWriter) { writer.integer(minorUnits) }

  /// Stored amounts are never negative or above the ceiling. Others would cause an overflow later.
  public static func read(from reader: inout JSONReader) throws(JSONError) -> Money {
    let amount = Money(minorUnits: try reader.integer())
    guard (.zero...Totals.ceiling).contains(amount) else { throw reader.failure("an amount is out of range") }
    return amount
  }
}

/// An enumeration's value.
extension Storable where Self: RawRepresentable<String> {
  public func write(to writer: inout JSONWriter) { writer.string(rawValue) }

  public static func read(from reader: inout JSONReader) throws(JSONError) -> Self {
    let word = try reader.string()
    guard let value = Self(rawValue: word) else { throw reader.failure("'\(word)' is no \(Self.self)") }
    return value
  }
}

extension DishType: Storable {}
extension Allocation: Storable {}
extension OrderStatus: Storable {}
extension OrderType: Storable {}
extension EditingRule: Storable {}
extension DeadlineRule: Storable {}
extension KitchenOrders: Storable {}
extension OrderEvent.Departure: Storable {}
extension OrderEvent.Expiry: Storable {}

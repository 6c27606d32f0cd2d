package import JSONText
package import Ordering
package import RecordTypes
import RoomCore
package import Wire

/// Which orders a restaurant takes, where to and when.
package struct ServiceSettings: Equatable, Sendable {
  /// When the guests at a table pay.
  package enum TablesPay: String, Sendable, CaseIterable, Storable, FieldValue { case atEnd, eachRound }

  package var orderTypes = [OrderType.dineIn]
  /// None: everywhere, at the menu's delivery charge.
  package var deliveryAreas: [DeliveryArea] = []
  /// How many orders get their food in one quarter of an hour; nil: any number.
  package var ordersPerQuarter: Int?
  /// From the kitchen's start until the food is ready.
  package var preparationMinutes = 20
  /// The rider's way.
  package var deliveryMinutes = 20
  /// For how many days after today guests may order.
  package var daysAhead = 2
  /// Whether orders for now are refused outside of the opening hours.
  package var refusesWhileClosed = false
  /// Whether a table's code only works after staff have opened the table.
  package var staffOpenTables = false
  /// Nil: at the end, unless the kitchen waits for payments or the store has `LegacyDefaults`.
  package var tablesPay: TablesPay?

  static let mostAreas = 100
  package static let mostDaysAhead = 7

  /// Whether the restaurant has said that it offers takeaway or delivery.
  package var hasChosenTypes: Bool { orderTypes != ServiceSettings().orderTypes }

  /// - Throws: `type_not_offered`.
  package func requireOffers(_ type: OrderType) throws(RecordRejection) {
    guard !orderTypes.contains(type) else { return }
    let offered = orderTypes.map(\.rawValue).joined(separator: " and ")
    throw RecordRejection(.typeNotOffered, "the restaurant does not offer \(type.rawValue), only \(offered)")
  }

  /// Nil if the address is in none of the areas.
  package func area(of address: Address?) -> DeliveryArea? {
    address?.pincode.flatMap { DeliveryArea.find($0, in: deliveryAreas) }
  }

  /// Nil if the restaurant delivers everywhere.
  ///
  /// - Throws: `outside_area`.
  package func requireArea(of address: Address?) throws(RecordRejection) -> DeliveryArea? {
    if deliveryAreas.isEmpty { return nil }
    if let area = area(of: address) { return area }
    throw RecordRejection(
      .outsideArea,
      address?.pincode.map { "the restaurant does not deliver to the postal code \($0)" }
        ?? "the restaurant only delivers to some postal codes, and the customer has no address with a pincode")
  }

  func check() throws(RecordRejection) {
    func require(_ number: Int?, in range: ClosedRange<Int>, _ field: String) throws(RecordRejection) {
      guard let number, !range.contains(number) else { return }
      throw RecordRejection(.invalidField, "service.\(field) must be from \(range.lowerBound) to \(range.upperBound)")
    }
    guard !orderTypes.isEmpty else { throw RecordRejection(.invalidField, "service.orderTypes must have an entry") }
    try require(ordersPerQuarter, in: 1...1000, "ordersPerQuarter")
    try require(preparationMinutes, in: 1...240, "preparationMinutes")
    try require(deliveryMinutes, in: 0...240, "deliveryMinutes")
    try require(daysAhead, in: 0...Self.mostDaysAhead, "daysAhead")
    try DeliveryArea.check(deliveryAreas)
  }

  /// Whether anything differs from the defaults, except `refusesWhileClosed`, which is chosen with the hours.
  package var isCustomized: Bool { self != ServiceSettings(refusesWhileClosed: refusesWhileClosed) }
}

extension ServiceSettings: StorableObject {
  package func writeFields(to writer: inout JSONWriter) {
    writer.field("orderTypes", orderTypes.map(\.rawValue))
    writer.field("deliveryAreas", deliveryAreas)
    writer.field("ordersPerQuarter", ordersPerQuarter)
    writer.field("preparationMinutes", preparationMinutes)
    writer.field("deliveryMinutes", deliveryMinutes)
    writer.field("daysAhead", daysAhead)
    writer.field("refusesWhileClosed", refusesWhileClosed)
    writer.field("staffOpenTables", staffOpenTables)
    writer.field("tablesPay", tablesPay?.rawValue)
  }

  package static func read(from object: inout StoredObject) throws(JSONError) -> ServiceSettings {
    let types: [String] = try object.required("orderTypes")
    return try ServiceSettings(
      orderTypes: types.compactMap { OrderType(rawValue: $0) }, deliveryAreas: object.required("deliveryAreas"),
      ordersPerQuarter: object.optional("ordersPerQuarter"), preparationMinutes: object.required("preparationMinutes"),
      deliveryMinutes: object.required("deliveryMinutes"), daysAhead: object.required("daysAhead"),
      refusesWhileClosed: object.required("refusesWhileClosed"), staffOpenTables: object.required("staffOpenTables"),
      tablesPay: object.optional("tablesPay"))
  }
}

extension ServiceSettings: FieldValue {
  package static var rule: String { "an object" }

  package static func read(_ kind: JSONReader.Kind, from reader: inout JSONReader) throws(WireError) -> Self? {
    guard case .object = kind else { return nil }
    return try reader.requestObject(in: "service") { body throws(WireError) in try ServiceSettings(request: &body) }
  }
}

extension ServiceSettings {
  /// Missing fields have their defaults.
  fileprivate init(request body: inout InputObject) throws(WireError) {
    self.init()
    let types: WordList<OrderType>? = try body.optional("orderTypes")
    orderTypes = types?.words ?? orderTypes
    let areas = try body.objects("deliveryAreas", atMost: Self.mostAreas) { area throws(WireError) in
      try DeliveryArea(request: &area)
    }
    deliveryAreas = areas ?? []
    ordersPerQuarter = try body.count("ordersPerQuarter")
    preparationMinutes = try body.count("preparationMinutes") ?? preparationMinutes
    deliveryMinutes = try body.count("deliveryMinutes") ?? deliveryMinutes
    daysAhead = try body.count("daysAhead") ?? daysAhead
    refusesWhileClosed = try body.optional("refusesWhileClosed") ?? false
    staffOpenTables = try body.optional("staffOpenTables") ?? false
    tablesPay = try body.optional("tablesPay", emptyIsAbsent: true)
  }
}

extension InputObject {
  fileprivate mutating func count(_ name: StaticString) throws(WireError) -> Int? {
    let number: Int64? = try optional(name)
    return number.map { Int(clamping: $0) }
  }
}

public import JSONText
public import RoomCore

extension Charge: StorableObject {
  public func writeFields(to writer: inout JSONWriter) {
    writer.field("amountMinor", amount)
    writer.field("allocation", allocation.rawValue)
    if !rates.isEmpty { writer.field("rates", rates) }
  }

  public static func read(from object: inout StoredObject) throws(JSONError) -> Charge {
    try Charge(
      amount: object.required("amountMinor"), allocation: object.required("allocation"),
      rates: object.optional("rates") ?? [])
  }
}

extension TaxRate: StorableObject {
  public func writeFields(to writer: inout JSONWriter) {
    writer.field("name", name)
    writer.field("milliPercent", milliPercent)
  }

  public static func read(from object: inout StoredObject) throws(JSONError) -> TaxRate {
    let rate = try TaxRate(name: object.required("name"), milliPercent: object.required("milliPercent"))
    guard range.contains(rate.milliPercent) else { throw object.failure("a tax rate is out of range") }
    return rate
  }
}

extension Charges: StorableObject {
  public func writeFields(to writer: inout JSONWriter) {
    writer.field("tax", tax)
    writer.field("delivery", delivery)
    writer.field("tip", tip)
    writer.field("discount", discount)
    writer.field("taxRules", taxRules)
    writer.field("fixedAmounts", fixedAmounts)
  }

  public static func read(from object: inout StoredObject) throws(JSONError) -> Charges {
    var charges = Charges()
    if let tax: Charge = try object.optional("tax") { charges.tax = tax }
    if let delivery: Charge = try object.optional("delivery") { charges.delivery = delivery }
    if let tip: Charge = try object.optional("tip") { charges.tip = tip }
    if let discount: Charge = try object.optional("discount") { charges.discount = discount }
    charges.taxRules = try object.optional("taxRules")
    charges.fixedAmounts = try object.optional("fixedAmounts")
    return charges
  }
}

extension TaxRules.DeliveryFee: Storable {}

extension TaxRules: StorableObject {
  package func writeFields(to writer: inout JSONWriter) {
    writer.field("standard", standard)
    writer.field("classes", classes)
    writer.field("deliveryFee", deliveryFee)
    writer.field("included", isIncluded)
    writer.field("takeaway", isTakeaway)
  }

  package static func read(from object: inout StoredObject) throws(JSONError) -> TaxRules {
    var rules = try TaxRules(
      standard: object.required("standard"), classes: object.required("classes"),
      deliveryFee: object.required("deliveryFee"), isIncluded: object.required("included"))
    rules.isTakeaway = try object.required("takeaway")
    return rules
  }
}

extension TaxClass: StorableObject {
  package func writeFields(to writer: inout JSONWriter) {
    writer.field("name", name)
    writer.field("rates", rates)
    writer.field("takeawayRates", takeawayRates)
    if !sections.isEmpty { writer.field("sections", sections.sorted()) }
    if !dishIDs.isEmpty { writer.field("dishes", dishIDs.sorted()) }
  }

  package static func read(from object: inout StoredObject) throws(JSONError) -> TaxClass {
    let (sections, dishes): ([String]?, [String]?) = try (object.optional("sections"), object.optional("dishes"))
    return try TaxClass(
      name: object.required("name"), rates: object.required("rates"), takeawayRates: object.optional("takeawayRates"),
      sections: Set(sections ?? []), dishIDs: Set(dishes ?? []))
  }
}

extension FixedAmounts: StorableObject {
  func writeFields(to writer: inout JSONWriter) {
    writer.field("itemsMinor", items)
    writer.field("discountMinor", discount)
    writer.field("taxMinor", tax)
    writer.field("staffDiscountMinor", staffDiscount)
    writer.field("staffItemsMinor", itemsAtStaffDiscount)
  }

  static func read(from object: inout StoredObject) throws(JSONError) -> FixedAmounts {
    try FixedAmounts(
      items: object.required("itemsMinor"), discount: object.required("discountMinor"),
      tax: object.required("taxMinor"), staffDiscount: object.required("staffDiscountMinor"),
      itemsAtStaffDiscount: object.required("staffItemsMinor"))
  }
}

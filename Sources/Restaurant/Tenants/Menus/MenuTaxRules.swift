import JSONText
import Ordering
import RecordTypes
import RoomCore
import Wire

extension TaxRules {
  /// Reads `takeawayRates`, `classes` and `deliveryFee` of a menu's tax; nil if it has none of them.
  init?(request tax: inout InputObject, rates: [TaxRate], isIncluded: Bool) throws(WireError) {
    let takeaway = try tax.taxRates("takeawayRates")
    let fee: DeliveryFee? = try tax.optional("deliveryFee", .invalidCharge)
    let classes = try tax.objects("classes", atMost: TaxClass.maxCount) { entry throws(WireError) in
      let sections = try entry.strings("sections", atMost: Menu.maxDishes) ?? []
      let dishes = try entry.strings("dishes", atMost: Menu.maxDishes) ?? []
      guard let rates = try entry.taxRates("rates") else { throw WireError(.invalidCharge, "rates is missing") }
      return try TaxClass(
        name: entry.required("name", .invalidCharge), rates: rates, takeawayRates: entry.taxRates("takeawayRates"),
        sections: Set(sections), dishIDs: Set(dishes))
    }
    guard takeaway != nil || fee != nil || classes?.isEmpty == false else { return nil }
    guard !rates.isEmpty else {
      throw WireError(.invalidCharge, "rates must be given with classes, takeawayRates or deliveryFee; a rate may be 0")
    }
    self.init(
      standard: TaxClass(name: "", rates: rates, takeawayRates: takeaway), classes: classes ?? [],
      deliveryFee: fee ?? .untaxed, isIncluded: isIncluded)
  }

  /// - Throws: `invalid_field` unless each section and dish is on the menu, and in one class only.
  func check(for dishes: [Menu.Dish]) throws(RecordRejection) {
    try standard.takeawayRates?.check("tax.takeawayRates")
    var (names, sections, ids) = (Set<String>(), Set(dishes.compactMap(\.section)), Set(dishes.map(\.id)))
    func take(_ members: Set<String>, from free: inout Set<String>, _ field: String) throws(RecordRejection) {
      if let wrong = members.subtracting(free).min() {
        throw RecordRejection(
          .invalidField, "\(field) has \(wrong.prefix(120)), which is not on the menu, or is in another class")
      }
      free.subtract(members)
    }
    for (index, taxClass) in classes.enumerated() {
      let field = "tax.classes[\(index)]"
      try TextRule.name.require(taxClass.name, "\(field).name")
      guard names.insert(taxClass.name.folded).inserted else {
        throw RecordRejection(.invalidField, "\(field).name is used for another class, too")
      }
      try taxClass.rates.check("\(field).rates")
      try taxClass.takeawayRates?.check("\(field).takeawayRates")
      try take(taxClass.sections, from: &sections, "\(field).sections")
      try take(taxClass.dishIDs, from: &ids, "\(field).dishes")
    }
  }

  /// Keeps the classes when the menu changes: for a section that is renamed, and for a dish that gets another id.
  mutating func follow(from old: Menu, to dishes: [Menu.Dish]) {
    let byID = Dictionary(old.dishes.map { ($0.id, $0) }) { first, _ in first }
    let pairs = dishes.map { (new: $0, old: old.dish(named: $0.name) ?? byID[$0.id]) }
    let (oldSections, newSections) = (Set(old.dishes.compactMap(\.section)), Set(dishes.compactMap(\.section)))
    var formerNames: [String: Set<String?>] = [:]
    for case (let new, let old?) in pairs {
      if let section = new.section { formerNames[section, default: []].insert(old.section) }
    }
    for (index, taxClass) in classes.enumerated() {
      classes[index].dishIDs = Set(
        pairs.filter { $0.old.map { taxClass.dishIDs.contains($0.id) } == true }.map(\.new.id))
      classes[index].sections = newSections.filter { section in
        let former = oldSections.contains(section) ? [section] : formerNames[section] ?? [nil]
        return former.allSatisfy { $0.map(taxClass.sections.contains) == true }
      }
    }
  }
}

extension TaxRules.DeliveryFee: FieldValue {}

extension [TaxRate] {
  func check(_ field: String) throws(RecordRejection) {
    var names: Set<String> = []
    for (index, rate) in enumerated() {
      try TextRule.name.require(rate.name, "\(field)[\(index)].name")
      guard names.insert(rate.name.folded).inserted else {
        throw RecordRejection(.invalidField, "\(field)[\(index)].name is used for another rate, too")
      }
    }
  }
}

extension JSONWriter {
  /// As a request has them.
  mutating func menuFields(of rules: TaxRules) {
    if let takeaway = rules.standard.takeawayRates { rates("takeawayRates", takeaway) }
    field("deliveryFee", rules.deliveryFee.rawValue)
    objects("classes", rules.classes) { writer, taxClass in
      writer.field("name", taxClass.name)
      writer.rates("rates", taxClass.rates)
      if let takeaway = taxClass.takeawayRates { writer.rates("takeawayRates", takeaway) }
      writer.field("sections", taxClass.sections.sorted())
      writer.field("dishes", taxClass.dishIDs.sorted())
    }
  }
}

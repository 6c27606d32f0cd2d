import JSONText
import Ordering
import RecordTypes
import RoomCore
import Wire

/// A dish's `allergens` in a request. Programs for earlier releases may send anything under that name, so what is no
/// list of allergens is an ignored field. Of a list with bad entries the others count, because guests rely on them.
package enum Allergens {
  package static let maxCount = 30

  static func check(_ allergens: [String], _ field: String) throws(RecordRejection) {
    guard allergens.count <= maxCount else {
      throw RecordRejection(.limitExceeded, "\(field) must have at most \(maxCount) entries")
    }
    for (index, allergen) in allergens.enumerated() { try TextRule.name.require(allergen, "\(field)[\(index)]") }
  }

  /// Nil if the field is missing or ignored. `null` is an empty list.
  static func read(from dish: inout InputObject) throws(WireError) -> [String]? {
    do throws(JSONError) { guard try dish.has("allergens") else { return nil } } catch { throw WireError(error) }
    return try dish.value("allergens") { reader throws(WireError) -> [String]? in
      let json = try reader.strictly { reader throws(JSONError) in try reader.verbatim() }
      let entries = (try? JSONTree(parsing: json))?.elements
      let allergens = Array((entries ?? []).compactMap(\.text).filter(isValid).prefix(maxCount))
      if allergens.count == entries?.count { return allergens }
      try UnknownFields.current?.ignore(
        "allergens",
        because: "must be an array of at most \(maxCount) strings of 1 to \(TextRule.name.maxLength) characters")
      return allergens.isEmpty ? nil : allergens
    } ?? .some([])
  }

  private static func isValid(_ allergen: String) -> Bool { (try? check([allergen], "allergens")) != nil }

  /// Gives the dishes with these ids the allergens that they have so far. A dish is recognized by its name, because some
  /// programs number their dishes anew each time, and a renamed one by its id.
  static func keep(of ids: Set<String>, in dishes: [Menu.Dish], from known: [Menu.Dish]) -> [Menu.Dish] {
    if ids.isEmpty { return dishes }
    let names = Set(dishes.map(\.name.folded))
    let byName = Dictionary(known.map { ($0.name.folded, $0.allergens) }) { first, _ in first }
    let renamed = Dictionary(known.filter { !names.contains($0.name.folded) }.map { ($0.id, $0.allergens) }) {
      first, _ in first
    }
    return dishes.map { dish in
      var dish = dish
      if ids.contains(dish.id) { dish.allergens = byName[dish.name.folded] ?? renamed[dish.id] ?? [] }
      return dish
    }
  }
}

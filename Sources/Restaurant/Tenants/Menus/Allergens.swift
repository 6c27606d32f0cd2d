import JSONText
import Ordering
import RecordTypes
import RoomCore
import Wire

/// A dish's `allergens` in a request. Programs for earlier releases may send anything under that name, so what is no
/// list of allergens is an ignored field.
package enum Allergens {
  package static let maxCount = 30

  static func check(_ allergens: [String], _ field: String) throws(RecordRejection) {
    guard allergens.count <= maxCount else {
      throw RecordRejection(.limitExceeded, "\(field) must have at most \(maxCount) entries")
    }
    for (index, allergen) in allergens.enumerated() { try TextRule.name.require(allergen, "\(field)[\(index)]") }
  }

  static func read(from dish: inout InputObject) throws(WireError) -> [String] {
    try dish.value("allergens") { reader throws(WireError) -> [String] in
      let json = try reader.strictly { reader throws(JSONError) in try reader.verbatim() }
      do {
        let allergens = try JSONReader.read(json) { reader throws(JSONError) in try [String].read(from: &reader) }
        try check(allergens, "allergens")
        return allergens
      } catch {
        try UnknownFields.current?.ignore(
          "allergens",
          because: "must be an array of at most \(maxCount) strings of 1 to \(TextRule.name.maxLength) characters")
        return []
      }
    } ?? []
  }
}

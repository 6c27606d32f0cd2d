import Ordering
import RoomCore

@testable import MenuImport
@testable import RecordTypes

extension MenuChoices {
  /// - Parameter query: such as `column=B:name`.
  init(query: [String]) throws(RecordRejection) {
    try self.init(ignoresCurrency: query.contains("ignore_currency")) { name in
      query.filter { $0.hasPrefix("\(name)=") }.map { String($0.dropFirst(name.count + 1)) }
    }
  }
}

extension MenuFile {
  /// - Parameter present: the dishes of the present menu.
  init(text: String, present: [Menu.Dish]? = nil, _ query: String...) throws(RecordRejection) {
    let menu = present.map {
      Menu(tenant: "t", currency: .inr, dishes: $0, updatedAt: Timestamp(millis: 0), version: 1)
    }
    try self.init(Array(text.utf8), present: menu, currency: .inr, choices: try MenuChoices(query: query))
  }

  /// `Mains: Dal veg Half 60 Full 100`, and `9 Thali: no price` for what is left out.
  var dishLines: [String] {
    dishes.map { dish in
      let prices = dish.sizes.isEmpty ? [(nil, dish.price)] : dish.sizes.map { (Optional($0.name), $0.price) }
      let parts =
        [dish.section.map { "\($0):" }, dish.name, dish.isUnmarked ? nil : dish.mark.rawValue]
        + prices.flatMap { [$0.0, TypedPrice.text(of: $0.1, in: currency)] } + [dish.isAvailable ? nil : "sold out"]
      return parts.compactMap(\.self).joined(separator: " ")
    } + leftOut.map { "\($0.row) \($0.name): \($0.reason)" }
  }

  /// `meat Wings`, without the count of unmarked dishes.
  var warningLines: [String] {
    warnings.filter { $0.code != .unmarked }.map { "\($0.code) \($0.place?.name ?? "")".trimmed }
  }
}

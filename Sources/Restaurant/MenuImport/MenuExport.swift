package import Ordering
package import RecordTypes
import Spreadsheets

/// A menu as a table that `MenuFile` reads back without a change. Pictures, groups of options and the aliases of sizes
/// and options are not in it; an import keeps them.
package struct MenuExport {
  /// A file with a table of dishes.
  package enum Format: String, CaseIterable, Sendable {
    case csv
    case xlsx

    package var contentType: String {
      switch self {
      case .csv: "text/csv; charset=utf-8"
      case .xlsx: "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"
      }
    }
  }

  private let rows: [[TableCell]]

  private static let mostSizes = 200

  /// - Throws: `limit_exceeded` if the dishes have too many different sizes for a table.
  package init(_ menu: Menu) throws(RecordRejection) {
    let sizes = Self.sizeColumns(for: menu.dishes)
    guard sizes.count <= Self.mostSizes else {
      throw RecordRejection(
        .limitExceeded, "the menu has \(sizes.count) different sizes, and a table has at most \(Self.mostSizes)")
    }
    let allLists: [(heading: String, of: (Menu.Dish) -> [String])] = [
      ("Aliases", { $0.aliases }), ("Allergens", { $0.allergens }),
    ]
    let lists = allLists.filter { list in menu.dishes.contains { !list.of($0).isEmpty } }
    let headings: [String] =
      ["Section", "Name", "Type", "Price"] + sizes.map { MenuColumns.sizePrefix + $0 }
      + ["Description", "Available", "Spicy", "Options", MenuColumns.idHeading] + lists.map(\.heading)
    let hasSections = menu.dishes.contains { $0.section != nil }
    rows =
      [headings.map { .text($0) }]
      + menu.dishes.map { dish in
        func price(_ price: Money?) -> TableCell {
          price.map { .number(TypedPrice.text(of: $0, in: menu.currency)) } ?? .text("")
        }
        var prices: [TableCell] = []
        var rest = dish.sizes[...]
        for size in sizes {
          prices.append(price(rest.first?.name == size ? rest.removeFirst().price : nil))
        }
        let listed: [TableCell] = lists.map { .text($0.of(dish).joined(separator: ", ")) }
        return [
          .text(dish.section ?? (hasSections ? MenuColumns.noSection : "")), .text(dish.name),
          .text(dish.mark.rawValue), price(dish.sizes.isEmpty ? dish.price : nil),
        ] + prices + [
          .text(dish.description ?? ""), .text(dish.isAvailable ? "yes" : "no"), .text(dish.isSpicy ? "yes" : "no"),
          .text(OptionList.text(of: dish.options, in: menu.currency)), .text(dish.id),
        ] + listed
      }
  }

  private init(rows: [[TableCell]]) { self.rows = rows }

  /// A table to fill in, with a few dishes as examples.
  package static var template: MenuExport {
    let rows = [
      ["Section", "Name", "Type", "Price", "Half", "Full", "Description", "Available"],
      ["Starters", "Paneer Tikka", "veg", "240", "", "", "From the clay oven", "yes"],
      ["Mains", "Chicken Biryani", "non-veg", "", "180", "320", "With raita", "yes"],
      ["Mains", "Egg Curry", "egg", "160", "", "", "", "no"],
      ["Drinks", "Lime Soda", "vegan", "60", "", "", "", "yes"],
    ]
    return MenuExport(rows: rows.map { $0.map { Int($0) == nil ? .text($0) : .number($0) } })
  }

  /// The names of sizes in an order in which each dish has its own from left to right, because its first size is the
  /// default. A name is there twice if dishes have it in different orders.
  private static func sizeColumns(for dishes: [Menu.Dish]) -> [String] {
    var columns: [String] = []
    for dish in dishes {
      var place = columns.startIndex
      for size in dish.sizes {
        if let found = columns[place...].firstIndex(of: size.name) {
          place = found + 1
        } else {
          columns.insert(size.name, at: place)
          place += 1
        }
      }
    }
    return columns
  }

  package func file(_ format: Format) -> [UInt8] {
    switch format {
    case .csv: TableText.file(of: rows)
    case .xlsx: WorkbookFile.make(sheet: "Menu", rows)
    }
  }
}

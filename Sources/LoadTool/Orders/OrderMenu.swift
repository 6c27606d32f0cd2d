import Foundation

/// What guests can order from a restaurant's menu.
package struct OrderMenu: Sendable {
  private struct Menu: Decodable {
    let dishes: [Dish]
  }

  private struct Dish: Decodable {
    let name: String
    let available: Bool?
    let sizes: [Option]?
    let optionGroups: [Group]?
  }

  private struct Group: Decodable {
    let name: String
    let min: Int?
    let options: [Option]
  }

  private struct Option: Decodable {
    let name: String
    let available: Bool?
  }

  private struct Item: Encodable {
    let dishName: String
    let quantity = 1
    let size: String?
    let options: [[String: String]]?
  }

  /// The data of an `add_item` for each size of each dish, with the options that it needs. Nothing is sold out.
  package private(set) var items: [String] = []

  /// - Parameter json: the answer to `GET /menu`.
  package init(json: [UInt8]) throws {
    let encoder = JSONEncoder()
    encoder.outputFormatting = .sortedKeys
    for dish in try JSONDecoder().decode(Menu.self, from: Data(json)).dishes where dish.available != false {
      let groups = dish.optionGroups ?? []
      let options = groups.flatMap { group in
        group.options.filter { $0.available != false }.prefix(max(group.min ?? 0, 0)).map {
          ["group": group.name, "name": $0.name]
        }
      }
      guard options.count == groups.reduce(0, { $0 + ($1.min ?? 0) }) else { continue }
      let sizes: [String?] = dish.sizes?.map(\.name) ?? []
      for size in sizes.isEmpty ? [nil] : sizes {
        let item = Item(dishName: dish.name, size: size, options: options.isEmpty ? nil : options)
        items.append(String(decoding: try encoder.encode(item), as: UTF8.self))
      }
    }
  }

  /// The menu of the restaurants that a run creates.
  package static let usual = Array(
    """
    {"dishes":[
      {"id":"dal","name":"Dal","type":"veg","price":120},
      {"id":"naan","name":"Naan","type":"veg","price":45.5},
      {"id":"lassi","name":"Lassi","type":"veg","price":80,"available":false},
      {"id":"rice","name":"Rice","type":"veg","price":90},
      {"id":"biryani","name":"Biryani","type":"non-veg","sizes":[{"name":"Half","price":180},{"name":"Full","price":299}],
       "optionGroups":[{"name":"Raita","min":1,"max":1,
         "options":[{"name":"boondi","price":20,"available":false},{"name":"plain","price":10}]}]}
    ]}
    """.utf8)
}

import Ordering
import RoomCore
import Understanding

/// An invented restaurant.
enum Restaurant {
  static let index = MenuIndex(menu(of: dishes))

  static func menu(of dishes: [Menu.Dish]) -> Menu {
    Menu(tenant: "stonepot", currency: .inr, dishes: dishes, updatedAt: Timestamp(millis: 0), version: 1)
  }

  static let dishes: [Menu.Dish] = [
    dish("Butter Naan", 50), dish("Garlic Naan", 60), dish("Tandoori Roti", 20, options: [option("Butter", 5)]),
    dish("Aloo Paratha", 70), dish("Paneer Tikka", 160, sizes: halfAndFull(160)), dish("Paneer Tikka Masala", 280),
    dish("Paneer Butter Masala", 270), dish("Palak Paneer", 250), dish("Butter Chicken", 200, sizes: halfAndFull(200)),
    dish("Chicken 65", 220), dish("Chicken Do Pyaza", 300), dish("Dal Makhani", 190, aliases: ["black dal"]),
    dish("Dal Tadka", 150), dish("Jeera Rice", 120), dish("Veg Fried Rice", 150), dish("Hakka Noodles", 160),
    dish(
      "Chicken Biryani", 180, sizes: halfAndFull(180),
      options: [option("Extra Raita", 30), option("Boiled Egg", 20), option("Salan", 25, isAvailable: false)]),
    dish("Mutton Rogan Josh", 380, isAvailable: false), dish("Samosa (2 pcs)", 40), dish("Onion Salad", 40),
    dish("Masala Dosa", 110, options: [option("Cheese", 30), option("Ghee", 20), option("No Chutney", 0)]),
    dish("Hot & Sour Soup", 110), dish("Raita", 50), dish("Sweet Lassi", 70), dish("Salted Lassi", 70),
    dish("Masala Chai", 30), dish("Cold Coffee", 90), dish("Vanilla Ice Cream", 60), dish("Gajar Halwa", 90),
    dish("Crème Brûlée", 180), dish("7 Up", 40), dish("Buttermilk", 40, aliases: ["chaas"]),
    dish("Cola", 40, sizes: [size("300 ml", 40), size("1 litre", 90)], aliases: ["coke"]),
    dish(
      "Margherita", 200, section: "Pizzas", sizes: [size("Small", 200), size("Medium", 300), size("Large", 400)],
      options: [
        option("Black Olives", 30), option("Green Olives", 30), option("Jalapeños", 30), option("Mushrooms", 40),
        option("Extra Cheese", 50),
      ]),
    dish("Cheese Kulcha", 70), dish("Chilli Kulcha", 70), dish("Cheese Chilli Kulcha", 90), dish("Mint Chutney", 20),
    dish("Corn or Gobi Pakora", 90, sizes: [size("Corn", 90), size("Gobi Pakora", 80)]),
    dish(
      "Thali", 250,
      groups: [.init(name: "Bread", least: 1, most: 1, options: [option("Roti", 0), option("Puri", 10)])]),
  ]

  private static func rupees(_ amount: Int64) -> Money { Money(minorUnits: amount * 100) }

  private static func size(_ name: String, _ price: Int64) -> Menu.Size { Menu.Size(name: name, price: rupees(price)) }

  private static func halfAndFull(_ half: Int64) -> [Menu.Size] { [size("Half", half), size("Full", half + 120)] }

  private static func option(_ name: String, _ price: Int64, isAvailable: Bool = true) -> Menu.Option {
    Menu.Option(name: name, price: rupees(price), isAvailable: isAvailable)
  }

  private static func dish(
    _ name: String, _ price: Int64, section: String? = nil, sizes: [Menu.Size] = [], options: [Menu.Option] = [],
    groups: [Menu.OptionGroup] = [], isAvailable: Bool = true, aliases: [String] = []
  ) -> Menu.Dish {
    Menu.Dish(
      id: name, name: name, type: name.contains("Chicken") ? .nonVeg : .veg, price: rupees(price), options: options,
      isAvailable: isAvailable,
      section: section, sizes: sizes, groups: groups, aliases: aliases)
  }
}

extension SpokenOrder {
  /// `2 Half Chicken Biryani +Extra Raita (no onion); ambiguous “naan” [1 Butter Naan | 1 Garlic Naan]`
  var summary: String {
    let questions = unclear.map { question in
      let choices = question.choices.map(\.summary).joined(separator: " | ")
      return "\(question.reason.rawValue) “\(question.text)”" + (choices.isEmpty ? "" : " [\(choices)]")
    }
    return (lines.map(\.summary) + questions).joined(separator: "; ")
  }
}

extension SpokenOrder.Line {
  var summary: String {
    let parts: [String?] = [String(quantity), size, dish.name] + options.map { "+\($0.name)" }
    return (parts + [customization.map { "(\($0.replacing("\n", with: " ")))" }]).compactMap { $0 }.joined(
      separator: " ")
  }
}

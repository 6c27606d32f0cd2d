import Ordering
import RoomCore
import Understanding

/// Understanding an order on the largest menu. Each word of its names is in 100 or 200 of them.
struct UnderstandingBenchmarks {
  private let menu: Menu

  init() {
    func words(_ list: String) -> [String] { list.split(separator: " ").map(String.init) }
    let styles = words(
      "spicy butter garlic kadai tandoori hyderabadi malai achari lemon pepper ginger methi shahi hariyali kolhapuri "
        + "chettinad afghani schezwan crispy special")
    let mains = words("chicken paneer mutton fish prawn mushroom aloo gobi egg veg")
    let kinds = words("tikka biryani curry roll masala kabab soup noodles pulao pizza")
    let price = Money(minorUnits: 10_000)
    let sizes = words("Half Full").map { Menu.Size(name: $0, price: price) }
    let options = words("cheese raita onion olives corn tomato mayo ghee salan papad").map {
      Menu.Option(name: "extra \($0)", price: price)
    }
    let dishes = (0..<Menu.maxDishes).map { number in
      let name = "\(styles[number / 100]) \(mains[number / 10 % 10]) \(kinds[number % 10])"
      return Menu.Dish(
        id: name, name: name, type: .nonVeg, price: price, options: options, sizes: sizes, aliases: ["dish \(number)"])
    }
    menu = Menu(tenant: "micro", currency: .inr, dishes: dishes, updatedAt: Timestamp(millis: 0), version: 1)
  }

  func all() throws -> [MicroBenchmark] {
    let (menu, index) = (menu, MenuIndex(menu))
    let order = "two full butter chicken tikka with extra raita no onion and a half shahi veg biriyani, "
    let texts = [
      ("an order", order),
      ("the longest text", String(String(repeating: order, count: 6).prefix(SpokenOrder.maxLength))),
      ("only ambiguous words", String(repeating: "egg,", count: SpokenOrder.maxWords)),
    ]
    return try [MicroBenchmark.calls("understand: index of 2000 dishes") { MenuIndex(menu).menu.dishes.count }]
      + texts.map { name, text in try .calls("understand: \(name)") { index.understand(text).lines.count } }
  }
}

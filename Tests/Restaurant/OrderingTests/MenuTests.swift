import JSONText
import RoomCore
import Testing

@testable import Ordering

@Suite("Names and prices from a menu")
struct MenuTests {
  private static func dish(_ id: String, _ name: String, _ price: Int64, _ options: [Menu.Option] = []) -> Menu.Dish {
    Menu.Dish(id: id, name: name, type: .veg, price: Money(minorUnits: price), options: options)
  }

  private static func option(_ name: String, _ price: Int64) -> Menu.Option {
    Menu.Option(name: name, price: Money(minorUnits: price))
  }

  private static func menu(_ dishes: Menu.Dish...) -> Menu {
    Menu(tenant: "t", currency: .inr, dishes: dishes, updatedAt: Timestamp(millis: 0), version: 1)
  }

  @Test(
    "a dish is found however its name is typed",
    arguments: ["Masala Dosa", " Masala  Dosa ", "masala dosa", "Masala\u{A0}Dosa", "MASALA DOSA\u{200B}"])
  func found(name: String) {
    #expect(Self.menu(Self.dish("d", " Masala  Dosa ", 8000)).dish(named: name)?.id == "d")
    #expect(Self.menu(Self.dish("d", "Masala Dosa", 8000)).dish(named: name)?.id == "d")
  }

  private static let biryani = dish(
    "b", "Biryani", 29900,
    [
      option("Extra Raita", 2000), option("raita", 1000), option("ghee", 500), option("Mom’s pickle", 100),
      option("🌶", 50),
    ])

  @Test(
    "an option has the same price however it is written",
    arguments: [
      "extra raita", "Extra  Raita", "less spicy, extra raita", "less spicy,extra raita", "extra raita and less spicy",
      "less spicy\nextra raita", "extra raita; no onions", "extra raita.", "with extra raita",
      "less spicy  extra raita",
      "extra raita please", "no onions extra raita", "no, extra raita", "No.\nExtra raita!", "• extra-raita",
      "extraraita",
      "ex\u{200B}tra raita", "(extra raita)", "extra raita😊", "ＥＸＴＲＡ　ＲＡＩＴＡ",
      "extra/raita",
      "not too spicy with extra raita", "extra raita, no ghee",
      "w/extra raita", "extra raita kam mirchi", "spicy: no – extra raita", "extra raita or no spoon",
      "extra raita not spicy",
      "no onions, I want extra raita",
    ])
  func optionFound(customization: String) {
    #expect(Self.biryani.price(with: customization) == Money(minorUnits: 31900))
  }

  @Test(
    "a request that is not an option is free",
    arguments: [
      nil, "", "less spicy", "no extra raita", "without any raita", "no ghee", "w/o ghee", "don't put ghee",
      "less ghee",
      "ghee kam", "ghee kam dalna", "no ghee or raita", "allergic to ghee", "I don't want ghee", "no need for ghee",
      "ghee not needed", "ghee: no", "can’t eat ghee", "बिना ghee", "sin raita", "extra", "raitas",
      "onion and garlic", "gheeless", ",,;.", "please",
    ])
  func freeWish(customization: String?) {
    #expect(Self.biryani.price(with: customization) == Money(minorUnits: 29900))
  }

  @Test("options are also found in languages without spaces")
  func withoutBlanks() {
    let noodles = Self.dish(
      "n", "炒面", 1000, [Self.option("辣椒", 200), Self.option("わさび", 300), Self.option("ไข่ดาว", 400)])
    let prices = ["请加辣椒谢谢", "不要辣椒", "わさび多め", "わさび抜き", "เพิ่มไข่ดาวด้วย", "谢谢"].map { noodles.price(with: $0).minorUnits }
    #expect(prices == [1200, 1000, 1300, 1000, 1400, 1000])
  }

  @Test("several options are added up")
  func severalOptions() {
    let wishes = "ghee, raita and extra raita; mom's pickle 🌶"
    #expect(Self.biryani.price(with: wishes) == Money(minorUnits: 29900 + 500 + 1000 + 2000 + 100 + 50))
    #expect(Self.biryani.option(named: "MOM'S PICKLE")?.price == Money(minorUnits: 100))
  }

  @Test(
    "an option is charged as often as it is asked for",
    arguments: [
      ("2 extra raita", 2), ("two raita please", 2), ("double raita", 2), ("raita x2", 2), ("raita x 3", 3),
      ("raita ×3", 3), ("3x raita", 3), ("raita (2)", 2), ("raita: 2, no onions", 2), ("raita twice", 2),
      ("less spicy, add 2 portions of raita", 2), ("raita 2 cups please", 2), ("२ raita", 2), ("दो raita", 2),
      ("1 raita", 1), ("raita दो", 1), ("raita for 2 people", 1), ("1. no onion\n2. raita", 1), ("0 raita", 0),
      ("no double raita", 0), ("for table 4, raita", 1), ("raita. 2 spoons", 1), ("raita and 2 spoons", 1),
      ("two raitas", 2), ("3 extra raitas please", 3), ("raita qty: 2", 2), ("2 small cups of raita", 2),
      ("a couple of raitas", 2), ("raita, 2 spoons", 1), ("raita, 9876543210", 1),
    ])
  func counted(customization: String, count: Int64) {
    let pulao = Self.dish("p", "Pulao", 14000, [Self.option("raita", 1000)])
    #expect(pulao.price(with: customization) == Money(minorUnits: 14000 + 1000 * count))
  }

  @Test(
    "a count that is not clear is refused",
    arguments: [
      "raita, raita", "extra raita and extra raita", "spice level 2 raita", "1/2 raita", "2-3 raita", "50 raita",
      "2 raita x3", "raita 2 ghee", "do raita", "raita, 2", "a dozen raitas",
    ])
  func unclear(customization: String) {
    let refusal = #expect(throws: OrderRejection.self) { try Self.biryani.chosen(nil, with: customization) }
    #expect(refusal?.kind == .invalidItem && refusal?.message.contains("how often") == true)
  }

  @Test("for several pieces, a count may mean each or all, and is refused")
  func countOfSeveral() throws {
    #expect(throws: OrderRejection.self) { try Self.biryani.chosen(nil, with: "2 ghee", quantity: 2) }
    #expect(try Self.biryani.chosen(nil, with: "ghee", quantity: 2).price == Money(minorUnits: 30400))
  }

  private static let pulao = Menu.Dish(
    id: "p", name: "Pulao", type: .veg, price: rupees(140),
    options: [
      option("extra paneer", 6000), option("pickle", 500), .init(name: "egg", price: .zero, isAvailable: false),
    ],
    sizes: [.init(name: "Half", price: rupees(140)), .init(name: "Full", price: rupees(220))],
    groups: [.init(name: "Heat", most: 1, options: [option("mild", 0), option("hot", 0), option("fiery", 1000)])])

  @Test(
    "an option in words costs the same beside a size or other options",
    arguments: [
      (DishChoice(size: "Full"), "extra paneer", 280),
      (DishChoice(options: [.init(name: "pickle")]), "extra paneer", 205),
      (DishChoice(options: [.init(name: "pickle")]), "pickle on the side", 145),
      (DishChoice(options: [.init(name: "pickle")]), "2 pickle", 150),
      (DishChoice(options: [.init(name: "mild")]), "serve it hot", 140), (DishChoice(size: "Full"), "no egg", 220),
    ])
  func besideChoice(choice: DishChoice, customization: String, price: Int64) throws {
    #expect(try Self.pulao.chosen(choice, with: customization).price == rupees(price))
  }

  @Test(
    "an option in words is refused if it is sold out, or one too many of its group",
    arguments: [
      (nil, "with egg", OrderRejection.Kind.dishUnavailable), (DishChoice(size: "Full"), "with egg", .dishUnavailable),
      (DishChoice(options: [.init(name: "mild")]), "fiery", .invalidItem),
    ])
  func refusedInWords(choice: DishChoice?, customization: String, kind: OrderRejection.Kind) {
    let refusal = #expect(throws: OrderRejection.self) { try Self.pulao.chosen(choice, with: customization) }
    #expect(refusal?.kind == kind)
  }

  @Test("a comma or a line break separates two options, even if a third one has both names")
  func commas() {
    let pizza = Self.dish(
      "p", "Pizza", 1000, [Self.option("Cheese", 20), Self.option("Corn", 15), Self.option("Cheese Corn", 50)])
    let prices = ["Cheese, Corn", "cheese\ncorn", "Cheese Corn", "cheese-corn"].map { pizza.price(with: $0).minorUnits }
    #expect(prices == [1035, 1035, 1050, 1050])
  }

  /// Rooms of the released version accepted such names, and kitchens know the dishes by them.
  @Test("a dish of an old menu can be ordered even if its name would be refused today")
  func oldNames() throws {
    let scene = Scene(ana)
    scene.context.menu = Self.menu(Self.dish("h", "\u{202B}חומוס", 3000))
    try scene.play(.addItem(.init(dishName: "\u{202B}חומוס", dishType: nil, quantity: 1, price: nil)), by: ana)
    try scene.play(.addItem(.init(dishName: "חומוס", dishType: .veg, quantity: 1, price: 30)), by: ana)
    #expect(scene.order.items.map(\.dishName) == ["\u{202B}חומוס", "\u{202B}חומוס"])
  }
}

extension Menu.Dish {
  /// -1 if the customization is refused.
  fileprivate func price(with customization: String?) -> Money {
    (try? chosen(nil, with: customization).price) ?? Money(minorUnits: -1)
  }
}

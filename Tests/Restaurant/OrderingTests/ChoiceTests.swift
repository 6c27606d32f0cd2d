import JSONText
import RoomCore
import Testing

@testable import Ordering

@Suite("Sizes and options in groups")
struct ChoiceTests {
  private static func option(_ name: String, _ cost: Int64, isAvailable: Bool = true) -> Menu.Option {
    Menu.Option(name: name, price: rupees(cost), isAvailable: isAvailable)
  }

  private static let biryani = Menu.Dish(
    id: "b", name: "Biryani", type: .nonVeg, price: rupees(200), options: [option("Salad", 15)], section: "Rice",
    sizes: [Menu.Size(name: "Half", price: rupees(200)), Menu.Size(name: "Full", price: rupees(350))],
    groups: [
      Menu.OptionGroup(name: "How hot?", least: 1, most: 1, options: [option("Mild", 0), option("Hot", 0)]),
      Menu.OptionGroup(
        name: "With it", most: 2,
        options: [option("Raita", 30), option("Egg", 25), option("Papad", 10, isAvailable: false)]),
      Menu.OptionGroup(name: "To go", options: [option("Raita", 35)]),
    ])

  private static func scene(_ dishes: Menu.Dish...) -> Scene {
    let menu = Menu(tenant: "t", currency: .inr, dishes: dishes, updatedAt: Timestamp(millis: 0), version: 1)
    return Scene(ana, ben, context: TenantContext(menu: menu))
  }

  private static func add(
    _ dish: String, _ choice: DishChoice?, _ price: DecimalNumber? = nil, _ note: String? = nil
  ) -> OrderCommand {
    .addItem(
      .init(id: "i", dishName: dish, dishType: nil, quantity: 2, price: price, customization: note, choice: choice))
  }

  private static func choice(_ size: String?, _ options: String...) -> DishChoice {
    DishChoice(
      size: size,
      options: options.map { text in
        let parts = text.split(separator: "/").map(String.init)
        return parts.count == 2 ? .init(group: parts[0], name: parts[1]) : .init(name: text)
      })
  }

  struct Wish: Sendable, CustomTestStringConvertible {
    let choice: DishChoice
    /// In rupees.
    let price: Int64
    let kept: DishChoice
    var testDescription: String { "\(choice)" }
  }

  @Test(
    "the room sets the price of the choice, and stores the menu's names",
    arguments: [
      Wish(choice: choice(nil, "hot"), price: 200, kept: choice("Half", "How hot?/Hot")),
      Wish(choice: choice("full", "MILD"), price: 350, kept: choice("Full", "How hot?/Mild")),
      Wish(
        choice: choice("Full", "Hot", "with it/raita", "Egg", "salad"), price: 350 + 30 + 25 + 15,
        kept: choice("Full", "How hot?/Hot", "With it/Raita", "With it/Egg", "Salad")),
      Wish(
        choice: choice("Half", "Hot", "Hot", "To go/Raita"), price: 235,
        kept: choice("Half", "How hot?/Hot", "To go/Raita")),
    ])
  func priced(wish: Wish) throws {
    let scene = Self.scene(Self.biryani)
    try scene.play(Self.add("biryani", wish.choice), by: ben)
    #expect(scene.order.items.map(\.price) == [rupees(wish.price)])
    #expect(scene.order.items.map(\.choice) == [wish.kept])
    #expect(scene.refusal(Self.add("Biryani", wish.choice, 1), by: ben) == nil, "it is there already")
  }

  @Test(
    "an unavailable choice is refused, and the error lists the available ones",
    arguments: [
      (choice("Quarter", "Hot"), "data.size must be one of: Half, Full"),
      (choice("Full"), "data.options must have 1 of How hot?: Mild, Hot"),
      (choice("Full", "Hot", "Mild"), "data.options must have 1 of How hot?: Mild, Hot"),
      (choice("Full", "Hot", "Raita"), "data.options: Raita is an option of several groups: name the group, too"),
      (choice("Full", "Hot", "Cheese"), "data.options: Biryani is not available with Cheese"),
      (choice("Full", "Hot", "Papad"), "Papad is not available now"),
    ])
  func refused(choice: DishChoice, message: String) {
    let scene = Self.scene(Self.biryani)
    #expect(scene.rejection(Self.add("Biryani", choice), by: ben)?.message == message)
    #expect(scene.order.items.isEmpty)
  }

  @Test("sizes and options can still be written in the customization, for the same price")
  func inWords() throws {
    let scene = Self.scene(Self.biryani)
    #expect(scene.rejection(Self.add("Biryani", nil), by: ben)?.message.contains("How hot?") == true)
    try scene.play(Self.add("Biryani", nil, 225, "hot, with egg"), by: ben)
    #expect(scene.order.items.map(\.choice) == [nil])
  }

  @Test("changing the size changes the price; fields that are not sent stay")
  func changed() throws {
    let scene = Self.scene(Self.biryani)
    try scene.play(Self.add("Biryani", Self.choice("Half", "Hot")), by: ben)
    let full = OrderCommand.updateItem(id: "i", .init(price: 350, choice: Self.choice("Full", "Hot")))
    try scene.play(full, by: ben)
    try scene.play(.updateQuantity(id: "i", quantity: 3), by: ben)
    #expect(scene.order.items.map(\.total) == [rupees(1050)])
    try scene.play(.undo, by: ben)
    #expect(scene.order.items.map(\.choice) == [Self.choice("Full", "How hot?/Hot")])
  }

  @Test("without a menu, the choice is stored as it was sent")
  func free() throws {
    let scene = Scene(ana)
    let wanted = Self.choice("Big", "Cheese")
    try scene.play(.addItem(.init(dishName: "Pizza", dishType: .veg, quantity: 1, price: 5, choice: wanted)), by: ana)
    #expect(scene.order.items.map(\.choice) == [wanted])
  }
}

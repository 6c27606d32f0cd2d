import Ordering
import Testing
import Understanding

struct MenuIndexTests {
  private let index = Restaurant.index

  private func dish(_ name: String) throws -> Menu.Dish { try #require(index.menu.dish(named: name)) }

  @Test(arguments: [
    ("naan", ["Butter Naan", "Garlic Naan"]), ("tika pan", ["Paneer Tikka", "Paneer Tikka Masala"]),
    ("बिरयानी", ["Chicken Biryani"]), ("chaas", ["Buttermilk"]), ("rogan", ["Mutton Rogan Josh"]),
    ("pizza", ["Margherita"]), ("paneer", ["Paneer Tikka", "Palak Paneer", "Paneer Tikka Masala"]), ("sushi", []),
    ("", []),
  ])
  func searches(text: String, names: [String]) {
    #expect(index.dishes(matching: text, limit: 3).map(\.name) == names)
  }

  @Test func findsTheDishOfAName() throws {
    #expect(index.dish(named: "biriyani") == .one(try dish("Chicken Biryani")))
    #expect(index.dish(named: "lassi") == .candidates([try dish("Sweet Lassi"), try dish("Salted Lassi")]))
    #expect(index.dish(named: "prawn biryani") == .candidates([try dish("Chicken Biryani")]))
    #expect(index.dish(named: "sushi") == .candidates([]))
  }

  @Test func findsSizesAndOptions() throws {
    let pizza = try dish("Margherita")
    #expect(index.size(named: "bada", of: pizza) == .one(pizza.sizes[2]))
    #expect(index.size(named: "half", of: pizza) == .candidates([]))
    #expect(index.option(named: "jalapeno", of: pizza) == .one(pizza.options[2]))
    #expect(index.option(named: "olives", of: pizza) == .candidates(Array(pizza.options.prefix(2))))
  }
}

import JSONText
import Ordering
import RecordTypes
import RoomCore
import Tenants
import Testing

@Suite("Rules for menus")
struct MenuRulesTests {
  private static func dish(_ id: String, _ name: String, _ price: Int64, _ options: [Menu.Option] = []) -> Menu.Dish {
    Menu.Dish(id: id, name: name, type: .veg, price: Money(minorUnits: price), options: options)
  }

  private static func option(_ name: String, _ price: Int64) -> Menu.Option {
    Menu.Option(name: name, price: Money(minorUnits: price))
  }

  private static func menu(_ dishes: Menu.Dish...) -> Menu {
    Menu(tenant: "t", currency: .inr, dishes: dishes, updatedAt: Timestamp(millis: 0), version: 1)
  }

  private func refusal(_ menu: Menu) -> String? {
    do throws(RecordRejection) {
      try menu.check()
      return nil
    } catch {
      return error.message
    }
  }

  @Test("dishes of a stored menu whose names differ only before folding are told apart")
  func storedTwins() {
    let menu = Self.menu(
      Self.dish("curly", "Mom’s Dal", 100), Self.dish("straight", "mom's dal", 200),
      Self.dish("wide", "Mom's  Dal", 300))
    let asked = ["Mom’s Dal", "mom’s dal", "mom's dal", "Mom's Dal", "Mom's  Dal", "mom's  dal"]
    #expect(asked.map { menu.dish(named: $0)?.id } == ["curly", "curly", "straight", "straight", "wide", "wide"])
    #expect(menu.dish(named: "Mom`s Dal")?.id == "straight")
    #expect(
      refusal(menu)?.hasPrefix("dishes[1].name, mom's dal, is also the name of the dish with the id curly") == true)
  }

  @Test("an option cannot have two prices")
  func twoPrices() {
    let twice = [Self.option("Extra cheese", 100), Self.option("extra  cheese", 100)]
    #expect(refusal(Self.menu(Self.dish("p", "Pizza", 1, twice))) == nil)
    #expect(
      refusal(Self.menu(Self.dish("p", "Pizza", 1, twice + [Self.option("EXTRA-CHEESE", 200)])))
        == "dishes[0].options[2].name is another option's as well, which has another price (Pizza)")
  }

  private static let choices = Menu.Dish(
    id: "b", name: "Biryani", type: .nonVeg, price: Money(minorUnits: 20000),
    sizes: [
      Menu.Size(name: "Half", price: Money(minorUnits: 20000)),
      Menu.Size(name: "Full", price: Money(minorUnits: 35000)),
    ],
    groups: [
      Menu.OptionGroup(name: "How hot?", least: 1, most: 1, options: [option("Mild", 0), option("Hot", 0)]),
      Menu.OptionGroup(name: "With it", most: 1, options: [option("Raita", 3000), option("Egg", 2500)]),
      Menu.OptionGroup(name: "To go", options: [option("Raita", 3500)]),
    ])

  @Test("the error for an invalid menu names the dish and the problem")
  func checked() {
    func complaint(_ change: (inout Menu.Dish) -> Void) -> String? {
      var dish = Self.choices
      change(&dish)
      let menu = Menu(tenant: "t", currency: .inr, dishes: [dish], updatedAt: Timestamp(millis: 0), version: 1)
      do throws(RecordRejection) { try menu.check() } catch { return error.message }
      return nil
    }
    #expect(complaint { _ in } == nil)
    #expect(
      complaint { $0.sizes[1].name = "half" } == "dishes[0].sizes[1].name is used for another size, too (Biryani)")
    #expect(
      complaint { $0.groups[2].name = "with it" }?.contains("optionGroups[2].name is used for another group") == true)
    #expect(complaint { $0.groups[0].least = 3 }?.contains("optionGroups[0].min and max") == true)
    #expect(complaint { $0.groups[0].options = [] }?.contains("options must have an entry") == true)
    #expect(
      complaint { $0.image = "https://[" }?.contains("must be a URL that begins with https://") == true)
    #expect(complaint { $0.image = "https://a[" } != nil)
    #expect(complaint { $0.image = "https://pictures.example:8443/dal[1].jpg?size=[2]" } == nil)
    #expect(
      complaint { $0.image = "javascript:alert(1)" }?.contains("must be a URL that begins with https://") == true)
    #expect(complaint { $0.diet = .vegan }?.contains("is not possible for type non-veg") == true)
  }
}

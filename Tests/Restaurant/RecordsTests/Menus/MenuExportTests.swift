import Foundation
import Ordering
import RoomCore
import Testing

@testable import MenuImport
@testable import Spreadsheets
@testable import Tenants

@Suite("Menus as files")
struct MenuExportTests {
  private static func money(_ units: Int64) -> Money { Money(minorUnits: units) }

  private static let dishes: [Menu.Dish] = {
    let half = Menu.Size(name: "Half", price: money(26500))
    let full = Menu.Size(name: "full plate", price: money(44550))
    var dishes = [
      Menu.Dish(
        id: "a", name: "Pepper Chicken", type: .nonVeg, price: money(26500), section: "BBQ", sizes: [half, full]),
      Menu.Dish(id: "b", name: "Wings", type: .nonVeg, price: money(44550), section: "BBQ", sizes: [full, half]),
      Menu.Dish(id: "c", name: "Okra (V)", type: .veg, price: money(0), section: "24/7", diet: .vegan, sizes: []),
      Menu.Dish(id: "d", name: "Omelette (egg)", type: .nonVeg, price: money(9000), isAvailable: false, diet: .egg),
      Menu.Dish(
        id: "e", name: "दाल  मखनी", type: .veg, price: money(24950), description: "Black lentils,\n\"slow\"; hot"),
      Menu.Dish(
        id: "f", name: "Soup", type: .veg, price: money(5000), isSpicy: true,
        sizes: [
          Menu.Size(name: "Cup", price: money(5000))
        ]),
    ]
    for (index, start) in ["=", "+", "-", "@", "'=", "''-", "'", "\t=", "\r="].enumerated() {
      var dish = Menu.Dish(id: "g\(index)", name: "\(start.trimmed)1+\(index)", type: .veg, price: money(1))
      dish.description = "\(start)SUM(A1) _x000D_ <b> & \u{FFFF}"
      dishes.append(dish)
    }
    dishes.append(Menu.Dish(id: "h", name: "Veg Roll", type: .nonVeg, price: money(100), isUnmarked: true))
    dishes[0].options = [
      Menu.Option(name: "Coke 500", price: money(4050)),
      Menu.Option(name: "raita", price: money(0), isAvailable: false),
    ]
    dishes[0].image = "https://example.com/a.png"
    dishes[1].groups = [Menu.OptionGroup(name: "Dip", options: [Menu.Option(name: "hot", price: money(0))])]
    return dishes
  }()

  private static func menu(_ dishes: [Menu.Dish], _ currency: Currency = .inr) -> Menu {
    Menu(tenant: "t", currency: currency, dishes: dishes, updatedAt: Timestamp(millis: 0), version: 1)
  }

  private static let files = MenuExport.Format.allCases

  @Test("a menu that was exported and imported again is unchanged", arguments: files)
  func unchanged(format: MenuExport.Format) throws {
    let menu = Self.menu(Self.dishes)
    try menu.check()
    let file = try MenuFile(try MenuExport(menu).file(format), present: menu, currency: .inr)
    #expect(file.leftOut == [] && file.unusedColumns == [])
    for (dish, old) in zip(file.dishes, menu.dishes) { #expect(dish == old) }
    #expect(file.dishes.count == menu.dishes.count)
  }

  @Test("the aliases of dishes are in the file, and an import keeps those of sizes and options", arguments: files)
  func aliases(format: MenuExport.Format) throws {
    var dishes = Array(Self.dishes.prefix(3))
    dishes[0].aliases = ["kali mirch", "=pepper  fry", "काली मिर्च"]
    dishes[0].sizes[0].aliases = ["aadha"]
    dishes[0].options = [Menu.Option(name: "raita", price: .zero, aliases: ["dahi"])]
    let exported = try MenuExport(Self.menu(dishes)).file(format)
    #expect(try MenuFile(exported, present: Self.menu(dishes), currency: .inr).dishes == dishes)
    let elsewhere = try MenuFile(exported, present: nil, currency: .inr).dishes
    #expect(elsewhere.map(\.aliases) == [["kali mirch", "=pepper fry", "काली मिर्च"], [], []])

    let typed = try MenuFile(text: "Name,Half,Full\nPepper Chicken,270,450\nWings,100,200", present: dishes).dishes
    #expect(typed.first?.aliases == dishes[0].aliases && typed.first?.sizes.map(\.aliases) == [["aadha"], []])
  }

  @Test(
    "a column of aliases is found in any table",
    arguments: ["Aliases", "Also called", "दूसरे नाम", "ALIASES,AVAILABLE,SPICY,OPTIONS,DISH ID"])
  func typedAliases(headings: String) throws {
    let text = "Name,Price,\(headings)\nDal,190,\"kaali daal; black dal\"\nRoti,20,\"chapati\nphulka\"\nLassi,50,-"
    let dishes = try MenuFile(text: text, present: []).dishes
    #expect(dishes.map(\.aliases) == [["kaali daal", "black dal"], ["chapati", "phulka"], []])
  }

  @Test("an exported table is recognized with its headings in capitals")
  func capitals() throws {
    let text = "NAME,PRICE: HALF,PRICE: FULL,AVAILABLE,SPICY,OPTIONS,DISH ID\nDal,90,160,yes,yes,Ghee 10,d1"
    let dish = try #require(try MenuFile(text: text, present: []).dishes.first)
    #expect(dish.isSpicy && dish.options.map(\.name) == ["Ghee"] && dish.sizes.map(\.name) == ["Half", "Full"])
  }

  @Test("another tenant gets the same dishes, without pictures and groups of options", arguments: files)
  func elsewhere(format: MenuExport.Format) throws {
    let file = try MenuFile(try MenuExport(Self.menu(Self.dishes)).file(format), present: nil, currency: .inr)
    #expect(file.leftOut == [])
    for (dish, old) in zip(file.dishes, Self.dishes) {
      #expect(dish.sizes == old.sizes && dish.options == old.options && dish.price == old.price)
      #expect(dish.section == old.section && dish.mark == old.mark)
      #expect(dish.isAvailable == old.isAvailable && dish.isSpicy == old.isSpicy)
    }
  }

  @Test("prices with three decimals come back", arguments: files)
  func threeDecimals(format: MenuExport.Format) throws {
    let dinar = Currency(code: "KWD", minorDigits: 3)
    let menu = Self.menu(
      [1250, 1_250_000, 1, 1000].enumerated().map { index, units in
        Menu.Dish(id: "\(index)", name: "Dish \(index)", type: .veg, price: Self.money(units))
      }, dinar)
    #expect(try MenuFile(try MenuExport(menu).file(format), present: menu, currency: dinar).dishes == menu.dishes)
  }

  @Test("in CSV no cell begins as a formula")
  func formulas() throws {
    let text = String(decoding: try MenuExport(Self.menu(Self.dishes)).file(.csv), as: UTF8.self)
    #expect(text.unicodeScalars.first == "\u{FEFF}")
    let cells = TableText(text.dropFirst(), separator: ",").rows.dropFirst().joined()
    for cell in cells where cell != "-" {
      #expect(
        !["=", "+", "-", "@", "\t", "\r"].contains { cell.unicodeScalars.starts(with: $0.unicodeScalars) }, "\(cell)")
    }
  }

  @Test("the template is read without a warning", arguments: files)
  func template(format: MenuExport.Format) throws {
    let file = try MenuFile(MenuExport.template.file(format), present: nil, currency: .inr)
    #expect(file.dishes.map(\.mark) == [.veg, .nonVeg, .egg, .vegan] && file.dishes[1].sizes.count == 2)
    #expect(file.warnings == [] && file.leftOut == [] && file.unusedColumns == [])
  }

  @Test("an id that a spreadsheet has rewritten does not give a dish another's place")
  func rewrittenIDs() throws {
    let dishes = [("007", "Dal"), ("7", "Rice"), ("1e3", "Tea"), ("1-2", "Soda")].map { id, name in
      Menu.Dish(id: id, name: name, type: .veg, price: Self.money(9000))
    }
    let text = "Name,Price,Dish id\nDal,90,7\nRice,90,7\nChai,90,1000\nSoda,90,01-Feb\nLassi,90,9"
    let file = try MenuFile(text: text, present: dishes)
    #expect(file.dishes.prefix(4).map(\.id) == dishes.map(\.id) && file.added == ["Lassi"])
    #expect(file.warningLines == ["id Dal", "id Chai", "id Soda", "id Lassi"])
  }

  @Test("a changed table renames dishes by their ids, and a copied row is a new dish")
  func renamed() throws {
    var dal = Menu.Dish(id: "d", name: "Dal", type: .veg, price: Self.money(9000), diet: .vegan)
    dal.image = "https://example.com/dal.png"
    let menu = Self.menu([dal])
    let text = """
      Section,Name,Type,Price,Dish id
      -,Dal Fry,veg,95,d
      -,Dal,veg,90,d
      -,Rice,veg,40,
      """
    let file = try MenuFile(Array(text.utf8), present: menu, currency: .inr)
    #expect(file.dishes.map(\.name) == ["Dal Fry", "Dal", "Rice"])
    #expect(file.dishes[0].id == "d" && file.dishes[0].image == dal.image && file.dishes[0].diet == nil)
    #expect(Set(file.dishes.map(\.id)).count == 3 && file.dishes[1].image == nil)
    #expect([file.added, file.changed, file.removed] == [["Dal", "Rice"], ["Dal Fry"], []])
  }
}

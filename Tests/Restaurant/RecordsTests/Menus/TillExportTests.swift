import Ordering
import RoomCore
import Testing

@testable import MenuImport

@Suite("Invented dishes in the layouts of tills, allergens, and unlikely results")
struct TillExportTests {
  private static let exports: [(file: String, lines: [String])] = [
    (
      """
      Handle,Nombre,Categoria,Opción 1 nombre,Opción 1 valor,Coste,Seguir el Inventario,Disponibles para la venta [A],Precio [A],En inventario [A]
      flan,Flan,Postres,Tamaño,Grande,10,N,Y,90,
      flan,,,,Chico,5,,Y,50,
      pan,Pan,,,,1,Y,Y,20,0.000
      sopa,Sopa,Sopas,,,1,N,N,70,
      pez,Pez,Sopas,,,1,N,Y,variable,
      """, ["Postres: Flan Grande 90 Chico 50", "Pan 20", "Sopas: Sopa 70 sold out", "6 Pez: no price"]
    ),
    (
      """
      Token,Item Name,Variation Name,Categories,Square Online Item Visibility,Price,Archived,Stock Alert Enabled A
      1,Bun,2,"Food, Food > Bakes",hidden,60,N,N
      2,Bun,4,"Food, Food > Bakes",hidden,110,N,N
      3,Tea,Regular,Drinks,unavailable,30,N,N
      4,Mead,Regular,Drinks,visible,90,Y,N
      """, ["Bakes: Bun 2 60 4 110", "Drinks: Tea 30", "5 Mead: it is archived"]
    ),
    (
      "Item ID,Name,Base Price,Archived,Modifier\n1,Stew,50,No,No\n2,Add Kale,20,No,Yes\n3,COURSE TWO,0.00,No,No",
      ["Stew 50", "3 Add Kale: it is a modifier", "4 COURSE TWO: no price"]
    ),
    (
      """
      ID,Type,Name,Published,In stock?,Sale price,Regular price,Categories,Parent,Attribute 1 value(s)
      1,variation,Cake - Slice,1,1,,40,,id:2,Slice
      2,variable,Cake,1,1,,,Sweets,,"Slice, Whole"
      3,simple,Stew,1,0,45,50,Mains,,Hot
      4,variation,Cake - Whole,1,1,,300,,id:2,Whole
      5,simple,Pie,'-1,1,,90,Mains,,
      """, ["Sweets: Cake Slice 40 Whole 300", "Mains: Stew 45 sold out", "6 Pie: it is not published"]
    ),
    ("Handle,Name,Price,Available\ndal,Dal,90,no", ["Dal 90 sold out"]),
    ("Name,Price,Veg,Contains egg,Contains nuts\nCake,90,yes,yes,no", ["Cake egg 90"]),
    ("Name,Price,Track stock\nDal,90,N", ["Dal 90"]),
    ("Menu,Variant,Full\nDal,90,150\nRice,60,", ["Dal Regular 90 Full 150", "Rice 60"]),
  ]

  @Test(arguments: exports) func reads(file: String, lines: [String]) throws {
    #expect(try MenuFile(text: file).dishLines == lines)
  }

  @Test func theOwnerMayChooseAnotherStore() throws {
    let text = "Handle,Name,Price [A],Price [B]\ndal,Dal,90,95"
    #expect(try MenuFile(text: text).warningLines == ["columns"])
    #expect(try MenuFile(text: text, "column=D:price").dishLines == ["Dal 95"])
  }

  @Test func aPointMarksThousandsOfLira() {
    #expect(TypedPrice("3.500", in: Currency(code: "TRY", minorDigits: 2)) == .amount(Money(minorUnits: 350_000)))
  }

  @Test func descriptionsLoseTheirHTML() {
    #expect("<p>Cr&egrave;me &amp; <b>f</b>ig</p><p>1 < 2&#33;</p>".withoutHTML == "Crème & fig 1 < 2!")
    #expect("<spicy> R&D; hot".withoutHTML == "<spicy> R&D; hot")
  }

  @Test(arguments: [
    ("Name,Price,Allergens\nDal,90,Milk; mustard", ["Milk", "mustard"]), ("Name,Price,Allergens\nDal,90,none", []),
    ("Name,Price,Dietary\nDal,90,\"V, contains nuts, soy\"", ["contains nuts", "soy"]),
    ("Name,Price,Allergens,Allergen free,Non dairy\nDal,90,N,Gluten,Y", ["N"]),
    ("Name,Price,Milk,Egg,Nuts,Gluten free\nDal,90,x,Y,N,Y", ["Milk", "Egg"]),
  ])
  func allergensAreReadAndSurviveAnExport(file: String, allergens: [String]) throws {
    let dishes = try MenuFile(text: file).dishes
    #expect(dishes.map(\.allergens) == [allergens])
    #expect(try MenuFile(text: "Name,Price\nDal,95", present: dishes).dishes.map(\.allergens) == [allergens])
    let menu = Menu(tenant: "t", currency: .inr, dishes: dishes, updatedAt: Timestamp(millis: 0), version: 1)
    #expect(
      try MenuFile(MenuExport(menu).file(.csv), present: nil, currency: .inr).dishes.map(\.allergens) == [allergens])
  }

  @Test(arguments: [
    ("Name,Price,Active\nDal,90,N\nRice,60,N\nTea,20,Y", "availability"),
    ("Name,Price\nDal,9000\nRice,6000\nTea,2000", "price"),
    ("Name,Price\nDal,90\n" + (1...9).map { "Dish \($0),ask" }.joined(separator: "\n"), "columns"),
    ("Name,Price\nDal (VG),90", "mark Dal"),
  ])
  func warns(file: String, warning: String) throws {
    #expect(try MenuFile(text: file).warningLines == [warning])
  }

  @Test(
    "a price is read as the restaurant's country writes it, or left out",
    arguments: [
      ("DK", "15.000", Int64?.some(15_000_00)), ("DK", "1.250,50", 1250_50), ("DK", "4.50", 450), ("DK", "15,000", nil),
      ("DK", "0.500", nil), ("US", "15,000", 15_000_00), ("US", "15.000", nil), ("", "15.000", nil),
    ])
  func pricesByCountry(code: String, text: String, units: Int64?) throws {
    let file = try MenuFile(
      Array("Item\tPrice\nSoup\t90\nFeast\t\(text)".utf8), present: nil,
      currency: Currency(code: "DKK", minorDigits: 2),
      choices: MenuChoices(country: Country(code: code)))
    #expect(file.dishes.first { $0.name == "Feast" }?.price.minorUnits == units)
  }
}

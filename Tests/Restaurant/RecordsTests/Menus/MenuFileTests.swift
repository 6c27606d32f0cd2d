import Foundation
import Ordering
import Testing

@testable import MenuImport
@testable import RecordTypes

@Suite("Menus from restaurants' files")
struct MenuFileTests {
  private static let menu = """
    "Lakeside Diner, prices of June",,,,,
    ,Dish,Details,Half,Full,photo
    STARTERS,Pepper Chicken,"Dry, with curry leaves   ",265.0,₹445,p-1
    ,Paneer  Tikka (V),,₹235,,
    ,Okra (V),"Ladies finger,
    fried",195,,
    ,,,,,
    MAINS,Egg Curry (egg),,249,"₹ 1,099",
    ,Thali,Ask us,as per size,,
    ,Okra (V),in gravy,2x45,,
    BREADS,Naan (V),,40/-,,
    ,Naan (V),with garlic,65,,
    """

  private func read(_ file: some Sequence<UInt8>) throws(RecordRejection) -> MenuFile {
    try MenuFile(Array(file), present: nil, currency: .inr)
  }

  private static let expected = [
    "Starters: Pepper Chicken Half 265 Full 445", "Starters: Paneer Tikka veg 235", "Starters: Okra veg 195",
    "Mains: Egg Curry egg Half 249 Full 1099", "Breads: Naan veg 40", "8 Thali: no price",
    "9 Okra: the price 2x45 is not clear", "11 Naan: the name stands twice: 40 and 65",
  ]

  @Test("a menu with a title, sections beside their first dish, sizes, marks and notes is understood")
  func realistic() throws {
    let file = try read(Self.menu.utf8)
    #expect(file.dishLines == Self.expected)
    #expect(file.unusedColumns == ["photo"])
    #expect(file.dishes.map(\.description) == ["Dry, with curry leaves", nil, "Ladies finger, fried", nil, nil])
    #expect(file.dishes[3].diet == .egg)
  }

  @Test("encodings, separators and line ends do not matter")
  func forms() throws {
    let text = Self.menu
    let tabs = text.replacing(#/"[^"]*"/#, with: { $0.output.replacing(",", with: "\u{1}") })
      .replacing(",", with: "\t").replacing("\u{1}", with: ",")
    let forms: [(String, Data?)] = [
      ("a byte order mark", "\u{FEFF}\(text)".data(using: .utf8)),
      ("UTF-16", "\u{FEFF}\(text)".data(using: .utf16LittleEndian)),
      ("UTF-16 without a mark", text.data(using: .utf16BigEndian)),
      ("Windows", text.replacing("₹", with: "Rs.").data(using: .windowsCP1252)),
      ("Excel's separator", "sep=,\r\n\(text.replacing("\n", with: "\r\n"))".data(using: .utf8)),
      ("old Macs", text.replacing("\n", with: "\r").data(using: .utf8)), ("tabs", tabs.data(using: .utf8)),
    ]
    for (name, data) in forms { #expect(try read(try #require(data)).dishLines == Self.expected, "\(name)") }
  }

  @Test(
    "prices are read as people type them",
    arguments: [
      ("265", 26500), ("265.0", 26500), ("249.50", 24950), ("249,5", 24950), ("₹ 195", 19500), ("Rs. 40/-", 4000),
      ("40/-", 4000), ("1,099", 109_900), ("1,099.50", 109_950), ("1.099,50", 109_950), ("1,00,000", 10_000_000),
      ("INR 12", 1200), ("12 inr", 1200), ("१२०", 12000), ("1 099", 109_900), ("?235", 23500),
      ("40/", 4000), ("Rs.50", 5000),
    ] as [(String, Int64)])
  func prices(text: String, units: Int64) {
    #expect(TypedPrice(text, in: .inr) == .amount(Money(minorUnits: units)))
  }

  @Test("a price that can be read in two ways is not guessed")
  func unclearPrices() {
    for text in ["1.099", "2 for 100", "199/249", "p-101", "12.345,6,7", "10%", ".50", "120+", "99.999.9"] {
      #expect(TypedPrice(text, in: .inr) == .unclear, "\(text)")
    }
    #expect(TypedPrice("1,099", in: Currency(code: "KWD", minorDigits: 3)) == .unclear)
    for text in ["", "as per size", "-"] { #expect(TypedPrice(text, in: .inr) == .missing, "\(text)") }
  }

  @Test("a file that cannot be understood is refused with the cause")
  func refusals() {
    let files: [(Data, String)] = [
      (Data(), "no table"), (Data("Dear guests\nWe open at 10".utf8), "no table"),
      (Data([0x50, 0x4B, 3, 4, 0, 0]), "not complete"),
      (Data("name,price\nDal,100\n\"Roti,20".utf8), "row 3"),
      (Data([0x1F, 0x8B, 8]), "gzip"), (Data("%PDF-1.7".utf8), "PDF"), (Data([0x89, 0x50, 0, 0x47]), "neither"),
    ]
    for (file, cause) in files {
      let error = #expect(throws: RecordRejection.self) { try read(file) }
      #expect(error?.message.contains(cause) == true, "\(error?.message ?? "")")
    }
  }

  @Test("what a file does not say about a dish stays, and the comparison names what changes")
  func merging() throws {
    var dal = Menu.Dish(id: "d1", name: "DAL", type: .veg, price: Money(minorUnits: 10000))
    dal.image = "https://example.com/dal.png"
    dal.options = [Menu.Option(name: "Ghee", price: Money(minorUnits: 2000))]
    let roti = Menu.Dish(id: "r1", name: "Roti", type: .veg, price: Money(minorUnits: 2000))
    let file = try MenuFile(text: "Item,Rate,Available\nDal,120,sold out\nRice,90,yes", present: [dal, roti])
    #expect(file.dishes.map(\.id).first == "d1")
    #expect(file.dishes[0].options == dal.options && file.dishes[0].image == dal.image)
    #expect(file.dishes.map(\.isAvailable) == [false, true])
    #expect([file.added, file.changed, file.removed] == [["Rice"], ["Dal"], ["Roti"]])
  }

  @Test("sections as rows of their own, and ones that say what they have")
  func sectionRows() throws {
    let file = try read("Item,Price\nVEG SNACKS\nSamosa,30\nNON-VEG SNACKS\nKeema Samosa,45\nItem,Price\nWings,99".utf8)
    #expect(
      file.dishLines == [
        "Veg Snacks: Samosa veg 30", "Non-Veg Snacks: Keema Samosa non-veg 45", "Non-Veg Snacks: Wings non-veg 99",
      ])
  }

  @Test("texts that are too long are named once, and their dishes are kept")
  func longTexts() throws {
    let long = String(repeating: "veg ", count: 2000)
    let file = try read("Section,Item,Price,Description\n\(long),Dal,90,\(long)\n,Rice,60".utf8)
    #expect(
      file.dishLines == ["Dal 90", "Rice 60"] && file.warnings.map(\.code) == [.section, .description, .unmarked])
  }

  @Test("lists side by side have no more dishes than a sheet has rows", .timeLimit(.minutes(5)))
  func large() {
    let text = "name,price,name,price" + String(repeating: "\n,7,,7", count: 10_001)
    let error = #expect(throws: RecordRejection.self) {
      try MenuFile(text: text, "column=A:name", "column=B:price", "column=C:name", "column=D:price")
    }
    #expect(error?.message.contains("more than 20000 dishes") == true, "\(error?.message ?? "")")
  }
}

import Ordering
import Testing

@testable import MenuImport
@testable import RecordTypes

@Suite("The forms of restaurants' tables")
struct MenuLayoutTests {
  /// Rows are separated by ` / `, dishes and warnings by `; `.
  private func expect(_ rows: String, _ dishes: String, _ warnings: String, _ query: String = "") throws {
    let file = try MenuFile(text: rows.replacing(" / ", with: "\n"), query)
    #expect(file.dishLines.joined(separator: "; ") == dishes, "\(rows)")
    #expect(file.warningLines.joined(separator: "; ") == warnings, "\(rows)")
  }

  @Test(
    "columns are found by their headings and their contents, and a warning says where only contents told",
    arguments: [
      ("ITEMS NAME,,FINAL RATE / Poha,,45", "Poha 45", ""),
      ("item_id,item_name,sellingPrice / a1,Poha,45", "Poha 45", ""),
      ("name,category,price_paise / Poha,3,4550", "Poha 45.5", "columns"),
      ("Item,Amount,Option_1,Amount_1 / Poha,45,Sev,5", "Poha 45", "columns"),
      ("Poha,45 / Upma,50", "Poha 45; Upma 50", "columns"),
      ("1,Poha,45 / 2,Upma,50 / 3,Tea,10", "Poha 45; Upma 50; Tea 10", "columns"),
      ("पकवान,पैसे / पोहा,४५ / चाय,१०", "पोहा 45; चाय 10", "columns"),
      ("Gericht;Betrag / Suppe;4,50 / Salat;5,50", "Suppe 4.5; Salat 5.5", "columns"),
      (
        "Hot,Tea,10,veg / Hot,Broth,90,non-veg / Cold,Soda,30,veg / Cold,Lassi,40,veg",
        "Hot: Tea veg 10; Hot: Broth non-veg 90; Cold: Soda veg 30; Cold: Lassi veg 40", "columns"
      ),
      ("Corner Cafe,2026 /  / S.No,Particulars,Rate,GST % / 1,Poha,45,5", "Poha 45", ""),
      ("Name,Type,Price / Samosa,Starter,30 / Kheer,Dessert,60", "Starter: Samosa 30; Dessert: Kheer 60", ""),
      ("Poha ..... 45 / MAINS / Gobi 65 - Rs. 180", "Poha 45; Mains: Gobi 65 180", "columns"),
      (
        "SNACKS,Price,,DRINKS,Price / Poha,45,,Tea,10 / Upma,50,,Soda,30",
        "Snacks: Poha 45; Snacks: Upma 50; Drinks: Tea 10; Drinks: Soda 30", "columns"
      ),
    ])
  func columns(rows: String, dishes: String, warnings: String) throws {
    let file = try MenuFile(text: rows.replacing(" / ", with: "\n"))
    #expect(file.dishLines.joined(separator: "; ") == dishes)
    #expect(Set(file.warningLines) == Set(warnings.split(separator: "; ").map { String($0) }))
  }

  @Test(
    "of several columns with amounts the one that guests pay counts, and the others are named",
    arguments: ["Cost,Price", "Amount,Price", "Cost price,Rate", "MRP,Selling price", "Old price,New price", ",Price"])
  func prices(headings: String) throws {
    try expect("Item,\(headings) / Lemon Rice,38,100", "Lemon Rice 100", "columns")
  }

  @Test(
    "sizes are read from columns, cells and rows",
    arguments: [
      ("Item,Price / Gobi,₹120 (Half)/₹210 (Full)", "Gobi Half 120 Full 210", ""),
      ("Item,Price / Gobi,\"S:90, M:120, L:150\"", "Gobi S 90 M 120 L 150", ""),
      ("Item,Price / Gobi,6 pcs 120/12 pcs 220", "Gobi 6 pcs 120 12 pcs 220", ""),
      ("Item,Price (Half/Full) / Dal,60/100 / Roti,10", "Dal Half 60 Full 100; Roti 10", ""),
      ("Item,Price / Dal (Half/Full),60/100", "Dal Half 60 Full 100", ""),
      (
        "Item,Price / Dal,60/100 / Pulao,90/70", "Dal Small 60 Large 100; Pulao Size 1 90 Size 2 70",
        "unnamedSizes Dal; unnamedSizes Pulao"
      ),
      ("Item,Price_1lb,Price_2lb / Plum Cake,280,550", "Plum Cake 1lb 280 2lb 550", ""),
      (",Dish,Price, / ,,Half,Full / Mains,Dal,90,150 / ,Rice,60,", "Mains: Dal Half 90 Full 150; Mains: Rice 60", ""),
      ("Item,Regular,Large / Dal,60,100 / Roti,10,0", "Dal Regular 60 Large 100; Roti 10", "sizes Roti"),
      ("Item,Half,Price / Dal,60,100 / Roti,,10", "Dal Half 60 Full 100; Roti 10", "sizes Dal"),
      (
        "Item,Size,Price / Lassi,Small,50 / Lassi,Large,90 / ,Jumbo,120 / Tea,Regular,20",
        "Lassi Small 50 Large 90 Jumbo 120; Tea 20", ""
      ),
      (
        "Item,Size,Price,Available / Lassi,Small,50,no / Lassi,Large,90,yes",
        "Lassi Large 90; 2 Lassi: this size is not available", ""
      ),
      ("Item,Price / Lassi / Small,50 / Large,90 / Tea,20", "Lassi Small 50 Large 90; Tea 20", ""),
      ("Item,Price / Poha,60 / PIZZA,Regular,Large / Corn,150,260", "Poha 60; Pizza: Corn Regular 150 Large 260", ""),
      (
        "Item,Veg,Non Veg / Momos,80,120 / Wings,,150",
        "Momos (Veg) veg 80; Momos (Non-Veg) non-veg 120; Wings non-veg 150", ""
      ),
    ])
  func sizes(rows: String, dishes: String, warnings: String) throws { try expect(rows, dishes, warnings) }

  @Test(
    "a row or a column is a section only if it looks like one",
    arguments: [
      ("Item,,Price / Poha,(add cheese for 25),60 / Soda,,40", "Poha 60; Soda 40", "columns"),
      ("Item,,Price / Poha,new,60 / Soda,,40", "Poha 60; Soda 40", ""),
      (
        "Price,Item / 60,Poha,SNACKS / 70,Upma / 40,Soda,DRINKS", "Snacks: Poha 60; Snacks: Upma 70; Drinks: Soda 40",
        "columns"
      ),
      (
        "SNACKS,Price / Poha,60 / Upma,70 / DRINKS,Price / Soda,40",
        "Snacks: Poha 60; Snacks: Upma 70; Drinks: Soda 40", "columns"
      ),
      (
        "SNACKS / Item,Price / Poha,60 / MAINS / Item,Half,Full / Dal,60,100",
        "Snacks: Poha 60; Mains: Dal Half 60 Full 100", ""
      ),
      (
        "Item,Price / SNACKS / Poha,60 / Veg Thali / Haleem,300 / DRINKS / Soda,40 / Total,400",
        "Snacks: Poha 60; Snacks: Haleem 300; Drinks: Soda 40; 4 Veg Thali: no price; 8 Total: it is a sum", ""
      ),
      ("Item,Price / Poha,60 / Drinks / Soda,40", "Poha 60; Drinks: Soda 40", "section Drinks"),
      (
        "Item,Price / PIZZA / VEG / Corn,100 / NON VEG / Supreme,200 / DRINKS / Soda,40",
        "Pizza (Veg): Corn veg 100; Pizza (Non Veg): Supreme non-veg 200; Drinks: Soda 40", ""
      ),
    ])
  func sections(rows: String, dishes: String, warnings: String) throws { try expect(rows, dishes, warnings) }

  @Test("dishes of one name are told apart by their marks or sections")
  func namesakes() throws {
    try expect("Item,Price / Box (Veg),120 / Box (NV),150", "Box (Veg) veg 120; Box (Non-Veg) non-veg 150", "")
    try expect(
      "Category,Item,Price / Hot,Mocha,140 / Iced,Mocha,170 / Iced,Mocha,180",
      "Hot: Mocha (Hot) 140; Iced: Mocha (Iced) 170; 4 Mocha (Iced): the name stands twice: 170 and 180",
      "name Mocha (Hot); name Mocha (Iced)")
    try expect(
      "Sub,Category,Item,Price / Dry,Wok,Gobi,140 / Gravy,Wok,Gobi,170", "Wok: Gobi (Dry) 140; Wok: Gobi (Gravy) 170",
      "name Gobi (Dry); name Gobi (Gravy)")
    let mocha = Menu.Dish(id: "m", name: "Mocha", type: .veg, price: Money(minorUnits: 100), section: "Hot")
    let file = try MenuFile(text: "Category,Item,Price\nIced,Mocha,170\nHot,Mocha,140", present: [mocha])
    #expect([file.added, file.changed, file.removed] == [["Mocha (Iced)"], ["Mocha"], []])
  }

  @Test(
    "words for what is available are understood",
    arguments: [
      ("yes", "no"), ("T", "F"), ("✔️", "✗"), ("1.0", "0.0"), ("instock", "outofstock"), ("In stock", "Sold-out"),
      ("on", "off"), ("Active", "Inactive"), ("हाँ", "नहीं"), ("12", "0"),
    ])
  func availability(yes: String, no: String) throws {
    try expect("Item,Price,Available / Dal,90,\(yes) / Rice,60,\(no)", "Dal 90; Rice 60 sold out", "")
  }

  @Test("what is sold out is also found below other headings, and unknown words are named")
  func soldOut() throws {
    try expect("Item,Price,Sold out? / Dal,90,no / Rice,60,yes", "Dal 90; Rice 60 sold out", "")
    try expect(
      "Item,Price,Today / Dal,90, / Rice,60,sold out / Soda (out of stock),30",
      "Dal 90; Rice 60 sold out; Soda 30 sold out", "availability")
    try expect(
      "Item,Price,Available / Dal,90,lunch / Rice,60,N/A", "Dal 90; Rice 60", "availability Dal; availability Rice")
    try expect("Item,Price,Available / Dal,90,✓ / Rice,60,", "Dal 90; Rice 60", "availability Rice")
  }

  @Test(
    "prices in another currency are not taken until the owner says so",
    arguments: ["Price\nDal,$6.50", "Price\nDal,\"6,50 €\"", "Price (USD)\nDal,6.50", "Price,Currency\nDal,6.50,GBP"])
  func currencies(rest: String) throws {
    let file = try MenuFile(text: "Item,\(rest)")
    #expect(file.dishLines == ["Dal 6.5"] && file.warningLines == ["currency"])
    #expect(throws: RecordRejection.self) { try file.requireUsable() }
    try MenuFile(text: "Item,\(rest)", "ignore_currency").requireUsable()
  }

  @Test("single prices that cannot be right are named")
  func oddPrices() throws {
    try expect(
      "Item,Price / Dal,₹90 / Rice,60 / Soda,$2 / Water,0 / Pulao,110 229 / Tea,-10 / Thali,100-150",
      "Dal 90; Rice 60; Water 0; Pulao 110229; 4 Soda: the price is in $, not in INR; "
        + "7 Tea: the price -10 is not clear; 8 Thali: the price 100-150 is not clear", "price Water; price Pulao")
    let dollar = Currency(code: "NZD", minorDigits: 2)
    #expect(try MenuFile(Array("Item,Price\nDal,$6.50".utf8), present: nil, currency: dollar).warningLines == [])
  }

  @Test("the owner's choices replace what was found")
  func choices() throws {
    let rows = "Item,Cost,Price,Green / Dal,38,100,yes / Korma,90,200,no"
    try expect(rows, "Dal 38; Korma 90", "columns; columns", "column=B:price")
    try expect(rows, "Dal veg 100; Korma non-veg 200", "columns", "column=d:veg")
    try expect("Item,Price / Dal,60/100", "Dal Half 60 Full 100", "", "sizes=Half, Full")
    try expect("Thali,ask / Dal,60 / Rice,40", "Dal 60; Rice 40; 1 Thali: no price", "columns; columns", "headings=0")
    let file = try MenuFile(
      text: "a,b,c\nDal,60,100", "column=A:name", "column=B:price:Cup", "column=C:price:Bowl", "column=F:section")
    #expect(file.dishLines == ["Dal Cup 60 Bowl 100"] && file.warningLines == ["choice"])
    for wrong in [
      "column=B", "column=1:name", "column=B:prize", "column=B:name:Half", "headings=-1", "dish=Dal", "sizes=a,A",
    ] {
      #expect(throws: RecordRejection.self, "\(wrong)") { try MenuChoices(query: [wrong]) }
    }
  }

  @Test("a table without prices is shown with what is missing, and cannot replace the menu")
  func noPrices() throws {
    let file = try MenuFile(text: "Category,Item\nSnacks,Poha\nDrinks,Tea")
    #expect(file.dishes.isEmpty && file.warnings.map(\.message) == ["no column seems to have prices: choose one"])
    #expect(file.table.columns.map(\.role) == [.section, .name] && file.table.rows.last?.cells == ["Drinks", "Tea"])
    #expect(throws: RecordRejection.self) { try file.requireUsable() }
  }

  @Test(
    "what a text says of the currency or of being sold out is a warning",
    arguments: [
      ("All prices in AED\nItem,Price\nTea,2\nPoha,14", "price All prices in AED"),
      ("Item,Price\nTea,2\nPoha,14\nPrices in USD", "price Prices in USD"),
      ("Item,Price\nTea,20\nPoha - SOLD OUT,45", "availability Poha - SOLD OUT"),
      ("Item,Price,Notes\nTea,20\nPoha,45,not available today", "availability Poha"),
    ])
  func saidInWords(text: String, warning: String) throws { #expect(try MenuFile(text: text).warningLines == [warning]) }

  @Test("what a dish sells for counts before what it costs")
  func sellingPrice() throws {
    #expect(try MenuFile(text: "Item,Cost,Sell\nTea,8,20").dishes.map(\.price.minorUnits) == [2000])
  }
}

import Ordering
import TestSupport
import Testing

@testable import MenuImport

@Suite("Which dishes of a file are vegetarian")
struct MenuMarkTests {
  private func dish(_ name: String, _ mark: DishMark) -> Menu.Dish {
    var dish = Menu.Dish(id: name, name: name, type: .veg, price: Money(minorUnits: 100))
    dish.mark = mark
    return dish
  }

  @Test(
    "a section marks its dishes only if it says one thing of all",
    arguments: [
      ("Veg Starters", .veg), ("Mains -- Vegetarian", .veg), ("Pure Veg", .veg), ("शाकाहारी", .veg),
      ("Naturally Vegan", .vegan), ("Grill (Non Veg)", .nonVeg), ("nonveg_pizza", .nonVeg), ("Non - Vej", .nonVeg),
      ("Starters (Veg & Non Vej)", nil), ("Veg/Non-Veg", nil), ("Veg & Chicken Momos", nil), ("Veg / N.V.", nil),
      ("Veg and Kozhi", nil), ("Rolls (veg on request)", nil), ("Non Vegan", nil), ("Vegetables", nil), ("Lamb", nil),
      ("None Veg", nil),
    ] as [(String, DishMark?)])
  func sections(title: String, mark: DishMark?) { #expect(DishMark(ofSection: title) == mark) }

  @Test(
    "a dish is vegetarian only if the file says so of it",
    arguments: [
      ("Veg Pulao,", DishMark.veg), ("Veg Keema,", .veg), ("Dal (V),", .veg), ("Dal,\"V, GF\"", .veg), ("Dal,🟢", .veg),
      ("Cake (egg),veg", .egg), ("Roast with Veg,", .unmarked), ("Chicken Veg Soup,", .unmarked), ("Dal,", .unmarked),
      ("Momos,Veg/Non-Veg", .unmarked), ("Veg Momos,?", .unmarked), ("Korma (NV),veg", .unmarked),
    ])
  func dishes(row: String, mark: DishMark) throws {
    let file = try MenuFile(text: "Price,Item,Type\n90,\(row)\n90,Wings,non-veg\n90,Omelette,egg")
    #expect(file.dishes.map(\.mark) == [mark, .nonVeg, .egg])
  }

  @Test(
    "yes and no mean what their heading asks",
    arguments: [
      ("isVeg", [.veg, .nonVeg]), ("Non veg?", [.nonVeg, .veg]), ("Vegan", [.vegan, .unmarked]),
      ("Contains egg", [.egg, .unmarked]), ("Veg/Non-Veg", [.unmarked, .unmarked]),
    ] as [(String, [DishMark])])
  func flags(heading: String, marks: [DishMark]) throws {
    #expect(try MenuFile(text: "Item,Price,\(heading)\nOne,90,true\nTwo,90,false").dishes.map(\.mark) == marks)
  }

  @Test("meat is not made vegetarian along with others, and is a warning where it is marked so")
  func meat() throws {
    let text = """
      Section,Item,Price,Description
      Veg,Egg Roll,50
      Veg,Club Sandwich,90,With bacon
      Veg,Eggless Cake,60,No egg
      Rice,Prawn Pulao,200
      Rice,Chicken Pulao (V),200
      Rice,Lemon Rice,90
      """
    for choice in ["unmarked=veg", "section=rice:veg"] {
      let file = try MenuFile(text: text, choice)
      #expect(file.dishes.map(\.mark) == [.unmarked, .unmarked, .veg, .unmarked, .veg, .veg])
      #expect(file.warningLines == ["Egg Roll", "Club Sandwich", "Prawn Pulao", "Chicken Pulao"].map { "meat \($0)" })
      #expect(file.dishes[0].type == .nonVeg)
    }
  }

  @Test("a column that is not used can still put a section's mark in doubt")
  func otherColumns() throws {
    let file = try MenuFile(
      text: "Section,Item,Price,Allergens\nVeg,Cake,50,egg\nVeg,Korma NV,90,nuts\nVeg,Dal,90,milk")
    #expect(file.dishes.map(\.mark) == [.unmarked, .unmarked, .veg])
  }

  @Test("a section's mark ends where it is not certain that the section goes on")
  func endOfSection() throws {
    let column = try MenuFile(text: "Section,Item,Price\nVeg,Dal,90\nVeg,Roti,10\nVeg,Rice,50\n,Haleem,200")
    #expect(column.dishes.map(\.mark) == [.veg, .veg, .veg, .unmarked])
    let rows = try MenuFile(text: "Item,Price\nVEG\nDal,90\nTandoor\nSeekh,200\nBREADS\nNaan,20")
    #expect(rows.dishes.map(\.mark) == [.veg, .unmarked, .unmarked] && rows.warningLines == ["section Tandoor"])
    let gap = try MenuFile(text: "Item,Price\nVEG\nDal,90\nRoti,10\n\nSeekh,200")
    #expect(gap.dishes.map(\.mark) == [.veg, .veg, .unmarked] && gap.warningLines == ["section Seekh"])
  }

  @Test(
    "a section's mark ends at a title that does not stand alone in its row or column",
    arguments: [
      "Item,Description,Price\nVeg Starters\nGobi,Fried,90\nGrill,All halal\nSeekh,Skewers,200",
      "Item,Price\nVeg Starters\nGobi,90\nNon Veg Starters,0\nSeekh,200",
      "Section,Item,Price\nVeg Starters,Gobi,90\n,Tandoor\n,Seekh,200",
    ])
  func hiddenTitle(text: String) throws {
    let file = try MenuFile(text: text)
    #expect(file.dishes.filter { $0.type == .veg }.map(\.name) == ["Gobi"] && file.dishes.last?.name == "Seekh")
    #expect(file.warnings.contains { $0.code == .section })
  }

  @Test("the choice for unmarked dishes leaves out those whose section or column names meat")
  func meatAbove() throws {
    let sections = try MenuFile(text: "Section,Item,Price\nChicken,Lollipop,200\nRice,Pulao,90", "unmarked=veg")
    #expect(sections.dishes.map(\.mark) == [.unmarked, .veg] && sections.warningLines == ["meat Lollipop"])
    let columns = try MenuFile(text: "Item,Veg,Chicken\nRice,90,120\nSoup,60,80\nLollipop,,200", "unmarked=veg")
    #expect(columns.dishes.filter { $0.type == .veg }.map(\.name) == ["Rice (Veg)", "Soup (Veg)"])
  }

  @Test("a section between marks leaves the mark open, unless it speaks of meat or of both")
  func sectionsBetweenMarks() throws {
    let text = """
      Category,Sub-Category,Item,Price
      Mains,Vegetarian,Dal,90
      Mains,Vegetarian,Rajma,90
      Mains,Vegetarian,Chole,90
      Mains,Non-Vegetarian,Haleem,200
      Mains,Non-Vegetarian,Nihari,200
      Bites (Vegetarian),Snacks,Peanuts,50
      Others,Sweets,Kulfi,60
      Others,Chicken,Lollipop,200
      Others,Veg/Non-Veg,Salad,80
      """
    let file = try MenuFile(text: text, "unmarked=veg")
    #expect(file.dishes.filter { $0.type == .veg }.map(\.name) == ["Dal", "Rajma", "Chole", "Peanuts", "Kulfi"])
  }

  @Test("meat inside a word or in the description of a vegetarian dish is a warning")
  func meatInside() throws {
    let text = """
      Item,Type,Price,Description
      Eggroll,veg,50
      Butterchicken,veg,200
      Special,veg,200,Tender mutton in gravy
      Eggplant Fry,veg,90,Eggless
      """
    #expect(try MenuFile(text: text).warningLines == ["meat Eggroll", "meat Butterchicken", "meat Special"])
  }

  @Test("a dish on the menu keeps its mark unless its own row or the owner gives it another")
  func present() throws {
    let menu = [dish("Haleem", .nonVeg), dish("Dal", .vegan), dish("Soda", .unmarked), dish("Fish Fry", .veg)]
    let text = "Section,Item,Price\nVeg,Haleem,9\nVeg,Dal (V),9\nVeg,Soda,9\nSea,Fish Fry,9"
    let file = try MenuFile(text: text, present: menu, "unmarked=veg")
    #expect(file.dishes.map(\.mark) == [.nonVeg, .vegan, .veg, .veg])
    #expect(file.warningLines == ["meat Fish Fry", "mark Haleem"])
    let chosen = try MenuFile(text: text, present: menu, "section=Veg:veg", "dish=fish fry:non-veg", "dish=Tea:veg")
    #expect(chosen.dishes.map(\.mark) == [.veg, .vegan, .veg, .nonVeg] && chosen.warningLines == ["choice"])
    let marked = try MenuFile(text: "Item,Type,Price\nHaleem,veg,9\nDal,unmarked,9", present: menu)
    #expect(marked.dishes.map(\.mark) == [.veg, .unmarked] && marked.warningLines == ["mark Haleem"])
  }

  @Test(
    "whatever else a file has, a dish of which it says nothing is not vegetarian, and no dish is lost",
    arguments: 1...20)
  func random(seed: UInt64) throws {
    var random = SplitMix64(seed: seed)
    let plain = ["Rice", "Starters", "Veg & Non Veg", "Non Veg", "Tandoor"].shuffled(using: &random)
    let sections = (plain.prefix(3) + ["Veg Curries", "Vegan"]).shuffled(using: &random)
    let hasColumn = Bool.random(using: &random)
    var (rows, veg, count): ([String], Set<String>, Int) = ([hasColumn ? "Group,Dish,Rate" : "Dish,Rate"], [], 0)
    for section in sections {
      if !hasColumn { rows.append(section.uppercased()) }
      for place in 0..<Int.random(in: 1...5, using: &random) {
        count += 1
        let mark = ["", "", " (V)", " (Egg)", " (NV)"].randomElement(using: &random) ?? ""
        if mark == " (V)" || mark.isEmpty && !plain.contains(section) { veg.insert("Special no. \(count)") }
        let price = ["90", "₹120", "60/110", "45/-"].randomElement(using: &random) ?? ""
        rows.append((hasColumn ? "\(place == 0 ? section : "")," : "") + "Special no. \(count)\(mark),\(price)")
      }
    }
    let file = try MenuFile(text: rows.joined(separator: "\n"))
    #expect(file.dishes.count == count)
    #expect(Set(file.dishes.filter { $0.type == .veg }.map(\.name)) == veg)
  }
}

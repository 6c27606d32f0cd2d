import Ordering
import Testing

@testable import MenuImport

@Suite("Columns of yes and no, and columns that could have the sections")
struct MenuColumnTests {
  @Test(
    "headings and answers in other languages are read like the English ones",
    arguments: [
      ("Nombre;Precio;Disponible;Vegetariano", "sí", "no"), ("Gericht;Preis;Verfügbar;Vegetarisch", "WAHR", "FALSCH"),
      ("Nom;Prix;Disponible (oui/non);Végétarien (oui/non)", "oui", "non"),
      ("NOM;PRIX;DISPONIBLE;VEGETARIEN", "Oui", "Non"),
      ("Nome;Prezzo;Disponibile;Vegetariano", "sì", "no"), ("Prato;Preço;Disponivel;Vegetariano", "sim", "nao"),
    ])
  func translated(headings: String, yes: String, no: String) throws {
    let file = try MenuFile(text: "\(headings)\nGazpacho;5;\(no);\(yes)\nFlan;4;\(yes);\(yes)\nOssobuco;9;\(yes);\(no)")
    #expect(file.dishLines == ["Gazpacho veg 5 sold out", "Flan veg 4", "Ossobuco non-veg 9"])
    #expect(file.warningLines == [])
  }

  @Test("a heading's negation is not lost", arguments: ["No", "Non", "Nicht"])
  func negated(not: String) throws {
    let file = try MenuFile(text: "Name;Price;\(not) disponible;\(not) vegetariano\nFlan;4;no;no\nOssobuco;9;sí;sí")
    #expect(file.dishLines == ["Flan 4", "Ossobuco 9 sold out"])
  }

  @Test(
    "yes and no below an unknown heading are no sections, and are asked about until the owner chooses",
    arguments: [
      ["yes", "yes", "no", "no"], ["1", "1", "0", "0"], ["да", "да", "нет", "нет"], ["是", "是", "否", "否"],
      ["kyllä", "kyllä", "ei", "ei"], ["S", "S", "N", "N"], ["X", "X", "", ""], ["ja", "ja", "nein", "bald"],
      ["bai", "bai", "ez", "ez"], ["yebo", "hhayi", "yebo", "yebo"],
    ])
  func unknownHeading(cells: [String]) throws {
    let rows = zip(["Flan", "Soup", "Tart", "Stew"], cells).map { "\($0),5,\($1)" }
    let text = "Name,Price,Xyz\n" + rows.joined(separator: "\n")
    let file = try MenuFile(text: text)
    #expect(file.dishLines == ["Flan 5", "Soup 5", "Tart 5", "Stew 5"])
    #expect(file.warningLines == ["columns"] && file.warnings.first?.column == "C")
    #expect(try MenuFile(text: text, "column=C:ignore").warningLines == [])
  }

  @Test("nor are they before the names, or below a heading for sections", arguments: ["Xyz", "Category", "Type"])
  func beforeNames(heading: String) throws {
    let file = try MenuFile(text: "\(heading),Name,Price\noui,Flan,5\noui,Soup,5\nnon,Tart,5\nnon,Stew,5")
    #expect(file.dishes.map(\.section) == [nil, nil, nil, nil] && !file.warningLines.isEmpty)
  }

  @Test("two sections stay sections, and a column that menus do not use is not asked about")
  func twoSections() throws {
    let file = try MenuFile(
      text: "Name,Price,Xyz,Tax\nFlan,5,Sweets,yes\nTart,5,Sweets,no\nStew,5,Mains,no\nPie,5,Mains,no")
    #expect(file.dishes.map(\.section) == ["Sweets", "Sweets", "Mains", "Mains"])
    #expect(file.warnings.allSatisfy { $0.column == nil })
  }

  @Test("the German allergen Ei is not taken for a no")
  func egg() throws {
    #expect(
      try MenuFile(text: "Gericht;Preis;Allergene\nFlan;4;Ei\nSuppe;5;nein").dishes.map(\.allergens) == [["Ei"], []])
  }

  @Test(
    "of two columns that could have the sections, a warning names the one that was taken",
    arguments: [
      ("type,categorie", "Soupes", "column B (categorie), not from column A (type)"),
      ("Group,Category", "plat", "column A (Group), not from column B (Category)"),
      ("genre,famille", "plat", "column A (genre), not from column B (famille)"),
    ])
  func twoColumns(headings: String, section: String, named: String) throws {
    let text =
      "\(headings),nom,prix\nplat,Soupes,Velouté,7\nplat,Soupes,Bisque,9\nboisson,Jus,Pomme,4\nboisson,Jus,Poire,4"
    let file = try MenuFile(text: text)
    #expect(file.dishes.first?.section == section)
    #expect(file.warnings.filter { $0.code == .columns }.map(\.message) == ["the sections are from \(named)"])
    #expect(try MenuFile(text: text, "column=B:section").warningLines == [])
  }
}

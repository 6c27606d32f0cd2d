import Foundation
import TestSupport
import Testing

@testable import Gateway
@testable import RestaurantAPI

@Suite("Scripts in a folder for --page")
struct ReplacementTests {
  private func page(_ files: [String: String]) throws -> OrderPage {
    let folder = URL.temporaryDirectory.appending(path: "page-\(UUID())")
    defer { #expect(throws: Never.self) { try FileManager.default.removeItem(at: folder) } }
    for (path, text) in files {
      let file = folder.appending(path: path)
      try FileManager.default.createDirectory(at: file.deletingLastPathComponent(), withIntermediateDirectories: true)
      try Data(text.utf8).write(to: file)
    }
    return try OrderPage(replacedBy: folder)
  }

  /// The warnings without their advice.
  private func findings(_ files: [String: String]) throws -> [String] {
    let advice = ". Make your script anew from Sources/Page of this release, or remove it"
    return try page(files).warnings.map { warning in
      #expect(warning.hasPrefix("--page: ") && warning.hasSuffix(advice))
      return String(warning.dropFirst("--page: ".count).dropLast(advice.count))
    }
  }

  @Test("styles, words, icons, and new files that something loads are served without a warning")
  func fitting() throws {
    let files = [
      "brand.css": "", "desk/takeover.css": "", "design/signs.svg": "", "logo.png": "", "app.webmanifest": "{}",
      "words/fr.js": "export default {};",
      "desk/words/hi.js": #"/** @type {import("../words.js").DeskWords} */ export default {};"#,
      "operator.html": #"<title></title><script type="module" src="/page/latest/own/first.js"></script>"#,
      "own/first.js": #"import { make as create, write } from "../shared/dom.js"; import("./second.js");"#,
      "own/second.js": "",
    ]
    let page = try page(files)
    #expect(page.warnings == [])
    #expect(files.keys.filter { page[$0] == nil } == [])
  }

  @Test("the page's own folder has no warnings")
  func ownFolder() throws {
    let folder = repository.appending(path: "Sources/Page")
    #expect(try OrderPage(replacedBy: folder.standardized).warnings == [])
  }

  @Test("a released shared/text.js, to which somebody has added a language, has all that the page imports")
  func languages() throws {
    let released = "words, locale, speak, readStorage, money, percent, names, wishes, dayAndTime, clock, dialled"
    #expect(try findings(["shared/text.js": "export { \(released) };"]) == [])
  }

  @Test("scripts whose names are gone are reported, even if one imports the other")
  func gone() throws {
    let found = try findings(["desk/board.js": #"import { Card } from "./card.js";"#, "desk/card.js": ""])
    #expect(found.map { $0.components(separatedBy: " seems unused: ")[0] } == ["desk/board.js", "desk/card.js"])
  }

  @Test("a replacement that imports what is gone is reported")
  func imports() throws {
    let script = #"import { make, sign } from "./shared/dom.js"; import { call } from "./shared/door.js";"#
    #expect(
      try findings(["app.js": script]) == [
        "app.js imports sign from shared/dom.js, which does not export it",
        "app.js loads shared/door.js, which does not exist",
      ])
  }

  @Test("a replacement that lacks what the page imports is reported")
  func exports() throws {
    #expect(
      try findings(["desk/orders/bell.js": "export class Gong {}"]) == [
        "desk/desk.js imports Bell from desk/orders/bell.js, which does not export it"
      ])
  }

  @Test("a file that the joined styles hide is reported")
  func hiddenStyles() throws {
    #expect(try page(["desk.css": ""]).warnings == ["--page: desk.css has no effect: call it brand.css"])
  }
}

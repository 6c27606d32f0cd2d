import Foundation

/// An Excel file (.xlsx): its visible sheets, and which others there are.
package struct Workbook {
  package typealias Unread = (sheet: String, reason: String)

  package private(set) var sheets: [Sheet] = []
  package private(set) var unread: [Unread] = []

  /// - Parameter file: a ZIP archive.
  init(_ file: [UInt8]) throws(SpreadsheetError) {
    let archive = try ZipArchive(file)
    guard archive.has("[Content_Types].xml"), let book = try archive.relations(of: "").target("officeDocument"),
      !archive.has("word/document.xml"), !archive.has("ppt/presentation.xml")
    else { throw SpreadsheetError(Self.otherFormat(archive)) }
    guard !book.hasSuffix(".bin") else {
      throw SpreadsheetError("the file is a binary workbook (.xlsb): save it as .xlsx or as CSV")
    }
    let list = SheetList()
    try archive.read(book, with: list)
    let relations = try archive.relations(of: book)
    let (strings, styles) = (SharedStrings(), Styles())
    if let name = relations.target("sharedStrings"), archive.has(name) { try archive.read(name, with: strings) }
    if let name = relations.target("styles"), archive.has(name) { try archive.read(name, with: styles) }
    let cells = CellReader(strings: strings.all, formats: styles.formats, hasDatesFrom1904: list.hasDatesFrom1904)
    var allowance = SheetAllowance()
    for entry in list.sheets {
      guard entry.isVisible else {
        unread.append((sheet: entry.name, reason: "it is hidden"))
        continue
      }
      // Charts are sheets of another kind.
      guard let name = relations.sheets[entry.relation] else { continue }
      let reader = SheetReader(entry.name, cells, within: allowance)
      do throws(SpreadsheetError) {
        try archive.read(name, with: reader)
        sheets.append(try reader.sheet())
        allowance = reader.allowance
      } catch {
        unread.append((sheet: entry.name, reason: error.message))
      }
    }
  }

  private static func otherFormat(_ archive: ZipArchive) -> String {
    let advice = "save the menu as an Excel workbook (.xlsx) or as CSV"
    if archive.has("content.xml") { return "the file is an OpenDocument file, as LibreOffice saves it: \(advice)" }
    if archive.has("Index/Document.iwa") || archive.has("Index.zip") {
      return "the file is from Numbers or Pages: export the menu as Excel (.xlsx) or as CSV"
    }
    if archive.has("word/document.xml") { return "the file is a Word document: \(advice)" }
    return "the file is an archive without a workbook: unpack it, and send the menu's file"
  }
}

/// The list of sheets in `workbook.xml`.
private final class SheetList: XMLElementReader {
  private(set) var sheets: [(name: String, relation: String, isVisible: Bool)] = []
  private(set) var hasDatesFrom1904 = false

  private static let most = 200

  var fault: SpreadsheetError? { sheets.count > Self.most ? .workbook(hasMoreThan: "\(Self.most) sheets") : nil }

  func begin(_ name: String, _ attributes: XMLAttributes) {
    switch name {
    case "workbookPr": hasDatesFrom1904 = attributes.isTrue("date1904")
    case "sheet":
      sheets.append(
        (attributes["name"] ?? "", attributes["id"] ?? "", ["visible", nil].contains(attributes["state"])))
    default: break
    }
  }
}

/// Where a file's parts are in the archive.
private final class Relations: XMLElementReader {
  private var targets: [String: String] = [:]
  /// The names of sheets by their relation.
  private(set) var sheets: [String: String] = [:]
  private let folder: String
  private var count = 0

  private static let most = 2000

  var fault: SpreadsheetError? { count > Self.most ? .workbook(hasMoreThan: "\(Self.most) parts") : nil }

  init(folder: String) { self.folder = folder }

  /// - Parameter type: the last part of a relation's type, which is a URL that depends on the standard's edition.
  func target(_ type: String) -> String? { targets[type] }

  func begin(_ name: String, _ attributes: XMLAttributes) {
    guard name == "Relationship" else { return }
    count += 1
    guard let type = attributes["Type"]?.split(separator: "/").last, let target = attributes["Target"],
      attributes["TargetMode"] != "External"
    else { return }
    let path = target.hasPrefix("/") ? String(target.dropFirst()) : folder + target
    targets[String(type)] = path
    if type == "worksheet", let id = attributes["Id"] { sheets[id] = path }
  }
}

extension ZipArchive {
  /// - Parameter name: a file with parts; empty for the archive as a whole.
  fileprivate func relations(of name: String) throws(SpreadsheetError) -> Relations {
    let folder = name.lastIndex(of: "/").map { String(name[...$0]) } ?? ""
    let relations = Relations(folder: folder)
    let file = "\(folder)_rels/\(name.dropFirst(folder.count)).rels"
    if has(file) { try read(file, with: relations) }
    return relations
  }
}

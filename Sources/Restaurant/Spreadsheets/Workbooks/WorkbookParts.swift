/// The texts that a workbook's cells share.
final class SharedStrings: XMLElementReader {
  private(set) var all: [String] = []
  private var text: [UInt8] = []
  private var isText = false
  /// Japanese names have their reading beside them.
  private var isPhonetic = false

  var fault: SpreadsheetError? { all.count > Sheet.maxCells ? .workbook(hasMoreThan: "\(Sheet.maxCells) texts") : nil }

  func begin(_ name: String, _ attributes: XMLAttributes) {
    switch name {
    case "si": text = []
    case "t": isText = !isPhonetic
    case "rPh": isPhonetic = true
    default: break
    }
  }

  func text(_ text: UnsafeRawBufferPointer) { if isText { self.text.append(contentsOf: text) } }

  func end(_ name: String) {
    switch name {
    case "si":
      all.append(String(cellText: text))
      text = []
    case "t": isText = false
    case "rPh": isPhonetic = false
    default: break
    }
  }
}

/// The number formats of a workbook's styles.
final class Styles: XMLElementReader {
  private(set) var formats: [NumberFormat] = []
  /// Only read when a style uses them.
  private var codes: [Int: String] = [:]
  private var known: [Int: NumberFormat] = [:]
  private var isCellFormat = false

  /// More than Excel allows.
  private static let mostStyles = 70_000
  private static let mostCodes = 5000

  var fault: SpreadsheetError? {
    if formats.count > Self.mostStyles { return .workbook(hasMoreThan: "\(Self.mostStyles) styles") }
    return codes.count > Self.mostCodes ? .workbook(hasMoreThan: "\(Self.mostCodes) number formats") : nil
  }

  func begin(_ name: String, _ attributes: XMLAttributes) {
    switch name {
    case "numFmt": if let id = attributes["numFmtId"].flatMap({ Int($0) }) { codes[id] = attributes["formatCode"] }
    case "cellXfs": isCellFormat = true
    case "xf" where isCellFormat:
      let id = attributes["numFmtId"].flatMap { Int($0) } ?? 0
      let format = known[id] ?? codes[id].map { NumberFormat(code: $0) } ?? NumberFormat(builtIn: id)
      known[id] = format
      formats.append(format)
    default: break
    }
  }

  func end(_ name: String) { if name == "cellXfs" { isCellFormat = false } }
}

import Foundation
import JSONText

/// Turns a cell's stored value into the text that people see, as far as that changes its meaning.
struct CellReader {
  struct Cell {
    var type: String?
    var style = 0
    var value: [UInt8] = []
    var formula: [UInt8] = []
  }

  struct Content {
    /// Empty if nothing is to be seen.
    let text: String
    /// What the sheet shows of a number, if that is another number.
    var rounded: String?
    var currencySign: String?
  }

  let strings: [String]
  /// The format of each style.
  let formats: [NumberFormat]
  let hasDatesFrom1904: Bool

  func content(of cell: Cell) -> Content {
    // Some programs save formulas without their results. As a price it is then unclear rather than missing. With the
    // type `str` there is a result: an empty text.
    if cell.value.isEmpty {
      return Content(text: cell.formula.isEmpty || cell.type == "str" ? "" : "=" + String(cellText: cell.formula))
    }
    let value = String(cellText: cell.value)
    switch cell.type {
    case "s": return Content(text: Int(value).flatMap { strings.indices.contains($0) ? strings[$0] : nil } ?? "")
    case "b": return Content(text: value == "1" ? "yes" : "no")
    case "inlineStr", "str", "e", "d": return Content(text: value)
    default:
      guard let number = Double(value), number.isFinite else { return Content(text: value) }
      let format = formats.indices.contains(cell.style) ? formats[cell.style] : .general
      if format.isDate { return Content(text: date(number)) }
      if format.isPercent { return Content(text: Self.text(of: number * 100) + "%") }
      return Content(text: Self.text(of: number), rounded: format.rounding(number), currencySign: format.currencySign)
    }
  }

  /// With the 15 digits that Excel shows: 249.49999999999997 is 249.5.
  ///
  /// Three decimals get a fourth, so that 1.099 is not taken for a text in which the point may separate thousands.
  static func text(of number: Double) -> String {
    let text = String(format: "%.15g", number)
    guard let point = text.firstIndex(of: "."), text[point...].count == 4, !text.contains("e") else { return text }
    return text + "0"
  }

  private func date(_ number: Double) -> String {
    let days = number + (hasDatesFrom1904 ? 1462 : 0) - 25_569
    guard number >= 1 else {
      let minutes = Int(max(number, 0) * 1440)
      return String(format: "%d:%02d", minutes / 60, minutes % 60)
    }
    // Excel's last day is in the year 9999.
    guard days < 2_932_897 else { return Self.text(of: number) }
    return Date(timeIntervalSince1970: days * 86_400).formatted(.iso8601.year().month().day())
  }

  /// The column of a reference such as `AB12`, from 0.
  static func column(_ reference: String) -> Int? {
    var number = 0
    for byte in reference.utf8 {
      guard case let letter = byte & 0xDF, 0x41...0x5A ~= letter, number <= Sheet.maxColumns else { break }
      number = number * 26 + Int(letter) - 0x40
    }
    return number > 0 ? number - 1 : nil
  }
}

extension String {
  /// A text of a workbook; empty if nothing of it is to be seen.
  ///
  /// Workbooks may have any UTF-16 code unit as an escape: `_x000D_`, `_xD83C__xDF75_`, and `_x005F_` for an underscore
  /// that would begin one.
  init(cellText bytes: [UInt8]) {
    var text = String(decoding: bytes, as: UTF8.self)
    if bytes.contains(UInt8(ascii: "_")) { text = Self.unescaped(Array(text.utf16)) }
    self = text.unicodeScalars.allSatisfy(\.isInvisible) ? "" : text.withFewMarks
  }

  private static func unescaped(_ units: [UInt16]) -> String {
    var (plain, rest): ([UInt16], ArraySlice<UInt16>) = ([], units[...])
    while let first = rest.popFirst() {
      if first == 0x5F, rest.first == 0x78, rest.dropFirst(5).first == 0x5F,
        case let digits = rest.dropFirst().prefix(4), digits.allSatisfy({ 0x30..<0x80 ~= $0 }),
        let unit = UInt16(String(decoding: digits, as: UTF16.self), radix: 16)
      {
        plain.append(unit)
        rest = rest.dropFirst(6)
      } else {
        plain.append(first)
      }
    }
    return String(decoding: plain, as: UTF16.self)
  }
}

/// A file that may have a table. Its first bytes say which kind it is.
package enum TableFile {
  case workbook(Workbook)
  case text(String)

  package init(_ file: [UInt8]) throws(SpreadsheetError) {
    if file.starts(with: [0xD0, 0xCF, 0x11, 0xE0]) {
      // Excel before 2007, and workbooks that are encrypted.
      throw SpreadsheetError(
        file.contains(Array("EncryptedPackage".utf8.flatMap { [$0, 0] }))
          ? "the workbook has a password: save it without one"
          : "the file is in the format of old Excel versions (.xls): save it as .xlsx or as CSV")
    }
    if file.starts(with: Array("%PDF".utf8)) {
      throw SpreadsheetError("the file is a PDF: send the menu as an Excel workbook (.xlsx) or as CSV")
    }
    let isZip = file.starts(with: [0x50, 0x4B, 3, 4]) || file.starts(with: [0x50, 0x4B, 5, 6])
    self = isZip ? .workbook(try Workbook(file)) : .text(try String(textFile: file))
  }
}

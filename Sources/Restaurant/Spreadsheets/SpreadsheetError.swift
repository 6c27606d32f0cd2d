/// Why a file cannot be read.
package struct SpreadsheetError: Error, Equatable {
  /// For the person who has sent the file, with what to do instead.
  package let message: String

  init(_ message: String) { self.message = message }

  static func workbook(hasMoreThan most: String) -> SpreadsheetError {
    SpreadsheetError("the workbook has more than \(most): save the sheet with the table in a file of its own")
  }
}

/// Keeps texts from becoming formulas. A spreadsheet calculates cells of a CSV file that begin with `=`, `+`, `-` or `@`,
/// also behind a tab or carriage return, so these get an apostrophe in front.
///
/// A text that has such apostrophes of its own gets one more, so that removing one always gives back the text.
extension String {
  private var hasFormulaStart: Bool {
    guard let first = unicodeScalars.first else { return false }
    return ["=", "+", "-", "@", "\t", "\r"].contains(first)
  }

  private var isGuarded: Bool { hasPrefix("'") && String(drop { $0 == "'" }).hasFormulaStart }

  /// For a CSV file.
  var withFormulaGuard: String { hasFormulaStart || isGuarded ? "'" + self : self }

  /// For a workbook, whose texts are never formulas.
  var withGuardOfOwnApostrophes: String { isGuarded ? "'" + self : self }

  package var withoutFormulaGuard: String { isGuarded ? String(dropFirst()) : self }
}

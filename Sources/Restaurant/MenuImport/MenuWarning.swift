/// Something in a menu's file that was not understood, or that could be read in another way.
package struct MenuWarning: Equatable, Sendable {
  package enum Code: String, CaseIterable, Sendable {
    /// The prices have the sign of another currency than the menu's.
    case currency
    /// What a column has was not said by its heading, or a column that may matter is not used.
    case columns
    /// A dish names meat, fish or egg, but is said to be vegetarian.
    case meat
    /// A mark was not understood, contradicts another, or is not the one on the menu.
    case mark
    case price
    case availability
    /// The names of a dish's sizes were concluded from what stands beside them.
    case sizes
    /// The file does not name a dish's sizes.
    case unnamedSizes = "unnamed_sizes"
    case section
    /// A name stands twice, and was made different.
    case name
    case description
    case id
    /// A dish that has a picture is not in the file.
    case picture
    /// Several sheets were read.
    case sheets
    /// A choice names a section or a dish that the file does not have.
    case choice
    /// Nobody has said of some dishes whether they are vegetarian.
    case unmarked
  }

  package let code: Code
  package let message: String
  /// Nil if it is about the whole file.
  package var place: MenuPlace?
  /// The letter of the preview's column whose role the owner should choose.
  var column: String?

  init(_ code: Code, _ message: String, at place: MenuPlace? = nil) {
    self.code = code
    self.message = message
    self.place = place
  }
}

/// A row of a menu's file.
package struct MenuPlace: Equatable, Sendable {
  /// Only if several are read.
  package let sheet: String?
  /// As a spreadsheet counts, from 1.
  package let row: Int
  /// The dish, or what else the row has.
  package var name: String
}

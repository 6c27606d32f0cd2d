/// Begins a line of a customization that is never searched for options, and so never charged.
///
/// It is part of the text, not a field, so that every program that shows a customization to a kitchen shows it, too.
package enum NoteMarker: String, CaseIterable {
  /// An allergy or a diet of the person who has added the item.
  case dietary = "\u{26A0} "
  /// Words that name an option without ordering it: `hold the cheese and ghee`.
  case quote = "» "

  package init?(line: some StringProtocol) {
    guard let marker = Self.allCases.first(where: { line.utf8.starts(with: $0.rawValue.utf8) }) else { return nil }
    self = marker
  }

  /// The text with this marker before each line that has none.
  package func mark(_ text: String) -> String {
    text.split(whereSeparator: \.isNewline).map { (Self(line: $0) == nil ? rawValue : "") + $0 }.joined(separator: "\n")
  }
}

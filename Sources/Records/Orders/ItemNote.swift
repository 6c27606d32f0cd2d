import JSONText
import Ordering
import Wire

/// An item's text for the kitchen: its `customization`, and what other systems call `note` or `notes`.
///
/// Those two may hold anything, like every field of the sender's own. So they are ignored unless they make a valid
/// customization.
package struct ItemNote: Equatable, Sendable {
  package let customization: String?
  /// All texts, each on its own line.
  private(set) var text: String?
  /// The fields that `text` has besides the customization.
  package private(set) var extraFields: [String] = []

  init(from item: inout InputObject) throws(WireError) {
    customization = try item.optional("customization", .invalidItem, emptyIsAbsent: true)
    text = customization
    for field in ["note", "notes"] as [StaticString] {
      try item.value(field) { reader throws(WireError) in try append(field, from: &reader) }
    }
  }

  private mutating func append(_ field: StaticString, from reader: inout JSONReader) throws(WireError) {
    guard case .string = try reader.kind(), let note = try String.read(.string, from: &reader) else {
      try reader.strictly { reader throws(JSONError) in try reader.skip() }
      try UnknownFields.current?.ignore("\(field)", because: "must be a string")
      return
    }
    guard !note.trimmed.isEmpty, note != text else { return }
    let joined = text.map { "\($0)\n\(note)" } ?? note
    do throws(OrderRejection) {
      try TextRule.note.require(joined, "with the customization", else: .invalidItem)
      text = joined
      extraFields.append("\(field)")
    } catch {
      try UnknownFields.current?.ignore("\(field)", because: error.message)
    }
  }
}

import JSONText
import Ordering
import RecordTypes
import Synchronization
import Wire

/// An item's text for the kitchen: its `customization`, and what other systems call `note` or `notes`.
///
/// Those two may hold anything, like every field of the sender's own. So they are ignored unless they make a valid
/// customization.
enum ItemNote {
  /// All texts, each on its own line.
  ///
  /// - Parameter marker: for the lines of `note` and `notes`.
  static func read(from item: inout InputObject, marker: NoteMarker? = nil) throws(WireError) -> String? {
    var text: String? = try item.optional("customization", .invalidItem, emptyIsAbsent: true)
    if NoteFallback.current?.ignoresNotes == true { return text }
    for field in ["note", "notes"] as [StaticString] {
      try item.value(field) { reader throws(WireError) in try append(field, marker, from: &reader, to: &text) }
    }
    return text
  }

  private static func append(
    _ field: StaticString, _ marker: NoteMarker?, from reader: inout JSONReader, to text: inout String?
  ) throws(WireError) {
    guard case .string = try reader.kind(), let note = try String.read(.string, from: &reader) else {
      try reader.strictly { reader throws(JSONError) in try reader.skip() }
      try UnknownFields.current?.ignore("\(field)", because: "must be a string")
      return
    }
    guard !note.trimmed.isEmpty, note != text else { return }
    let joined = [text, marker?.mark(note) ?? note].compactMap(\.self).joined(separator: "\n")
    do throws(OrderRejection) {
      try TextRule.note.require(joined, "with the customization", else: .invalidItem)
      text = joined
      NoteFallback.current?.hasNotes.store(true, ordering: .relaxed)
    } catch {
      try UnknownFields.current?.ignore("\(field)", because: error.message)
    }
  }
}

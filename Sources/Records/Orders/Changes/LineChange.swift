package import JSONText
package import RoomCore

/// A line of a placed order that staff have removed, reduced or replaced.
package struct LineChange: Equatable, Sendable {
  package let at: Timestamp
  package internal(set) var reason: String
  package internal(set) var before: PlacedOrder.Item
  /// Nil if it was removed.
  package internal(set) var after: PlacedOrder.Item?
}

extension LineChange: StorableObject {
  package func writeFields(to writer: inout JSONWriter) {
    writer.field("at", at)
    writer.field("reason", reason)
    writer.field("before", before)
    writer.field("after", after)
  }

  package static func read(from object: inout StoredObject) throws(JSONError) -> LineChange {
    try LineChange(
      at: object.required("at"), reason: object.required("reason"), before: object.required("before"),
      after: object.optional("after"))
  }
}

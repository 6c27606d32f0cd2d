package import RoomCore

/// Rooms at a table are called `table-12.{id}`, and those of later rounds `table-12.{id}:2`.
extension RoomID {
  package var table: String? {
    guard name.hasPrefix("table-"), let end = name.lastIndex(of: ".") else { return nil }
    return String(name[..<end].dropFirst("table-".count))
  }

  /// The name of the first round's room; nil if this room is not at a table.
  package var sitting: String? { table == nil ? nil : String(laterRound?.sitting ?? name[...]) }

  /// From 1.
  package var round: Int { laterRound?.number ?? 1 }

  private var laterRound: (sitting: Substring, number: Int)? {
    guard table != nil, let colon = name.lastIndex(of: ":"), let number = Int(name[colon...].dropFirst()), number > 1
    else { return nil }
    return (name[..<colon], number)
  }
}

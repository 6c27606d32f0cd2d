import Billing
import Ordering
import RoomCore
import Understanding

/// What the people of an order have said about their allergies and diets: directly, with an item, or in an earlier round.
struct DietaryNotes {
  private var notes: [ParticipantID: [String]] = [:]

  /// Of one person's notes together, in Unicode scalars. A further note stays on its own item only.
  private static let maxLength = 2 * TextRule.note.maxLength
  /// Bounds the work in a tenant's turn. The present order always fits.
  private static let maxItems = 2 * PlacedOrder.maxItems

  /// - Parameter orders: the latest first.
  init(of orders: [CollaborativeOrder]) {
    for order in orders {
      for (person, note) in order.dietaryNotes { add(note, of: person) }
    }
    let items = orders.flatMap { $0.items + $0.leftOut }.filter { $0.customization != nil }
    for item in items.prefix(Self.maxItems) {
      for note in MenuIndex.dietaryNotes(in: item.customization ?? "") { add(note, of: item.addedBy) }
    }
  }

  private mutating func add(_ note: String, of person: ParticipantID) {
    for line in note.split(whereSeparator: \.isNewline).map({ String($0).trimmed }) where !line.isEmpty {
      let known = notes[person, default: []]
      let length = (known + [line]).reduce(0) { $0 + $1.unicodeScalars.count }
      if !known.contains(line), length <= Self.maxLength { notes[person] = known + [line] }
    }
  }

  /// The order with each person's notes in the customizations of all their items.
  func applied(to order: CollaborativeOrder, except person: ParticipantID? = nil) -> CollaborativeOrder {
    var order = order
    for (index, item) in order.items.enumerated() where item.addedBy != person {
      guard let notes = notes[item.addedBy] else { continue }
      let own = item.customization.map { [$0] } ?? []
      let missing = notes.filter { [stated = own.flatMap(MenuIndex.dietaryNotes)] in !stated.contains($0) }
      order.items[index].customization = (own + missing.map(NoteMarker.dietary.mark)).joined(separator: "\n")
    }
    return order
  }
}

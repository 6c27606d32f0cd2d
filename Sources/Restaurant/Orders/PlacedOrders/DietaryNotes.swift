import Billing
import Ordering
import RoomCore
import Understanding

/// What the people of an order have said about their allergies and diets: directly, with an item, or in an earlier round.
struct DietaryNotes {
  private var notes: [ParticipantID: [String]] = [:]
  private var lengths: [ParticipantID: Int] = [:]

  /// Of one person's notes together, in Unicode scalars. A further note stays on its own item only.
  private static let maxLength = 2 * TextRule.note.maxLength

  init(of sale: Sale) {
    let carts = sale.carts.reversed().compactMap(\.state)
    for cart in carts {
      for (person, note) in cart.dietaryNotes {
        for line in note.split(whereSeparator: \.isNewline) { add(String(line), of: person) }
      }
    }
    let changes = sale.orders.flatMap(\.changes).filter { $0.after?.customization != $0.before.customization }
    let staffNotes = Set(changes.compactMap { $0.after?.customization })
    for cart in carts {
      for item in cart.items + cart.leftOut {
        guard let note = item.customization else { continue }
        // What was stored is of the note before staff changed it.
        let isChanged = !staffNotes.isEmpty && staffNotes.contains(note)
        for statement in isChanged ? MenuIndex.dietaryNotes(in: note) : cart.statements(of: item) {
          add(statement, of: item.addedBy)
        }
      }
    }
  }

  private mutating func add(_ line: String, of person: ParticipantID) {
    // Most lines of a long cart end here, before their text is read.
    let room = Self.maxLength - lengths[person, default: 0]
    guard line.utf8.count <= 4 * room, case let line = line.trimmed, case let length = line.unicodeScalars.count,
      length > 0, length <= room, notes[person]?.contains(line) != true
    else { return }
    notes[person, default: []].append(line)
    lengths[person, default: 0] += length
  }

  /// The order with each person's notes in the customizations of all their items.
  func applied(to order: CollaborativeOrder, except person: ParticipantID? = nil) -> CollaborativeOrder {
    var order = order
    for (index, item) in order.items.enumerated() where item.addedBy != person {
      guard let notes = notes[item.addedBy] else { continue }
      let own = item.customization.map { [$0] } ?? []
      let missing = notes.filter { [stated = order.statements(of: item)] in !stated.contains($0) }
      order.items[index].customization = (own + missing.map(NoteMarker.dietary.mark)).joined(separator: "\n")
    }
    return order
  }
}

extension CollaborativeOrder {
  /// A cart that an earlier release has stored has none yet, so its notes are parsed.
  fileprivate func statements(of item: OrderItem) -> [String] {
    guard let dietaryStatements else { return item.customization.map(MenuIndex.dietaryNotes) ?? [] }
    return dietaryStatements[item.id] ?? []
  }
}

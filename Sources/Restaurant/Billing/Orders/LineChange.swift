package import JSONText
import Ordering
package import RecordTypes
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

extension CollaborativeOrder {
  /// The positions of the items that one of its placed orders has.
  func places(of placed: PlacedOrder) -> [Int] {
    let person = share(of: placed)?.participant
    return items.indices.filter { person == nil || eater(of: items[$0]) == person }
  }
}

extension OrderItem {
  /// The same person's item, with a line's dish.
  func replaced(by line: PlacedOrder.Item) -> OrderItem {
    var item = self
    if line.dishName != dishName || line.choice != choice { item.notedOptions = [] }
    // Nothing is called vegetarian by guess.
    item.dishType = line.dishType ?? .nonVeg
    (item.dishName, item.quantity, item.price) = (line.dishName, line.quantity, line.price)
    (item.choice, item.customization, item.taxClass) = (line.choice, line.customization, line.taxClass)
    return item
  }
}

extension PlacedOrder {
  static let maxChanges = 100

  /// - Throws: `order_not_found`.
  package func line(_ index: Int) throws(RecordRejection) -> Item {
    guard items.indices.contains(index) else { throw RecordRejection(.orderNotFound, "the order has no such line") }
    return items[index]
  }

  mutating func record(_ change: LineChange, ofLine index: Int) throws(RecordRejection) {
    guard changes.count < Self.maxChanges else {
      throw RecordRejection(.limitExceeded, "an order is changed at most \(Self.maxChanges) times")
    }
    items.replaceSubrange(index...index, with: change.after.map { [$0] } ?? [])
    changes.append(change)
  }

  /// Charges and total of an order that was placed directly follow its lines.
  mutating func follow(_ before: PlacedOrder) {
    let (old, new) = (before.items.subtotal, items.subtotal)
    charges = charges?.following(before.items, to: items)
    total = charges.map { Totals(items: new, charges: $0).total } ?? total + new - old
  }

  /// - Parameter state: its cart after the change.
  mutating func follow(_ amendment: Amendment, of state: CollaborativeOrder) {
    guard let share = state.share(of: self) else {
      (charges, total) = (state.charges.taken(in: state.totals), state.total)
      return
    }
    total = share.amount
    guard var own = charges else { return }
    own.tax.amount = max(.zero, own.tax.amount + (amendment.taxes[share.participant] ?? .zero))
    own.discount.amount = max(.zero, own.discount.amount + (amendment.discounts[share.participant] ?? .zero))
    charges = own
  }
}

import Billing
package import JSONText
import Ordering
import RecordTypes
package import Wire

/// `{reason, quantity?, dishName?, size?, options?, customization?, chargesExtra?, isFree?}`: what becomes of a line.
package struct LineRequest: RecordRequest, Equatable {
  let reason: String
  /// Zero removes the line.
  var quantity: Int?
  var dishName: String?
  var choice: DishChoice?
  /// Empty removes the note.
  var customization: String?
  /// Whether the guest has agreed to pay more than before.
  var chargesExtra = false
  /// Whether it is on the house.
  var isFree = false
}

extension LineRequest {
  package init(from body: inout InputObject) throws(WireError) {
    let quantity: Int64? = try body.optional("quantity", .invalidQuantity)
    guard (0...quantityRange.upperBound).contains(quantity ?? 0) else {
      throw WireError(.invalidQuantity, "quantity must be from 0 to \(quantityRange.upperBound)")
    }
    self.init(
      reason: try body.required("reason"), quantity: quantity.map { Int($0) },
      dishName: try body.optional("dishName", .invalidItem, emptyIsAbsent: true), choice: try DishChoice(from: &body),
      customization: try body.optional("customization", .invalidItem),
      chargesExtra: try body.optional("chargesExtra") ?? false, isFree: try body.optional("isFree") ?? false)
  }

  /// The line as it is wanted; nil if it is removed.
  ///
  /// A reduced line keeps its price. A replacement has the menu's, but the restaurant bears what the line would cost more,
  /// unless the guest has agreed to that. Without a menu it keeps the price.
  ///
  /// - Throws: `invalid_field`, `dish_unavailable`.
  func applied(to line: PlacedOrder.Item, menu: Menu?) throws(RecordRejection) -> PlacedOrder.Item? {
    try TextRule.reason.require(reason, "reason")
    guard quantity != 0 else { return nil }
    var new = line
    new.quantity = quantity ?? line.quantity
    if let customization, customization != line.customization {
      new.customization = try line.note(replacedBy: customization)
    }
    if dishName != nil || choice != nil {
      (new.dishName, new.choice) = (dishName ?? line.dishName, choice)
      if dishName != nil { new.dishType = nil }
      try new.checkDish()
      if let menu { new = try menu.renewed(new) }
      if new.total > line.total, !chargesExtra {
        new.price = Money(minorUnits: line.total.minorUnits / Int64(new.quantity))
      }
    } else if new.quantity > line.quantity, !chargesExtra {
      throw RecordRejection(.invalidField, "quantity must be less than \(line.quantity), unless chargesExtra is true")
    }
    if isFree { new.price = .zero }
    guard new != line else { throw RecordRejection(.invalidField, "the line is like this already") }
    var reduced = line
    reduced.quantity = min(line.quantity, new.quantity)
    if isFree { reduced.price = .zero }
    new.isDone = line.isDone && new == reduced
    return new
  }
}

extension PlacedOrder.Item {
  /// The guest's allergies stay, because they are not about this dish.
  fileprivate func note(replacedBy text: String) throws(RecordRejection) -> String? {
    let dietary = (customization ?? "").split(separator: "\n").filter { NoteMarker(line: $0) == .dietary }
    let own = text.split(separator: "\n", omittingEmptySubsequences: false).filter { !dietary.contains($0) }.joined(
      separator: "\n")
    if !own.isEmpty { try TextRule.note.require(own, "customization") }
    let note = ([own[...]] + dietary).filter { !$0.isEmpty }.joined(separator: "\n")
    return note.isEmpty ? nil : note
  }
}

extension TextRule {
  /// It fits on a kitchen's card, and into a notification.
  static let reason = TextRule(maxLength: 200)
}

/// `{isDone, changes?}`
package struct TickRequest: RecordRequest, Equatable {
  package let isDone: Bool
  /// How many changes of the order the cook has seen.
  package let changes: Int64?

  package init(from body: inout InputObject) throws(WireError) {
    isDone = try body.required("isDone")
    changes = try body.optional("changes")
  }
}

/// `{expectedAt}`
package struct EstimateRequest: RecordRequest, Equatable {
  let millis: Int64

  package init(from body: inout InputObject) throws(WireError) {
    millis = try body.required("expectedAt")
  }
}

/// `{reason?}`
package struct CancelRequest: RecordRequest, Equatable {
  package let reason: String?

  package init(from body: inout InputObject) throws(WireError) {
    reason = try body.optional("reason", emptyIsAbsent: true)
  }
}

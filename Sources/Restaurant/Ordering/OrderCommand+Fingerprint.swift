import JSONText
public import RoomCore

/// The encoding is unambiguous: a word for the case, then its fields in a fixed order, with lengths for strings,
/// markers for optionals and counts for dictionaries. Fingerprints are stored, so released words and orders never
/// change.
extension OrderCommand: RoomCommand {
  public func fingerprint(into hasher: inout StableHasher) {
    switch self {
    case .join(let join):
      hasher.combine("join")
      hasher.combine(join.name)
      hasher.combine(join.tenant?.value)
      hasher.combine(join.circle)
      hasher.combine(join.phone)
      if join.authority != .none, join.authority != .room { hasher.combine(join.authority.rawValue) }
    case .leave(let removeItems):
      hasher.combine("leave")
      hasher.combine(removeItems)
    case .addItem(let item):
      hasher.combine("add_item")
      hasher.combine(item.id)
      hasher.combine(item.dishName)
      hasher.combine((item.dishType?.rawValue ?? "of the menu") as String)
      hasher.combine(item.quantity)
      if let price = item.price { hasher.combine(price) } else { hasher.combine("of the menu" as String) }
      hasher.combine(item.customization)
      if let choice = item.choice { hasher.combine(choice) }
    case .removeItem(let id):
      hasher.combine("remove_item")
      hasher.combine(id)
    case .updateQuantity(let id, let quantity):
      hasher.combine("update_quantity")
      hasher.combine(id)
      hasher.combine(quantity)
    case .updateItem(let id, let change):
      hasher.combine("update_item")
      hasher.combine(id)
      hasher.combine(change.dishName)
      hasher.combine(change.dishType?.rawValue)
      hasher.combine(optional: change.quantity) { $0.combine($1) }
      hasher.combine(optional: change.price) { $0.combine($1) }
      hasher.combine(change.customization)
      if let choice = change.choice { hasher.combine(choice) }
    case .updateSplit(let split):
      hasher.combine("update_split")
      hasher.combine(split)
    case .payFor(let guest, let isPaying):
      hasher.combine("pay_for")
      hasher.combine(guest.value)
      hasher.combine(isPaying)
    case .finalize(let kitchenOrders, let seen):
      hasher.combine("finalize")
      if kitchenOrders != .group { hasher.combine(kitchenOrders.rawValue) }
      if let seen { hasher.combine(seen.number) }
    case .lock: hasher.combine("lock")
    case .unlock: hasher.combine("unlock")
    case .cancel: hasher.combine("cancel")
    case .setDietaryNote(let note):
      hasher.combine("set_dietary_note")
      hasher.combine(note)
    case .ready(let isReady):
      hasher.combine("ready")
      hasher.combine(isReady)
    case .removeParticipant(let id, let removeItems):
      hasher.combine("remove_participant")
      hasher.combine(id.value)
      hasher.combine(removeItems)
    case .mergeSeat(let other):
      hasher.combine("merge_seat")
      hasher.combine(other.value)
    case .transferOwnership(let heir):
      hasher.combine("transfer_ownership")
      hasher.combine(heir.value)
    case .setDeadline(let deadline):
      hasher.combine("set_deadline")
      hasher.combine(optional: deadline) { $0.combine($1.millis) }
    case .setLimits(let limits):
      hasher.combine("set_limits")
      hasher.combine(optional: limits.maxItems) { $0.combine(Int64($1)) }
      hasher.combine(optional: limits.maxParticipants) { $0.combine(Int64($1)) }
      hasher.combine(optional: limits.maxTotal) { $0.combine($1) }
      hasher.combine(limits.editing?.rawValue)
      // Older versions have no such fields, so they count only if they are set.
      if let amount = limits.maxPerPerson { hasher.combine(amount) }
      if let rule = limits.atDeadline { hasher.combine(rule.rawValue) }
    // The rights do not count: a retry has the same.
    case .setCharges(let charges):
      hasher.combine("set_charges")
      for charge in [charges.tax, charges.delivery, charges.tip, charges.discount] {
        hasher.combine(optional: charge) { hasher, charge in
          hasher.combine(charge.amount)
          hasher.combine(charge.allocation?.rawValue)
        }
      }
    case .setFulfilment(let fulfilment, let delivery):
      hasher.combine("set_fulfilment")
      hasher.combine(fulfilment.type.rawValue)
      hasher.combine(optional: fulfilment.wantedAt) { $0.combine($1.millis) }
      hasher.combine(fulfilment.minimum.minorUnits)
      hasher.combine(fulfilment.contact)
      hasher.combine(fulfilment.isComplete)
      hasher.combine(delivery.amount.minorUnits)
      hasher.combine(delivery.allocation.rawValue)
    case .takeOver: hasher.combine("take_over")
    case .dismiss: hasher.combine("dismiss")
    case .undo: hasher.combine("undo")
    }
  }
}

extension StableHasher {
  fileprivate mutating func combine(_ flag: Bool) { combine(Int64(flag ? 1 : 0)) }

  fileprivate mutating func combine(_ number: DecimalNumber) {
    combine(number.significand)
    combine(Int64(number.exponent))
  }

  fileprivate mutating func combine<Value>(
    optional value: Value?, _ feed: (inout StableHasher, Value) -> Void
  ) {
    combine(value != nil)
    if let value { feed(&self, value) }
  }

  fileprivate mutating func combine(_ text: String?) { combine(optional: text) { $0.combine($1 as String) } }

  fileprivate mutating func combine(_ choice: DishChoice) {
    combine("choice")
    combine(choice.size)
    combine(Int64(choice.options.count))
    for option in choice.options {
      combine(option.group)
      combine(option.name)
    }
  }

  fileprivate mutating func combine(_ split: OrderCommand.SplitRequest) {
    switch split {
    case .equal: combine("equal")
    case .itemized: combine("itemized")
    case .remembered(let isEqual): combine(isEqual ? .equal : OrderCommand.SplitRequest.itemized)
    case .custom(let parts):
      combine("custom")
      combine(parts)
    case .percentage(let parts):
      combine("percentage")
      combine(parts)
    case .shares(let parts):
      combine("shares")
      combine(parts)
    }
  }

  /// Sorted by bytes, because the order of strings depends on the version of Unicode and that of dictionaries is
  /// random.
  fileprivate mutating func combine(_ parts: [ParticipantID: DecimalNumber]) {
    combine(Int64(parts.count))
    let sorted = parts.sorted { $0.key.value.utf8.lexicographicallyPrecedes($1.key.value.utf8) }
    for (participant, number) in sorted {
      combine(participant.value)
      combine(number)
    }
  }
}

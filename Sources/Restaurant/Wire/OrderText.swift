public import JSONText
public import Ordering
package import RoomCore

extension CollaborativeOrder {
  /// Enough for most messages that contain the order.
  var messageCapacity: Int { 1024 + 160 * participants.count + 256 * items.count }
}

/// Orders in messages. Amounts are in major units.
extension JSONWriter {
  mutating func state(of order: CollaborativeOrder, in room: RoomID, online: Set<ParticipantID>) {
    beginObject()
    stateFields(of: order, in: room, online: online)
    endObject()
  }

  /// - Parameter online: the connected participants; nil if that is unknown.
  package mutating func stateFields(of order: CollaborativeOrder, in room: RoomID, online: Set<ParticipantID>?) {
    let currency = order.currency
    field("circleId", order.circle)
    field("tenantId", order.tenant)
    field("sessionId", room.name)
    field("initiatedBy", order.initiatedBy.value)
    field("ownerId", order.owner.value)
    field("currency", currency.code)
    key("participants")
    beginArray()
    order.participants.span.borrowEach { participant in
      beginObject()
      field("id", participant.id.value)
      field("name", participant.name)
      phone(of: participant)
      role(of: participant.id, in: order)
      if let online { field("isOnline", online.contains(participant.id)) }
      field("ready", participant.isReady)
      field("joinedAt", participant.joinedAt.millis)
      endObject()
    }
    endArray()
    if !order.dietaryNotes.isEmpty { field("dietaryNotes", order.dietaryNotes) }
    key("items")
    beginArray()
    order.items.span.borrowEach { item($0, currency) }
    endArray()
    if !order.leftOut.isEmpty { array("leftOut", order.leftOut) { $0.item($1, currency) } }
    if !order.charges.areNone { charges(order.charges, currency, withZeros: false) }
    money("total", order.total, currency)
    if let wanted = order.fulfilment { fulfilment(wanted, currency) }
    split(order.split, currency)
    payers(order.payers)
    if order.excludesOnlookers { field("excludesOnlookers", true) }
    if let shares = order.shares { self.shares(shares, currency) }
    field("status", order.status.rawValue)
    if let deadline = order.deadline { field("deadline", deadline.millis) }
    key("limits")
    limits(order.limits, currency)
    field("editing", order.editing.rawValue)
    field("createdAt", order.createdAt.millis)
    field("updatedAt", order.updatedAt.millis)
    if let finalizedAt = order.finalizedAt { field("finalizedAt", finalizedAt.millis) }
    if order.missesKitchen { kitchenWarning() }
  }

  /// A field and not a message, because the first clients know no other messages.
  mutating func kitchenWarning() {
    key("warning")
    beginObject()
    field("code", word: "token_without_tenant")
    field(
      "message", "the restaurant will not get this order: it was begun with a room token without the claim tenant")
    endObject()
  }

  @inline(__always)
  public mutating func money(_ key: StaticString, _ amount: Money, _ currency: Currency) {
    self.key(key)
    decimal(units: amount.minorUnits, digits: currency.minorDigits)
  }

  /// Others only see a phone number's last two digits.
  mutating func phone(of participant: Participant) {
    guard let ending = participant.phoneEnding else { return }
    key("phone")
    string(ending, prefix: "********")
  }

  mutating func role(of participant: ParticipantID, in order: CollaborativeOrder) {
    field("role", word: participant == order.owner ? "owner" : "member")
  }

  package mutating func item(_ item: OrderItem, _ currency: Currency) {
    beginObject()
    field("id", item.id)
    field("dishName", item.dishName)
    field("dishType", word: item.dishType == .veg ? "veg" : "non-veg")
    field("quantity", item.quantity)
    money("price", item.price, currency)
    money("itemTotal", item.total, currency)
    choice(item.choice)
    field("customization", item.customization)
    if !item.notedOptions.isEmpty { array("notedOptions", item.notedOptions) { $0.string($1) } }
    field("addedBy", item.addedBy.value)
    field("addedByName", item.addedByName)
    field("addedAt", item.addedAt.millis)
    field("taxClass", item.taxClass)
    endObject()
  }

  package mutating func charges(_ charges: Charges, _ currency: Currency, withZeros: Bool = true) {
    let all: [(StaticString, Charge)] = [
      ("delivery", charges.delivery), ("tip", charges.tip), ("discount", charges.discount),
    ]
    key("charges")
    beginObject()
    if withZeros || !charges.tax.isNone || charges.taxRules != nil {
      charge("tax", charges.tax, currency, rules: charges.taxRules)
    }
    for (name, charge) in all where withZeros || !charge.isNone { self.charge(name, charge, currency) }
    endObject()
  }

  package mutating func charge(_ key: StaticString, _ charge: Charge, _ currency: Currency, rules: TaxRules? = nil) {
    self.key(key)
    beginObject()
    money("amount", charge.amount, currency)
    field("allocation", charge.allocation.rawValue)
    if !charge.rates.isEmpty { rates("rates", charge.rates) }
    if let rules { object("rules") { $0.fields(of: rules) } }
    endObject()
  }

  /// With the rates for this order's type.
  private mutating func fields(of rules: TaxRules) {
    rates("rates", rules.rates(ofClass: nil))
    objects("classes", rules.classes) { writer, taxClass in
      writer.field("name", taxClass.name)
      writer.rates("rates", rules.rates(ofClass: taxClass.name))
    }
    field("deliveryFee", rules.deliveryFee.rawValue)
    field("included", rules.isIncluded)
  }

  package mutating func rates(_ key: StaticString, _ rates: [TaxRate]) {
    objects(key, rates) { writer, rate in
      writer.field("name", rate.name)
      writer.key("rate")
      writer.decimal(units: rate.milliPercent, digits: 3)
    }
  }

  /// `splitType`, and `splitDetails` if the type has any, sorted by participant.
  package mutating func split(_ split: Split, _ currency: Currency) {
    field("splitType", word: split.word)
    switch split {
    case .equal, .itemized: break
    case .custom(let amounts):
      splitDetails(amounts) { writer, amount in writer.money("amount", amount, currency) }
    case .percentage(let basisPoints):
      splitDetails(basisPoints) { writer, points in
        writer.key("percentage")
        writer.decimal(units: Int64(points), digits: 2)
      }
    case .shares(let weights): splitDetails(weights) { writer, weight in writer.field("shares", weight) }
    }
  }

  private mutating func splitDetails<Value>(
    _ details: [ParticipantID: Value], _ write: (inout JSONWriter, Value) -> Void
  ) {
    objects("splitDetails", details.sorted { $0.key < $1.key }) { writer, detail in
      writer.field("participantId", detail.key.value)
      write(&writer, detail.value)
    }
  }

  /// Who pays for whom, sorted by who is paid for; absent if everybody pays for themselves.
  package mutating func payers(_ payers: [ParticipantID: ParticipantID]) {
    guard !payers.isEmpty else { return }
    objects("payers", payers.sorted { $0.key < $1.key }) { writer, entry in
      writer.field("participantId", entry.key.value)
      writer.field("payerId", entry.value.value)
    }
  }

  public mutating func shares(_ shares: [Share], _ currency: Currency) {
    objects("shares", shares) { writer, share in
      writer.field("participantId", share.participant.value)
      writer.field("participantName", share.name)
      writer.money("amount", share.amount, currency)
    }
  }

  /// Without the contact's id, which only the records need.
  mutating func fulfilment(_ fulfilment: Fulfilment, _ currency: Currency) {
    key("fulfilment")
    beginObject()
    field("orderType", fulfilment.type.rawValue)
    if let wantedAt = fulfilment.wantedAt { field("wantedAt", wantedAt.millis) }
    money("minimum", fulfilment.minimum, currency)
    field("isComplete", fulfilment.isComplete)
    endObject()
  }

  mutating func limits(_ limits: OrderLimits, _ currency: Currency) {
    beginObject()
    limitFields(limits, currency)
    endObject()
  }

  mutating func limitFields(_ limits: OrderLimits, _ currency: Currency) {
    field("maxItems", limits.maxItems)
    field("maxParticipants", limits.maxParticipants)
    if let maxTotal = limits.maxTotal { money("maxTotal", maxTotal, currency) }
    if let maxPerPerson = limits.maxPerPerson { money("maxPerPerson", maxPerPerson, currency) }
    if limits.atDeadline != .expire { field("atDeadline", limits.atDeadline.rawValue) }
  }
}

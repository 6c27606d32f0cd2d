package import Billing
import Customers
package import JSONText
package import Ordering
import RecordCore
import RecordTypes
package import RoomCore
import Store
package import Tenants
package import Wire

/// `{orderType, items, phone?, name?, contact?, wantedAt?, table?}`; an item is `{dishName, quantity?, size?, options?,
/// customization?, participantId?}`.
package struct CounterRequest: RecordRequest, Equatable {
  fileprivate let type: OrderType
  /// Without prices.
  fileprivate let items: [PlacedOrder.Item]
  /// For each item the guest at the table whose it is, if any.
  fileprivate let owners: [ParticipantID?]
  private let phone: String?
  private let name: String?
  private let contact: ContactRequest?
  fileprivate let wantedAt: Timestamp?
  fileprivate let table: String?

  package init(from body: inout InputObject) throws(WireError) {
    type = try body.required("orderType")
    let items = try body.objects("items", atMost: PlacedOrder.maxItems, title: "dishName") { item throws(WireError) in
      let quantity: Int64 = try item.optional("quantity", .invalidQuantity) ?? 1
      let owner: ParticipantID? = try item.optional("participantId", emptyIsAbsent: true)
      let line = PlacedOrder.Item(
        dishName: try item.required("dishName", .invalidItem), quantity: Int(clamping: quantity), price: .zero,
        customization: try ItemNote.read(from: &item),
        choice: try DishChoice(from: &item))
      return (line: line, owner: owner)
    }
    (self.items, owners) = (items?.map(\.line) ?? [], items?.map(\.owner) ?? [])
    let phone: PhoneText? = try body.optional("phone", emptyIsAbsent: true)
    self.phone = phone?.text
    name = try body.optional("name", emptyIsAbsent: true)
    contact = try body.optional("contact")
    let millis: Int64? = try body.optional("wantedAt")
    wantedAt = millis.map { Timestamp(millis: $0) }
    table = try body.optional("table", emptyIsAbsent: true)
  }

  /// Checks all that needs no records.
  ///
  /// - Returns: who gets the order.
  fileprivate func checked(rule: PhoneRule) throws(RecordRejection) -> Contact {
    try PlacedOrder.check(items, currency: .inr)
    guard table == nil || type == .dineIn && wantedAt == nil else {
      throw RecordRejection(.invalidField, "table is only for orders that are dine-in, and wanted now")
    }
    guard table?.isName(maxBytes: 64) != false else {
      throw RecordRejection(.invalidField, "table must have 1 to 64 bytes without control characters")
    }
    var contact = try self.contact?.contact(rule: rule) ?? Contact()
    if let name = name?.trimmed, contact.name == nil {
      try TextRule.name.require(name, "name")
      contact.name = name
    }
    guard let phone else { return contact }
    let number: PhoneNumber
    do throws(SpokenPhoneFault) {
      number = try SpokenPhone.read(phone, rule: rule)
    } catch {
      throw RecordRejection(.invalidField, "phone \(error.message)")
    }
    guard contact.phone ?? number == number else {
      throw RecordRejection(.invalidField, "contact.phone must be the same as phone, or left out")
    }
    contact.phone = number
    return contact
  }
}

extension OrderService {
  /// Places an order for a caller or a walk-in, at the menu's prices. Opening hours, pauses and limits do not stop it.
  ///
  /// It gets the record of a collaborative order, so that its bill, changes and invoice are like any other's. The kitchen
  /// does not wait for its payment, which has no deadline.
  ///
  /// - Parameter id: derived from the idempotency key, so that a retry places nothing; nil: a new one.
  /// - Returns: the order, and its bill's id if there is one.
  /// - Throws: `invalid_field`, `menu_not_found`, `dish_unavailable`, `idempotency_conflict`.
  package func placeAtCounter(
    _ tenant: TenantID, _ asked: CounterRequest, rule: PhoneRule, id: String? = nil, by staff: StaffMember? = nil
  ) async throws -> (order: PlacedOrder, bill: String?) {
    let (contact, id, sitting) = (try asked.checked(rule: rule), id ?? directory.makeID(), directory.makeID())
    let notes = await ParsedNotes().adding(asked.items.compactMap(\.customization))
    return try await directory.writeNow(tenant) { records, now in
      guard let menu = try records.menu(tenant, or: directory.sampleMenu) else {
        throw RecordRejection(.menuNotFound, "orders at the counter need a menu, which has the prices")
      }
      let isNew = try records.collaborativeOrder(tenant, id) == nil
      if isNew { try records.take(asked, with: notes, for: contact, from: menu, id: id, sitting: sitting, at: now) }
      guard let order = try records.ordersPlaced(tenant, by: id).first else {
        throw StoreError.corrupt("order \(id) has not reached the kitchen")
      }
      if isNew {
        try records.log(StaffAction(.orderCreated, order.id), by: staff, at: now)
      } else if !order.isAsked(by: asked, for: contact, from: menu) {
        throw RecordRejection(otherRequest: "an order")
      }
      return (order, try order.billID.flatMap { try records.bill(tenant, $0)?.id })
    }
  }
}

extension TenantTurn {
  /// - Parameter sitting: the id for one, if the order begins it.
  fileprivate func take(
    _ asked: CounterRequest, with notes: ParsedNotes, for contact: Contact, from menu: Menu, id: String,
    sitting: String, at now: Timestamp
  ) throws {
    let known = try contact.phone.flatMap { try customer(tenant, ofContact: $0) }
    let name = try requireComplete(contact, of: known, for: asked, at: now)
    // Callers are apart on a table's bill.
    let guest = Participant(
      id: contact.phone == nil ? .table : ParticipantID("counter_\(id)"),
      name: name ?? (asked.table == nil ? Redaction.guest : ParticipantID.tableName), joinedAt: now)
    let seated = try guests(namedIn: asked, at: now).filter { $0.id != guest.id }
    let items = try asked.items.enumerated().map { index, wanted in
      let line = try menu.renewed(wanted)
      let owner = seated.first { $0.id == asked.owners[index] } ?? guest
      return OrderItem(
        id: "\(index)", dishName: line.dishName, dishType: line.dishType ?? .nonVeg, quantity: line.quantity,
        price: line.price, customization: line.customization, choice: line.choice, addedBy: owner.id,
        addedByName: owner.name, addedAt: now, taxClass: line.taxClass)
    }
    let (fulfilment, delivery) = try staffFulfilment(
      tenant, order: id, asked.type, wantedAt: asked.wantedAt, contact: contact, in: menu.currency, at: now)
    let room = try room(atTable: asked.table, id: id, sitting: sitting, at: now)
    var charges = menu.charges(of: asked.type)
    charges.delivery = delivery
    var state = try CollaborativeOrder(
      tenant, circle: room.name, of: guest, with: seated, items: items, charges: charges, currency: menu.currency,
      at: now)
    state.fulfilment = fulfilment
    state = notes.applied(to: state)
    let order = CollaborativeOrderRecord(
      id: id, tenant: tenant, circle: room.name, room: room, initiatedBy: guest.id, kind: asked.type,
      isForMembers: false, isOpen: true, status: .finalized, state: state, createdAt: now, updatedAt: now)
    try insert(order)
    if let phone = known?.phone ?? contact.phone {
      try insert(
        KnownParticipant(order: id, tenant: tenant, phone: phone, id: guest.id, name: guest.name, joinedAt: now))
    }
    guard try !addRound(order, state, at: now) else { return }
    let terms = try paymentSettings(of: tenant).ways.isEmpty ? nil : PaymentTerms()
    var sale = Sale(finalizing: order, terms: terms, table: asked.table, at: now)
    try save(&sale, at: now)
  }

  /// An id that no guest at the table has is ignored, as earlier releases did. The line is then the table's.
  private func guests(namedIn asked: CounterRequest, at now: Timestamp) throws -> [Participant] {
    guard asked.owners.contains(where: { $0 != nil }), let table = asked.table,
      let sitting = try openSitting(tenant, atTable: table)
    else { return [] }
    return try rounds(of: sitting).names.filter { asked.owners.contains($0.key) }.sorted { $0.key < $1.key }.map {
      Participant(id: $0, name: $1, joinedAt: now)
    }
  }

  /// - Returns: the name to call out, if there is one.
  private func requireComplete(
    _ contact: Contact, of known: Customer?, for asked: CounterRequest, at now: Timestamp
  ) throws -> String? {
    guard contact.phone == nil || known != nil || contact.name != nil else {
      throw RecordRejection(.invalidField, "name must be given for a new customer")
    }
    if asked.type == .delivery {
      guard contact.phone != nil else { throw RecordRejection(.invalidField, "phone must be given for a delivery") }
      guard contact.address ?? known?.deliveryAddress != nil else {
        throw RecordRejection(.invalidField, "contact.deliveryAddress must be given: this customer has none")
      }
    }
    if let time = asked.wantedAt, time <= now || time > now.advanced(by: .seconds(30 * 24 * 3600)) {
      throw RecordRejection(.invalidField, "wantedAt must be within the next 30 days" + time.adviceIfSeconds(at: now))
    }
    return contact.name ?? known?.name
  }

  /// The name of a room that never opens.
  private func room(
    atTable table: String?, id: String, sitting: String, at now: Timestamp
  ) throws -> RoomID {
    if let table {
      return try roomForStaffRound(atTable: table, id: sitting, at: now) ?? RoomID(table: table, id: id)
    }
    guard let room = RoomID("counter.\(id)") else { preconditionFailure("'\(id)' is not a room's name") }
    return room
  }
}

extension PlacedOrder {
  /// Whether a request is a retry of the one that has placed this order.
  fileprivate func isAsked(by asked: CounterRequest, for contact: Contact, from menu: Menu) -> Bool {
    let hasLines = items.elementsEqual(asked.items) { line, wanted in
      line.quantity == wanted.quantity && line.customization == wanted.customization
        && line.dishName == menu.dish(named: wanted.dishName)?.name ?? line.dishName
    }
    let wantedTable = tableName != nil ? asked.table : asked.table.flatMap { RoomID(table: $0, id: "any").table }
    return kind == asked.type && table == wantedTable && wantedAt == asked.wantedAt
      && self.contact?.phone == contact.phone && (hasLines || !changes.isEmpty)
  }
}

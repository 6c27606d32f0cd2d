package import Billing
package import JSONText
package import Ordering
import RecordTypes
import RoomCore
package import Wire

/// `{phone, orderType, items, sessionId?}`; an item is `{dishName, quantity, price, dishType?, customization?,
/// addedBy?}` with its price in major units.
package struct OrderRequest: Equatable, Sendable {
  package let phone: String
  package let draft: OrderDraft
}

extension OrderRequest {
  package init(_ body: [UInt8], currency: Currency) throws(WireError) {
    self = try readRequest(body) { body throws(WireError) in
      let phone = try body.phone()
      let kind: OrderType = try body.required("orderType")
      let items = try body.objects("items", atMost: PlacedOrder.maxItems, title: "dishName") {
        item throws(WireError) in
        try PlacedOrder.Item(from: &item, currency)
      }
      guard let items else { throw WireError(.invalidMessage, "items is missing") }
      let session: String? = try body.optional("sessionId", emptyIsAbsent: true)
      return OrderRequest(phone: phone, draft: OrderDraft(session: session, kind: kind, items: items))
    }
  }
}

/// `{status, takeBack?, reason?}`
package struct StatusRequest: RecordRequest, Equatable {
  package let status: PlacedOrder.Status
  /// Whether the last step was a mistake and the order returns to this status.
  package let takesBack: Bool
  /// Why it is cancelled.
  package let reason: String?

  package init(from body: inout InputObject) throws(WireError) {
    status = try body.required("status")
    takesBack = try body.optional("takeBack") ?? false
    reason = status == .cancelled ? try body.optional("reason", emptyIsAbsent: true) : nil
  }
}

extension OrderType: FieldValue {}
extension PlacedOrder.Status: FieldValue {}

extension PlacedOrder.Item {
  fileprivate init(from item: inout InputObject, _ currency: Currency) throws(WireError) {
    let quantity: Int64 = try item.required("quantity", .invalidQuantity)
    guard let count = Int(exactly: quantity) else { throw WireError(.invalidQuantity, "quantity is too large") }
    self.init(
      dishName: try item.required("dishName", .invalidItem),
      dishType: try item.optional("dishType", .invalidItem, emptyIsAbsent: true), quantity: count,
      price: try item.money("price", in: currency),
      customization: try ItemNote.read(from: &item),
      choice: try DishChoice(from: &item), addedBy: try item.optional("addedBy", .invalidItem, emptyIsAbsent: true))
  }
}

extension JSONWriter {
  /// - Parameter showsCustomer: false to leave out the phone number.
  package mutating func order(_ order: PlacedOrder, showsCustomer: Bool = true) {
    field("id", order.id)
    field("tenantId", order.tenant)
    if let number = order.number { field("number", number) }
    if showsCustomer, order.orderer != .unknown { field("customerId", "\(order.tenant)_\(order.orderer.text)") }
    field("customerName", order.customerName)
    field("sessionId", order.session)
    field("table", order.table)
    field("sittingId", order.sitting)
    if let round = order.round { field("round", round) }
    field("collaborativeOrderId", order.collaborativeOrder)
    field("reorderOf", order.repeats)
    field("orderType", order.kind.rawValue)
    field("contact", order.contact)
    field("wantedAt", order.wantedAt)
    field("startAt", order.startAt)
    field("expectedAt", order.expectedAt)
    field("currency", order.currency.code)
    objects("items", order.items) { $0.line($1, order.currency) }
    changes(of: order)
    if !order.includedTaxes.isEmpty { rates("includedTaxes", order.includedTaxes) }
    if let charges = order.charges { self.charges(charges, order.currency) }
    money("total", order.total, order.currency)
    field("status", order.status.rawValue)
    field("reason", order.reason)
    field("discountReason", order.discountReason)
    field("statusUpdatedAt", (order.timeline.last?.at ?? order.createdAt).millis)
    objects("timeline", order.timeline) { writer, moment in
      writer.field("status", moment.status.rawValue)
      writer.field("at", moment.at.millis)
    }
    times(order.createdAt, order.updatedAt, order.version)
  }

  mutating func changes(of order: PlacedOrder) {
    guard !order.changes.isEmpty else { return }
    objects("changes", order.changes) { writer, change in
      writer.field("at", change.at.millis)
      writer.field("reason", change.reason)
      writer.object("before") { $0.line(change.before, order.currency) }
      if let after = change.after { writer.object("after") { $0.line(after, order.currency) } }
    }
  }

  mutating func line(_ item: PlacedOrder.Item, _ currency: Currency) {
    field("dishName", item.dishName)
    field("dishType", item.dishType?.rawValue)
    field("quantity", item.quantity)
    money("price", item.price, currency)
    choice(item.choice)
    field("customization", item.customization)
    field("addedBy", item.addedBy)
    field("taxClass", item.taxClass)
    if item.isDone { field("isDone", true) }
  }
}

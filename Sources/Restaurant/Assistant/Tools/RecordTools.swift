import Billing
import Customers
import JSONText
import Ordering
import Orders
import RecordCore
import RecordTypes
import RoomCore
import Wire

extension Tool {
  static let getOrderHistory = Tool(
    "get_order_history", title: "The customer's orders", "Tell what the customer has ordered before, the newest first.",
    parameters: [
      Parameter("limit", .integer(1...20), "How many orders, 1 to 20; 5 if left out"), ToolCall.customerPhone,
    ],
    answers: [Parameter("orders", .list(of: .object([])))], effect: .reads
  ) { call in
    let limit = Int(call.number("limit")?.integer ?? 5)
    let orders = try await call.directory.orders.list(call.tenant, of: try await call.customer(), size: limit).entries
    return ToolOutcome(
      .done("ok", orders.first.map { "Your last order was \($0.spoken)." } ?? "You have not ordered yet.") { writer in
        writer.objects("orders", orders) { writer, order in writer.order(order.withoutContact) }
      })
  }

  static let reorder = Tool(
    "reorder", title: "Order again",
    "Order again what the customer has ordered before, at today's prices. Ask the customer whether to do so first.",
    parameters: [
      Parameter("orderId", .text(), "The order's id, as get_order_history has it; left out: the last order"),
      Parameter(
        "orderType", .word(OrderType.allCases.map(\.rawValue)), "How it is wanted; left out: as before"),
      ToolCall.customerPhone,
    ], answers: [Parameter("order", .object([]))], effect: .adds
  ) { call in
    let phone = try await call.customer()
    let order = try await call.orderAgain(for: phone)
    let delay = order.wantedAt.map {
      " The kitchen is busy, so it will take \(($0.millis - order.createdAt.millis) / 60_000) minutes."
    }
    return ToolOutcome(
      .done("placed", "I have ordered again: \(order.spoken).\(delay ?? "")") { writer in
        writer.object("order") { $0.order(order) }
      })
  }

  static let getCustomerLink = Tool(
    "get_customer_link", title: "The customer's own page",
    "Get a link that opens the customer's orders and circles in a browser, for 30 days. Send it to the customer as a "
      + "message: whoever has it can see and use them. Never read it out.",
    parameters: [ToolCall.customerPhone], answers: [Parameter("url", .text(most: 2000))], effect: .reads
  ) { call in
    let customer = try await call.directory.customers.get(call.tenant, try await call.customer())
    let url = call.services.links.url(to: customer, on: call.services.pages, now: call.services.now()).text
    return ToolOutcome(.done("ok", "Here is the link to your orders and circles.") { $0.field("url", url) })
  }
}

extension ToolCall {
  fileprivate func orderAgain(for phone: PhoneNumber) async throws -> PlacedOrder {
    let name = id(of: "order")
    do {
      // A retry: the last order is the one that the first call created.
      return try await directory.orders.get(tenant, name)
    } catch let rejection as RecordRejection where rejection.code == .orderNotFound {
      return try await directory.orders.reorder(
        tenant, try await placedOrder(of: phone).id, kind: text("orderType").flatMap { OrderType(typed: $0) },
        session: session, id: name)
    }
  }

  /// The customer's earlier order that is ordered again.
  fileprivate func placedOrder(of phone: PhoneNumber) async throws -> PlacedOrder {
    guard let id = text("orderId") else {
      guard let last = try await directory.orders.list(tenant, of: phone, size: 1).entries.first else {
        throw ToolFailure("order_not_found", "The customer has not ordered before.")
      }
      return last
    }
    let order = try await directory.orders.get(tenant, id)
    guard order.orderer == .customer(phone) else { throw RecordRejection(.orderNotFound, "there is no such order") }
    return order
  }
}

extension PlacedOrder {
  fileprivate var spoken: String {
    let dishes = items.prefix(10).map { "\($0.quantity) \($0.dishName)" }
    let more = items.count > 10 ? ["\(items.count - 10) more"] : []
    return "\(enumeration(dishes + more)) for \(currency.text(of: total)), \(status.rawValue)"
  }
}

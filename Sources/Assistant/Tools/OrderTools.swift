import JSONText
import Ordering
import Records
import RoomCore
import Wire

// MARK: - Coming to an order

extension Tool {
  private static let seatAnswers = [
    Parameter("orderId", .text()), Parameter("circleId", .text()), Parameter("participantId", .text()),
    Parameter("orderStatus", .text()), Parameter("roomUrl", .text(most: 10_000)),
  ]

  static let startCollaborativeOrder = Tool(
    "start_collaborative_order", title: "Start a collaborative order",
    "Start an order that all members of a circle fill together, or get the one that is running. The customer takes part "
      + "in it.",
    parameters: [ToolCall.circleID, ToolCall.customerPhone], answers: seatAnswers, effect: .adds
  ) { call in
    let phone = try call.customer()
    let circle = try await call.circle(of: phone)
    let seat = try await call.orders.start(call.tenant, circle: circle.id, by: phone, isLimited: true)
    let url = try await call.services.roomURL(seat)
    return ToolOutcome(
      .done("open", "The order of \(circle.name) is open. What would you like to add?") { $0.seat(seat, url) },
      .circle(OrderState.CircleNote(circle)), .order(OrderState.OrderNote(seat)))
  }

  static let joinCollaborativeOrder = Tool(
    "join_collaborative_order", title: "Join a collaborative order",
    "Have the customer take part in the running order of a circle.",
    parameters: [
      Parameter("orderId", .text(), "The order's id; leave it out for the running order of the circle"),
      ToolCall.circleID, ToolCall.customerPhone,
    ], answers: seatAnswers, effect: .adds
  ) { call in
    let phone = try call.customer()
    let order: String
    if call.text("orderId") != nil {
      order = try call.order()
    } else {
      let circle = try await call.circle(of: phone)
      guard let only = circle.activeOrders.first else {
        throw ToolFailure(
          "no_active_order", "\(circle.name) has no running order. Offer to start one with start_collaborative_order.")
      }
      order = only
    }
    let seat = try await call.orders.join(call.tenant, order, by: phone)
    let url = try await call.services.roomURL(seat)
    return ToolOutcome(
      .done("joined", "You take part in the order. What would you like to add?") { $0.seat(seat, url) },
      .order(OrderState.OrderNote(seat)))
  }
}

extension OrderState.OrderNote {
  init(_ seat: OrderSeat) {
    self.init(
      id: seat.order.id, circle: seat.order.circle, participant: seat.participant.id,
      status: seat.view.state.status.rawValue)
  }
}

extension JSONWriter {
  fileprivate mutating func seat(_ seat: OrderSeat, _ url: String) {
    field("orderId", seat.order.id)
    field("circleId", seat.order.circle)
    field("participantId", seat.participant.id.value)
    field("orderStatus", seat.view.state.status.rawValue)
    field("roomUrl", url)
  }
}

// MARK: - The cart

extension Tool {
  private static let itemID = Parameter(
    "itemId", .text(), "The item's id, or the name of its dish", isRequired: true)

  private static let orderAnswer = Parameter("order", .object([]), "The order as it is now")
  private static let itemAnswer = Parameter("item", .object([]))

  static let addItem = Tool(
    "add_item", title: "Add a dish",
    "Add a dish to the collaborative order. The price is the menu's, if the restaurant has one.",
    parameters: [
      Parameter("dishName", .text(), "The dish, as the menu calls it", isRequired: true),
      Parameter("quantity", .integer(1...99), "How many, 1 to 99; 1 if left out"),
      Parameter("size", .text(), "One of the menu's sizes of the dish; the first one if left out"),
      Parameter("options", .list(of: .text(), most: 50), "Options of the menu that the dish is wanted with"),
      Parameter("customization", .text(most: 500), "Any other wish, such as less spicy"),
      Parameter("dishType", .word(DishType.allCases.map(\.rawValue)), "Only if the restaurant has no menu"),
      Parameter("price", .number, "Price of one, only if the restaurant has no menu"), ToolCall.orderID,
      ToolCall.customerPhone,
    ], answers: [itemAnswer, orderAnswer], effect: .adds
  ) { call in
    let (phone, order) = (try call.customer(), try call.order())
    let new = try call.newItem(from: try await call.menu())
    let view = try await call.perform(.addItem(new), in: order, by: phone)
    let item = view.state.items.first { $0.id == new.id }
    let total = view.state.currency.text(of: view.state.total)
    let what = item.map { "\($0.quantity) \($0.dishName) at \(view.state.currency.text(of: $0.price)) each" }
    return ToolOutcome(
      .done("added", "Added \(what ?? new.dishName). The total is \(total).") { writer in
        writer.item(item, of: view)
        writer.order(view)
      })
  }

  static let removeItem = Tool(
    "remove_item", title: "Remove a dish", "Take a dish out of the collaborative order.",
    parameters: [itemID, ToolCall.orderID, ToolCall.customerPhone], answers: [orderAnswer], effect: .changes
  ) { call in
    let (phone, order) = (try call.customer(), try call.order())
    let item = try call.item(in: try await call.orders.view(call.tenant, order, by: phone))
    let view = try await call.perform(.removeItem(id: item.id), in: order, by: phone)
    let total = view.state.currency.text(of: view.state.total)
    return ToolOutcome(.done("removed", "\(item.dishName) is removed. The total is \(total).") { $0.order(view) })
  }

  static let updateQuantity = Tool(
    "update_quantity", title: "Change how many",
    "Change how many of a dish are in the collaborative order; 0 takes it out.",
    parameters: [
      itemID, Parameter("quantity", .integer(0...99), "How many from now on, 0 to 99", isRequired: true),
      ToolCall.orderID,
      ToolCall.customerPhone,
    ], answers: [itemAnswer, orderAnswer], effect: .changes
  ) { call in
    let (phone, order) = (try call.customer(), try call.order())
    let quantity = call.required(call.number("quantity"), "quantity")
    let item = try call.item(in: try await call.orders.view(call.tenant, order, by: phone))
    let view = try await call.perform(.updateQuantity(id: item.id, quantity: quantity), in: order, by: phone)
    let now = view.state.items.first { $0.id == item.id }
    let total = view.state.currency.text(of: view.state.total)
    let what = now.map { "There are \($0.quantity) \($0.dishName) now." } ?? "\(item.dishName) is removed."
    return ToolOutcome(
      .done(now == nil ? "removed" : "updated", "\(what) The total is \(total).") { writer in
        writer.item(now, of: view)
        writer.order(view)
      })
  }

  static let getOrder = Tool(
    "get_order", title: "The collaborative order",
    "Tell what is in the collaborative order, who added it, and the total.",
    parameters: [ToolCall.orderID, ToolCall.customerPhone], answers: [orderAnswer], effect: .reads
  ) { call in
    let view = try await call.orders.view(call.tenant, try call.order(), by: try call.customer())
    return ToolOutcome(
      .done(view.state.status.rawValue, view.state.spoken) { $0.order(view) },
      .orderStatus(view.state.status.rawValue, of: view.order.id))
  }
}

extension ToolCall {
  func perform(
    _ command: OrderCommand, in order: String, by phone: PhoneNumber, step: String = ""
  ) async throws -> CollaborativeOrderView {
    try await orders.perform(tenant, order, command, by: phone, operation: id(of: "operation\(step)"))
  }

  /// The item to add: price and name are the menu's, or the arguments' if there is no menu.
  fileprivate func newItem(from menu: MenuChoice?) throws -> OrderCommand.NewItem {
    let name = required(text("dishName"), "dishName")
    let quantity = number("quantity") ?? 1
    // Derived from the call, so that a late retry finds the item and does not add it again.
    let id = "item_\(self.id(of: "item").prefix(12))"
    guard let menu else {
      guard let price = number("price") else {
        throw ToolFailure("missing_argument", "The restaurant has no menu here. Give the price of one as price.")
      }
      guard let type = text("dishType").flatMap({ DishType(typed: $0) }) else {
        throw ToolFailure("missing_argument", "Ask whether the dish is veg or non-veg, and give it as dishType.")
      }
      return OrderCommand.NewItem(
        id: id, dishName: name, dishType: type, quantity: quantity, price: price, customization: text("customization"))
    }
    let dish = try menu.dish(name)
    let options = try (arguments["options"]?.elements ?? []).compactMap(\.text).map { try menu.option($0, of: dish) }
    let size = try text("size").map { try menu.size($0, of: dish) }
    guard dish.sizes.isEmpty, dish.groups.isEmpty else {
      // The room knows the price, and whether another choice is required.
      let choice = DishChoice(size: size?.name, options: options.map { DishChoice.Option(name: $0.name) })
      return OrderCommand.NewItem(
        id: id, dishName: dish.name, dishType: dish.type, quantity: quantity, price: nil,
        customization: text("customization"), choice: choice)
    }
    // Agents often name an option in both arguments, and mean it once.
    let wishes = text("customization")
    let noted = wishes.map(dish.options(in:)) ?? []
    let customization = (options.filter { !noted.contains($0) }.map(\.name) + [wishes].compactMap { $0 })
      .joined(separator: ", ")
    return OrderCommand.NewItem(
      id: id, dishName: dish.name, dishType: dish.type, quantity: quantity, price: nil,
      customization: customization.isEmpty ? nil : customization)
  }

  /// The item that is meant, by id or by dish; the customer's own items come first.
  fileprivate func item(in view: CollaborativeOrderView) throws(ToolFailure) -> OrderItem {
    let given = required(text("itemId"), "itemId")
    let items = view.state.items
    if let item = items.first(where: { $0.id == given }) { return item }
    let named = items.filter { $0.dishName.folded == given.folded }
    let own = named.filter { $0.addedBy == state.order?.participant }
    let meant = own.isEmpty ? named : own
    guard let item = meant.first else {
      throw ToolFailure("item_not_found", "There is no such dish in the order. Look with get_order what there is.")
    }
    guard meant.count == 1 else {
      let choices = meant.prefix(10).map { item in
        "\(item.quantity) \(item.dishName)\(item.customization.map { ", \($0)," } ?? "") of \(item.addedByName) "
          + "(id \(item.id))"
      }
      throw ToolFailure("choose_item", "Ask which one is meant, and give its id: \(enumeration(choices, "or")).")
    }
    return item
  }
}

extension OrderItem {
  /// Quantity and dish, for reading aloud.
  var spoken: String {
    let dish = [choice?.size, dishName].compactMap { $0 }.joined(separator: " ")
    let options = choice?.options.map(\.name) ?? []
    return "\(quantity) \(dish)" + (options.isEmpty ? "" : " with \(enumeration(options))")
  }
}

extension CollaborativeOrder {
  /// The order, for reading aloud.
  var spoken: String {
    let state =
      switch status {
      case .active: ""
      case .locked: " The cart is locked."
      case .finalized, .cancelled, .expired: " The order is \(status.rawValue)."
      }
    guard !items.isEmpty else { return "The order is empty." + state }
    let dishes = items.prefix(20).map { "\($0.spoken) by \($0.addedByName)" }
    let more = items.count > 20 ? ["\(items.count - 20) more"] : []
    return "In the order there are \(enumeration(dishes + more)). The total is \(currency.text(of: total)).\(state)"
  }
}

extension JSONWriter {
  /// The fields of an order that an agent needs.
  mutating func order(_ view: CollaborativeOrderView) {
    let order = view.state
    object("order") { writer in
      writer.field("id", view.order.id)
      writer.field("seq", (view.sequence ?? .zero).number)
      writer.field("status", order.status.rawValue)
      writer.field("currency", order.currency.code)
      writer.objects("participants", order.participants) { writer, participant in
        writer.field("id", participant.id.value)
        writer.field("name", participant.name)
        writer.field("role", word: participant.id == order.owner ? "owner" : "member")
        writer.field("ready", participant.isReady)
      }
      writer.objects("items", order.items) { writer, item in writer.item(item, order.currency) }
      writer.money("total", order.total, order.currency)
    }
  }

  fileprivate mutating func item(_ item: OrderItem?, of view: CollaborativeOrderView) {
    if let item { object("item") { $0.item(item, view.state.currency) } }
  }

  private mutating func item(_ item: OrderItem, _ currency: Currency) {
    field("id", item.id)
    field("dishName", item.dishName)
    field("dishType", item.dishType.rawValue)
    field("quantity", item.quantity)
    money("price", item.price, currency)
    money("itemTotal", item.total, currency)
    field("size", item.choice?.size)
    if let options = item.choice?.options, !options.isEmpty {
      array("options", options) { writer, option in writer.string(option.name) }
    }
    field("customization", item.customization)
    field("addedByName", item.addedByName)
  }
}

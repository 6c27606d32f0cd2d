import Billing
import JSONText
import Ordering
import Orders
import RecordTypes
import RoomCore
import Tenants
import Wire

/// Finalizing takes two calls, because a misheard order cannot be taken back. The first returns a summary for reading
/// aloud and a token; the second, with the token, finalizes exactly that state.
///
/// If the order changes in between, the room refuses and the customer hears the new summary.
extension Tool {
  static let finalizeCollaborativeOrder = Tool(
    "finalize_collaborative_order", title: "Finalize the collaborative order",
    "Place the order, also that of somebody alone or of a table; only its owner may. Call it first without a token, read the "
      + "summary aloud, and ask whether it is right. Only if the customer says yes, call it again with the confirmationToken.",
    parameters: [
      Parameter(
        "confirmationToken", .text(most: 500),
        "The token of the summary that the customer has agreed to; leave it out to get a summary"),
      Parameter(
        "orders", .word(KitchenOrders.allCases.map(\.rawValue)),
        "group: one order for all; individual: one for each participant over their share. If left out: as in the summary, "
          + "and at first group"),
      ToolCall.orderID, ToolCall.customerPhone,
    ],
    answers: [
      Parameter("confirmationToken", .text(most: 500)), Parameter("summary", .text(most: 10_000), "To be read aloud"),
      Parameter("shares", .list(of: .object([]))), Parameter("order", .object([])), fulfilmentAnswer,
    ], effect: .changes
  ) { call in
    let diner = try await call.diner()
    let view = try await call.view(of: diner)
    guard let token = call.text("confirmationToken") else {
      // The room would refuse it after the customer has heard the summary.
      if !view.state.status.isTerminal { try await call.menu()?.menu.requireAvailable(view.state.items) }
      return ToolOutcome(try await call.summary(of: view, for: diner, because: .asked))
    }
    switch call.services.confirmations.read(token, for: call.subject(view, diner), now: call.services.now()) {
    case .forged:
      throw call.unknown(
        "invalid_confirmation",
        "This confirmationToken is not of this conversation and order. Call again without one to get a summary.")
    case .expired: return ToolOutcome(try await call.summary(of: view, for: diner, because: .expired))
    case .valid(let sequence):
      // A retry after a lost answer.
      if view.state.status == .finalized { return try await call.finalized(view) }
      return try await call.finalize(view, confirmedAt: sequence, as: diner)
    }
  }
}

extension ToolCall {
  /// Why a summary is read out.
  fileprivate enum Occasion {
    case asked, changed, expired
  }

  /// A confirmation need not repeat what the summary was asked for.
  private var kitchenOrders: KitchenOrders {
    text("orders").flatMap { KitchenOrders(typed: $0) } ?? text("confirmationToken").map(ConfirmationTokens.orders)
      ?? .group
  }

  fileprivate func subject(_ view: CollaborativeOrderView, _ diner: Diner) -> ConfirmationTokens.Subject {
    let customer =
      switch diner {
      case .member(let phone, _): phone.text
      case .guest(let seat): seat.participant.value
      }
    return ConfirmationTokens.Subject(tenant: tenant, session: session, customer: customer, order: view.order.id)
  }

  /// - Parameter sequence: the position of the summary that the customer has confirmed. Only the room knows whether later
  ///   events have changed the order.
  fileprivate func finalize(
    _ current: CollaborativeOrderView, confirmedAt sequence: SequenceNumber, as diner: Diner
  ) async throws -> ToolOutcome {
    try requireFinalizable(current, by: diner)
    _ = try await holdTime(of: current, diner)
    do {
      return try await finalized(try await perform(.finalize(kitchenOrders, seen: sequence), as: diner))
    } catch let notice as RefusalNotice where notice.code == OrderRejection.Kind.orderChanged.rawValue {
      return ToolOutcome(try await summary(of: try await view(of: diner), for: diner, because: .changed))
    }
  }

  fileprivate func finalized(_ view: CollaborativeOrderView) async throws -> ToolOutcome {
    let order = view.state
    let shares = order.shares ?? []
    let message = [
      "The order is finalized.", order.isOfOneGuest ? nil : order.spoken(shares), try await progress(of: view),
    ]
    return ToolOutcome(
      .done("finalized", message.compactMap(\.self).joined(separator: " ")) { writer in
        writer.shares(shares, order.currency)
        writer.order(view)
      }, .orderStatus(order.status.rawValue, of: view.order.id))
  }

  /// Checks the order's time and keeps it, as the order page does. A circle's order for now gets the next free one instead.
  ///
  /// - Returns: when the food can be expected.
  private func holdTime(of view: CollaborativeOrderView, _ diner: Diner) async throws -> Timestamp? {
    if case .member = diner, view.state.fulfilment?.wantedAt == nil { return nil }
    return try await directory.fulfilment.holdTime(in: view.order.room, view.state, by: try await participant(diner))
  }

  /// - Throws: what would keep the order from being finalized.
  fileprivate func summary(
    of seen: CollaborativeOrderView, for diner: Diner, because occasion: Occasion
  ) async throws -> ToolResult {
    try requireFinalizable(seen, by: diner)
    let view = try await completed(seen, diner)
    let order = view.state
    let shares = try OrderLogic.previewShares(of: order)
    let shown = try await checkedFulfilment(of: view, diner)
    let expected = try await holdTime(of: view, diner)
    var parts = [order.spoken]
    if let shown {
      let isForCaller = order.fulfilment?.contact == nil && order.initiatedBy == knownParticipant
      let stored = isForCaller ? state.customer?.deliveryAddress : nil
      parts.append(shown.spoken(try await localTimes(), expected: expected, stored: stored))
    }
    if !order.isOfOneGuest { parts.append(order.spoken(shares)) }
    if !order.isOfOneGuest, kitchenOrders == .individual {
      parts.append("Each share is placed as an order of its own.")
    }
    let summary = parts.joined(separator: " ")
    let (status, message) =
      switch occasion {
      case .asked: ("confirmation_required", "\(summary) Shall I finalize the order?")
      case .changed: ("changed", "The order has changed meanwhile. \(summary) Shall I finalize it like this?")
      case .expired: ("confirmation_expired", "That took a while. \(summary) Shall I finalize the order?")
      }
    let token = services.confirmations.make(
      for: subject(view, diner), at: view.sequence ?? .zero, placing: kitchenOrders, now: services.now())
    return ToolResult(isSuccess: occasion == .asked, status: status, message: message) { writer in
      writer.field("confirmationToken", token)
      writer.field("summary", summary)
      writer.shares(shares, order.currency)
      writer.order(view)
      if let shown { writer.object("fulfilment") { $0.fulfilment(shown: shown) } }
    }
  }

  private func requireFinalizable(_ view: CollaborativeOrderView, by diner: Diner) throws(ToolFailure) {
    let order = view.state
    switch order.status {
    case .active, .locked: break
    case .finalized: throw ToolFailure("order_finalized", reason: "The order is finalized already.")
    case .cancelled: throw ToolFailure("order_cancelled", reason: "The order was cancelled.")
    case .expired: throw ToolFailure("order_expired", reason: "The order has expired.")
    }
    let participant: ParticipantID? =
      switch diner {
      case .member: state.order?.id == view.order.id ? state.order?.participant : nil
      case .guest(let seat): seat.participant
      }
    if let participant, participant != order.owner {
      throw ToolFailure(
        "not_owner", reason: "Only \(order.name(of: order.owner) ?? "its owner") may finalize the order.")
    }
    guard !order.items.isEmpty else {
      throw ToolFailure("empty_order", "The order is empty. Add something before it is finalized.")
    }
  }

  /// Gives an order of guests its type, if there is no choice, and the contact that the conversation knows.
  ///
  /// - Throws: `type_missing`.
  private func completed(_ view: CollaborativeOrderView, _ diner: Diner) async throws -> CollaborativeOrderView {
    let order = view.state
    guard case .guest(let seat) = diner, seat.room.table == nil, !order.isForMembers else { return view }
    let settings = try await settings()
    guard let type = order.type(among: settings) else { throw ToolFailure.typeMissing(settings) }
    let lacksType = order.fulfilment == nil && type != .dineIn
    guard lacksType || state.customer != nil && order.fulfilment?.contact == nil else { return view }
    try await fulfil(view, by: seat.participant, as: type, at: order.fulfilment?.wantedAt, known: nil)
    return try await self.view(of: diner)
  }

  /// - Returns: nil if nothing was chosen, and a circle's order can only be for dine-in.
  /// - Throws: `below_minimum`, `contact_missing`.
  private func checkedFulfilment(of view: CollaborativeOrderView, _ diner: Diner) async throws -> ShownFulfilment? {
    let order = view.state
    var shown: ShownFulfilment?
    let hasChoice = order.isForMembers ? try await settings().service.hasChosenTypes : false
    if order.fulfilment != nil || hasChoice || view.order.kind != .dineIn {
      shown = try await directory.fulfilment.get(in: view.order.room, order, shownTo: try await participant(diner))
    }
    if let advice = shown?.shortfall(of: order) { throw ToolFailure("below_minimum", reason: advice) }
    if let advice = shown?.missing { throw ToolFailure("contact_missing", advice) }
    // Staff must be able to call somebody.
    if case .guest(let seat) = diner, seat.room.table == nil, order.name(of: seat.participant) == GuestSeat.noName,
      shown?.contact?.name == nil
    {
      throw ToolFailure(
        "contact_missing",
        "Before finalizing, ask for name and phone number, for capture_customer_info. If the customer gives no number, pass "
          + "the name to set_fulfilment.")
    }
    return shown
  }
}

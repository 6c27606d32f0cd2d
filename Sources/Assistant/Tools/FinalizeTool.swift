import JSONText
import Ordering
import Records
import RoomCore
import Wire

/// Finalizing takes two calls, because a misheard order cannot be taken back. The first returns a summary for reading
/// aloud and a token; the second, with the token, finalizes exactly that state.
///
/// If the order changes in between, the room refuses and the customer hears the new summary.
extension Tool {
  static let finalizeCollaborativeOrder = Tool(
    "finalize_collaborative_order", title: "Finalize the collaborative order",
    "Finish the collaborative order; only its owner may. Call it first without a token, read the summary aloud, and ask "
      + "whether it is right. Only if the customer says yes, call it again with the confirmationToken.",
    parameters: [
      Parameter(
        "confirmationToken", .text(most: 500),
        "The token of the summary that the customer has agreed to; leave it out to get a summary"),
      Parameter(
        "orders", .word(KitchenOrders.allCases.map(\.rawValue)),
        "group, if left out: one order for all; individual: one for each participant over their share"),
      ToolCall.orderID, ToolCall.customerPhone,
    ],
    answers: [
      Parameter("confirmationToken", .text(most: 500)), Parameter("summary", .text(most: 10_000), "To be read aloud"),
      Parameter("shares", .list(of: .object([]))), Parameter("order", .object([])),
    ], effect: .changes
  ) { call in
    let (phone, order) = (try call.customer(), try call.order())
    let view = try await call.orders.view(call.tenant, order, by: phone)
    guard let token = call.text("confirmationToken") else {
      // The room would refuse it after the customer has heard the summary.
      if !view.state.status.isTerminal { try await call.menu()?.menu.requireAvailable(view.state.items) }
      return ToolOutcome(try call.summary(of: view, for: phone, because: .asked))
    }
    switch call.services.confirmations.read(token, for: call.subject(order, phone), now: call.services.now()) {
    case .forged:
      throw call.unknown(
        "invalid_confirmation",
        "This confirmationToken is not of this conversation and order. Call again without one to get a summary.")
    case .expired: return ToolOutcome(try call.summary(of: view, for: phone, because: .expired))
    case .valid(let sequence):
      // A retry after a lost answer.
      if view.state.status == .finalized { return call.finalized(view) }
      guard view.sequence == sequence else {
        return ToolOutcome(try call.summary(of: view, for: phone, because: .changed))
      }
      return try await call.finalize(view, by: phone)
    }
  }
}

extension ToolCall {
  /// Why a summary is read out.
  fileprivate enum Occasion {
    case asked, changed, expired
  }

  fileprivate func subject(_ order: String, _ phone: PhoneNumber) -> ConfirmationTokens.Subject {
    ConfirmationTokens.Subject(tenant: tenant, session: session, customer: phone.text, order: order)
  }

  /// - Parameter seen: the state that the customer has confirmed.
  fileprivate func finalize(_ seen: CollaborativeOrderView, by phone: PhoneNumber) async throws -> ToolOutcome {
    let kitchenOrders = text("orders").flatMap { KitchenOrders(typed: $0) } ?? .group
    do {
      return finalized(try await perform(.finalize(kitchenOrders, seen: seen.sequence), in: seen.order.id, by: phone))
    } catch let notice as RefusalNotice where notice.code == OrderRejection.Kind.orderChanged.rawValue {
      let now = try await orders.view(tenant, seen.order.id, by: phone)
      return ToolOutcome(try summary(of: now, for: phone, because: .changed))
    }
  }

  fileprivate func finalized(_ view: CollaborativeOrderView) -> ToolOutcome {
    let order = view.state
    let shares = order.shares ?? []
    return ToolOutcome(
      .done("finalized", "The order is finalized. \(order.spoken(shares))") { writer in
        writer.shares(shares, order.currency)
        writer.order(view)
      }, .orderStatus(order.status.rawValue, of: view.order.id))
  }

  /// - Throws: what would keep the order from being finalized.
  fileprivate func summary(
    of view: CollaborativeOrderView, for phone: PhoneNumber, because occasion: Occasion
  ) throws -> ToolResult {
    let order = view.state
    switch order.status {
    case .active, .locked: break
    case .finalized: throw ToolFailure("order_finalized", "The order is finalized already.")
    case .cancelled: throw ToolFailure("order_cancelled", "The order was cancelled.")
    case .expired: throw ToolFailure("order_expired", "The order has expired. Offer to start a new one.")
    }
    if let participant = state.order?.participant, state.order?.id == view.order.id, participant != order.owner {
      let owner = order.participants.first { $0.id == order.owner }?.name ?? "its owner"
      throw ToolFailure("not_owner", "Only \(owner) may finalize the order.")
    }
    guard !order.items.isEmpty else {
      throw ToolFailure("empty_order", "The order is empty. Add something before it is finalized.")
    }
    let shares = try OrderLogic.previewShares(of: order)
    let summary = "\(order.spoken) \(order.spoken(shares))"
    let (status, message) =
      switch occasion {
      case .asked: ("confirmation_required", "\(summary) Shall I finalize the order?")
      case .changed: ("changed", "The order has changed meanwhile. \(summary) Shall I finalize it like this?")
      case .expired: ("confirmation_expired", "That took a while. \(summary) Shall I finalize the order?")
      }
    let token = services.confirmations.make(
      for: subject(view.order.id, phone), at: view.sequence ?? .zero, now: services.now())
    return ToolResult(isSuccess: occasion == .asked, status: status, message: message) { writer in
      writer.field("confirmationToken", token)
      writer.field("summary", summary)
      writer.shares(shares, order.currency)
      writer.order(view)
    }
  }
}

import Billing
import Ordering
import Orders
import RecordTypes
import RoomCore

/// For whom a call acts, and in which order.
enum Diner: Sendable {
  /// A customer in the order of one of their circles.
  case member(PhoneNumber, order: String)
  /// Somebody in an order without an account: alone, at a table, or invited.
  case guest(GuestSeat)
}

extension ToolCall {
  /// The conversation's seat in an order of guests; nil if it has none.
  var seat: GuestSeat? {
    guard var seat = services.guest?.seat else {
      return state.order.flatMap { GuestSeat(tenant: tenant, order: $0.id, participant: $0.participant) }
    }
    // They have gone on to another round.
    if let room = state.order.flatMap({ CollaborativeOrderRecord.room(ofOrder: $0.id) }) { seat.room = room }
    return seat
  }

  /// Who the customer is in the conversation's order.
  var knownParticipant: ParticipantID? { seat?.participant ?? state.order?.participant }

  func diner() async throws -> Diner {
    let named = text(Self.orderID.name)
    if let seat, named == nil || named == state.order?.id { return .guest(seat) }
    return .member(try await customer(), order: try order())
  }

  func participant(_ diner: Diner) async throws -> ParticipantID {
    switch diner {
    case .member(let phone, let order): try await directory.carts.admission(tenant, order, phone).participant.id
    case .guest(let seat): seat.participant
    }
  }

  /// - Throws: `empty_order` if nobody has joined a guest's room yet.
  func view(of diner: Diner) async throws -> CollaborativeOrderView {
    switch diner {
    case .member(let phone, let order): return try await orders.view(tenant, order, by: phone)
    case .guest(let seat):
      if let view = try await orders.view(from: seat) {
        // `rename` has failed half way.
        let isVacant = view.state.participants.isEmpty && view.state.owner == seat.participant
        return isVacant ? try await join(seat) : view
      }
      guard services.guest != nil else { throw Self.orderIsGone }
      throw ToolFailure("empty_order", "The order is empty. Ask what the guest would like.")
    }
  }

  /// The order that the call is about. If there is none, the agent hears that before it is asked for a customer.
  func orderView() async throws -> CollaborativeOrderView {
    if seat == nil { _ = try order() }
    return try await view(of: try await diner())
  }

  /// The same as `view(of:)`, after a guest who talks on their page has joined if need be.
  func joinedView(of diner: Diner) async throws -> CollaborativeOrderView {
    guard case .guest(let seat) = diner, services.guest != nil else { return try await view(of: diner) }
    return try await join(seat)
  }

  /// Joins the order in a room, or starts it. Nothing changes for a participant, or after the end.
  ///
  /// - Parameter earlierName: what they were called in the round before.
  func join(_ seat: GuestSeat, earlierName: String? = nil) async throws -> CollaborativeOrderView {
    let known = try await orders.view(from: seat)
    if let known, known.state.status.isTerminal { return known }
    if let known, known.state.name(of: seat.participant) != nil {
      return try await orders.finishStart(known, from: seat)
    }
    return try await orders.join(known, from: seat, called: nameForJoining(known, earlierName: earlierName))
  }

  /// Without a name they get a number, so that the others can tell them apart.
  func nameForJoining(_ order: CollaborativeOrderView?, earlierName: String? = nil) -> String {
    let names: [String?] = [
      text(Self.guestName.name), text("name"), earlierName, state.customer?.name, services.guest?.name,
    ]
    if let name = names.compactMap(\.self).first { return name.trimmed }
    let others = order?.state.participants.count ?? 0
    return others == 0 ? GuestSeat.noName : "\(GuestSeat.noName) \(others + 1)"
  }

  /// Gives somebody who is alone in an order the name that they say at its end, or corrects that name.
  ///
  /// A room's names do not change, so they leave and join again. Beside others that would cost them the host's role and
  /// their part of the split.
  func rename(_ seat: GuestSeat, to name: String, in view: CollaborativeOrderView) async throws
    -> CollaborativeOrderView
  {
    let (order, present) = (view.state, view.state.name(of: seat.participant))
    guard !order.status.isTerminal, !order.isForMembers, order.owner == seat.participant, order.participants.count <= 1,
      present != name
    else { return view }
    if let present, present != GuestSeat.noName {
      let said = [
        state.customer?.name,
        try await directory.fulfilment.contact(in: seat.room, order, shownTo: seat.participant)?.name,
      ]
      guard said.contains(present), present != services.guest?.name else { return view }
    }
    // The room would refuse it only after they have left.
    try TextRule.name.require(name, "name", else: .invalidJoin)
    if present != nil {
      _ = try await orders.perform(.leave(removeItems: false), from: seat, operation: id(of: "leave"))
    }
    return try await orders.join(view, from: seat, called: name)
  }

  static let guestName = Parameter(
    "guestName", .text(), "What the others in the order should see as the guest's name, if the guest has said it")

  /// Applies an operation that is named after this call.
  ///
  /// - Parameter variant: tells apart the commands of a call whose retry may send another one.
  func perform(_ command: OrderCommand, as diner: Diner, variant: String = "") async throws -> CollaborativeOrderView {
    let operation = id(of: "operation" + variant)
    switch diner {
    case .member(let phone, let order):
      return try await orders.perform(tenant, order, command, by: phone, operation: operation)
    case .guest(let seat):
      _ = try await joinedView(of: diner)
      return try await orders.perform(command, from: seat, operation: operation)
    }
  }

  private static let orderIsGone = ToolFailure(
    "order_not_found", "The order does not exist any more. Offer to start a new one with start_order.")
}

extension CollaborativeOrder {
  /// Nil for somebody who does not take part.
  func name(of id: ParticipantID) -> String? { participant(id)?.name }
}

public import RoomCore

/// The rules of a collaborative order.
///
/// First the sender, the order and its status are checked. A `Decision` then holds the rules of the single commands.
/// Nothing here changes anything: a decision is a list of events, and only `evolve` changes the state.
///
/// - A running order is `active` or `locked`. In a locked one, items and split cannot change and nobody new can join.
///   Participants may leave and say that they are ready, and the owner may do the rest.
/// - After its deadline or idle limit an order accepts nothing, even before the timer has run.
/// - Every accepted command counts as activity, even if it changed nothing.
public enum OrderLogic: RoomLogic {
  public static var pluralName: String { "orders" }

  public static func initialState(of room: RoomID) -> OrderRoom { OrderRoom(room: room) }

  public static func decide(
    _ command: OrderCommand, by participant: ParticipantID, state: OrderRoom, context: TenantContext,
    at moment: Moment
  ) throws(OrderRejection) -> [OrderEvent] {
    let events = try decideAlone(command, by: participant, state: state, context: context, at: moment)
    // In this order, most commands need no copy of the order.
    guard state.order?.charges.calculatesTax == true, let order = state.order else { return events }
    return order.withTax(after: events, at: moment.now)
  }

  /// Decides a command without its effect on the tax.
  private static func decideAlone(
    _ command: OrderCommand, by participant: ParticipantID, state: OrderRoom, context: TenantContext,
    at moment: Moment
  ) throws(OrderRejection) -> [OrderEvent] {
    func running() throws(OrderRejection) -> Decision {
      guard let order = state.order, let actor = order.participant(participant) else {
        throw OrderRejection(.notJoined, "participantId must join the order first")
      }
      try order.requireRunning(at: moment.now)
      return Decision(actor: actor, order: order, room: state.room, context: context, moment: moment)
    }

    switch command {
    case .join(let join):
      return try decide(join, by: participant, order: state.order, context: context, at: moment)
    case .leave(let removeItems): return try running().leave(removingItems: removeItems)
    case .addItem(let item): return try running().add(item)
    case .removeItem(let id): return try running().removeItem(id)
    case .updateQuantity(let id, let quantity): return try running().updateQuantity(of: id, to: quantity)
    case .updateItem(let id, let change): return try running().updateItem(id, change)
    case .undo: return try running().undo()
    case .updateSplit(let request): return try running().updateSplit(request)
    case .payFor(let guest, let isPaying): return try running().pay(for: guest, isPaying)
    case .ready(let isReady): return try running().setReady(isReady)
    case .setDietaryNote(let note): return try running().setDietaryNote(note)
    case .finalize(let kitchenOrders, let seen):
      // The owner's second click is accepted, and nothing is announced again.
      if let order = state.order, order.status == .finalized, order.owner == participant { return [] }
      return try running().finalize(as: kitchenOrders, seen: seen)
    case .lock: return try running().lock()
    case .unlock: return try running().unlock()
    case .cancel: return try running().cancel()
    case .removeParticipant(let id, let removeItems):
      return try running().removeParticipant(id, removingItems: removeItems)
    case .dismiss:
      guard let order = state.order else { throw OrderRejection(.notJoined, "participantId has never joined") }
      try order.requireRunning(at: moment.now)
      return order.departure(of: participant, revokingTokens: true)
    case .mergeSeat(let other): return try running().mergeSeat(other)
    case .transferOwnership(let heir): return try running().transferOwnership(to: heir)
    case .takeOver: return try running().takeOver()
    case .setDeadline(let deadline): return try running().setDeadline(deadline)
    case .setLimits(let request): return try running().setLimits(request)
    case .setCharges(let request): return try running().setCharges(request)
    case .setFulfilment(let fulfilment, let delivery): return try running().setFulfilment(fulfilment, delivery)
    }
  }

  public static func changesNothing(_ event: OrderEvent) -> Bool {
    switch event {
    // `undone` only explains the change before it.
    case .unchanged, .undone: true
    default: false
    }
  }

  public static func includes(_ participant: ParticipantID, in state: OrderRoom) -> Bool {
    state.order?.participantIndex(of: participant) != nil
  }

  public static func refuses(_ participant: ParticipantID, admittedAt: Timestamp, in state: OrderRoom) -> Bool {
    state.order?.refuses(participant, admittedAt: admittedAt) ?? false
  }

  public static func revokesTokens(_ event: OrderEvent) -> Bool {
    if case .participantLeft(_, _, _, let revokesTokens) = event { revokesTokens } else { false }
  }

  public static func participants(in state: OrderRoom) -> [ParticipantID] { state.order?.participants.map(\.id) ?? [] }

  public static func host(of state: OrderRoom) -> ParticipantID? { hasEnded(state) ? nil : state.order?.owner }

  /// Only a circle's order can be hosted by a tenant's server.
  public static func isHostAPerson(in state: OrderRoom, operations: some Sequence<String>) -> Bool {
    state.order?.isForMembers != true || !operations.allSatisfy(OperationSource.mayBeOfServer)
  }

  public static func tenant(of state: OrderRoom) -> TenantID? { state.order?.tenant }

  public static func hasEnded(_ state: OrderRoom) -> Bool { state.order?.status.isTerminal ?? false }

  /// Ends, deadlines and dietary notes are reported, and beginnings that the records have not caused. If the records have
  /// started the order, so are changes of the participants and of who may edit. The cart is not.
  public static func isReported(_ event: OrderEvent, in state: OrderRoom) -> Bool {
    guard let order = state.order, !order.isUnreported else { return false }
    return switch event {
    case .finalized, .cancelled, .expired, .deadlineSet, .dietaryNoteSet: true
    case .created: !order.isForMembers || order.deadline != nil
    case .participantLeft, .ownershipTransferred, .locked, .unlocked: order.isForMembers
    default: false
    }
  }

  public static func beginsUnreported(_ event: OrderEvent) -> Bool {
    if case .created(let creation) = event { creation.missesKitchen } else { false }
  }

  // MARK: - The timer

  public static func timerDue(_ state: OrderRoom) -> Timestamp? {
    guard let order = state.order, !order.status.isTerminal else { return nil }
    return order.expiresAt
  }

  /// How late the timer may still finalize an order.
  private static let finalizesWithin = Duration.seconds(600)

  public static func timerEvents(_ state: OrderRoom, context: TenantContext, at moment: Moment) -> [OrderEvent] {
    guard var order = state.order, !order.status.isTerminal, let expiry = order.expiry(at: moment.now) else {
      return []
    }
    // After an outage the deadline may be long past.
    let isTimely = order.expiresAt.advanced(by: finalizesWithin) >= moment.now
    guard expiry == .deadline, isTimely, order.limits.atDeadline == .finalize else { return [.expired(expiry)] }
    // Nobody is there to replace what cannot be ordered any more.
    let gone = context.menu?.unavailable(among: order.items) ?? []
    let leftOut = order.withTax(after: gone.map { .itemLeftOut(id: $0.item.id) }, at: moment.now)
    for event in leftOut { order.apply(event, by: nil, at: moment.now) }
    guard order.obstacle(in: state.room, context.closure, at: moment.now) == nil else {
      return leftOut + [.expired(expiry)]
    }
    return leftOut + (placing(order) ?? [.expired(expiry)])
  }

  /// The events that place an order at its deadline; nil if it cannot be placed.
  private static func placing(_ order: CollaborativeOrder) -> [OrderEvent]? {
    guard !order.items.isEmpty else { return nil }
    if let placed = placed(order) { return [placed] }
    // Agreed amounts that no longer add up are replaced by an itemized split, so that the order can still be placed.
    var itemized = order
    itemized.split = .itemized
    itemized.payers = [:]
    return placed(itemized).map { [.splitUpdated(.itemized), $0] }
  }

  /// Nil if the shares do not cover the total.
  private static func placed(_ order: CollaborativeOrder) -> OrderEvent? {
    do throws(OrderRejection) {
      return .finalized(try previewShares(of: order), .group)
    } catch {
      return nil
    }
  }
}

/// A command from a participant of a running order, with everything that the rules need.
struct Decision {
  let actor: Participant
  let order: CollaborativeOrder
  let room: RoomID
  let context: TenantContext
  let moment: Moment

  func requireOwner(to action: String) throws(OrderRejection) {
    guard actor.id == order.owner else { throw OrderRejection(.notOwner, "only the owner may \(action)") }
  }

  func requireUnlocked() throws(OrderRejection) {
    guard order.status == .active else {
      throw OrderRejection(.orderLocked, "the order is locked; its owner can unlock it")
    }
  }
}

extension CollaborativeOrder {
  package func participant(_ id: ParticipantID) -> Participant? { participantIndex(of: id).map { participants[$0] } }

  /// By index, because a search by element copies each one that it passes.
  func participantIndex(of id: ParticipantID) -> Int? { participants.indices.first { participants[$0].id == id } }

  func requireRunning(at now: Timestamp) throws(OrderRejection) {
    switch status {
    case .active, .locked:
      guard let expiry = expiry(at: now) else { return }
      throw OrderRejection(
        .orderExpired,
        expiry == .deadline ? "the order's deadline has passed" : "the order has been unchanged for too long")
    case .finalized: throw OrderRejection(.orderFinalized, "the order is finalized")
    case .cancelled: throw OrderRejection(.orderCancelled, "the order is cancelled")
    case .expired: throw OrderRejection(.orderExpired, "the order has expired")
    }
  }

  /// Why the order has expired by `now`: the deadline or the idle limit, whichever came first.
  func expiry(at now: Timestamp) -> OrderEvent.Expiry? {
    guard now >= expiresAt else { return nil }
    return expiresAt == deadline ? .deadline : .idle
  }

  var expiresAt: Timestamp {
    let idle = updatedAt.advanced(by: .milliseconds(idleLimitMillis))
    return deadline.map { min($0, idle) } ?? idle
  }
}

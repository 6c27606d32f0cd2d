package import Billing
package import Customers
package import Link
package import Logging
package import Ordering
package import RecordCore
package import RecordTypes
package import RoomCore
import Rooms
import Store
package import Tenants
import Traces

/// Circles' collaborative orders, for HTTP and assistants. The records decide who may take part, and the order's room
/// does everything else.
///
/// Each change has an id, so that a retry is applied once.
package struct CollaborativeOrders: Sendable {
  package let directory: Directory
  let link: any RoomLink
  let projector: Projector
  /// Returns a new operation id.
  private let makeName: @Sendable () -> String
  /// Whether orders leave out the names and numbers of erased customers, which their rooms still have. This costs a read
  /// of the records, and is for callers who store what they see.
  package var redactsErasedNames = false

  package init(
    directory: Directory, link: any RoomLink, projector: Projector,
    makeName: @escaping @Sendable () -> String
  ) {
    self.directory = directory
    self.link = link
    self.projector = projector
    self.makeName = makeName
  }

  // MARK: Opening

  /// Makes the order's room begin, if it has not yet.
  func open(_ admission: OrderAdmission) async throws {
    let (order, host) = (admission.order, admission.initiator)
    let join = OrderCommand.Join(name: host.name, tenant: order.tenant, circle: order.circle, authority: .initiative)
    _ = try await ask(operation(.join(join), by: host.id), order)
    try await applyOrderType(admission)
    try await directory.carts.opened(admission.order)
  }

  /// Adds the delivery charge and the rates for takeaway, because a room does not know the order's type.
  private func applyOrderType(_ admission: OrderAdmission) async throws {
    let type = admission.order.kind
    guard type != .dineIn, let menu = try await directory.menus.findOrSample(admission.order.tenant)
    else {
      return
    }
    let listed = menu.charges(of: type).delivery
    var fulfilment = type == .delivery ? try await areaCommand(for: admission, listed, in: menu.currency) : nil
    if fulfilment == nil, menu.charges(of: type).taxRules != nil {
      fulfilment = .setFulfilment(Fulfilment(type: type), delivery: listed)
    }
    guard fulfilment != nil || listed.amount > .zero else { return }
    let charges = OrderCommand.ChargesRequest(
      delivery: OrderCommand.ChargesRequest.Charge(listed, in: menu.currency), isTenants: true)
    // A fixed id, so that a later change by the tenant is not undone when the room is opened again.
    let id = OperationSource.records.id("delivery", by: admission.initiator.id)
    _ = try await ask(Operation(id: id, after: nil, command: fulfilment ?? .setCharges(charges)), admission.order)
  }

  /// Opens the rooms of orders that were started some time ago and never opened, until the task is cancelled.
  package func openLeftBehind(clock: some Clock<Duration>, logger: Logger) async {
    let before: @Sendable () -> Timestamp = { [directory] in directory.now().advanced(by: .zero - Self.patience) }
    await TenantWork("orders without rooms", mostAtOnce: 4, logger: logger).run(clock: clock, every: Self.patience) {
      try await directory.carts.tenantsWithUnopenedOrders(before: before())
    } work: { tenant in
      for admission in try await directory.carts.unopenedOrders(of: tenant, before: before()) where !Task.isCancelled {
        do {
          try await open(admission)
        } catch {
          logger.warning(
            "an order's room cannot be opened yet", metadata: ["order": "\(admission.order.id)", "reason": "\(error)"])
        }
      }
      return false
    }
  }

  /// Normally the room is opened much sooner.
  private static let patience = Duration.seconds(10)

  /// An operation with an id that is not used again.
  func operation(
    _ command: OrderCommand, by participant: ParticipantID, from source: OperationSource = .records
  ) -> Operation<OrderCommand> {
    Operation(id: source.id(makeName(), by: participant), after: nil, command: command)
  }

  // MARK: Taking part

  /// The state of an order, for a participant.
  package func view(_ tenant: TenantID, _ order: String, by phone: PhoneNumber) async throws -> CollaborativeOrderView {
    let admission = try await directory.carts.admission(tenant, order, phone)
    return try await view(of: admission.order, reader: admission.participant.id)
  }

  /// The same for the tenant.
  package func view(_ tenant: TenantID, _ order: String) async throws -> CollaborativeOrderView {
    try await view(of: try await directory.carts.get(tenant, order))
  }

  /// A tenant's running orders, newest first. Those whose rooms cannot be reached now are as last reported.
  package func running(
    _ tenant: TenantID, size: Int, after: PageToken?
  ) async throws -> Page<(order: CollaborativeOrderRecord, view: CollaborativeOrderView?)> {
    let page = try await directory.carts.runningOrders(tenant, size: size, after: after)
    let views = await withTaskGroup { group in
      for order in page.entries { group.addTask { (order.id, await self.viewIfReachable(of: order)) } }
      return await group.reduce(into: [:]) { $0[$1.0] = $1.1 }
    }
    return Page(entries: page.entries.map { ($0, views[$0.id] ?? nil) }, next: page.next)
  }

  private func viewIfReachable(of order: CollaborativeOrderRecord) async -> CollaborativeOrderView? {
    do { return try await view(of: order) } catch { return nil }
  }

  /// After the room has been deleted, the records still have its last state.
  private func view(of order: CollaborativeOrderRecord, reader: ParticipantID? = nil) async throws
    -> CollaborativeOrderView
  {
    if order.status.isTerminal, let state = order.state {
      return CollaborativeOrderView(order: order, sequence: nil, state: state)
    }
    return try await ask(nil, order, reader: reader)
  }

  /// Applies a participant's operation. If it ends the order, the records are updated before this returns.
  ///
  /// - Parameter operation: an id chosen by the caller; a retry with the same id is applied once.
  package func perform(
    _ tenant: TenantID, _ order: String, _ command: OrderCommand, by phone: PhoneNumber, operation: String
  ) async throws -> CollaborativeOrderView {
    let admission = try await directory.carts.admission(tenant, order, phone)
    return try await perform(command, admission.order, as: admission.participant.id, operation: operation)
  }

  /// The same for the tenant's staff, who may act for any participant.
  package func perform(
    _ tenant: TenantID, _ order: String, _ command: OrderCommand, as participant: ParticipantID, operation: String
  ) async throws -> CollaborativeOrderView {
    let record = try await view(tenant, order).order
    return try await perform(command, record, as: participant, operation: operation)
  }

  private func perform(
    _ command: OrderCommand, _ record: CollaborativeOrderRecord, as participant: ParticipantID, operation: String
  ) async throws -> CollaborativeOrderView {
    let id = OperationSource.request.id(operation, by: participant)
    let view = try await ask(Operation(id: id, after: nil, command: command), record)
    guard view.state.status.isTerminal else { return view }
    try await projector.project(record.room)
    return CollaborativeOrderView(
      order: try await directory.carts.get(record.tenant, record.id), sequence: view.sequence,
      state: view.state)
  }

  /// Sets charges of one order with the tenant's rights.
  ///
  /// - Parameter operation: as in `perform`.
  package func setCharges(
    _ tenant: TenantID, _ order: String, _ request: OrderCommand.ChargesRequest, operation: String
  ) async throws -> CollaborativeOrderView {
    let view = try await view(tenant, order)
    let id = OperationSource.request.id(operation, by: view.state.owner)
    return try await ask(Operation(id: id, after: nil, command: .setCharges(request)), view.order)
  }

  /// Tells a room that a participant without a connection is still there.
  package func notePresence(of participant: ParticipantID, in room: RoomID) async throws {
    _ = try await askUnredacted(nil, room, reader: participant)
  }

  /// Makes the records know what a room has reported.
  package func update(_ room: RoomID) async throws { try await projector.project(room) }

  // MARK: Leaving

  /// Removes a customer from a circle and from its running order.
  package func removeFromCircle(
    _ tenant: TenantID, _ circle: String, _ phone: PhoneNumber, by remover: PhoneNumber,
    staff: StaffMember? = nil, if condition: Precondition = .none
  ) async throws -> Circle {
    try await removeMembers(tenant, of: circle, by: staff, if: condition) { circle, now in
      try circle.remove(circle[orPending: phone], by: try circle.requireMember(remover, mayBePending: true), at: now)
      return remover == phone ? .left : .removedByNumber
    }
  }

  /// Removes a customer who leaves by themselves. The owner may leave, too.
  package func leaveCircle(_ tenant: TenantID, _ circle: String, _ phone: PhoneNumber) async throws {
    try await removeMembers(tenant, of: circle) { circle, now in
      circle.leave(try circle.requireMember(phone, mayBePending: true), at: now)
      return .left
    }
  }

  /// Removes a customer from their circles' running orders.
  package func dismiss(_ tenant: TenantID, _ phone: PhoneNumber) async throws {
    for (order, participant) in try await directory.carts.runningSeats(tenant, of: phone) {
      try await dismiss(participant.id, from: order.room)
    }
  }

  func dismiss(_ participant: ParticipantID, from room: RoomID) async throws {
    do {
      _ = try await ask(operation(.dismiss, by: participant), room)
    } catch let notice as RefusalNotice
      where notice.code == OrderRejection.Kind.notJoined.rawValue || notice.isEndOfOrder
    {
      // The order has not begun, or has ended.
    }
  }

  // MARK: The room

  func ask(
    _ operation: Operation<OrderCommand>?, _ order: CollaborativeOrderRecord, reader: ParticipantID? = nil
  ) async throws -> CollaborativeOrderView {
    let (sequence, state) = try await ask(operation, order.room, reader: reader)
    guard let state else { throw RecordRejection(.orderNotFound, "the order has not begun") }
    // The room of a guests' order may have been deleted, and its name used again.
    guard order.isForMembers || order.id == CollaborativeOrderRecord(room: order.room, state).id else {
      throw RecordRejection(.orderEnded, "the order has ended")
    }
    return CollaborativeOrderView(order: order, sequence: sequence, state: state)
  }

  /// - Returns: a state of nil if nobody has joined yet.
  func ask(
    _ operation: Operation<OrderCommand>?, _ room: RoomID, reader: ParticipantID? = nil
  ) async throws -> (sequence: SequenceNumber, state: CollaborativeOrder?) {
    guard redactsErasedNames else { return try await askUnredacted(operation, room, reader: reader) }
    // Read first, because the records forget who was erased when the order ends.
    let erased = try await directory.store.readWithOneStatement { try $0.erasedParticipants(in: room) }
    let (sequence, state) = try await askUnredacted(operation, room, reader: reader)
    guard let state else { return (sequence, nil) }
    if state.status.isTerminal, let stored = try await storedState(of: state, in: room) { return (sequence, stored) }
    return (sequence, try erased.redacting(state))
  }

  /// An order that has ended as the records have it, without anybody who was erased before or after its end.
  ///
  /// - Returns: nil if the room does not report to the records.
  private func storedState(of ended: CollaborativeOrder, in room: RoomID) async throws -> CollaborativeOrder? {
    try await projector.project(room)
    let id = CollaborativeOrderRecord(room: room, ended).id
    let order = try await directory.store.readWithOneStatement { try $0.collaborativeOrder(ended.tenant, id) }
    return order?.status.isTerminal == true ? order?.state : nil
  }

  private func askUnredacted(
    _ operation: Operation<OrderCommand>?, _ room: RoomID, reader: ParticipantID?
  ) async throws -> (sequence: SequenceNumber, state: CollaborativeOrder?) {
    let span = TraceParent.current.map { TraceSpan("ask room", parent: $0) }
    defer { span?.end() }
    var operation = operation
    operation?.trace = span?.asParent
    switch await link.askOrder(RoomQuestion(operation, reader: reader), of: room) {
    case .stands(let sequence, let state): return (sequence, state.order)
    case .refused(let notice): throw notice
    case .unavailable:
      span?.fail("unavailable")
      throw StoreError.unavailable("the order's room cannot be reached")
    }
  }
}

package struct CollaborativeOrderView: Sendable {
  package let order: CollaborativeOrderRecord
  /// The position of `state` in the room; nil if the state comes from the records, because the order has ended.
  package let sequence: SequenceNumber?
  package let state: CollaborativeOrder
}

/// A participant's place in an order.
package struct OrderSeat: Sendable {
  package let order: CollaborativeOrderRecord
  package let participant: OrderMember
  /// Whether this request has started the order.
  package let isNew: Bool
  package let view: CollaborativeOrderView
}

extension RefusalNotice {
  private static let ends = [OrderRejection.Kind.orderFinalized, .orderCancelled, .orderExpired].map(\.rawValue)

  var isEndOfOrder: Bool { Self.ends.contains(code) }

  /// - Returns: nil if the order is running.
  init?(endOf order: CollaborativeOrder) {
    let kind: OrderRejection.Kind
    switch order.status {
    case .active, .locked: return nil
    case .finalized: kind = .orderFinalized
    case .cancelled: kind = .orderCancelled
    case .expired: kind = .orderExpired
    }
    self.init(code: kind.rawValue, message: "the order is \(order.status.rawValue)")
  }
}

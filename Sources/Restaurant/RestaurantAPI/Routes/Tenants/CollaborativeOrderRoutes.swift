import Billing
import HTTPTypes
import Hummingbird
import JSONText
import Ordering
import Orders
import RecordCore
import RecordTypes
import RoomCore
import Tenants

/// Collaborative orders over HTTP. Changes go to the order's room, on whichever node it is.
///
/// Answers for a participant have a `roomUrl`, which opens the room as that participant.
struct CollaborativeOrderRoutes: Sendable {
  let services: RecordServices
  let urls: RoomURLs

  private var directory: Directory { services.directory }
  private var orders: CollaborativeOrders { services.orders }

  func add(to router: RouteGroup) {
    starting(router)
    running(router)
    let order = router.group("collaborative-orders/{order}")
    takingPart(order)
    reading(order)
  }

  private func starting(_ router: RouteGroup) {
    router.answer(.post, "circles/{circle}/collaborative-orders") { call in
      let asked = try StartRequest(try await call.body())
      let seat = try await orders.start(
        call.tenant, circle: call.parameter("circle"), by: try await services.phone(asked.phone, "phone", in: call),
        kind: asked.kind)
      return try await answer(seat, call.request, status: seat.isNew ? .created : .ok)
    }
    router.answer(.get, "circles/{circle}/collaborative-orders", staff: .till) { call in
      guard let status = OrderStatus(rawValue: call.query("status") ?? "active") else {
        throw RecordRejection(
          .invalidField, "status must be one of active, locked, finalized, cancelled, expired")
      }
      let page = try await directory.carts.list(
        call.tenant, of: call.parameter("circle"), in: status, size: try call.pageSize(), after: try call.pageToken())
      return .list("collaborativeOrders", page) { $0.collaborativeOrder($1, $1.state, at: nil) }
    }
  }

  /// A tenant's running orders, for those who help the guests.
  private func running(_ router: RouteGroup) {
    router.answer(.get, "collaborative-orders", staff: .till) { call in
      let page = try await orders.running(call.tenant, size: try call.pageSize(), after: try call.pageToken())
      let tables = try await directory.sittings.tableNames(for: page.entries.map(\.order.room), tenant: call.tenant)
      return .list("collaborativeOrders", page) { writer, entry in
        writer.field("table", tables[entry.order.room])
        writer.collaborativeOrder(entry.order, entry.view?.state ?? entry.order.state, at: entry.view?.sequence)
      }
    }
  }

  private func takingPart(_ router: RouteGroup) {
    router.answer(.post, "participants") { call in
      let asked = try StartRequest(try await call.body())
      let seat = try await orders.join(
        call.tenant, call.parameter("order"), by: try await services.phone(asked.phone, "phone", in: call))
      return try await answer(seat, call.request)
    }
    router.answer(.post, "items") { call in try await addItem(call) }
    router.answer(.post, "finalize") { call in
      let asked = try MemberOperation(try await call.body(), as: "finalize")
      return try await perform(asked.command, call, by: asked.participant)
    }
    router.answer(.post, "operations", staff: .till) { call in
      let asked = try MemberOperation(try await call.body())
      // Charges are the manager's.
      let hasTenantsRights = call.member.map { $0.role >= .manager } ?? true
      // Written down first, because what a room has done is not repeated if this fails.
      try await directory.staff.log(StaffAction(.cartChanged, call.parameter("order")), by: call.member)
      return try await perform(
        hasTenantsRights ? asked.command.saidByTenant : asked.command, call, by: asked.participant)
    }
    router.answer(.post, "charges") { call in
      let asked = try TenantsCharges(try await call.body())
      return answer(
        try await orders.setCharges(
          call.tenant, call.parameter("order"), asked.request,
          operation: try call.operation(otherwise: services.makeName())))
    }
  }

  private func reading(_ router: RouteGroup) {
    router.answer(.get, "", staff: .till) { call in
      answer(try await orders.view(call.tenant, call.parameter("order")))
    }
    router.answer(.get, "split", staff: .till) { call in
      let view = try await orders.view(call.tenant, call.parameter("order"))
      let shares = try OrderLogic.previewShares(of: view.state)
      return .object { $0.preview(shares, of: view.state) }
    }
    router.answer(.get, "orders", staff: .till) { call in
      let placed = try await directory.carts.orders(call.tenant, placedBy: call.parameter("order"))
      return .list("orders", Page(entries: placed)) { $0.order($1) }
    }
  }

  private func addItem(_ call: RecordCall) async throws -> Response {
    let body = try await call.body()
    return try await NoteFallback.run {
      let request = try DishRequest(body)
      var item = request.item
      // Derived from the idempotency key, so that a late retry adds the same item.
      item.id = try item.id ?? call.repeatable("item").map { "item_\($0)" }
      return try await perform(.addItem(item), call, by: .phone(request.phone))
    } retryWithoutNotesIf: { error in
      // A version that ignored the notes may have taken this idempotency key. Any other refusal only comes again.
      (error as? RefusalNotice)?.isRetryable == false
    }
  }

  private func perform(
    _ command: OrderCommand, _ call: RecordCall, by participant: MemberOperation.Participant
  ) async throws -> Response {
    let (order, operation) = (call.parameter("order"), try call.operation(otherwise: services.makeName()))
    switch participant {
    case .phone(let text):
      let phone = try await services.phone(text, "phone", in: call)
      return answer(try await orders.perform(call.tenant, order, command, by: phone, operation: operation))
    case .id(let id):
      return answer(try await orders.perform(call.tenant, order, command, as: id, operation: operation))
    }
  }

  private func answer(_ view: CollaborativeOrderView) -> Response {
    .object { $0.collaborativeOrder(view.order, view.state, at: view.sequence) }
  }

  /// `{id, sessionId, participantId, participantName, roomUrl, order}`
  private func answer(
    _ seat: OrderSeat, _ request: Request, status: HTTPResponse.Status = .ok
  ) async throws -> Response {
    let url = try await urls.url(of: seat, asked: request)
    return .object(status: status) { writer in
      writer.field("id", seat.order.id)
      writer.field("sessionId", seat.order.room.name)
      writer.field("participantId", seat.participant.id.value)
      writer.field("participantName", seat.participant.name)
      writer.field("roomUrl", url)
      writer.object("order") { $0.collaborativeOrder(seat.view.order, seat.view.state, at: seat.view.sequence) }
    }
  }
}

extension OrderCommand {
  /// With the tenant's rights, which the tenant's API key proves.
  fileprivate var saidByTenant: OrderCommand {
    guard case .setCharges(var request) = self else { return self }
    request.isTenants = true
    return .setCharges(request)
  }
}

import Billing
import HTTPTypes
import Hummingbird
import Ordering
import Orders
import RecordCore
import RecordTypes
import RoomCore
import Tenants

/// A tenant's placed orders.
struct OrderRoutes: Sendable {
  let services: RecordServices

  private var directory: Directory { services.directory }
  private var tenant: TenantContext { services.tenant }

  func add(to router: RouteGroup) {
    router.answer(.post, "orders", staff: .till) { call in
      let currency = try await directory.tenants.currency(of: call.tenant) ?? tenant.currency
      let body = try await call.body()
      let order = try await NoteFallback.run {
        let request = try OrderRequest(body, currency: currency)
        return try await directory.orders.create(
          call.tenant, try await services.phone(request.phone, "phone", in: call), request.draft, currency: currency,
          id: try call.repeatable("order"), by: call.member)
      } retryWithoutNotesIf: { error in
        // 0.2.0 may have placed the order without its notes.
        directory.hasLegacyDefaults && (error as? RecordRejection)?.code == .idempotencyConflict
      }
      return call.answer(order, status: .created)
    }
    router.answer(.get, "orders", staff: .kitchen) { call in
      let status = try PlacedOrder.Status(call.query("status") ?? "", of: "status")
      let page = try await directory.orders.list(
        call.tenant, in: status, size: try call.pageSize(), after: try call.pageToken())
      return .list("orders", page) { $0.order($1, showsCustomer: call.showsCustomers) }
    }
    router.answer(.get, "orders/{order}", staff: .kitchen) { call in
      let order = try await directory.orders.get(call.tenant, call.parameter("order"))
      return call.answer(order)
    }
    router.answer(.post, "orders/{order}/reorder", staff: .till) { call in
      let order = try await directory.orders.reorder(
        call.tenant, call.parameter("order"), id: try call.repeatable("order"), by: call.member)
      return call.answer(order, status: .created)
    }
    router.answer(.put, "orders/{order}/status", staff: .kitchen) { call in
      let asked = try StatusRequest(try await call.body())
      let order = try await directory.orders.updateStatus(
        call.tenant, call.parameter("order"), to: asked.status, isUndo: asked.takesBack, because: asked.reason,
        by: call.member,
        if: call.condition)
      return call.answer(order)
    }
  }
}

extension RecordCall {
  func answer(_ order: PlacedOrder, status: HTTPResponse.Status = .ok) -> Response {
    .entity(order.version, status: status) { $0.order(order, showsCustomer: showsCustomers) }
  }
}

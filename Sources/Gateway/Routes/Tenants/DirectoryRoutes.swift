import HTTPTypes
import Hummingbird
import JSONText
import Ordering
import Records
import RoomCore

/// Customers, circles and orders over HTTP, under `/v1/tenants/{tenant}`. For the tenant's servers, which may
/// read and change all of it.
struct DirectoryRoutes: Sendable {
  let services: RecordServices

  private var directory: Directory { services.directory }
  private var tenant: TenantContext { services.tenant }

  func add(to router: Router<GatewayContext>) {
    let base = "v1/tenants/{tenant}"
    customers(router, base)
    personalData(router, base)
    circles(router, base)
    orders(router, base)
    MenuRoutes(services: services).add(to: router)
  }

  // MARK: Customers

  private func customers(_ router: Router<GatewayContext>, _ base: String) {
    router.answer(.post, "\(base)/customers", staff: .till) { call in
      let asked = try CustomerRequest(try await call.body())
      let (customer, isNew) = try await directory.upsertCustomer(
        call.tenant, try tenant.phone(asked.phone, "phone"), asked.change, if: call.condition)
      try await directory.log(StaffAction(.customerChanged), by: call.member)
      return .entity(customer.version, status: isNew ? .created : .ok) { writer in
        writer.beginObject()
        writer.field("customerId", customer.id)
        writer.field("isNew", isNew)
        writer.key("customer")
        writer.customer(customer)
        writer.endObject()
      }
    }
    router.answer(.get, "\(base)/customers/{phone}", staff: .till) { call in
      let customer = try await directory.customer(call.tenant, try tenant.phone(call.parameter("phone"), "phone"))
      return .entity(customer.version) { $0.customer(customer) }
    }
    // In a body, because addresses are logged.
    router.answer(.post, "\(base)/customers/search", staff: .till) { call in
      let asked = try CustomerSearch(try await call.body())
      let found = try await directory.findCustomers(call.tenant, asked.text)
      return .list("customers", Page(entries: found)) { $0.customer($1) }
    }
    router.answer(.put, "\(base)/customers/{phone}/phone", staff: .manager) { call in
      let asked = try NumberRequest(try await call.body())
      let customer = try await directory.changeNumber(
        call.tenant, from: try tenant.phone(call.parameter("phone"), "phone"),
        to: try tenant.phone(asked.phone, "phone"),
        by: call.member, if: call.condition)
      return .entity(customer.version) { $0.customer(customer) }
    }
    router.answer(.get, "\(base)/customers/{phone}/orders", staff: .till) { call in
      let page = try await directory.orders(
        of: try tenant.phone(call.parameter("phone"), "phone"), call.tenant, size: try call.pageSize(),
        after: try call.pageToken())
      return .list("orders", page) { $0.order($1) }
    }
    router.answer(.get, "\(base)/customers/{phone}/circles", staff: .till) { call in
      let page = try await directory.circles(
        of: try tenant.phone(call.parameter("phone"), "phone"), call.tenant, size: try call.pageSize(),
        after: try call.pageToken())
      return .list("circles", page) { $0.circle($1) }
    }
  }

  // MARK: What the records have on somebody

  private func personalData(_ router: Router<GatewayContext>, _ base: String) {
    router.answer(.get, "\(base)/customers/{phone}/export", staff: .manager) { call in
      let phone = try tenant.phone(call.parameter("phone"), "phone")
      let export = try await directory.exportCustomer(call.tenant, phone)
      try await directory.log(StaffAction(.customerExported), by: call.member)
      return .object { writer in
        writer.field("exportedAt", export.exportedAt.millis)
        writer.key("customer")
        writer.customer(export.customer)
        writer.array("circles", export.circles) { writer, circle in writer.membership(circle, of: phone) }
        writer.array("orders", export.orders) { writer, order in writer.order(order) }
      }
    }
    router.answer(.delete, "\(base)/customers/{phone}", staff: .manager) { call in
      let phone = try tenant.phone(call.parameter("phone"), "phone")
      try await services.orders.eraseCustomer(call.tenant, phone, if: call.condition)
      try await directory.log(StaffAction(.customerErased), by: call.member)
      return Response(status: .noContent)
    }
  }

  // MARK: Circles

  private func circles(_ router: Router<GatewayContext>, _ base: String) {
    router.answer(.post, "\(base)/circles", staff: .till) { call in
      let asked = try CircleRequest(try await call.body())
      let circle = try await directory.createCircle(
        call.tenant, name: asked.name, kind: asked.kind, owner: try tenant.phone(asked.owner, "owner"),
        id: try call.repeatable("circle"))
      return try await answer(changed: circle, call, status: .created)
    }
    router.answer(.get, "\(base)/circles/{circle}", staff: .till) { call in
      let circle = try await directory.circle(call.tenant, call.parameter("circle"))
      return .entity(circle.version) { $0.circle(circle) }
    }
    router.answer(.get, "\(base)/circles/{circle}/members", staff: .till) { call in
      let circle = try await directory.circle(call.tenant, call.parameter("circle"))
      return .entity(circle.version) { writer in
        writer.beginObject()
        writer.members(of: circle)
        writer.endObject()
      }
    }
    router.answer(.post, "\(base)/circles/{circle}/members", staff: .till) { call in
      let asked = try MemberRequest(try await call.body())
      let circle = try await directory.inviteToCircle(
        call.tenant, call.parameter("circle"), try tenant.phone(asked.phone, "phone"), name: asked.name,
        by: try tenant.phone(asked.by, "by"), if: call.condition)
      return try await answer(changed: circle, call)
    }
    router.answer(.post, "\(base)/circles/{circle}/members/{phone}/accept", staff: .till) { call in
      let circle = try await directory.acceptInvitation(
        call.tenant, call.parameter("circle"), try tenant.phone(call.parameter("phone"), "phone"),
        if: call.condition)
      return try await answer(changed: circle, call)
    }
    router.answer(.delete, "\(base)/circles/{circle}/members/{phone}", staff: .till) { call in
      let phone = try tenant.phone(call.parameter("phone"), "phone")
      let circle = try await services.orders.removeFromCircle(
        call.tenant, call.parameter("circle"), phone, by: try tenant.phone(call.phoneQuery("by"), "by"),
        if: call.condition)
      return try await answer(changed: circle, call)
    }
    router.answer(.post, "\(base)/circles/{circle}/transfer", staff: .till) { call in
      let asked = try MemberRequest(try await call.body())
      let circle = try await directory.transferCircle(
        call.tenant, call.parameter("circle"), to: try tenant.phone(asked.phone, "phone"),
        by: try tenant.phone(asked.by, "by"), if: call.condition)
      return try await answer(changed: circle, call)
    }
  }

  /// Writes down that a member of staff has changed a circle, and answers with it.
  private func answer(
    changed circle: Circle, _ call: RecordCall, status: HTTPResponse.Status = .ok
  ) async throws -> Response {
    try await directory.log(StaffAction(.circleChanged, circle.id), by: call.member)
    return .entity(circle.version, status: status) { $0.circle(circle) }
  }

  // MARK: Orders

  private func orders(_ router: Router<GatewayContext>, _ base: String) {
    router.answer(.post, "\(base)/orders", staff: .till) { call in
      let currency = try await directory.currency(of: call.tenant) ?? tenant.currency
      let asked = try OrderRequest(try await call.body(), currency: currency)
      let order = try await directory.createOrder(
        call.tenant, try tenant.phone(asked.phone, "phone"),
        OrderDraft(session: asked.session, kind: asked.kind, items: asked.items), currency: currency,
        id: try call.repeatable("order"), by: call.member)
      return .entity(order.version, status: .created) { $0.order(order, showsCustomer: call.showsCustomers) }
    }
    router.answer(.get, "\(base)/orders", staff: .kitchen) { call in
      let status = try PlacedOrder.Status(call.query("status") ?? "", of: "status")
      let page = try await directory.orders(
        in: status, call.tenant, size: try call.pageSize(), after: try call.pageToken())
      return .list("orders", page) { $0.order($1, showsCustomer: call.showsCustomers) }
    }
    router.answer(.get, "\(base)/figures", staff: .manager) { call in
      let currency = try await directory.currency(of: call.tenant) ?? tenant.currency
      let figures = try await directory.figures(
        of: call.tenant, from: Timestamp(millis: try call.number("from")), to: Timestamp(millis: try call.number("to")),
        stepMillis: try call.number("step"), in: currency)
      return .document { $0.figures(figures) }
    }
    router.answer(.get, "\(base)/orders/{order}", staff: .kitchen) { call in
      let order = try await directory.order(call.tenant, call.parameter("order"))
      return .entity(order.version) { $0.order(order, showsCustomer: call.showsCustomers) }
    }
    router.answer(.post, "\(base)/orders/{order}/reorder", staff: .till) { call in
      let order = try await directory.reorder(
        call.tenant, call.parameter("order"), id: try call.repeatable("order"), by: call.member)
      return .entity(order.version, status: .created) { $0.order(order, showsCustomer: call.showsCustomers) }
    }
    router.answer(.put, "\(base)/orders/{order}/status", staff: .kitchen) { call in
      let asked = try StatusRequest(try await call.body())
      let order = try await directory.updateOrderStatus(
        call.tenant, call.parameter("order"), to: asked.status, takesBack: asked.takesBack, by: call.member,
        if: call.condition)
      return .entity(order.version) { $0.order(order, showsCustomer: call.showsCustomers) }
    }
  }
}

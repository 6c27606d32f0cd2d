import Gateway
import HTTPTypes
import Hummingbird
import JSONText
import Ordering
import Orders
import RecordCore
import RecordTypes
import RoomCore
import Tenants

/// Where and when an order is wanted, and pausing orders.
struct FulfilmentRoutes: Sendable {
  let services: RecordServices
  let rooms: RoomAccess

  private var directory: Directory { services.directory }

  /// - Parameter tenant: the routes below a tenant's path.
  func add(to router: Router<GatewayContext>, tenant: RouteGroup) {
    router.answerGuest(.get, "v1/restaurants/{tenant}/times", rooms.authority) { request, context, _ in
      let times = try await directory.fulfilment.orderTimes(
        of: try RecordCall.requireTenantName(context.parameter("tenant") ?? ""),
        for: try request.query("orderType").map { try OrderType($0, of: "orderType") })
      // Every open page asks for hundreds of times.
      let text = JSONWriter.object { $0.orderTimes(times) }
      var response = Response(json: request.takesGzip ? Gzip.compress(text) : text)
      if request.takesGzip { response.headers[.contentEncoding] = "gzip" }
      return response
    }
    ofRooms(router)
    tenant.answer(.put, "pause", staff: .till) { call in
      let minutes = try PauseRequest(try await call.body()).minutes
      return await answer(
        try await directory.fulfilment.pauseOrders(of: call.tenant, minutes: minutes, by: call.member))
    }
    tenant.answer(.delete, "pause", staff: .till) { call in
      await answer(try await directory.fulfilment.resumeOrders(of: call.tenant, by: call.member))
    }
  }

  private func ofRooms(_ router: Router<GatewayContext>) {
    rooms.answer(.get, "fulfilment", in: router) { caller, _ in
      let shown = try await directory.fulfilment.get(
        in: caller.room, try caller.requireOrder(), shownTo: try caller.requireParticipant())
      return .object { $0.fulfilment(forForm: shown) }
    }
    rooms.answer(.put, "fulfilment", in: router) { caller, body in
      let (order, participant) = (try caller.requireOrder(), try caller.requireParticipant())
      let change = try FulfilmentRequest(body).change(rule: try await services.phoneRule(of: order.tenant))
      let shown = try await services.orders.setFulfilment(change, in: caller.room, order, by: participant)
      return .object { $0.fulfilment(forForm: shown) }
    }
    rooms.answer(.post, "fulfilment/hold", in: router) { caller, _ in
      let expected = try await directory.fulfilment.holdTime(
        in: caller.room, try caller.requireOrder(), by: try caller.requireParticipant(),
        from: rooms.urls.settings.knowsAddresses ? caller.context.rateLimitKey : nil)
      return .object { $0.field("expectedAt", expected.millis) }
    }
  }

  private func answer(_ tenant: Tenant) async -> Response {
    await services.menuCache.refresh(tenant.id)
    return .entity(tenant.version) { $0.settings(of: tenant) }
  }
}

import HTTPTypes
import Hummingbird
import JSONText
import Ordering
import Records
import RoomCore

/// Where and when an order is wanted, and pausing orders.
struct FulfilmentRoutes: Sendable {
  let services: RecordServices
  let guests: GuestAccess
  let urls: RoomURLs
  let authority: Authority

  private var directory: Directory { services.directory }

  /// - Parameter tenant: the routes below a tenant's path.
  func add(to router: Router<GatewayContext>, tenant: RouteGroup) {
    router.answerGuest(.get, "v1/restaurants/{tenant}/times", authority) { request, context, _ in
      let times = try await directory.orderTimes(
        of: try RecordCall.requireTenantName(context.parameter("tenant") ?? ""),
        for: try request.query("orderType").map { try OrderType($0, of: "orderType") })
      // Every open page asks for hundreds of times.
      let text = JSONWriter.object { $0.orderTimes(times) }
      var response = Response(json: request.takesGzip ? Gzip.compress(text) : text)
      if request.takesGzip { response.headers[.contentEncoding] = "gzip" }
      return response
    }
    ofRooms(router.group("v1/rooms/{room}/fulfilment"))
    tenant.answer(.put, "pause", staff: .till) { call in
      let minutes = try PauseRequest(try await call.body()).minutes
      return await answer(try await directory.pauseOrders(of: call.tenant, minutes: minutes, by: call.member))
    }
    tenant.answer(.delete, "pause", staff: .till) { call in
      await answer(try await directory.resumeOrders(of: call.tenant, by: call.member))
    }
  }

  private func ofRooms(_ router: RouteGroup) {
    asParticipant(.get, "", router) { room, order, participant, _ in
      let shown = try await directory.fulfilment(in: room, order, shownTo: participant)
      return .object { $0.fulfilment(shown: shown) }
    }
    asParticipant(.put, "", router) { room, order, participant, body in
      let change = try FulfilmentRequest(body).change(rule: services.tenant.phoneRule)
      let shown = try await services.orders.setFulfilment(change, in: room, order, by: participant)
      return .object { $0.fulfilment(shown: shown) }
    }
    asParticipant(.post, "hold", router) { room, order, participant, _ in
      let expected = try await directory.holdTime(in: room, order, by: participant)
      return .object { $0.field("expectedAt", expected.millis) }
    }
  }

  private func asParticipant(
    _ method: HTTPRequest.Method, _ path: RouterPath, _ router: RouteGroup,
    _ body: @escaping @Sendable (RoomID, CollaborativeOrder, ParticipantID, [UInt8]) async throws -> Response
  ) {
    router.answerGuest(method, path, authority) { request, context, bytes in
      let caller = try await RoomCaller(request, context, urls.settings.tokens, guests)
      guard let order = caller.order else {
        throw RecordRejection(.orderNotFound, "nobody has started an order in this room")
      }
      guard caller.tenant == nil || caller.tenant == order.tenant else { throw Problem.forbidden }
      return try await body(caller.room, order, try caller.participant(of: request), bytes)
    }
  }

  private func answer(_ tenant: Tenant) async -> Response {
    await services.menuCache.refresh(tenant.id)
    return .entity(tenant.version) { $0.settings(of: tenant) }
  }
}

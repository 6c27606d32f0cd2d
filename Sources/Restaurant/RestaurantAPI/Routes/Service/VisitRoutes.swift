import Customers
import Gateway
import HTTPTypes
import Hummingbird
import JSONText
import Orders
import RecordCore
import RecordTypes
import RoomCore

/// What a browser has ordered before, and with whom. The browser's secret is the bearer token.
struct VisitRoutes: Sendable {
  let visits: Visits
  let notices: NoticeRoutes
  let authority: Authority
  /// Nil: no limit.
  let starts: OrderStarts?
  let knowsAddresses: Bool

  func add(to router: Router<GatewayContext>) {
    let all = router.group("v1/restaurants/{tenant}/visits")
    all.answerGuest(.post, "", authority) { request, context, body in
      let browser = try Browser(request, context)
      let entries = try await visits.entries(browser.tenant, to: try VisitsRequest(body).rooms, key: browser.key)
      let found = try await visits.visits(entries)
      return .list("visits", Page(entries: found)) { $0.visit($1) }
    }
    circle(all.group("{room}"))
    subscriptions(all.group("{room}/notices"))
  }

  private func circle(_ router: RouteGroup) {
    router.answerGuest(.put, "circle", authority) { request, context, body in
      let (entry, browser) = (try await entry(request, context), try Browser(request, context))
      let visitor = Visitor(
        tenant: browser.tenant, key: browser.key, address: knowsAddresses ? context.rateLimitKey : nil)
      let visit = try await visits.saveCircle(entry, name: try NameRequest(body).name, by: visitor)
      return .object { $0.visit(visit) }
    }
    router.answerGuest(.delete, "circle", authority) { request, context, _ in
      try await visits.leaveCircle(try await entry(request, context))
      return Response(status: .noContent)
    }
    router.answerGuest(.post, "next-order", authority) { request, context, _ in
      let browser = try Browser(request, context)
      let next = try await visits.nextOrder(
        after: try room(in: context), by: Visitor(tenant: browser.tenant, key: browser.key)
      ) {
        if let address = context.rateLimitKey { try starts?.count(address) }
      }
      return .object { writer in
        writer.field("sessionId", next.entry.room.name)
        writer.field("code", next.invitation.code)
        writer.field("isNew", next.isNew)
      }
    }
  }

  /// Like those of the room, which is deleted long before a circle is.
  private func subscriptions(_ router: RouteGroup) {
    router.answerGuest(.get, "", authority) { request, context, _ in
      try await notices.list(try await reader(request, context))
    }
    router.answerGuest(.put, "", authority) { request, context, body in
      try await notices.subscribe(try await reader(request, context), try PushRequest(body), request)
    }
    router.answerGuest(.delete, "{browser}", authority) { request, context, _ in
      try await notices.unsubscribe(try await reader(request, context), context.parameter("browser"))
    }
  }

  private func reader(_ request: Request, _ context: GatewayContext) async throws -> PushReader {
    let entry = try await entry(request, context)
    return .participant(try await visits.visit(entry).participant, in: entry.room)
  }

  private func entry(_ request: Request, _ context: GatewayContext) async throws -> Entry {
    let browser = try Browser(request, context)
    return try await visits.entries(browser.tenant, to: [try room(in: context)], key: browser.key)[0]
  }

  private func room(in context: GatewayContext) throws(Problem) -> RoomID {
    guard let room = context.parameter("room").flatMap({ RoomID($0) }) else { throw Problem.misnamedRoom }
    return room
  }
}

/// A request with a browser's secret as bearer token.
struct Browser {
  let tenant: TenantID
  let key: String

  init(_ request: Request, _ context: GatewayContext) throws(Problem) {
    guard let key = request.bearer, (16...200).contains(key.utf8.count) else {
      throw Problem(
        status: 401, code: "unauthorized", title: "The browser's secret is required",
        detail: "the bearer token must be the secret of 16 to 200 bytes that the guest has joined with")
    }
    self.key = key
    tenant = try RecordCall.requireTenantName(context.parameter("tenant") ?? "")
  }
}

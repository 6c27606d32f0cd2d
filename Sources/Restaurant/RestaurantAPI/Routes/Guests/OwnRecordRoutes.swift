import Assistant
import Billing
import Customers
import Gateway
import HTTPTypes
import Hummingbird
import JSONText
import Ordering
import Orders
import RecordCore
import RecordTypes
import RoomCore
import Rooms

/// A customer's own records under `/v1/me`. The code in the customer's link is the bearer token.
struct OwnRecordRoutes: Sendable {
  let services: RecordServices
  let urls: RoomURLs
  let authority: Authority

  private var directory: Directory { services.directory }

  func add(to router: RouteGroup) {
    asCustomer(.get, "", router) { call, phone in
      let customer = try await directory.customers.get(call.tenant, phone)
      return .object { $0.customer(customer) }
    }
    asCustomer(.patch, "", router) { call, phone in
      let customer = try await directory.customers.changeProfile(
        call.tenant, phone, try ProfileRequest(try await call.body()))
      return .object { $0.customer(customer) }
    }
    asCustomer(.get, "orders", router) { call, phone in
      let page = try await directory.orders.ordersWithPart(
        call.tenant, of: phone, size: try call.pageSize(), after: try call.pageToken())
      return .list("orders", page) { $0.order($1) }
    }
    asCustomer(.get, "collaborative-orders/{order}", router) { call, phone in
      let admission = try await directory.carts.admission(
        call.tenant, call.parameter("order"), phone, mayHaveLeft: true)
      return try await place(admission.order, admission.participant, call.request)
    }
    circles(router.group("circles"))
  }

  private func circles(_ router: RouteGroup) {
    asCustomer(.get, "", router) { call, phone in
      let page = try await directory.circles.list(
        call.tenant, of: phone, size: try call.pageSize(), after: try call.pageToken(), includingPending: true)
      return .list("circles", page) { $0.circle($1, seenBy: phone) }
    }
    asCustomer(.post, "", router) { call, phone in
      let asked = try CircleRequest(try await call.body(), by: phone)
      let circle = try await directory.circles.create(
        call.tenant, name: asked.name, kind: asked.kind, owner: phone, id: try call.repeatable("circle"),
        isLimited: true)
      return answer(circle, phone, status: .created)
    }
    asCustomer(.post, "{circle}/members", router) { call, phone in
      let asked = try MemberRequest(try await call.body(), by: phone)
      let guest = try await services.phone(asked.phone, "phone", in: call)
      let circle = try await directory.circles.invite(
        call.tenant, call.parameter("circle"), guest, name: asked.name, by: phone, isLimited: true)
      return answer(circle, phone)
    }
    asCustomer(.post, "{circle}/accept", router) { call, phone in
      let circle = try await directory.circles.acceptInvitation(call.tenant, call.parameter("circle"), phone)
      return answer(circle, phone)
    }
    asCustomer(.delete, "{circle}", router) { call, phone in
      try await services.orders.leaveCircle(call.tenant, call.parameter("circle"), phone)
      return Response(status: .noContent)
    }
    asCustomer(.post, "{circle}/order", router) { call, phone in
      let seat = try await services.orders.start(
        call.tenant, circle: call.parameter("circle"), by: phone, via: .ownLink)
      return try await place(seat.order, seat.participant, call.request, isNew: seat.isNew)
    }
  }

  private func place(
    _ order: CollaborativeOrderRecord, _ known: OrderMember, _ request: Request, isNew: Bool = false
  ) async throws -> Response {
    let url = try await urls.url(of: order.room, known.id, tenant: order.tenant, asked: request)
    return .object { writer in
      writer.place(order.tenant, order.room, known.id, url)
      if isNew { writer.field("isNew", true) }
    }
  }

  private func answer(_ circle: Circle, _ phone: PhoneNumber, status: HTTPResponse.Status = .ok) -> Response {
    .object(status: status) { $0.circle(circle, seenBy: phone) }
  }

  /// Adds a route for customers, who have their link's code as bearer token.
  func asCustomer(
    _ method: HTTPRequest.Method, _ path: RouterPath, _ router: RouteGroup,
    _ body: @escaping @Sendable (RecordCall, PhoneNumber) async throws -> Response
  ) {
    router.on(path, method: method) { request, context in
      let link = request.bearer.flatMap { services.assistant.links.customer(of: $0, at: urls.time.now()) }
      return try await authority.answerStranger(context, guest: link?.customer) {
        let oldLink = Problem(
          status: 401, code: "unauthorized", title: "This link is no longer valid",
          detail: "ask the restaurant for a new one")
        guard let link else { throw oldLink }
        return try await Problem.translating {
          guard let customer = try await directory.customers.owner(of: link) else { throw oldLink }
          return try await body(RecordCall(request, context, of: customer.tenant), customer.phone)
        }
      }
    }
  }
}

extension JSONWriter {
  /// A participant's place in an order, with the URL of the room.
  mutating func place(_ tenant: TenantID, _ room: RoomID, _ participant: ParticipantID, _ url: String) {
    field("tenantId", tenant)
    field("sessionId", room.name)
    field("participantId", participant.value)
    field("roomUrl", url)
  }
}

import Assistant
import Billing
import Customers
import Gateway
import HTTPTypes
import Hummingbird
import JSONText
import NIOCore
import Ordering
import Orders
import RecordCore
import RecordTypes
import RoomCore
import Rooms
import Tenants

/// Guests and invitations.
///
/// An invitation's code is a secret. It is only in the fragment of a link, which browsers do not send, and in request
/// bodies, never in a path, which is logged.
struct GuestRoutes: Sendable {
  let services: RecordServices
  let rooms: RoomAccess
  /// Nil: no limit.
  let starts: OrderStarts?
  /// Nil: no order is refused for overload.
  let shedder: LoadShedder?

  private var guests: GuestAccess { rooms.guests }
  private var urls: RoomURLs { rooms.urls }
  private var isOverloaded: Bool { shedder?.isOverloaded(at: .now()) ?? false }
  private var authority: Authority { rooms.authority }

  func add(to router: Router<GatewayContext>) {
    router.answerGuest(.post, "v1/guests", authority) { request, context, body in
      let asked = try GuestRequest(body)
      let start = NIODeadline.now()
      if case .tenant = asked.way {
        if isOverloaded { throw RefusalNotice.loadShed }
        if let address = context.rateLimitKey { try starts?.count(address) }
      }
      let customer = try await services.directory.customers.owner(ofCode: request.bearer, by: services.assistant.links)
      let (entry, invitation) = try await enter(asked, customer)
      shedder?.record(from: start, to: .now())
      if let customer, customer.tenant == entry.tenant {
        try await services.directory.invitations.note(entry, is: customer.phone)
      }
      let url = try await urls.url(of: entry.room, entry.participant, tenant: entry.tenant, asked: request)
      return .object { writer in
        writer.place(entry.tenant, entry.room, entry.participant, url)
        writer.field("memberId", entry.member)
        if let invitation {
          writer.object("invitation") { $0.invitation(invitation, at: urls.link(to: invitation, asked: request)) }
        }
      }
    }
    ofRooms(router)
    ofTenants(router.ofTenant)
  }

  private func enter(
    _ asked: GuestRequest, _ customer: Customer?
  ) async throws -> (entry: Entry, invitation: Invitation?) {
    switch asked.way {
    case .invitation(let code):
      let found = try await guests.enter(
        code, key: asked.key, name: asked.name, customer: customer, refusesNewParty: isOverloaded)
      return (found.entry, found.invitation)
    case .tenant(let tenant):
      let begun = try await guests.begin(
        try RecordCall.requireTenantName(tenant.value), key: asked.key, isCustomer: customer?.tenant == tenant)
      // The latency must include the way to a node, as for those who follow. The host needs the room next anyway.
      if shedder != nil { _ = try await guests.order(in: begun.entry.room) }
      return (begun.entry, begun.invitation)
    case .room(let name):
      guard let room = RoomID(name) else { throw Problem.misnamedRoom }
      return (try await guests.comeBack(to: room, key: asked.key, customer: customer), nil)
    }
  }

  // MARK: For those who are in an order

  private func ofRooms(_ router: Router<GatewayContext>) {
    rooms.answer(.get, "invitations", in: router) { caller, _ in
      _ = try caller.hostedOrder()
      return list(try await services.directory.invitations.list(to: caller.room), caller.request)
    }
    rooms.answer(.post, "invitations", in: router) { caller, body in
      let order = try caller.hostedOrder()
      let invitation = try await services.directory.invitations.invite(
        order.tenant, to: caller.room, try InvitationRequest(body).terms)
      return answer(invitation, caller.request, status: .created)
    }
    rooms.answer(.delete, "invitations/{invitation}", in: router) { caller, _ in
      let invitation = try await services.directory.invitations.withdraw(
        try caller.hostedOrder().tenant, caller.context.parameter("invitation") ?? "", at: .order(caller.room))
      return answer(invitation, caller.request)
    }
  }

  // MARK: For tenants

  private func ofTenants(_ router: RouteGroup) {
    router.answer(.post, "collaborative-orders/{order}/invitations") { call in
      let order = try await services.directory.carts.get(call.tenant, call.parameter("order"))
      let invitation = try await services.directory.invitations.invite(
        call.tenant, to: order.room, try InvitationRequest(try await call.body()).terms,
        atMost: Invitation.maxOfTenant)
      return answer(invitation, call.request, status: .created)
    }
    router.answer(.delete, "invitations/{invitation}", staff: .manager) { call in
      let invitation = try await services.directory.invitations.withdraw(
        call.tenant, call.parameter("invitation"), by: call.member)
      return answer(invitation, call.request)
    }
    router.answer(.get, "tables", staff: .till) { call in
      list(try await services.directory.invitations.tableInvitations(of: call.tenant), call.request)
    }
    router.answer(.put, "tables/{table}", staff: .manager) { call in
      let (invitation, isNew) = try await services.directory.invitations.inviteToTable(
        call.tenant, call.parameter("table"))
      return answer(invitation, call.request, status: isNew ? .created : .ok)
    }
    router.answer(.post, "tables/{table}/replace", staff: .manager) { call in
      let new = try await services.directory.invitations.replaceCode(
        call.tenant, ofTable: call.parameter("table"), by: call.member)
      return answer(new, call.request, status: .created)
    }
    router.answer(.post, "tables/{table}/clear", staff: .till) { call in
      try await services.directory.sittings.clearTable(call.tenant, call.parameter("table"), by: call.member)
      return Response(status: .noContent)
    }
  }

  // MARK: Answers

  private func answer(
    _ invitation: Invitation, _ request: Request, status: HTTPResponse.Status = .ok
  ) -> Response {
    .object(status: status) { $0.invitation(invitation, at: urls.link(to: invitation, asked: request)) }
  }

  private func list(_ invitations: [Invitation], _ request: Request) -> Response {
    .list("invitations", Page(entries: invitations)) { writer, invitation in
      writer.invitation(invitation, at: urls.link(to: invitation, asked: request))
    }
  }
}

extension RoomURLs {
  /// The URL that is sent to guests or printed.
  fileprivate func link(to invitation: Invitation, asked request: Request) -> String {
    "\(pages(of: request))/at/\(invitation.tenant)/#\(invitation.code)"
  }
}

extension JSONWriter {
  /// - Parameter url: contains the code.
  fileprivate mutating func invitation(_ invitation: Invitation, at url: String) {
    field("id", invitation.id)
    field("tenantId", invitation.tenant)
    switch invitation.place {
    case .order(let room): field("sessionId", room.name)
    case .table(let table): field("table", table)
    }
    if invitation.withdrawnAt == nil {
      field("url", url)
      field("qr", QRCode.svg(of: url))
    }
    field("createdAt", invitation.createdAt.millis)
    if let time = invitation.expiresAt { field("expiresAt", time.millis) }
    if let most = invitation.mostGuests {
      field("maxGuests", most)
      field("guests", invitation.guests)
    }
    if let time = invitation.withdrawnAt { field("withdrawnAt", time.millis) }
  }
}

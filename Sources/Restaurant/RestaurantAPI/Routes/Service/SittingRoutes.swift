import Billing
import Gateway
import Hummingbird
import JSONText
import Orders
import RecordCore
import RecordTypes
import RoomCore
import Tenants

/// The sittings at tables, for their guests and for staff.
struct SittingRoutes: Sendable {
  let services: RecordServices
  let rooms: RoomAccess

  private var directory: Directory { services.directory }

  /// - Parameter tenant: the routes below a tenant's path.
  func add(to router: Router<GatewayContext>, tenant: RouteGroup) {
    ofGuests(router)
    ofStaff(tenant)
  }

  private func ofGuests(_ router: Router<GatewayContext>) {
    rooms.answer(.get, "sitting", in: router) { caller, _ in
      let found = try await sitting(of: caller, for: caller.participant())
      return .object { $0.sitting(found) }
    }
    rooms.answer(.post, "sitting/rounds", in: router) { caller, body in
      let guest = try await seated(caller, try SittingRequest(orEmpty: body).participant)
      let (person, tenant) = (guest.person, guest.sitting.tenant)
      let room = try await rooms.guests.nextRound(of: guest.sitting, for: person)
      let url = try await rooms.urls.url(of: room, person, tenant: tenant, asked: caller.request)
      return .object { $0.place(tenant, room, person, url) }
    }
    rooms.answer(.post, "sitting/bill-request", in: router) { caller, body in
      let guest = try await seated(caller, try SittingRequest(orEmpty: body).participant)
      try await directory.sittings.requestBill(guest.sitting.tenant, ofSitting: guest.sitting.id.name, by: guest.person)
      return try await answer(to: guest)
    }
    rooms.answer(.put, "sitting/split", in: router) { caller, body in
      let asked = try SittingSplitRequest(body)
      let guest = try await seated(caller, asked.participant)
      try await directory.sittings.split(
        guest.sitting.tenant, sitting: guest.sitting.id.name, asked.split, by: .guest(guest.person))
      return try await answer(to: guest)
    }
    rooms.answer(.put, "sitting/pay-for", in: router) { caller, body in
      let asked = try PayForRequest(body)
      let guest = try await seated(caller, asked.participant)
      try await directory.sittings.pay(
        guest.sitting.tenant, sitting: guest.sitting.id.name, for: asked.guest, as: guest.person, asked.isPaying,
        by: .guest(guest.person))
      return try await answer(to: guest)
    }
  }

  private func ofStaff(_ router: RouteGroup) {
    router.answer(.get, "sittings", staff: .till) { call in
      let page = try await directory.sittings.listOpen(
        of: call.tenant, size: try call.pageSize(), after: try call.pageToken())
      return .list("sittings", page) { $0.sitting($1) }
    }
    router.answer(.get, "sittings/{sitting}", staff: .till) { call in
      answer(try await directory.sittings.get(call.tenant, call.parameter("sitting")))
    }
    router.answer(.put, "sittings/{sitting}/split", staff: .till) { call in
      let split = try SittingSplitRequest(try await call.body()).split
      return answer(
        try await directory.sittings.split(
          call.tenant, sitting: call.parameter("sitting"), split, by: .staff(call.member)))
    }
    router.answer(.put, "sittings/{sitting}/pay-for", staff: .till) { call in
      let asked = try PayForRequest(try await call.body())
      guard let payer = asked.participant else { throw RecordRejection(.invalidField, "participantId is missing") }
      return answer(
        try await directory.sittings.pay(
          call.tenant, sitting: call.parameter("sitting"), for: asked.guest, as: payer, asked.isPaying,
          by: .staff(call.member)))
    }
    router.answer(.post, "sittings/{sitting}/move", staff: .till) { call in
      let request = try MoveRequest(try await call.body())
      return answer(
        try await directory.sittings.move(
          call.tenant, sitting: call.parameter("sitting"), to: request.table, merges: request.merges, by: call.member))
    }
    router.answer(.post, "tables/{table}/open", staff: .till) { call in
      answer(try await directory.sittings.openTable(call.tenant, call.parameter("table"), by: call.member))
    }
  }

  /// A guest who asks something of their sitting.
  private struct Seated {
    let room: RoomID
    let person: ParticipantID
    let sitting: Sitting
  }

  /// - Parameter said: who the body says the caller is.
  private func seated(_ caller: RoomCaller, _ said: ParticipantID?) async throws -> Seated {
    let person = try caller.requireParticipant(orSaid: said)
    return Seated(room: caller.room, person: person, sitting: try await sitting(of: caller, for: person).shown.sitting)
  }

  private func sitting(of caller: RoomCaller, for person: ParticipantID?) async throws -> GuestSitting {
    let found = try await rooms.guests.sitting(of: caller.room, caller.order, for: person)
    try caller.requireAccess(to: found.shown.sitting.tenant)
    return found
  }

  private func answer(to guest: Seated) async throws -> Response {
    let found = try await rooms.guests.sitting(of: guest.room, nil, for: guest.person)
    return .object { $0.sitting(found) }
  }

  /// Without an entity tag, because the kitchen's progress leaves the version as it is.
  private func answer(_ shown: SittingView) -> Response { .object { $0.sitting(shown) } }
}

extension SittingRequest {
  fileprivate init(orEmpty body: [UInt8]) throws { try self.init(body.isEmpty ? Array("{}".utf8) : body) }
}

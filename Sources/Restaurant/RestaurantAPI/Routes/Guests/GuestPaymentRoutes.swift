import Billing
import Gateway
import Hummingbird
import Ordering
import Orders
import PaymentProviders
import RecordCore
import RecordTypes
import RoomCore
import Tenants

/// Bills for participants: what they owe, how they pay it, and what the host decides.
struct GuestPaymentRoutes: Sendable {
  let payments: Payments
  let orders: CollaborativeOrders
  let rooms: RoomAccess

  private var directory: Directory { payments.directory }

  func add(to router: Router<GatewayContext>) {
    payers(router)
    host(router)
  }

  private func payers(_ router: Router<GatewayContext>) {
    rooms.answer(.get, "bill", in: router) { caller, _ in
      let person = caller.participant()
      return answer(try await bill(of: caller, for: person), to: person)
    }
    rooms.answer(.post, "bill/tip", in: router) { caller, body in
      let request = try TipRequest(body)
      let guest = try caller.requireParticipant(orSaid: request.participant)
      let bill = try await bill(of: caller, for: guest).bill
      try await count(changeOf: bill, by: guest, in: caller.order)
      return answer(try await directory.bills.setTip(bill.tenant, bill.id, request.amount, of: guest), to: guest)
    }
    asPayer(router, "payments") { asked in
      guard let way = asked.body.way else { throw RecordRejection(.invalidField, "way is missing") }
      try await count(asked)
      let (shown, payment) = try await payments.begin(
        asked.bill, way, by: asked.participant, title: try await title(of: asked.bill),
        returnURL: orderURL(asked))
      return .object(status: .created) { $0.payment(payment, in: shown.bill, qr: QRCode.svg) }
    }
    asPayer(router, "payments/{payment}/reference") { asked in
      guard let text = asked.body.reference else { throw RecordRejection(.invalidField, "reference is missing") }
      let (payment, person, reference) = (asked.payment, asked.participant, try UPIReference.read(text))
      return try await change(asked) { bill, now in
        try bill.requireOwner(person, of: payment)
        try bill.claim(payment, reference: reference, at: now)
      }
    }
    // For guests who return from the provider's page before its message has come.
    asPayer(router, "payments/{payment}/check") { asked in
      let (bill, payment) = (asked.bill.bill, try asked.bill.bill.requireOwner(asked.participant, of: asked.payment))
      if payment.status == .open, let checkout = payment.checkout {
        try await payments.ask(asked.bill.bill.tenant, payment.method.rawValue, about: checkout)
      }
      return answer(try await directory.bills.get(bill.tenant, bill.id), to: asked.participant)
    }
  }

  private func host(_ router: Router<GatewayContext>) {
    asPayer(router, "bill/cover") { asked in
      try await count(asked)
      let bill = asked.bill.bill
      return answer(
        try await directory.bills.cover(bill.tenant, bill.id, asked.body.covers, by: asked.participant),
        to: asked.participant)
    }
    asPayer(router, "bill/vouch") { asked in
      let host = asked.participant
      return try await change(asked) { bill, now in
        try bill.requireHost(host)
        try bill.vouch(at: now)
      }
    }
    asPayer(router, "bill/cancel") { asked in
      let bill = asked.bill.bill
      try await count(asked)
      try bill.requireHost(asked.participant)
      return answer(try await directory.bills.cancelAsHost(bill.tenant, bill.id), to: asked.participant)
    }
  }

  /// A participant's request about their room's bill.
  private struct Asked: Sendable {
    let caller: RoomCaller
    let bill: BillView
    let participant: ParticipantID
    let body: BillRequest

    /// The payment in the path.
    var payment: String { caller.context.parameter("payment") ?? "" }
  }

  private func asPayer(
    _ router: Router<GatewayContext>, _ path: String, _ body: @escaping @Sendable (Asked) async throws -> Response
  ) {
    rooms.answer(.post, path, in: router) { caller, bytes in
      let asked = try BillRequest(bytes.isEmpty ? Array("{}".utf8) : bytes)
      let shown = try await bill(of: caller, for: caller.participant(orSaid: asked.participant))
      let participant = try caller.requireParticipant(orSaid: asked.participant)
      return try await body(Asked(caller: caller, bill: shown, participant: participant, body: asked))
    }
  }

  private func change(
    _ asked: Asked, _ change: @escaping @Sendable (inout OrderBill, Timestamp) throws -> Void
  ) async throws -> Response {
    try await count(asked)
    let shown = try await directory.bills.change(asked.bill.bill.tenant, asked.bill.bill.id, change)
    return answer(shown, to: asked.participant)
  }

  private func count(_ asked: Asked) async throws {
    try await count(changeOf: asked.bill.bill, by: asked.participant, in: asked.caller.order)
  }

  /// An invitation gives any number of tokens, and each count is a row. So all who have no part in the bill share one.
  private func count(changeOf bill: OrderBill, by guest: ParticipantID, in order: CollaborativeOrder?) async throws {
    let hasPart =
      order?.participants.contains { $0.id == guest } == true || bill.entries.contains { $0.account == .person(guest) }
    try await directory.quotas.use(bill.tenant, .changes(ofBill: bill.id, by: hasPart ? guest : .anonymous))
  }

  /// The records may not know yet that the order is final.
  private func bill(of caller: RoomCaller, for person: ParticipantID?) async throws -> BillView {
    try await orders.update(caller.room)
    let shown = try await directory.bills.get(in: caller.room, caller.order, for: person)
    try caller.requireAccess(to: shown.bill.tenant)
    return shown
  }

  private func answer(_ shown: BillView, to participant: ParticipantID?) -> Response {
    .object { $0.bill(shown, for: .guest(participant ?? .anonymous), qr: QRCode.svg) }
  }

  private func title(of shown: BillView) async throws -> String {
    try await directory.tenants.find(shown.bill.tenant)?.name ?? shown.bill.tenant.value
  }

  private func orderURL(_ asked: Asked) -> String {
    "\(rooms.urls.pages(of: asked.caller.request))/at/\(asked.bill.bill.tenant)/order/\(asked.caller.room.name)"
  }
}

extension OrderBill {
  fileprivate func requireHost(_ participant: ParticipantID) throws(RecordRejection) {
    guard participant == host else { throw RecordRejection(.notOwner, "only the order's host may do this") }
  }

  @discardableResult
  fileprivate func requireOwner(_ participant: ParticipantID, of id: String) throws(RecordRejection) -> Payment {
    guard let payment = payments.first(where: { $0.id == id && $0.participant == participant }) else {
      throw RecordRejection(.paymentNotFound, "there is no such payment")
    }
    return payment
  }
}

import Foundation
import NIOCore

/// A party's visit, with what staff do for it. Staff act when a desk has heard of the order, and nobody polls.
extension OrderLoad {
  private struct Party {
    let number: Int
    let place: Int
    let restaurant: Restaurant
    /// The secrets of its guests' browsers; the host's first.
    let browsers: [String]
  }

  private func party(_ number: Int) throws -> Party {
    let place = number % max(restaurants.count, 1)
    guard let restaurant = restaurants[place] else { throw OrderFailure.gaveUp("a restaurant that is not set up") }
    let browsers = (0..<scenario.participantsPerOrder).map { _ in UUID().uuidString.replacing("-", with: "") }
    return Party(number: number, place: place, restaurant: restaurant, browsers: browsers)
  }

  func fillFirst(party number: Int) async throws {
    try await fill(try party(number), atTable: nil)
    board.ready += 1
  }

  func serve(party number: Int) async {
    defer { leave(number) }
    do {
      let party = try party(number)
      if scenario.fillsFirst {
        if guests[number] != nil { _ = try await place(party) }
      } else if scenario.isAtTable(party: number) {
        try await dine(party, rounds: scenario.roundsPerTable, atTable: try await table(for: party))
      } else {
        try await dine(party, rounds: 1, atTable: nil)
      }
    } catch OrderFailure.shed {
      board.history.shedAt.append(DrillRunner.now)
    } catch OrderFailure.gaveUp(let step) where ofParties.isClosed {
      board.history.unfinished.note("timed out after patienceSeconds=\(scenario.patienceSeconds), at \(step)")
    } catch {
      board.history.unfinished.note("\(error)")
    }
  }

  private func leave(_ party: Int) {
    for guest in guests.removeValue(forKey: party) ?? [] { guest.leave() }
  }

  private func send(_ request: WebRequest, for party: Party, via gateway: Int) -> EventLoopFuture<WebResponse> {
    ofParties.send(request, via: gateway, affinity: party.restaurant.tenant, until: .distantFuture)
  }

  @discardableResult
  private func timed<Value: Sendable>(_ step: OrderHistory.Step, _ begin: () throws -> EventLoopFuture<Value>)
    async throws -> Value
  {
    let start = DrillRunner.now
    let value = try await begin().get()
    board.history.stepDurations[step, default: []].append(DrillRunner.now - start)
    return value
  }

  private func think() async throws {
    // In pieces, so that a long pause does not delay the end of the run.
    let end = NIODeadline.now() + .ofSeconds(scenario.pauseSeconds)
    while .now() < end, !ofParties.isClosed { try await pause(min(end - .now(), .seconds(1))) }
  }

  // MARK: Guests

  /// - Returns: the code of a new table.
  private func table(for party: Party) async throws -> String {
    let path = party.restaurant.path
    let asked = try request("PUT", "\(path)/tables/\(scenario.roomPrefix)-\(party.number)")
    let invitation: GuestSeat.Invitation = try await send(asked, for: party, via: party.number).get().decoded()
    leftovers.insert("\(path)/invitations/\(invitation.id)")
    return invitation.code
  }

  /// The order says whether it is a round of a sitting: a restaurant may have each round paid by itself.
  private func dine(_ party: Party, rounds: Int, atTable code: String?) async throws {
    var sittings: [String: (rooms: [String], payers: Set<String>)] = [:]
    for _ in 0..<rounds {
      leave(party.number)
      try await fill(party, atTable: code)
      let (room, order, told) = try await place(party)
      guard let id = order.id, let cart = order.collaborativeOrderId else {
        throw OrderFailure.unreadable("the order of room \(room) has no ids")
      }
      let isOwed = party.restaurant.takesPayments && order.total != 0 && board.history.carts[room]?.isPaid == false
      if isOwed, let sitting = order.sittingId {
        sittings[sitting, default: ([], [])].rooms.append(room)
        sittings[sitting]?.payers.formUnion(payers(of: party))
      } else if isOwed {
        try await pay(cart, for: [room], by: payers(of: party), party)
      }
      for (step, status) in ["confirmed", "preparing", "ready", "delivered"].enumerated() {
        try await think()
        let asked = try request("PUT", "\(party.restaurant.path)/orders/\(id)/status", ["status": status])
        try await timed(.serve) { send(asked, for: party, via: party.number + step) }
      }
      board.history.carts[room]?.isServed = true
      for guest in told { try await guest.get() }
    }
    for (id, sitting) in sittings { try await pay(id, for: sitting.rooms, by: sitting.payers.sorted(), party) }
  }

  /// The host starts an order or scans the table's code, the others follow, and all add their dishes.
  private func fill(_ party: Party, atTable code: String?) async throws {
    let tenant = party.restaurant.tenant
    let host = try await enter(party, as: 0, code.map { ["code": $0] } ?? ["tenantId": tenant])
    let room = host.seat.sessionId
    board.history.carts[room] = OrderHistory.Cart(restaurant: party.place, isBilled: party.restaurant.takesPayments)
    try await timed(.join) { host.perform("join", #"{"tenantId":"\#(tenant)","circleId":"\#(room)"}"#) }
    var all = [host]
    for index in party.browsers.indices.dropFirst() {
      let guest = try await enter(party, as: index, ["code": code ?? host.seat.invitation?.code ?? ""])
      guard guest.seat.sessionId == room else {
        throw OrderFailure.gaveUp("room \(room), whose code has led to \(guest.seat.sessionId)")
      }
      try await timed(.join) { guest.perform("join", "{}") }
      all.append(guest)
    }
    for (index, guest) in all.enumerated() {
      if scenario.pushes { try await subscribe(guest, of: party) }
      for dish in 0..<scenario.itemsPerParticipant {
        try await think()
        try await add(party.number + index * scenario.itemsPerParticipant + dish, of: party.restaurant.menu, guest)
        board.history.carts[room]?.dishes += 1
      }
    }
  }

  private func enter(_ party: Party, as index: Int, _ way: [String: String]) async throws -> OrderGuest {
    let body = way.merging(["guest": party.browsers[index]]) { $1 }
    let gateway = party.number / restaurants.count + party.place + index
    let tenant = party.restaurant.tenant
    let seat: GuestSeat = try await timed(.enter) {
      try ofParties.send(
        WebRequest("POST", "/v1/guests", bearer: nil, json: body), via: gateway, affinity: tenant,
        until: .distantFuture,
        failsIfShed: index == 0 && !scenario.fillsFirst)
    }.decoded()
    guard !ofParties.isClosed else { throw OrderFailure.gaveUp("entering room \(seat.sessionId)") }
    let guest = OrderGuest(seat, tenant: tenant, gateway: gateway, gateways: ofParties, board: board)
    guests[party.number, default: []].append(guest)
    return guest
  }

  private func subscribe(_ guest: OrderGuest, of party: Party) async throws {
    struct Subscription: Encodable {
      let endpoint: String
      let keys: [String: String]
      let participantId: String
    }
    let (room, subscriber) = (guest.seat.sessionId, receiver.subscribe())
    let body = Subscription(
      endpoint: subscriber.endpoint, keys: receiver.pushKeys, participantId: guest.seat.participantId)
    _ = try await send(
      WebRequest("PUT", "/v1/rooms/\(room)/notices", bearer: guest.token, json: body), for: party, via: guest.gateway
    ).get()
    board.history.carts[room]?.subscribers.append(subscriber.name)
  }

  /// If the dish has sold out during the run, the guest takes the next one.
  private func add(_ choice: Int, of menu: OrderMenu, _ guest: OrderGuest) async throws {
    for step in menu.items.indices {
      do {
        return try await timed(.add) { guest.perform("add_item", menu.items[(choice + step) % menu.items.count]) }
      } catch let failure as OrderFailure where failure.code == "dish_unavailable" && step + 1 < menu.items.count {
        board.retried("operation dish_unavailable")
      }
    }
  }

  /// Finalizes the party's cart, and waits until a desk has the order. If the kitchen waits for the money, they pay.
  ///
  /// - Returns: also, for each guest who waits for the food, when it has heard that the order is served.
  private func place(
    _ party: Party
  ) async throws -> (room: String, order: TenantEvent.Subject, told: [EventLoopFuture<Void>]) {
    guard let host = guests[party.number]?.first else { throw OrderFailure.gaveUp("a party without a host") }
    let room = host.seat.sessionId
    board.history.carts[room]?.finalizedAt = DrillRunner.now
    try await timed(.place) { host.perform("finalize", "{}") }
    board.history.carts[room]?.isFinal = true
    let told = scenario.fillsFirst ? [] : (guests[party.number] ?? []).map { $0.waitForFood() }
    var news = try await board.news(of: room) { $0.order != nil || $0.billToPayFirst != nil }.get()
    if news.order == nil, let bill = news.billToPayFirst {
      try await pay(bill, for: [room], by: payers(of: party), party)
      news = try await board.news(of: room) { $0.order != nil }.get()
    }
    guard let order = news.order else { throw OrderFailure.gaveUp("the order of room \(room)") }
    return (room, order, told)
  }

  // MARK: The till

  private func payers(of party: Party) -> [String] { guests[party.number]?.map(\.seat.participantId) ?? [] }

  private func pay(_ bill: String, for rooms: [String], by payers: [String], _ party: Party) async throws {
    for (index, payer) in payers.enumerated() {
      try await think()
      var asked = try request(
        "POST", "\(party.restaurant.path)/bills/\(bill)/payments", ["participantId": payer, "method": "cash"])
      asked.headers.append(("idempotency-key", payer))
      do {
        try await timed(.pay) { send(asked, for: party, via: party.number + index) }
      } catch let failure as OrderFailure where failure.code == "nothing_owed" {
        // Their dishes were free. The audit checks that the bill is paid all the same.
      }
    }
    for room in rooms { board.history.carts[room]?.isPaid = true }
  }
}

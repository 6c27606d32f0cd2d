import Foundation
import NIOCore

/// A party's visit, with what staff do for it. Staff act when a desk has heard of the order, and nobody polls.
extension OrderLoad {
  private final class Party {
    let number: Int
    let place: Int
    let restaurant: Restaurant
    /// The secrets of its guests' browsers; the host's first.
    let browsers: [String]
    /// When its next step is due: at the last one's result, or a pause later.
    var due: UInt64
    /// The sum of its pauses.
    var thinkTime: UInt64 = 0

    init(_ number: Int, place: Int, restaurant: Restaurant, guests: Int, due: UInt64) {
      (self.number, self.place, self.restaurant, self.due) = (number, place, restaurant, due)
      browsers = (0..<guests).map { _ in UUID().uuidString.replacing("-", with: "") }
    }
  }

  private func party(_ number: Int, due: UInt64 = DrillRunner.now) throws -> Party {
    let place = number % max(restaurants.count, 1)
    guard let restaurant = restaurants[place] else { throw OrderFailure.gaveUp("a restaurant that is not set up") }
    return Party(number, place: place, restaurant: restaurant, guests: scenario.participantsPerOrder, due: due)
  }

  func fillFirst(party number: Int) async throws {
    try await fill(try party(number), atTable: nil)
    board.ready += 1
  }

  func serve(party number: Int, due: UInt64) async {
    defer { leave(number) }
    do {
      let party = try party(number, due: due)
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
      if board.history.isPartial { return }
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
  private func timed<Value: Sendable>(_ step: LoadStep, _ party: Party, _ begin: () throws -> EventLoopFuture<Value>)
    async throws -> Value
  {
    let (start, due) = (DrillRunner.now, party.due)
    var isFinished = true
    board.tally.waits.begin(step, due: due)
    defer {
      party.due = DrillRunner.now
      board.tally.waits.end(step, due: due, at: party.due, isFinished: isFinished)
    }
    do {
      let value = try await begin().get()
      board.history.stepDurations[step, default: []].append(DrillRunner.now - start)
      return value
    } catch {
      if case OrderFailure.gaveUp = error { isFinished = false }
      throw error
    }
  }

  private func think(_ party: Party) async throws {
    let nanoseconds = UInt64(scenario.pauseSeconds * 1e9)
    (party.due, party.thinkTime) = (party.due + nanoseconds, party.thinkTime + nanoseconds)
    // In pieces, so that a long pause does not delay the end of the run.
    let end = NIODeadline.uptimeNanoseconds(party.due)
    while .now() < end, !ofParties.isClosed { try await pause(min(end - .now(), .seconds(1))) }
  }

  // MARK: Guests

  /// - Returns: the code of a new table.
  private func table(for party: Party) async throws -> String {
    let path = party.restaurant.path
    let asked = try request("PUT", "\(path)/tables/\(scenario.roomPrefix)-\(party.number)")
    let invitation: GuestSeat.Invitation = try await timed(.table, party) { send(asked, for: party, via: party.number) }
      .decoded()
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
        try await think(party)
        let asked = try request("PUT", "\(party.restaurant.path)/orders/\(id)/status", ["status": status])
        try await timed(.serve, party) { send(asked, for: party, via: party.number + step) }
      }
      board.history.carts[room]?.isServed = true
      try await timed(.progress, party) { EventLoopFuture.andAllSucceed(told, on: board.eventLoop) }
    }
    for (id, sitting) in sittings { try await pay(id, for: sitting.rooms, by: sitting.payers.sorted(), party) }
  }

  /// The host starts an order or scans the table's code, the others follow, and all add their dishes.
  private func fill(_ party: Party, atTable code: String?) async throws {
    let tenant = party.restaurant.tenant
    let host = try await enter(party, as: 0, code.map { ["code": $0] } ?? ["tenantId": tenant])
    let room = host.seat.sessionId
    board.history.carts[room] = OrderHistory.Cart(restaurant: party.place, isBilled: party.restaurant.takesPayments)
    try await timed(.join, party) { host.perform("join", #"{"tenantId":"\#(tenant)","circleId":"\#(room)"}"#) }
    var all = [host]
    for index in party.browsers.indices.dropFirst() {
      let guest = try await enter(party, as: index, ["code": code ?? host.seat.invitation?.code ?? ""])
      guard guest.seat.sessionId == room else {
        throw OrderFailure.gaveUp("room \(room), whose code has led to \(guest.seat.sessionId)")
      }
      try await timed(.join, party) { guest.perform("join", "{}") }
      all.append(guest)
    }
    for (index, guest) in all.enumerated() {
      if scenario.pushes { try await subscribe(guest, of: party) }
      for dish in 0..<scenario.itemsPerParticipant {
        try await think(party)
        try await add(party.number + index * scenario.itemsPerParticipant + dish, of: party, guest)
        board.history.carts[room]?.dishes += 1
      }
    }
  }

  private func enter(_ party: Party, as index: Int, _ way: [String: String]) async throws -> OrderGuest {
    let body = way.merging(["guest": party.browsers[index]]) { $1 }
    let gateway = party.number / restaurants.count + party.place + index
    let tenant = party.restaurant.tenant
    let seat: GuestSeat = try await timed(.enter, party) {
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
    let asked = try WebRequest("PUT", "/v1/rooms/\(room)/notices", bearer: guest.token, json: body)
    try await timed(.subscribe, party) { send(asked, for: party, via: guest.gateway) }
    board.history.carts[room]?.subscribers.append(subscriber.name)
  }

  /// If the dish has sold out during the run, the guest takes the next one.
  private func add(_ choice: Int, of party: Party, _ guest: OrderGuest) async throws {
    let menu = party.restaurant.menu
    for step in menu.items.indices {
      do {
        return try await timed(.add, party) {
          guest.perform("add_item", menu.items[(choice + step) % menu.items.count])
        }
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
    board.beginDeskWait(of: room, due: party.due, thinkTime: party.thinkTime)
    do { try await timed(.place, party) { host.perform("finalize", "{}") } } catch {
      board.endDeskWait(of: room, isFinished: false)
      throw error
    }
    board.history.carts[room]?.isFinal = true
    let told = scenario.fillsFirst ? [] : (guests[party.number] ?? []).map { $0.waitForFood() }
    var news = try await board.news(of: room) { $0.order != nil || $0.billToPayFirst != nil }.get()
    party.due = DrillRunner.now
    if news.order == nil, let bill = news.billToPayFirst {
      try await pay(bill, for: [room], by: payers(of: party), party)
      board.beginDeskWait(of: room, due: party.due, thinkTime: party.thinkTime)
      news = try await board.news(of: room) { $0.order != nil }.get()
      party.due = DrillRunner.now
    }
    guard let order = news.order else { throw OrderFailure.gaveUp("the order of room \(room)") }
    return (room, order, told)
  }

  // MARK: The till

  private func payers(of party: Party) -> [String] { guests[party.number]?.map(\.seat.participantId) ?? [] }

  private func pay(_ bill: String, for rooms: [String], by payers: [String], _ party: Party) async throws {
    for (index, payer) in payers.enumerated() {
      try await think(party)
      var asked = try request(
        "POST", "\(party.restaurant.path)/bills/\(bill)/payments", ["participantId": payer, "method": "cash"])
      asked.headers.append(("idempotency-key", payer))
      do {
        try await timed(.pay, party) { send(asked, for: party, via: party.number + index) }
      } catch let failure as OrderFailure where failure.code == "nothing_owed" {
        // Their dishes were free. The audit checks that the bill is paid all the same.
      }
    }
    for room in rooms { board.history.carts[room]?.isPaid = true }
  }
}

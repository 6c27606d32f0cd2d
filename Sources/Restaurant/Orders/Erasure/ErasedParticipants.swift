import Billing
package import Customers
package import Ordering
import RecordCore
import RecordTypes
package import RoomCore
package import Store

/// Erasing a customer from the collaborative orders in which they have taken part.
///
/// Rooms erase nothing, and each of their reports has the whole order. So the records note whom to leave out of the
/// reports that are still to come.
extension RecordTransaction {
  /// - Parameters:
  ///   - mentions: the collaborative orders that contain the number.
  ///   - guestSeats: those that they have had as a guest of a circle.
  ///   - redaction: gets the orders that the kitchen still needs.
  /// - Returns: the placed orders that have changed.
  package func eraseParticipant(
    _ phone: PhoneNumber, mentions: [String], guestSeats: [Circle.Seat], with redaction: inout Redaction,
    at now: Timestamp
  ) throws -> [String] {
    let tenant = redaction.tenant
    var noted = try run(
      "DELETE FROM order_participants WHERE tenant = $1 AND phone = $2 RETURNING collaborative_order, participant",
      tenant, phone
    ).map { try (order: orderID(notedAs: $0["collaborative_order"]), participant: $0["participant"] as ParticipantID) }
    noted += try guestSeats.map { (order: try orderID(notedAs: $0.room.name), participant: $0.participant) }
    // A guest has one id in all rounds of a sitting, and may have shown their link in only one.
    let seats = try noted.flatMap { seat in
      let orders = try sitting(ofRound: seat.order)?.rounds.map(\.order) ?? [seat.order]
      return orders.map { (order: $0, participant: seat.participant) }
    }
    // A tenant's own clients may join any room with the customer's id.
    let customerIDs = Set(redaction.numbers.map { ParticipantID("\(tenant)_\($0)") })
    for room in try roomsThatWillReport(tenant) {
      for id in customerIDs { try noteErased(id, in: room, as: redaction.pseudonym, at: now) }
    }
    var changed: [String] = []
    let seatsByOrder = Dictionary(grouping: seats, by: \.order)
    for id in Set(mentions).union(seatsByOrder.keys).sorted() {
      var own = redaction
      own.participants = customerIDs
      for seat in seatsByOrder[id] ?? [] {
        own.participants.insert(seat.participant)
        // Nobody is left who could open its room.
        try run(
          """
          UPDATE collaborative_orders SET status = 'cancelled', is_open = 1 WHERE id = $1 AND is_open = 0
            AND initiated_by = $2
          """, id, seat.participant)
      }
      let order = try collaborativeOrder(tenant, id)
      for seat in seatsByOrder[id] ?? [] {
        // Until an order has a record, its guests are noted under the room's name.
        let room = order?.room.name ?? id
        for name in try RoomID(room).map(partyNames) ?? [room] {
          try forgetBrowsers("room = $1 AND participant = $2", name, seat.participant)
        }
        guard order?.status.isTerminal != true else { continue }
        try noteErased(seat.participant, in: room, as: own.pseudonym, at: now)
      }
      guard let order else { continue }
      changed += try erase(from: order, with: &own)
      redaction.openOrders = own.openOrders
    }
    return changed
  }

  /// Guests are noted under the room's name until its next report, and an order that has ended makes none.
  func orderID(notedAs name: String) throws -> String {
    try first(
      String.self,
      "SELECT id FROM collaborative_orders WHERE id > $2 AND id < $3 AND session_id = $1 ORDER BY id DESC LIMIT 1",
      name, "\(name)~0", "\(name)~\(Int64.max)") ?? name
  }

  /// Erases from one order, its placed orders, its bill, and their events.
  private func erase(from order: CollaborativeOrderRecord, with redaction: inout Redaction) throws -> [String] {
    let placed = try ordersPlaced(order.tenant, by: order.id)
    // The events of a sitting and of its bill have the names of all rounds.
    let sitting = try self.sitting(ofRound: order.id)
    let bill = try self.bill(order.tenant, sitting?.id.name ?? order.id)
    for round in try sitting.map({ try rounds(of: $0) }) ?? [] {
      let open = round.placed.filter { !$0.status.isEnd }.map(\.id)
      if !open.isEmpty { redaction.openOrders.formUnion(open + [round.order.id]) }
    }
    let open = placed.filter { !$0.status.isEnd }.map(\.id)
    let isWaiting = !order.status.isTerminal || bill.map { $0.placedAt == nil && $0.status != .cancelled } == true
    if isWaiting || !open.isEmpty { redaction.openOrders.formUnion(open + [order.id]) }
    var names: Set<String> = []
    if let state = order.state {
      names = state.names(of: redaction.participants)
      redaction.names.formUnion(names)
      var erased = order
      erased.state = try state.erasing(redaction, keepsNotes: redaction.openOrders.contains(order.id))
      // The placed orders have their allergies for as long as the kitchen needs them.
      if !isWaiting { for id in redaction.participants { erased.state?.dietaryNotes[id] = nil } }
      erased.reason = order.reason.map { redaction.words($0) }
      try update(erased)
      if order.status == .finalized, redaction.openOrders.contains(order.id) {
        try deferErasure(in: order.id, redaction)
      }
    }
    for number in redaction.numbers {
      try run(
        "UPDATE collaborative_orders SET initiated_by = replace(initiated_by, $2, $3) WHERE id = $1", order.id, number,
        redaction.pseudonym.text)
      try rewriteBill(order.id, from: number, to: redaction.pseudonym.text)
    }
    for var one in placed {
      one.erase(guestCalled: names, with: redaction)
      try update(one)
    }
    let last = (placed.map(\.updatedAt) + [bill?.updatedAt, sitting?.updatedAt].compactMap(\.self))
      .reduce(order.updatedAt) { max($0, $1) }
    try redactEvents(of: order, until: last, with: redaction)
    return placed.map(\.id)
  }

  /// Redacts the events that may have something of an order: its own, and those of each sitting that it was a round of.
  func redactEvents(of order: CollaborativeOrderRecord, until last: Timestamp, with redaction: Redaction) throws {
    for name in try sitting(ofRound: order.id) == nil ? [order.room.name] : partyNames(of: order.room) {
      let copies = try copies(
        order.tenant, saying: name, from: order.createdAt.advanced(by: .zero - Directory.clockSkew),
        to: last.advanced(by: Directory.clockSkew))
      try redact(copies, with: redaction)
    }
  }

  /// The rooms of running orders that anybody may join, and those whose first report may still wait.
  private func roomsThatWillReport(_ tenant: TenantID) throws -> [String] {
    try values(
      String.self,
      """
      SELECT session_id FROM collaborative_orders WHERE tenant = $1 AND status IN ('active', 'locked') AND for_members = 0
      UNION SELECT room FROM outbox
      """, tenant)
  }

  private func noteErased(_ id: ParticipantID, in room: String, as pseudonym: Pseudonym, at now: Timestamp) throws {
    try run(
      """
      INSERT INTO erased_participants (room, digest, pseudonym, erased_at) VALUES ($1, $2, $3, $4)
      ON CONFLICT (room, digest) DO NOTHING
      """, room, id.digest(in: room), pseudonym.text, now)
  }

  func erasedParticipants(in room: RoomID) throws -> ErasedParticipants {
    let rows = try run("SELECT digest, pseudonym FROM erased_participants WHERE room = $1", room)
    return ErasedParticipants(
      room: room, pseudonyms: Dictionary(uniqueKeysWithValues: try rows.map { try ($0["digest"], $0["pseudonym"]) }))
  }

  /// A reported state without those who were erased while the order was running.
  ///
  /// - Parameter isLast: whether the room will report nothing more.
  func withoutErased(_ reported: CollaborativeOrder, in room: RoomID, isLast: Bool) throws -> CollaborativeOrder {
    let erased = try erasedParticipants(in: room)
    guard !erased.pseudonyms.isEmpty else { return reported }
    if isLast { try run("DELETE FROM erased_participants WHERE room = $1", room) }
    if reported.status == .finalized {
      let id = CollaborativeOrderRecord(room: room, reported).id
      for redaction in erased.redactions(for: reported) { try deferErasure(in: id, redaction) }
    }
    return try erased.redacting(reported)
  }

  /// Deletes what was noted for rooms that never reported their end, because their order never began.
  package func deleteErasedParticipants(at now: Timestamp) throws {
    let limit = now.advanced(by: .seconds(-60 * 24 * 3600))
    try run("DELETE FROM erased_participants WHERE erased_at < $1", limit)
  }
}

/// Those who were erased while a room's order was running.
struct ErasedParticipants: Sendable {
  fileprivate let room: RoomID
  /// By the digest of the participant's id.
  fileprivate let pseudonyms: [String: String]

  func redacting(_ state: CollaborativeOrder) throws -> CollaborativeOrder {
    guard !pseudonyms.isEmpty else { return state }
    let keepsNotes = !state.status.isTerminal || state.status == .finalized
    return try redactions(for: state).reduce(state) { try $0.erasing($1, keepsNotes: keepsNotes) }
  }

  fileprivate func redactions(for state: CollaborativeOrder) -> [Redaction] {
    let items = state.items + state.leftOut
    let ids = state.participants.map(\.id) + items.map(\.addedBy) + [state.initiatedBy] + state.removals.keys
    return Set(ids).sorted().compactMap { id in
      guard let pseudonym = pseudonyms[id.digest(in: room.name)].flatMap({ Pseudonym(stored: $0) }) else { return nil }
      // The records no longer know the number. Any in their notes may be theirs.
      let numbers = items.filter { $0.addedBy == id }.flatMap { $0.customization?.longNumbers ?? [] }
      let inID = PhoneNumber(customer: id.value, of: state.tenant).map { [$0.text] } ?? []
      return Redaction(
        tenant: state.tenant, numbers: inID + numbers, pseudonym: pseudonym, names: state.names(of: [id]),
        participants: [id])
    }
  }
}

extension ParticipantID {
  fileprivate func digest(in room: String) -> String { shortDigest("erased\n\(room)\n\(value)") }
}

extension String {
  /// The runs of digits that are long enough for a phone number.
  fileprivate var longNumbers: [String] {
    split { !$0.isNumber }.filter { $0.count >= 10 }.map { String($0) }
  }
}

extension CollaborativeOrder {
  /// What these participants are called in the order.
  fileprivate func names(of ids: Set<ParticipantID>) -> Set<String> {
    let present = participants.filter { ids.contains($0.id) }.map(\.name)
    let onItems = (items + leftOut).filter { ids.contains($0.addedBy) }.map(\.addedByName)
    return Set(present + onItems).subtracting([Redaction.guest])
  }

  /// - Parameter keepsNotes: whether the kitchen still needs the notes on their dishes.
  func erasing(_ redaction: Redaction, keepsNotes: Bool) throws -> CollaborativeOrder {
    var state = self
    state.redact { redaction.participants.contains($0) }
    func note(_ item: OrderItem, isNeeded: Bool) -> String? {
      isNeeded || !redaction.participants.contains(item.addedBy) ? item.customization.map { redaction.words($0) } : nil
    }
    for (index, item) in items.enumerated() { state.items[index].customization = note(item, isNeeded: keepsNotes) }
    for (index, item) in leftOut.enumerated() { state.leftOut[index].customization = note(item, isNeeded: false) }
    state.dietaryNotes = dietaryNotes.filter { keepsNotes || !redaction.participants.contains($0.key) }
      .mapValues(redaction.words)
    let noted = Set((state.items + state.leftOut).filter { $0.customization != nil }.map(\.id))
    state.dietaryStatements = dietaryStatements?.filter { noted.contains($0.key) }.mapValues { $0.map(redaction.words) }
    // Ids may contain the number, and are in many places.
    return try CollaborativeOrder(storedText: redaction.withoutNumbers(in: state.storedText))
  }
}

extension PlacedOrder {
  /// Removes a participant of the collaborative order, whom it only knows by name.
  fileprivate mutating func erase(guestCalled names: Set<String>, with redaction: Redaction) {
    let isOver = status.isEnd
    rewriteLines { line in
      let isTheirs = line.addedBy.map { names.contains($0) } ?? false
      if isTheirs { line.addedBy = redaction.pseudonym.text }
      line.customization = isTheirs && isOver ? nil : line.customization.map { redaction.words($0) }
    }
    rewriteReasons(redaction.words)
    // A customer with the same name keeps it.
    if orderer == .unknown, let name = customerName, names.contains(name) { customerName = nil }
    version += 1
  }
}

extension CollaborativeOrder {
  /// Removes participants' names. Their ids contain no personal data.
  package mutating func redact(_ isErased: (ParticipantID) -> Bool) {
    let name = Redaction.guest
    for index in participants.indices where isErased(participants[index].id) {
      participants[index].name = name
      participants[index].phoneEnding = nil
    }
    for index in items.indices where isErased(items[index].addedBy) { items[index].addedByName = name }
    for index in leftOut.indices where isErased(leftOut[index].addedBy) { leftOut[index].addedByName = name }
    shares = shares?.map { share in
      isErased(share.participant) ? Share(participant: share.participant, name: name, amount: share.amount) : share
    }
    // Removed items contain names, too.
    undoable = [:]
  }
}

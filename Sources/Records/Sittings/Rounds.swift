import JSONText
import Ordering
import RoomCore
import Store

/// What rounds and payments do to their sitting.
///
/// A room is finalized without asking the records, so a round can arrive at any time, also after its sitting has ended.
/// It is never lost: it goes on its party's bill, or gets one of its own.
extension RecordTransaction {
  /// Tells the others at a table that somebody has begun a round.
  func beginRound(_ order: CollaborativeOrderRecord, _ state: CollaborativeOrder) throws {
    guard var sitting = try sitting(of: order), sitting.isOpen else { return }
    sitting.noteActivity(at: state.createdAt)
    let others = try store(sitting, at: state.createdAt).rounds.guests.filter { $0 != state.owner }
    try notify(.round, of: order, to: others, at: state.createdAt)
  }

  /// Gives a final order to the kitchen as a round of its sitting, and puts it on the sitting's bill.
  ///
  /// - Returns: false if it is no round, and nothing was done.
  func addRound(
    _ order: CollaborativeOrderRecord, _ state: CollaborativeOrder, byStaff: Bool = false, at now: Timestamp
  ) throws -> Bool {
    guard var sitting = try sitting(of: order) else { return false }
    guard !sitting.rounds.contains(where: { $0.order == order.id }) else { return true }
    let earlier = try rounds(of: sitting)
    guard earlier.isEmpty || earlier.currency == state.currency else { return false }
    if !sitting.isOpen {
      // The next party may have scanned the code while this one was paying.
      let isSameParty = earlier.people.contains { id in state.participants.contains { $0.id == id } }
      let isStillThere =
        sitting.ending == .left || state.total > .zero && sitting.wasPaid(within: .seconds(900), at: now)
      if isStillThere, isSameParty || earlier.isEmpty { try resume(&sitting, in: order.room) }
      guard isSameParty || sitting.isOpen else { return false }
    }
    sitting.add(Sitting.Round(order: order.id, isTakenByStaff: byStaff), at: now)
    if state.total > .zero, try !paymentSettings(of: order.tenant).ways.isEmpty { sitting.hasBill = true }
    try takeOverCustomers(of: earlier, into: order, state)
    try placeOrders(of: order, state, at: now, sitting: sitting.id.name, after: earlier, table: sitting.table)
    let shown = try divide(sitting, at: now)
    if !shown.sitting.isOpen { try invoice(shown, at: now) }
    return true
  }

  /// Updates a sitting and its bill after the status or the shares of one of its rounds were stored.
  ///
  /// - Parameter refundDelay: how long refunds wait, because the change may be a mistake.
  func roundChanged(_ placed: PlacedOrder, at now: Timestamp, refundDelay: Duration = .zero) throws {
    guard let id = placed.sitting else { return }
    try divide(try requireSitting(placed.tenant, id), at: now, refundDelay: refundDelay)
  }

  /// Stores a sitting, and makes its bill ask for the present shares.
  ///
  /// - Parameter isResplit: whether only the split has changed.
  @discardableResult
  func divide(_ changed: Sitting, at now: Timestamp, refundDelay: Duration = .zero, isResplit: Bool = false) throws
    -> ShownSitting
  {
    var sitting = changed
    let before = try shown(sitting)
    if !before.isSplitFixed { sitting.division.divide(before.rounds) }
    guard sitting.hasBill, let host = before.rounds.guests.first ?? before.rounds.people.first else {
      return try store(sitting, with: before.rounds, before.bill, at: now)
    }
    var bill = before.bill ?? OrderBill(of: sitting, in: before.rounds.currency, host: host, at: now)
    let shares = sitting.division.shares(of: before.rounds)
    // One by one, so that the bill lists people in the order in which they came.
    for person in before.rounds.people {
      let difference = (shares[person] ?? .zero) - bill.due(of: person)
      guard difference != .zero else { continue }
      bill.reprice(by: [person: difference], cause: "\(bill.id)/divided/\(bill.entries.count)", at: now)
    }
    if isResplit { bill.compactLedger(at: now) }
    // A bill that changes stores its sitting again, and may end it.
    try update(sitting)
    bill = try settle(
      bill, insteadOf: before.bill, rounds: before.rounds, at: now, refundDelay: refundDelay, placesOrders: false)
    guard bill != before.bill else { return try store(sitting, with: before.rounds, bill, at: now) }
    return ShownSitting(sitting: try requireSitting(sitting.tenant, sitting.id.name), rounds: before.rounds, bill: bill)
  }

  /// Paying ends a sitting. Taking a payment back opens it again only at once, because the party may have gone.
  func billChanged(ofSitting bill: OrderBill, with rounds: [PlacedRound], at now: Timestamp) throws {
    var sitting = try requireSitting(bill.tenant, bill.id)
    if bill.status == .settled, sitting.isOpen {
      return try end(sitting, as: bill.writtenOff > .zero ? .cleared : .paid, at: now)
    }
    if bill.status == .open, sitting.wasPaid(within: .seconds(60), at: now) { try resume(&sitting, in: nil) }
    try store(sitting, with: rounds, bill, at: now)
  }

  /// Frees the table. What is not paid stays on the bill.
  func end(_ open: Sitting, as ending: Sitting.Ending, at now: Timestamp) throws {
    var sitting = open
    (sitting.ending, sitting.endedAt) = (ending, now)
    try assign(nil, toTable: sitting.table, of: sitting.tenant)
    try invoice(try store(sitting, at: now), at: now)
  }

  /// Stores a change that leaves the shares as they are.
  @discardableResult
  func store(_ changed: Sitting, at now: Timestamp) throws -> ShownSitting {
    let present = try shown(changed)
    return try store(changed, with: present.rounds, present.bill, at: now)
  }

  @discardableResult
  private func store(
    _ changed: Sitting, with rounds: [PlacedRound], _ bill: OrderBill?, at now: Timestamp
  ) throws -> ShownSitting {
    var sitting = changed
    sitting.touch(at: now)
    try update(sitting)
    let shown = ShownSitting(sitting: sitting, rounds: rounds, bill: bill)
    try announce(shown)
    return shown
  }

  func announce(_ shown: ShownSitting) throws {
    let (sitting, data) = (shown.sitting, JSONWriter.object { $0.sitting(shown) })
    let key = "\(sitting.id)/\(sitting.version)"
    try publish(RecordEvent(.sittingUpdated, tenant: sitting.tenant, key: key, at: sitting.updatedAt, data: data))
  }

  /// In open mode anybody may name a room like a round that was never given out.
  private func sitting(of order: CollaborativeOrderRecord) throws -> Sitting? {
    guard let sitting = try sitting(of: order.room), sitting.tenant == order.tenant,
      order.room.round <= sitting.roomCount
    else { return nil }
    return sitting
  }

  /// Gives a party its table back, unless somebody else has it.
  private func resume(_ sitting: inout Sitting, in room: RoomID?) throws {
    guard let code = try code(sitting.tenant, atTable: sitting.table), code.room == nil,
      code.invitation.createdAt <= sitting.createdAt, try openSitting(sitting.tenant, atTable: sitting.table) == nil
    else { return }
    (sitting.ending, sitting.endedAt) = (nil, nil)
    try assign(room, toTable: sitting.table, of: sitting.tenant)
  }

  /// Who came to an earlier round as a customer is one in this round, too.
  private func takeOverCustomers(
    of earlier: [PlacedRound], into order: CollaborativeOrderRecord, _ state: CollaborativeOrder
  ) throws {
    for known in try earlier.flatMap({ try participants(of: $0.order) })
    where state.participants.contains(where: { $0.id == known.id }) {
      let again = KnownParticipant(
        order: order.id, tenant: known.tenant, phone: known.phone, id: known.id, name: known.name,
        joinedAt: state.createdAt)
      try insert(again, onConflict: .ignore)
    }
  }

  private func invoice(_ shown: ShownSitting, at now: Timestamp) throws {
    guard let placed = shown.rounds.flatMap(\.placed).first else { return }
    try reconcileInvoices(of: placed, issuing: true, at: now)
  }
}

extension OrderBill {
  /// A sitting's bill, without dues. The kitchen has its first round already.
  fileprivate init(of sitting: Sitting, in currency: Currency, host: ParticipantID, at now: Timestamp) {
    self.init(
      id: sitting.id.name, tenant: sitting.tenant, room: sitting.id, currency: currency, host: host,
      terms: PaymentTerms(isOfSitting: true), placedAt: now, createdAt: now, updatedAt: now)
  }

  /// A participant's share by the order, before covers and corrections.
  func due(of person: ParticipantID) -> Money { sum { $0.kind == .due && $0.account == .person(person) } }
}

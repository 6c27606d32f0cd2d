import JSONText
package import Ordering
package import RoomCore
import Store

/// A bill, and the order that it is for.
package struct ShownBill: Sendable {
  package let bill: OrderBill
  /// With the participants' names. For a sitting it is the first round.
  package let order: CollaborativeOrderRecord
  package let ways: [PaymentWay]
  /// Those of its sitting.
  var rounds: [PlacedRound] = []
  /// When its sitting ends unless something happens.
  var endsAt: Timestamp?
  var table: String?
}

extension Directory {
  /// Changes a bill, and does what follows from it: refunds, and the kitchen's order.
  ///
  /// - Parameter change: also gets the time. It may run more than once.
  /// - Throws: `bill_not_found`, and what `change` throws.
  package func changeBill(
    _ tenant: TenantID, _ id: String, by staff: StaffMember? = nil, as action: StaffAction? = nil,
    refundDelay: Duration = .zero,
    _ change: @escaping @Sendable (inout OrderBill, Timestamp) throws -> Void
  ) async throws -> ShownBill {
    try await writeNow(tenant) { records, now in
      let old = try records.requireBill(tenant, id)
      let bill = try records.change(old, at: now, refundDelay: refundDelay) { try change(&$0, now) }
      if let action { try records.log(action, by: staff, at: now) }
      return try records.shown(bill)
    }
  }

  /// - Throws: `bill_not_found`.
  package func bill(_ tenant: TenantID, _ id: String) async throws -> ShownBill {
    try await store.readRecords { try $0.shown(try $0.requireBill(tenant, id)) }
  }

  package func billIfAny(_ tenant: TenantID, _ id: String) async throws -> OrderBill? {
    try await store.readRecords { try $0.bill(tenant, id) }
  }

  /// The bill of a room's order, or of its sitting.
  ///
  /// - Parameters:
  ///   - state: the room's present order. The room may be deleted, and its name used again.
  ///   - person: who asks, if that is known.
  /// - Throws: `bill_not_found`.
  package func bill(in room: RoomID, _ state: CollaborativeOrder?, for person: ParticipantID? = nil) async throws
    -> ShownBill
  {
    try await store.readRecords { records in
      let own = try state.flatMap { state in
        let id = CollaborativeOrderRecord(room: room, state).id
        try records.expectShownBill(state.tenant, id)
        return try records.bill(state.tenant, id)
      }
      guard let bill = try own ?? records.sitting(of: room, for: person)?.bill else { throw RecordRejection.noBill }
      return try records.shown(bill)
    }
  }

  /// A tenant's bills, newest first.
  ///
  /// - Parameter status: nil for those in which staff must do something.
  package func bills(
    _ tenant: TenantID, in status: OrderBill.Status?, size: Int = 20, after: PageToken? = nil
  ) async throws -> Page<ShownBill> {
    try await store.readRecords { records in
      let page =
        if let status {
          try records.page(OrderBill.inStatus, tenant, status, size: size, after: after)
        } else {
          try records.page(OrderBill.forStaff, tenant, size: size, after: after)
        }
      return try page.map { try records.shown(records.withParts($0)) }
    }
  }

  /// Cancels an order with its bill, for the restaurant.
  ///
  /// - Parameters:
  ///   - id: the bill's, or that of the one round of a sitting that is to be cancelled.
  ///   - reason: for the guests.
  /// - Throws: `invalid_transition` if a part of it is ready; `invalid_field`.
  package func cancelBill(
    _ tenant: TenantID, _ id: String, because reason: String? = nil, by staff: StaffMember? = nil
  ) async throws -> ShownBill {
    if let reason { try TextRule.reason.require(reason, "reason") }
    return try await writeNow(tenant) { records, now in
      let old = try records.requireBill(tenant, id)
      var placed = try records.placedOrders(tenant, ofBill: id)
      for index in placed.indices where try placed[index].become(.cancelled, because: reason, at: now) {
        try records.updateStatus(of: placed[index])
        try records.publish(RecordEvent(.orderStatusUpdated, of: placed[index]))
        try records.notify(.cancelled, of: placed[index], at: now)
        try records.finishErasure(after: placed[index])
      }
      if old.placedAt == nil, old.status != .cancelled { try records.refused(old, because: reason, at: now) }
      try records.log(StaffAction(.billCancelled, id), by: staff, at: now)
      if let round = placed.first, round.sitting != nil {
        try records.roundChanged(round, at: now)
        return try records.shown(try records.requireBill(tenant, id))
      }
      let state = try records.collaborativeOrder(tenant, id)?.state
      let bill = try records.change(old, at: now) { bill in
        // Each order can be taken back by itself.
        for order in placed { bill.waive(order: order, of: state?.share(of: order)?.participant, at: now) }
        bill.cancel(at: now)
      }
      return try records.shown(bill)
    }
  }

  /// Cancels an order that the kitchen has not got, for its host.
  ///
  /// - Throws: `invalid_transition`.
  package func cancelBillAsHost(_ tenant: TenantID, _ id: String) async throws -> ShownBill {
    try await writeNow(tenant) { records, now in
      let old = try records.requireBill(tenant, id)
      guard old.placedAt == nil else {
        throw RecordRejection(.invalidTransition, "the kitchen has begun; only the restaurant can cancel the order")
      }
      // Who orders alone needs no reason, and has not heard of a host.
      if old.status != .cancelled, try records.shown(old).order.state?.participants.count != 1 {
        try records.refused(old, because: CommonReason.hostCancelled.rawValue, by: old.host, at: now)
      }
      return try records.shown(try records.change(old, at: now) { $0.cancel(at: now) })
    }
  }

  /// - Throws: `payment_not_found`.
  package func bill(_ tenant: TenantID, ofPayment id: String) async throws -> String {
    try await store.readRecords { records in
      guard let bill = try records.bill(tenant, of: id, in: "payments") else {
        throw RecordRejection(.paymentNotFound, "there is no such payment")
      }
      return bill
    }
  }

  /// - Throws: `refund_not_found`.
  package func bill(_ tenant: TenantID, ofRefund id: String) async throws -> String {
    try await store.readRecords { records in
      guard let bill = try records.bill(tenant, of: id, in: "refunds") else {
        throw RecordRejection(.refundNotFound, "there is no such refund")
      }
      return bill
    }
  }

  /// Bills with shares that were not paid in time.
  func lateBills(of tenant: TenantID, atMost count: Int = 50) async throws -> [OrderBill] {
    let now = now()
    return try await store.readRecords { records in
      try records.select(
        OrderBill.self, "WHERE due_at <= $1 AND tenant || '' = $3 ORDER BY due_at LIMIT $2", now, count, tenant
      ).map(records.withParts)
    }
  }

  /// Decides about shares that were not paid in time.
  ///
  /// - Parameter isCertain: whether the providers have told about all open payments.
  func expireBill(_ tenant: TenantID, _ id: String, isCertain: Bool) async throws {
    try await writeNow(tenant) { records, now in
      let old = try records.requireBill(tenant, id)
      let bill = try records.change(old, at: now) { $0.expire(at: now, isCertain: isCertain) }
      if bill.status == .cancelled, old.status != .cancelled {
        try records.refused(bill, because: CommonReason.notPaid.rawValue, at: now)
      }
      guard bill.owed(by: bill.host) > old.owed(by: bill.host) else { return }
      try records.notify(.due, of: try records.shown(bill).order, to: [bill.host], at: now)
    }
  }
}

extension RecordTransaction {
  /// Begins the bill of a final order, if its tenant takes payments.
  ///
  /// - Returns: whether the kitchen waits for payments.
  func beginBill(of order: CollaborativeOrderRecord, _ state: CollaborativeOrder, at now: Timestamp) throws -> Bool {
    let settings = try paymentSettings(of: order.tenant)
    guard !settings.ways.isEmpty, try !hasBill(order.id),
      let bill = OrderBill(
        of: order, state.shares ?? [], in: state.currency, host: state.owner, terms: settings.terms, at: now)
    else { return false }
    let waits = try settle(bill, insteadOf: nil, of: order, at: now, placesOrders: false).placedAt == nil
    let owing = state.participantsWhoDidNotPlaceIt.filter { bill.owed(by: $0) > .zero }
    try notify(.due, of: order, to: owing, at: order.updatedAt)
    return waits
  }

  /// Changes a bill, with what follows from the change.
  @discardableResult
  func change(
    _ old: OrderBill, at now: Timestamp, refundDelay: Duration = .zero, _ change: (inout OrderBill) throws -> Void
  ) throws -> OrderBill {
    var bill = old
    try change(&bill)
    return try settle(bill, insteadOf: old, at: now, refundDelay: refundDelay)
  }

  /// Stores a changed bill and what follows from the change.
  ///
  /// - Parameters:
  ///   - order: its order, if the caller has it.
  ///   - rounds: those of its sitting, if the caller has read them.
  ///   - placesOrders: false if the caller does it.
  @discardableResult
  func settle(
    _ changed: OrderBill, insteadOf old: OrderBill?, of order: CollaborativeOrderRecord? = nil,
    rounds: [PlacedRound]? = nil, at now: Timestamp,
    refundDelay: Duration = .zero,
    placesOrders: Bool = true
  ) throws -> OrderBill {
    var bill = changed
    let begins = bill.settle(at: now, refundDelay: refundDelay)
    guard bill != old else { return bill }
    if let old {
      bill.closePages(since: old, at: now, delay: refundDelay)
      bill.touch(at: now)
    }
    try write(bill, insteadOf: old)
    if begins, placesOrders { try placeOrders(of: bill, at: now) }
    let shown = try shown(bill, of: order, rounds: rounds)
    try publish(RecordEvent(of: shown))
    if bill.terms.isOfSitting { try billChanged(ofSitting: bill, with: shown.rounds, at: now) }
    let isPaidNow = bill.status == .settled && old?.status != .settled
    if let old, isPaidNow || bill.earned != old.earned, let first = try placedOrders(bill.tenant, ofBill: bill.id).first
    {
      try reconcileInvoices(of: first, issuing: isPaidNow, at: now)
    }
    return bill
  }

  private func placeOrders(of bill: OrderBill, at now: Timestamp) throws {
    guard let order = try collaborativeOrder(bill.tenant, bill.id), let state = order.state else {
      throw StoreError.corrupt("the order of bill \(bill.id) is missing")
    }
    try placeOrders(of: order, state, at: now)
    try notify(.placed, of: order, to: state.participants.map(\.id), at: now)
  }

  /// Tells the guests that the kitchen will not get their order.
  fileprivate func refused(_ bill: OrderBill, because reason: String?, by host: ParticipantID? = nil, at now: Timestamp)
    throws
  {
    var order = try shown(bill).order
    order.reason = reason
    try update(order)
    try notify(.cancelled, of: order, to: order.state?.participants.map(\.id).filter { $0 != host } ?? [], at: now)
  }

  /// Changes the bill when the restaurant cancels a placed order, or takes that back.
  func placedOrderChanged(_ placed: PlacedOrder, from before: PlacedOrder.Status, at now: Timestamp) throws {
    guard let id = placed.collaborativeOrder, placed.status == .cancelled || before == .cancelled else { return }
    // A slip of the finger costs nothing: staff can take it back before the money is on its way.
    let delay = Duration.seconds(60)
    guard placed.sitting == nil else { return try roundChanged(placed, at: now, refundDelay: delay) }
    guard let old = try bill(placed.tenant, id), let state = try collaborativeOrder(placed.tenant, id)?.state else {
      return
    }
    try change(old, at: now, refundDelay: delay) { bill in
      let person = state.share(of: placed)?.participant
      if placed.status == .cancelled {
        bill.waive(order: placed, of: person, at: now)
      } else {
        bill.restore(order: placed, of: person, at: now)
      }
    }
  }

  func shown(_ bill: OrderBill, of order: CollaborativeOrderRecord? = nil, rounds known: [PlacedRound]? = nil) throws
    -> ShownBill
  {
    let sitting = bill.terms.isOfSitting ? try requireSitting(bill.tenant, bill.id) : nil
    let rounds = try known ?? sitting.map { try self.rounds(of: $0) } ?? []
    guard let order = try order ?? rounds.first?.order ?? collaborativeOrder(bill.tenant, bill.id) else {
      throw StoreError.corrupt("the order of bill \(bill.id) is missing")
    }
    return ShownBill(
      bill: bill, order: order, ways: try paymentSettings(of: bill.tenant).ways, rounds: rounds,
      endsAt: bill.status == .open ? sitting?.endsAt : nil,
      table: try sitting?.table ?? tableName(of: bill.room, tenant: bill.tenant))
  }
}

extension RecordEvent {
  fileprivate init(of shown: ShownBill) {
    let data = JSONWriter.object { $0.bill(shown, for: .staff) }
    self.init(
      .billUpdated, tenant: shown.bill.tenant, key: "\(shown.bill.id)/\(shown.bill.version)", at: shown.bill.updatedAt,
      data: data)
  }
}

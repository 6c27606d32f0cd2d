package import Billing
package import JSONText
package import Ordering
package import RecordCore
import RecordTypes
package import RoomCore
import Store
package import Tenants

extension BillService {
  /// Changes a bill, and does what follows from it: refunds, and the kitchen's order.
  ///
  /// - Parameter change: also gets the time. It may run more than once.
  /// - Throws: `bill_not_found`, and what `change` throws.
  package func change(
    _ tenant: TenantID, _ id: String, by staff: StaffMember? = nil, as action: StaffAction? = nil,
    _ change: @escaping @Sendable (inout OrderBill, Timestamp) throws -> Void
  ) async throws -> BillView {
    try await changeSale(tenant, id, by: staff, as: action) { _, sale, now in
      try sale.changeBill(at: now) { try change(&$0, now) }
    }
  }

  /// Books money that staff have taken.
  ///
  /// - Throws: `bill_not_found`, `upgrade_pending`, and what `OrderBill.take` throws.
  package func take(
    _ tenant: TenantID, _ id: String, _ payment: TillPayment, as paymentID: String, by staff: StaffMember? = nil
  ) async throws -> BillView {
    let action = StaffAction(.paymentTaken, id, payment.method.rawValue)
    return try await changeSale(tenant, id, by: staff, as: action) { records, sale, now in
      if payment.tip != nil { try records.require(.tableService) }
      let step = try records.paymentSettings(of: tenant).cashRounding?.money(in: sale.requireBill().currency)
      try sale.changeBill(at: now) { try $0.take(payment, id: paymentID, cashStep: step ?? .zero, at: now) }
    }
  }

  /// - Throws: what `OrderBill.writeOff` throws.
  package func writeOff(_ tenant: TenantID, _ id: String, _ amount: DecimalNumber?, by staff: StaffMember? = nil)
    async throws -> BillView
  {
    try await changeSale(tenant, id, by: staff, as: StaffAction(.billWrittenOff, id)) { records, sale, now in
      try sale.changeBill(at: now) { try $0.writeOff(amount, lowersSales: !records.supports(.tableService), at: now) }
    }
  }

  /// Lets the host, or at a table anybody of the party, take over unpaid shares.
  ///
  /// - Parameter guest: nil for everybody's.
  /// - Throws: `not_owner`, `upgrade_pending`.
  package func cover(_ tenant: TenantID, _ id: String, _ guest: ParticipantID?, by payer: ParticipantID) async throws
    -> BillView
  {
    try await changeSale(tenant, id) { records, sale, now in
      if payer != sale.bill?.host {
        // A party whose waiter has taken all orders has nobody else who could pay by phone.
        guard sale.rounds.people.contains(payer) || sale.sitting?.isOpen == true && sale.rounds.guests.isEmpty else {
          throw RecordRejection(.notOwner, "only the order's host, or a guest of its table, may do this")
        }
        try records.require(.tableService)
        try sale.bill?.requireRoomForGuestChange()
      }
      sale.changeBill(at: now) { $0.cover(guest, by: payer, at: now) }
    }
  }

  /// - Throws: `invalid_transition`, `nothing_owed`, `invalid_field`, `upgrade_pending`.
  package func setTip(_ tenant: TenantID, _ id: String, _ amount: DecimalNumber, of guest: ParticipantID) async throws
    -> BillView
  {
    try await changeSale(tenant, id) { records, sale, now in
      guard sale.sitting != nil else {
        throw RecordRejection(.invalidTransition, "only a table's bill takes a tip: this order has it in its cart")
      }
      try records.require(.tableService)
      try sale.changeBill(at: now) { try $0.setTip(amount, of: guest, at: now) }
    }
  }

  /// What is left to collect on an order's bill, and how much of that staff are checking. `owed` is nil without a bill.
  ///
  /// - Throws: `order_not_found`.
  package func balance(_ tenant: TenantID, ofOrder id: String) async throws -> (
    owed: Money?, claimed: Money, currency: Currency
  ) {
    try await directory.store.readRecords { records in
      let order = try records.requireOrder(tenant, id)
      guard let bill = try order.billID.flatMap({ try records.bill(tenant, $0) }) else {
        return (nil, .zero, order.currency)
      }
      // With a ticket for each person, the tickets add up to the bill.
      let share = order.sitting == nil ? try records.collaborativeOrder(tenant, bill.id)?.state?.share(of: order) : nil
      let claimed = (share.map { [$0.participant] } ?? bill.people).reduce(Money.zero) { $0 + bill.claimedDebt(of: $1) }
      return (share.map { bill.owed(by: $0.participant) } ?? bill.owed, claimed, order.currency)
    }
  }

  /// Loads a bill's sale and saves what `change` does to it, for callers that need no view of the bill.
  func withSale<Value: Sendable>(
    _ tenant: TenantID, _ id: String, _ change: @escaping @Sendable (inout Sale, Timestamp) throws -> Value
  ) async throws -> Value {
    try await directory.writeNow(tenant) { records, now in
      var sale = try records.sale(ofBill: id)
      let value = try change(&sale, now)
      try records.save(&sale, at: now)
      return value
    }
  }

  private func changeSale(
    _ tenant: TenantID, _ id: String, by staff: StaffMember? = nil, as action: StaffAction? = nil,
    _ change: @escaping @Sendable (TenantTurn, inout Sale, Timestamp) throws -> Void
  ) async throws -> BillView {
    try await directory.writeNow(tenant) { records, now in
      var sale = try records.sale(ofBill: id)
      try change(records, &sale, now)
      try records.save(&sale, at: now)
      if let action { try records.log(action, by: staff, at: now) }
      return try records.billView(of: sale)
    }
  }

  /// - Throws: `bill_not_found`.
  package func get(_ tenant: TenantID, _ id: String) async throws -> BillView {
    try await directory.store.readRecords { try $0.view(of: try $0.requireBill(tenant, id)) }
  }

  package func find(_ tenant: TenantID, _ id: String) async throws -> OrderBill? {
    try await directory.store.readRecords { try $0.bill(tenant, id) }
  }

  /// The bill of a room's order, or of its sitting.
  ///
  /// - Parameters:
  ///   - state: the room's present order. The room may be deleted, and its name used again.
  ///   - person: who asks, if that is known.
  /// - Throws: `bill_not_found`.
  package func get(in room: RoomID, _ state: CollaborativeOrder?, for person: ParticipantID? = nil) async throws
    -> BillView
  {
    try await directory.store.readRecords { records in
      let own = try state.flatMap { state in
        let id = CollaborativeOrderRecord(room: room, state).id
        try records.expectBillView(state.tenant, id)
        return try records.bill(state.tenant, id)
      }
      var bill = try own ?? records.sitting(of: room, for: person)?.bill
      if bill == nil, state == nil, let person {
        // A share outlives its room.
        bill = try records.select(OrderBill.self, "WHERE id = $1", records.orderID(notedAs: room.name))
          .map(records.withParts).first { $0.people.contains(person) }
      }
      guard let bill else { throw RecordRejection.noBill }
      return try records.view(of: bill)
    }
  }

  /// A tenant's bills, newest first.
  ///
  /// - Parameter status: nil for those in which staff must do something.
  package func list(
    _ tenant: TenantID, in status: OrderBill.Status?, size: Int = 20, after: PageToken? = nil
  ) async throws -> Page<BillView> {
    try await directory.store.readRecords { records in
      let page =
        if let status {
          try records.page(OrderBill.inStatus, tenant, status, size: size, after: after)
        } else {
          try records.page(OrderBill.forStaff, tenant, size: size, after: after)
        }
      return try page.map { try records.view(of: records.withParts($0)) }
    }
  }

  /// Cancels an order with its bill, for the restaurant.
  ///
  /// - Parameters:
  ///   - id: the bill's, or that of the one round of a sitting that is to be cancelled.
  ///   - reason: for the guests.
  /// - Throws: `invalid_transition` if a part of it is ready; `invalid_field`.
  package func cancel(
    _ tenant: TenantID, _ id: String, because reason: String? = nil, by staff: StaffMember? = nil
  ) async throws -> BillView {
    if let reason { try TextRule.reason.require(reason, "reason") }
    return try await changeSale(tenant, id, by: staff, as: StaffAction(.billCancelled, id)) { _, sale, now in
      try sale.cancel(id, because: reason, at: now)
    }
  }

  /// Cancels an order that the kitchen has not got, for its host.
  ///
  /// - Throws: `invalid_transition`.
  package func cancelAsHost(_ tenant: TenantID, _ id: String) async throws -> BillView {
    try await changeSale(tenant, id) { try $1.cancelAsHost(at: $2) }
  }

  /// - Throws: `payment_not_found`.
  package func id(_ tenant: TenantID, ofPayment id: String) async throws -> String {
    try await directory.store.readRecords { records in
      guard let bill = try records.bill(tenant, of: id, in: "payments") else {
        throw RecordRejection(.paymentNotFound, "there is no such payment")
      }
      return bill
    }
  }

  /// - Throws: `refund_not_found`.
  package func id(_ tenant: TenantID, ofRefund id: String) async throws -> String {
    try await directory.store.readRecords { records in
      guard let bill = try records.bill(tenant, of: id, in: "refunds") else {
        throw RecordRejection(.refundNotFound, "there is no such refund")
      }
      return bill
    }
  }

  /// Bills with shares that were not paid in time.
  func listOverdue(of tenant: TenantID, atMost count: Int = 50) async throws -> [OrderBill] {
    let now = directory.now()
    return try await directory.store.readRecords { records in
      try records.select(
        OrderBill.self, "WHERE due_at <= $1 AND \(SQL.unindexedTenant) = $3 ORDER BY due_at LIMIT $2", now, count,
        tenant
      ).map(records.withParts)
    }
  }

  /// Decides about shares that were not paid in time.
  ///
  /// - Parameter isCertain: whether the providers have told about all open payments.
  func expire(_ tenant: TenantID, _ id: String, isCertain: Bool) async throws {
    try await withSale(tenant, id) { try $0.expireBill(isCertain: isCertain, at: $1) }
  }
}
